package dev.holdpoint.cli.install;

import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.settings.FieldProblem;
import dev.holdpoint.settings.LocatedDocument;
import dev.holdpoint.settings.YamlDocuments;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code policies}: the admission rules as YAML on standard output, ready for {@code kubectl apply --server-side -f -}. */
@Command(
        description =
                "Prints the admission policies as YAML. Without --values they contain placeholders and let nobody install.")
public final class PoliciesCommand extends CliCommand {
    @Option(
            names = "--profile",
            paramLabel = "api|static",
            description = "api: objects for kubectl apply; static: a file for the API server's own folder of"
                    + " admission manifests, which no request can change (Kubernetes 1.36 and newer,%ndocs/security/admission-policies.md#static-profile)."
                    + " The default is the profile in --values, or api.")
    private Profile profile;

    @Option(
            names = "--values",
            paramLabel = "FILE",
            description =
                    "the chart's values, such as the values.yaml that `holdpoint init` wrote; `images: [NAME@sha256:…]`"
                            + " may replace image and formerImages")
    private Path values;

    @Override
    protected int run() {
        terminal.data(
                values == null
                        ? PolicyText.yaml(PolicyValues.PLACEHOLDERS, Objects.requireNonNullElse(profile, Profile.API))
                        : filled());
        return Exit.DONE;
    }

    private String filled() {
        PolicyValuesReader reader = new PolicyValuesReader(document().tree());
        try {
            PolicyValues read = reader.values();
            if (read.images().isEmpty()) {
                terminal.note(values + " names no image, so these policies deny all of Holdpoint's pods.");
            }
            return PolicyText.yaml(read, Objects.requireNonNullElseGet(profile, reader::profile));
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    /** A misspelt key is refused, because the policies would silently lack its users. */
    private LocatedDocument document() {
        List<LocatedDocument> documents =
                YamlDocuments.located(InputFiles.text(values)).orThrow(this::wrong);
        if (documents.size() != 1 || !documents.getFirst().tree().isObject()) {
            throw wrong("expected one YAML document with the chart's values");
        }
        LocatedDocument document = documents.getFirst();
        Optional<FieldProblem> unknown = ChartKeys.unknown(document.tree()).stream()
                .filter(problem -> !problem.field().equals(PolicyValuesReader.IMAGES))
                .findFirst();
        if (unknown.isPresent()) {
            throw wrong(document.explain(unknown.get()));
        }
        return document;
    }

    private UserError wrong(String why) {
        return UserError.badInput("--values " + values + ": " + why);
    }
}

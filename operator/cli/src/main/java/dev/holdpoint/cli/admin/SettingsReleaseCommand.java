package dev.holdpoint.cli.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.settings.YamlMistake;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code settings release}: what people sign for when Holdpoint itself is installed or upgraded. */
@Command(
        name = "release",
        description = {
            "Prints the spec.releases entry of a ChangePolicy for an installation: its image, and a digest of its admission policies and CRDs.",
            "Exit 0; 2 for bad input, as when the rules are not those of this release."
        })
public final class SettingsReleaseCommand extends CliCommand {
    private static final String RULE = "ValidatingAdmissionPolicy";

    @Option(
            names = "-f",
            required = true,
            paramLabel = "FILE",
            description = "everything that will be installed, as `helm template` prints it; /dev/stdin works as well")
    private Path file;

    @Override
    protected int run() {
        List<JsonNode> objects = objects();
        boolean ruled =
                objects.stream().anyMatch(object -> object.path("kind").asText().equals(RULE));
        Profile profile = ruled ? Profile.API : Profile.STATIC;
        List<String> problems = RuleText.problems(objects, profile);
        if (!problems.isEmpty()) {
            throw UserError.badInput(file + " does not hold what this release installs: " + String.join("; ", problems)
                    + ". Use the command of that release");
        }
        terminal.print(List.of(
                "releases:",
                "- image: " + image(objects),
                "  rules: " + RuleText.digest(objects).hex()));
        say(objects, profile);
        return Exit.DONE;
    }

    /** A digest says nothing to whoever signs it: who installs, and whose webhooks may come between, does. */
    private void say(List<JsonNode> objects, Profile profile) {
        RuleText.chosen(objects, profile)
                .forEach((name, values) -> terminal.say(
                        "# " + name + ": " + (values.replace("'", "").isEmpty() ? "none" : values)));
        if (Hardening.of(objects) == Hardening.Audit) {
            terminal.say("# hardening: Audit");
        }
        if (profile == Profile.STATIC) {
            terminal.say("# Kinds alone: the rules are files beside the API server, which no installer writes.");
        }
    }

    private List<JsonNode> objects() {
        String text = SettingsReader.text(file);
        try (var documents =
                Mappers.YAML.readerFor(JsonNode.class).<JsonNode>readValues(text.getBytes(StandardCharsets.UTF_8))) {
            return documents.readAll().stream().filter(JsonNode::isObject).toList();
        } catch (JsonProcessingException e) {
            throw UserError.badInput(
                    file + " is no YAML: " + YamlMistake.of(e, text).message());
        } catch (IOException e) {
            throw UserError.badInput("cannot read " + file + ": " + e.getMessage());
        }
    }

    /** Of the canary, which says in the cluster what it is. */
    private String image(List<JsonNode> objects) {
        List<String> images = objects.stream()
                .filter(object -> object.path("kind").asText().equals("Deployment")
                        && object.at("/metadata/name").asText().equals("canary"))
                .flatMap(canary -> canary.at("/spec/template/spec/containers").valueStream())
                .flatMap(container -> Stream.concat(
                        Stream.of(container.path("image").asText()),
                        container
                                .path("env")
                                .valueStream()
                                .filter(one -> one.path("name").asText().equals(Installation.IMAGE))
                                .map(one -> one.path("value").asText())))
                .distinct()
                .toList();
        if (images.size() != 1) {
            throw UserError.badInput(file + " needs the Deployment canary with one image, which its "
                    + Installation.IMAGE + " names as well; found " + images);
        }
        return images.getFirst();
    }
}

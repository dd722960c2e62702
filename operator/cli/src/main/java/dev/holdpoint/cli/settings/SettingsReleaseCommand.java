package dev.holdpoint.cli.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.ports.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code settings release}: what people sign for when Holdpoint itself is installed or upgraded. */
@Command(
        name = "release",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the spec.releases entry of a ChangePolicy for an installation: its image, and a digest of its admission policies and CRDs.",
            "Exit 0; 2 for bad input, as when the rules are not those of this release."
        })
public final class SettingsReleaseCommand implements Callable<Integer> {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String RULE = "ValidatingAdmissionPolicy";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "-f",
            required = true,
            paramLabel = "FILE",
            description = "everything that will be installed, as `helm template` prints it; /dev/stdin works as well")
    private Path file;

    @Override
    public Integer call() {
        SettingsInput input = new SettingsInput(spec);
        List<JsonNode> objects = objects(input);
        boolean ruled =
                objects.stream().anyMatch(object -> object.path("kind").asText().equals(RULE));
        Profile profile = ruled ? Profile.API : Profile.STATIC;
        List<String> problems = RuleText.problems(objects, profile);
        if (!problems.isEmpty()) {
            throw input.wrong(file + " does not hold what this release installs: " + String.join("; ", problems)
                    + ". Use the command of that release");
        }
        spec.commandLine()
                .getOut()
                .println("releases:\n- image: " + image(input, objects) + "\n  rules: "
                        + RuleText.digest(objects).hex());
        say(objects, profile);
        return Exit.DONE;
    }

    /** A digest says nothing to whoever signs it: who installs, and whose webhooks may come between, does. */
    private void say(List<JsonNode> objects, Profile profile) {
        PrintWriter out = spec.commandLine().getOut();
        RuleText.chosen(objects, profile)
                .forEach((name, values) -> out.println(
                        "# " + name + ": " + (values.replace("'", "").isEmpty() ? "none" : values)));
        if (Hardening.of(objects) == Hardening.Audit) {
            out.println("# hardening: Audit");
        }
        if (profile == Profile.STATIC) {
            out.println("# Kinds alone: the rules are files beside the API server, which no installer writes.");
        }
    }

    private List<JsonNode> objects(SettingsInput input) {
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(input.bytes(file))) {
            return documents.readAll().stream().filter(JsonNode::isObject).toList();
        } catch (JsonProcessingException e) {
            throw input.wrong(file + " is no YAML: " + e.getOriginalMessage() + " in line "
                    + e.getLocation().getLineNr());
        } catch (IOException e) {
            throw input.wrong("cannot read " + file + ": " + e.getMessage());
        }
    }

    /** Of the canary, which says in the cluster what it is. */
    private String image(SettingsInput input, List<JsonNode> objects) {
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
            throw input.wrong(file + " needs the Deployment canary with one image, which its " + Installation.IMAGE
                    + " names as well; found " + images);
        }
        return images.getFirst();
    }
}

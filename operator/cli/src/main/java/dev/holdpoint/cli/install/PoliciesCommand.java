package dev.holdpoint.cli.install;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.admission.policy.ControlPlaneUsers;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.PodValues;
import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.settings.YamlDocuments;
import java.nio.file.Path;
import java.util.List;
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
            description =
                    "api: objects for kubectl apply (default); static: a file for the API server's own folder of"
                            + " admission manifests, which no request can change (Kubernetes 1.36 and newer,%ndocs/security/admission-policies.md#static-profile)")
    private Profile profile = Profile.API;

    @Option(
            names = "--values",
            paramLabel = "FILE",
            description =
                    "YAML with installers: [USER, …] and agents: [USER, …], exactly as the API server knows them;"
                            + " images: [NAME@sha256:…] of Holdpoint; rosterPin; joiners: [USER, …] besides Kubernetes that let nodes join; mutators: [NAME, NAME=USER, …], the mutating webhooks that may"
                            + " touch Holdpoint's pods, which the installer writes, or that USER; keys: secrets, or aws-kms if no key is stored in the cluster; statesKey: the public half of the key that encrypts states;"
                            + " controllerManagers and schedulers: [USER, …] where the control plane has other names than upstream; hardening: Enforce or Audit; runs, autopilot, proxy and extraCAs as in the chart")
    private Path values;

    /** The values file. */
    record Values(
            List<String> installers,
            List<String> agents,
            List<String> images,
            String rosterPin,
            List<String> joiners,
            List<String> mutators,
            String keys,
            String statesKey,
            List<String> controllerManagers,
            List<String> schedulers,
            String hardening,
            JsonNode runs,
            Boolean autopilot,
            JsonNode proxy,
            String extraCAs) {
        PolicyValues read() {
            ObjectNode pods =
                    Mappers.YAML.createObjectNode().put("autopilot", autopilot).put("extraCAs", extraCAs);
            pods.set("runs", runs);
            pods.set("proxy", proxy);
            return new PolicyValues(
                    Optional.ofNullable(installers).orElse(List.of()),
                    Optional.ofNullable(agents).orElse(List.of()),
                    Optional.ofNullable(images).orElse(List.of()),
                    Optional.ofNullable(rosterPin).orElse(""),
                    Optional.ofNullable(joiners).orElse(List.of()),
                    Optional.ofNullable(mutators).orElse(List.of()),
                    Optional.ofNullable(keys).orElse("secrets"),
                    Optional.ofNullable(statesKey).orElse(""),
                    new ControlPlaneUsers(
                            Optional.ofNullable(controllerManagers).orElse(List.of()),
                            Optional.ofNullable(schedulers).orElse(List.of())),
                    Optional.ofNullable(hardening).map(Hardening::parse).orElse(Hardening.Enforce),
                    PodValues.of(pods));
        }
    }

    @Override
    protected int run() {
        String text = values == null ? PolicyText.yaml(PolicyValues.PLACEHOLDERS, profile) : filled();
        terminal.data(text);
        return Exit.DONE;
    }

    private String filled() {
        String text = InputFiles.text(values);
        try {
            return PolicyText.yaml(
                    Mappers.YAML.readValue(text, Values.class).read().filled(), profile);
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        } catch (JsonProcessingException e) {
            throw wrong(YamlDocuments.whyNot(Values.class, text));
        }
    }

    private UserError wrong(String why) {
        return UserError.badInput("--values " + values + ": " + why);
    }
}

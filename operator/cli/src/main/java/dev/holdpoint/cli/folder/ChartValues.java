package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.cli.EgressRule;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.YamlDocuments;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The chart values that {@code install} checks against the cluster. The chart's schema validates all of them. */
public record ChartValues(Path file, JsonNode tree) {
    /** @param text the file's content, decoded */
    public static ChartValues parse(Path file, String text) {
        List<JsonNode> documents = YamlDocuments.read(text).orThrow(reason -> UserError.badInput(file + ", " + reason));
        if (documents.size() != 1 || !documents.getFirst().isObject()) {
            throw UserError.badInput(file + " must be one YAML document with the chart's values");
        }
        ChartValues values = new ChartValues(file, documents.getFirst());
        values.require(
                values.image().matches(".+@sha256:[0-9a-f]{64}"),
                "image must name Holdpoint's image by digest, as NAME@sha256:DIGEST");
        values.require(
                Sha256.tryParse(values.tree.path("rosterPin").asText()).isPresent(),
                "rosterPin must be the first roster's fingerprint, which `holdpoint settings verify` prints");
        values.require(!values.list("installers").isEmpty(), "installers must name at least one user");
        return values;
    }

    private void require(boolean valid, String what) {
        if (!valid) {
            throw UserError.badInput(file + ": " + what);
        }
    }

    public String image() {
        return tree.path("image").asText();
    }

    public Sha256 rosterPin() {
        return Sha256.parse(tree.path("rosterPin").asText());
    }

    /** Whether the roles accept only keys that a KMS encrypted. */
    public boolean usesKms() {
        return tree().path("keys").asText().startsWith("aws-kms");
    }

    public String statesKey() {
        return tree.path("statesKey").asText();
    }

    public Hardening hardening() {
        return tree.path("hardening").asText().equals("Audit") ? Hardening.Audit : Hardening.Enforce;
    }

    /** A warning if runs may not connect to the repository's port. Plans work without that, and the first approved apply fails. */
    public Optional<String> blockedRepository(String url) {
        boolean proxied =
                url.startsWith("https:") && !tree.at("/proxy/url").asText("").isEmpty();
        return EgressRule.toRepository(url)
                .filter(rule -> !proxied && !rule.hasPortIn(tree.at("/runs/egress")))
                .map(rule -> "applies fetch from " + rule.host() + " on port " + rule.port()
                        + ", which the NetworkPolicies of runs block. Add this rule to runs.egress in " + file + ": "
                        + rule.tree());
    }

    /** A list of names; a single name counts as a list of one, as it does for the chart. */
    public List<String> list(String name) {
        JsonNode value = tree.path(name);
        return value.isTextual()
                ? List.of(value.asText())
                : value.valueStream().map(JsonNode::asText).toList();
    }

    public boolean hasDashboard() {
        return tree.at("/metrics/dashboard/enabled").asBoolean();
    }
}

package dev.holdpoint.app.main;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RosterProfile;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.init.RoleKeys;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The signed settings of {@link ApplyCdsTraining}: one stack, and two people with keys that exist only in this process. */
final class TrainingSettings {
    static final String NAME = "training";
    static final String AGENT = "system:serviceaccount:holdpoint-agents:agent";
    static final List<String> PEOPLE = List.of("ada", "ben");
    static final AdmissionHealth.Installed RELEASE =
            new AdmissionHealth.Installed("localhost/holdpoint@sha256:" + "1".repeat(64), "2".repeat(64));

    private final Map<String, SshSigner> keys = new HashMap<>();

    final ApproverRoster roster;
    final ChangeRepository repository;
    final ChangePolicy policy;
    final InfrastructureStack stack;

    TrainingSettings(String url, String authority) {
        List<Map<String, ?>> people = PEOPLE.stream()
                .<Map<String, ?>>map(name -> Map.of(
                        "name",
                        name,
                        "emails",
                        List.of(name + "@example.org"),
                        "keys",
                        List.of(Map.of("publicKey", key(name).key().line(), "added", "2020-01-01T00:00:00Z"))))
                .toList();
        roster = signed(
                ApproverRoster.class,
                Map.of(
                        "profile",
                        RosterProfile.Standard,
                        "people",
                        people,
                        "agents",
                        List.of(Map.of("account", AGENT, "owners", List.of("ben"))),
                        "settingsSigners",
                        PEOPLE));
        repository = signed(
                ChangeRepository.class,
                Map.of(
                        "url",
                        url,
                        "caBundle",
                        authority,
                        "baseBranch",
                        "main",
                        "operatorKey",
                        key("operator").key().line(),
                        "attestorKey",
                        key("attestor").key().line()));
        policy = signed(
                ChangePolicy.class,
                Map.of("releases", List.of(Map.of("image", RELEASE.image(), "rules", RELEASE.rules()))));
        stack = signed(
                InfrastructureStack.class,
                Map.of(
                        "repository",
                        NAME,
                        "path",
                        NAME,
                        "stage",
                        Stage.Development,
                        "requesters",
                        List.of(AGENT),
                        "policies",
                        List.of(NAME),
                        "engine",
                        Map.of(
                                "name",
                                EngineName.OpenTofu,
                                "version",
                                "1.11.5",
                                "image",
                                RELEASE.image(),
                                "sha256",
                                "3".repeat(64)),
                        "accounts",
                        Map.of("plan", NAME, "apply", NAME)));
    }

    SshSigner key(String name) {
        return keys.computeIfAbsent(
                name, any -> SshPrivateKey.parse(RoleKeys.signingKey(name)).orThrow());
    }

    /** In the order in which the ledger records them. */
    List<HasMetadata> all() {
        return List.of(roster, repository, policy, stack);
    }

    Sha256 rosterPin() {
        return new CanonicalSettings().document(roster).fingerprint();
    }

    private <T extends HasMetadata> T signed(Class<T> kind, Map<String, ?> fields) {
        Map<String, Object> spec = new HashMap<>(fields);
        spec.put("version", 1);
        byte[] text = new CanonicalSettings().document(object(kind, null, spec)).canonical();
        spec.put(
                "signatures",
                PEOPLE.stream()
                        .map(it -> key(it).sign(text, SettingsDocument.NAMESPACE))
                        .toList());
        return object(kind, null, spec);
    }

    /** @param namespace null for settings */
    static <T extends HasMetadata> T object(Class<T> kind, String namespace, Map<String, ?> spec) {
        T object = new KubernetesSerialization().convertValue(Map.of("spec", spec), kind);
        object.setMetadata(
                new ObjectMetaBuilder().withNamespace(namespace).withName(NAME).build());
        return object;
    }
}

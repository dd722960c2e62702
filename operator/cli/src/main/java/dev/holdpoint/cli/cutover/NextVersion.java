package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.StackSecrets;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.adopt.WriteBackArguments;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.backend.StateAccount;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.scan.AwsRoles;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The versions of a stack that start and end enforcing. */
final class NextVersion {
    private NextVersion() {}

    /**
     * Plans no longer get the backend's credentials.
     *
     * @param existingState the backend's address; empty if the backend has nothing to import
     */
    static InfrastructureStack enforcing(
            InfrastructureStack applied, Optional<String> existingState, Optional<BackendSpec> writeBack) {
        InfrastructureStack next = copy(applied);
        StackSpec spec = next.getSpec();
        spec.observe = null;
        spec.backend = writeBack.orElse(null);
        spec.existingState = existingState.orElse(null);
        StackSecrets secrets = spec.secrets;
        if (hasSecretArguments(spec)) {
            secrets.planEnv.removeIf(it -> it.name.startsWith(StateBackend.SECRET_PREFIX));
            secrets.planEnv = secrets.planEnv.isEmpty() ? null : secrets.planEnv;
            spec.secrets = SettingsYaml.tree(secrets).isEmpty() ? null : secrets;
        }
        return next;
    }

    /** Keeps {@code spec.backend}, because the attestor must still write the last state and unlock. */
    static InfrastructureStack observing(InfrastructureStack applied, S3Backend backend) {
        InfrastructureStack next = copy(applied);
        StackSpec spec = next.getSpec();
        spec.observe = new ObserveSpec();
        spec.observe.backend = "s3";
        Map<String, String> address = new HashMap<>(backend.forReading().config());
        profileInAccountOf(backend, spec).ifPresent(name -> address.put("profile", name));
        spec.observe.config = WriteBackArguments.arguments(address);
        spec.existingState = null;
        spec.capabilities = Objects.requireNonNullElseGet(spec.capabilities, CapabilitiesSpec::new);
        return next;
    }

    /** A backend that shares a provider's profile has no role of its own for plans, and {@code spec.backend} keeps no profile. */
    private static Optional<String> profileInAccountOf(S3Backend backend, StackSpec spec) {
        Optional<String> account = backend.role().flatMap(StateAccount::ofRole);
        return account.isEmpty() || account.equals(StateAccount.ofRuns(spec))
                ? Optional.empty()
                : AwsRoles.profiles(spec).stream()
                        .filter(it -> !StateBackend.isStateProfile(it) && !AwsRoles.isArn(it.name))
                        .filter(it -> account.equals(StateAccount.ofRole(it.planRole)))
                        .map(it -> it.name)
                        .findFirst();
    }

    static boolean hasSecretArguments(StackSpec spec) {
        return spec.secrets != null
                && spec.secrets.planEnv != null
                && spec.secrets.planEnv.stream().anyMatch(it -> it.name.startsWith(StateBackend.SECRET_PREFIX));
    }

    private static InfrastructureStack copy(InfrastructureStack applied) {
        InfrastructureStack next = new InfrastructureStack();
        next.getMetadata().setName(applied.getMetadata().getName());
        next.setSpec(Mappers.JSON.convertValue(SettingsYaml.tree(applied.getSpec()), StackSpec.class));
        next.getSpec().version++;
        return next;
    }
}

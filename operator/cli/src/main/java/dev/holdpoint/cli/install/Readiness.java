package dev.holdpoint.cli.install;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.SettingsProblem;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.route.ClusterSettings;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.settings.SettingsReferences;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says what an installation still lacks. Each method returns empty once its part is ready. */
record Readiness(KubernetesClient client) {
    /** The operator checks the settings every few seconds, and may have seen only some of the new ones. */
    private static final Duration RECHECK = Duration.ofSeconds(10);

    /** A stack's status follows the canary and the ledger, in a large installation after 30 seconds. */
    private static final Duration STACK_RECHECK = Duration.ofSeconds(40);

    /** The canary's first probe can come before the API server has loaded the policies. It probes every minute. */
    private static final Duration NEXT_PROBES = Duration.ofSeconds(150);

    Optional<Obstacle> crds() {
        return FolderSettings.KINDS.stream()
                .map(HasMetadata::getFullResourceName)
                .filter(name -> !isEstablished(name))
                .findFirst()
                .map(name -> Obstacle.temporary("the API server does not serve " + name + " yet"));
    }

    private boolean isEstablished(String name) {
        return ClusterObjects.find(client, CustomResourceDefinition.class, name)
                .map(CustomResourceDefinition::getStatus)
                .map(status -> status.getConditions())
                .orElse(List.of())
                .stream()
                .anyMatch(it ->
                        it.getType().equals("Established") && it.getStatus().equals("True"));
    }

    /** Waits until the settings are accepted and each stack has its StackState. Neither depends on the canary. */
    Optional<Obstacle> accepted(FolderSettings settings) {
        return problem(settings, cause -> cause != SettingsProblem.Cause.BLOCKED)
                .or(() -> states(settings));
    }

    /** Waits until nothing blocks the stacks. */
    Optional<Obstacle> inForce(FolderSettings settings) {
        return problem(settings, cause -> true);
    }

    private Optional<Obstacle> problem(FolderSettings settings, Predicate<SettingsProblem.Cause> counted) {
        var found = new ClusterSettings(client).all();
        SettingsReferences references = new SettingsReferences(settings.all(InfrastructureStack.class));
        return Obstacle.worst(settings.documents().stream()
                .filter(document -> !references.isUnused(document.object()))
                .map(document -> found.containsKey(document.id())
                        ? SettingsProblem.of(found.get(document.id()))
                                .filter(it -> counted.test(it.cause()))
                                .map(it -> obstacle(document, it))
                        : Optional.of(new Obstacle(
                                document.id() + " was deleted", "find out who deleted it", Duration.ZERO))));
    }

    private static Obstacle obstacle(FolderSettings.Document document, SettingsProblem problem) {
        String why = document.id() + " (" + document.file() + "): " + problem.message();
        return switch (problem.cause()) {
            case UNREPORTED, NO_STATE_YET -> Obstacle.temporary(why);
            case BLOCKED, STOPPED -> new Obstacle(why, problem.cause().remedy(), STACK_RECHECK);
            case UNREADABLE, REJECTED, INVALID, STATE_LOST ->
                new Obstacle(why, problem.cause().remedy(), RECHECK);
        };
    }

    private Optional<Obstacle> states(FolderSettings settings) {
        Set<String> states = new StateClient(client)
                .stackStates().stream()
                        .map(state -> state.getMetadata().getName())
                        .collect(Collectors.toSet());
        return settings.all(InfrastructureStack.class).stream()
                .map(stack -> stack.getMetadata().getName())
                .filter(stack -> !states.contains(stack))
                .findFirst()
                .map(stack -> "the attestor has not created the StackState of " + stack + " yet; see `kubectl logs -n "
                        + Namespaces.SYSTEM + " deployment/attestor`")
                .map(Obstacle::temporary);
    }

    /** Waits for the canary of this image, since an upgrade leaves the former one's result for a while. */
    Optional<Obstacle> canary(String image) {
        KubeAdmissionHealth health = new KubeAdmissionHealth(client, Clock.systemUTC());
        if (health.installed().filter(it -> it.image().equals(image)).isEmpty()) {
            return Optional.of(Obstacle.temporary(
                    health.trouble().orElse("the canary has not checked the new admission policies yet")));
        }
        return health.trouble().map(why -> new Obstacle(why, "follow the advice of `holdpoint doctor`", NEXT_PROBES));
    }
}

package dev.holdpoint.app.credentials;

import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.ports.SettingsSource;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.RoleDependencies;
import java.util.Optional;
import java.util.function.Function;

/**
 * Adds the read-only Git credential, for reading approvals and settings, to the assignments of apply runs, so that no
 * run mounts a Secret with it. Other runs get no Git credential. It is added in this outermost layer so that code that
 * writes status, ledger or logs never has it.
 */
public record ReaderRunApi(RunApi desk, Function<RunApi.RunPod, GitLogin> reader) implements RunApi {
    /** Each apply run gets the current reader of its own stack's repository. */
    public static ReaderRunApi of(ControllerWiring controller, RoleDependencies parts, RoleCredentials credentials) {
        // Only the reconciler's has an index. Any other would list all changes to find one by its UID.
        Changes changes = controller.reconciler().changes();
        SettingsSource settings = parts.ports().settings();
        return new ReaderRunApi(
                controller.desk(),
                pod -> changes.byUid(pod.changeUid())
                        .flatMap(
                                change -> settings.stack(change.getSpec().stacks.getFirst()))
                        .flatMap(stack -> settings.repository(stack.getSpec().repository))
                        .map(credentials::reader)
                        .orElseThrow(() ->
                                new Unavailable("the change of pod " + pod.pod() + " or its settings were deleted")));
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod) {
        return withReader(pod, desk.assignment(pod));
    }

    @Override
    public Optional<Assignment> assignment(RunPod pod, SettingsSource settings) {
        return withReader(pod, desk.assignment(pod, settings));
    }

    private Optional<Assignment> withReader(RunPod pod, Optional<Assignment> given) {
        return pod.kind() == RunKind.APPLY ? given.map(it -> it.readBy(reader.apply(pod))) : given;
    }

    @Override
    public Receipt failBeforeStart(RunPod pod, Delivery failure) {
        return desk.failBeforeStart(pod, failure);
    }

    @Override
    public Receipt deliver(RunPod pod, Delivery delivery) {
        return desk.deliver(pod, delivery);
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.app.roles.WiredRoles;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopPlanFile;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** An agent's change to the folder {@code shop/} of one repository, taken through {@link WiredRoles}. The test plays its pods. */
final class WiredChange {
    private static final String NAMESPACE = "agents";

    private final ShopWorld world;
    private final WiredRoles roles;
    private final GitShop git;
    private final String stack;

    /** @param stack also the name of the change */
    WiredChange(ShopWorld world, WiredRoles roles, GitShop git, String stack) {
        this.world = world;
        this.roles = roles;
        this.git = git;
        this.stack = stack;
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/more.tf";
        edit.operation = EditOperation.Create;
        edit.content = "locals { more = 1 }\n";
        ChangeSpec spec = new ChangeSpec();
        spec.title = "More for " + stack;
        spec.reasoning = "It is slow.";
        spec.stacks = List.of(stack);
        spec.requester = Shop.AGENT;
        spec.source = new ChangeSource();
        spec.source.files = List.of(edit);
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace(NAMESPACE);
        change.getMetadata().setName(stack);
        change.getMetadata()
                .setUid(UUID.nameUUIDFromBytes(stack.getBytes(StandardCharsets.UTF_8))
                        .toString());
        change.setSpec(spec);
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.Pending;
        change.getStatus().round = 1;
        world.install(change);
    }

    private InfrastructureChange change() {
        return world.changes().find(NAMESPACE, stack).orElseThrow();
    }

    ChangeStatus status() {
        return change().getStatus();
    }

    /** Plans the change and opens its pull request. */
    void publish() {
        control();
        assertThat(status().phase).as(status().message).isEqualTo(Phase.Planning);
        // The scripted runs give the Jobs of all changes the same names, so they must not remember these.
        world.runs.sights.clear();
        byte[] plan = ShopPlanFile.of(git, "holdpoint/" + NAMESPACE + "/" + stack, "opentofu-1.11.14");
        deliver(roles.desk, RunKind.PLAN, new RunApi.Delivery.Plan(plan, ""));
        deliver(roles.desk, RunKind.RENDER, new RunApi.Delivery.Rendered(ShopAtWork.RENDERED));
        control();
        deliver(roles.attestor.desk(), RunKind.RENDER, new RunApi.Delivery.Rendered(ShopAtWork.RENDERED));
        syncPullRequest();
    }

    void control() {
        reconcile(roles.controller.reconciler());
    }

    void syncPullRequest() {
        reconcile(roles.controller.pullRequests());
    }

    void attest() {
        reconcile(roles.attestor.reconciler());
    }

    /** The Git credential that the operator hands to the apply pod. */
    Optional<GitLogin> reader() {
        return roles.desk.assignment(pod(RunKind.APPLY)).orElseThrow().reader();
    }

    /** What the apply pod reads of its repository and its ledger with that credential. */
    ChangeContextLoader.Found readByApplyPod() {
        return new ChangeContextLoader(roles.applyPod(reader(), NAMESPACE, stack)).of(change());
    }

    private void deliver(RunApi desk, RunKind kind, RunApi.Delivery product) {
        assertThat(desk.assignment(pod(kind))).isPresent();
        assertThat(desk.deliver(pod(kind), product)).isEqualTo(RunApi.Receipt.STORED);
    }

    private RunApi.RunPod pod(RunKind kind) {
        String job = kind.word() + "-" + stack;
        return new RunApi.RunPod(
                kind, "runs", job, job, job, change().getMetadata().getUid(), 1);
    }

    private void reconcile(ChangeReconciler role) {
        for (int pass = 0; pass < 50; pass++) {
            if (!role.step(change()).equals(RequeueIntervals.AT_ONCE)) {
                return;
            }
        }
        throw new AssertionError("the change does not come to rest: " + status().message);
    }
}

package dev.holdpoint.controller.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a deleted change left in Git goes, and nothing that anybody may still need. */
@Tag("slow")
@Tag("release")
class StaleRefCollectorTest {
    private static final long ORDER = 7;
    private static final String BRANCH = "refs/heads/holdpoint/agents/more-memory";
    private static final String VOTE = "refs/tags/holdpoint/agents/more-memory/r1/ada/1";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private InfrastructureChange change;
    private StaleRefCollector task;

    @BeforeEach
    void deleted() {
        world = new ShopWorld(folder);
        change = world.change(Phase.AwaitingApproval);
        world.branch(change);
        push(VOTE);
        task = new StaleRefCollector(
                world.kube.client(),
                Lister.uncached(world.kube.client()),
                world.ports(),
                world.changes(),
                OperatorSignatures::good);
        delete();
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void delete() {
        world.kube.client().resource(change).delete();
    }

    /** Somebody's commit, or a tag on it. */
    private void push(String ref) {
        Processes.must(
                world.clone,
                "sh",
                "-ec",
                "git -c user.name=x -c user.email=x@x tag -f -a -m vote t && git push -qf origin "
                        + (ref.startsWith("refs/tags/") ? "t:" : "HEAD:") + ref);
    }

    /** One look, some minutes after the one before. */
    private String look() {
        world.now = world.now.plus(Duration.ofMinutes(5));
        task.remove();
        return world.git.atServer("for-each-ref", "--format=%(refname)", "refs/heads/holdpoint", "refs/tags/holdpoint");
    }

    private String looks() {
        look();
        return look();
    }

    @Test
    void branch_and_votes_go_when_they_had_no_change_at_two_looks() {
        assertThat(look()).contains(BRANCH, VOTE);
        task.remove();
        assertThat(world.git.atServer("for-each-ref")).as("at once again").contains(BRANCH, VOTE);
        assertThat(look()).isEmpty();
    }

    @Test
    void the_branch_of_an_extra_pull_request_is_deleted_too() {
        world.git.atServer("update-ref", "refs/heads/" + RefNames.extraBranch(ChangeIds.of(change)), BRANCH);

        assertThat(looks()).isEmpty();
    }

    @Test
    void those_of_a_change_that_was_made_anew_do_not() {
        look();
        world.change(Phase.Open);
        assertThat(look()).contains(BRANCH, VOTE);
        delete();
        assertThat(look()).contains(BRANCH, VOTE);
        assertThat(look()).isEmpty();
    }

    @Test
    void a_change_that_comes_while_it_looks_keeps_them_as_well() {
        look();
        world.kube.whenAsked(request -> {
            if (request.endsWith("/stackstates")) {
                world.kube.whenAsked(any -> {});
                world.change(Phase.Open);
            }
        });
        assertThat(look()).contains(BRANCH, VOTE);
    }

    @Test
    void what_moved_in_between_is_looked_at_again() {
        look();
        push(VOTE.replace("/1", "/2"));
        assertThat(look()).isEqualTo(VOTE.replace("/1", "/2"));
        assertThat(look()).isEmpty();
    }

    @Test
    void what_others_keep_below_the_name_stays() {
        String own = "refs/heads/holdpoint/agents/theirs";
        String deeper = "refs/heads/holdpoint/agents/notes/of-ben";
        String release = "refs/tags/holdpoint/agents/more-memory/release-1";
        push(own);
        push(deeper);
        push(release);
        assertThat(looks().split("\n")).containsExactlyInAnyOrder(own, deeper, release);
    }

    /** All go in one push or none does; on many servers some tags are protected. */
    @Test
    void one_that_may_not_be_deleted_keeps_no_other() {
        Ports real = world.ports();
        Ports ports = new Ports(
                real.settings(),
                real.settingsVerifier(),
                repository -> protecting(real.repositories().apply(repository)),
                real.ledgers(),
                real.plans(),
                real.grants(),
                real.runs(),
                real.stateStore(),
                real.rounds(),
                real.clock(),
                real.steady(),
                real.admissionHealth(),
                SecretStore.NONE,
                Optional.empty());
        task = new StaleRefCollector(
                world.kube.client(),
                Lister.uncached(world.kube.client()),
                ports,
                world.changes(),
                OperatorSignatures::good);
        assertThat(looks()).isEqualTo(VOTE);
    }

    /** As a server that lets nobody delete this vote. */
    private static Repository protecting(Repository real) {
        return (Repository) Proxy.newProxyInstance(
                Repository.class.getClassLoader(), new Class<?>[] {Repository.class}, (proxy, method, given) -> {
                    boolean denied = method.getName().equals("push")
                            && String.valueOf(given[0]).contains(VOTE);
                    return denied ? new PushResult.Denied(VOTE, "protected") : method.invoke(real, given);
                });
    }

    private void ordered() {
        world.git.append(
                world.shop.vote("ada", "approve", 1),
                world.shop.approved(1, ORDER, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, ORDER), "a-pod"));
    }

    private void ended() {
        world.git.append(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject("agents/more-memory", ShopWorld.UID, 1),
                Optional.of(new ChangeEnded.Order(
                        new PlanApproved.Place(Shop.STACK, ORDER),
                        world.shop.template(1).pins().plan())),
                Optional.empty(),
                Optional.empty(),
                "over"));
    }

    @Test
    void an_order_without_an_end_keeps_them() {
        ordered();
        assertThat(looks()).contains(BRANCH, VOTE);
        ended();
        assertThat(look()).isEmpty();
    }

    /** Another order was in front, the next round waited for people, and somebody deleted the change. */
    @Test
    void an_order_that_went_to_no_pod_keeps_nothing() {
        world.git.append(world.shop.vote("ada", "approve", 1), world.shop.approved(1, ORDER, "ada"));
        assertThat(looks()).isEmpty();
    }

    @Test
    void a_stack_that_waits_for_the_merge_keeps_them() {
        ordered();
        ended();
        world.state(status -> status.unmerged = ORDER);
        assertThat(looks()).contains(BRANCH, VOTE);
        world.state(status -> {});
        assertThat(look()).isEmpty();
    }

    @Test
    void a_stack_that_is_locked_by_the_change_keeps_them() {
        StateStore stateStore = world.ports().stateStore();
        stateStore.claim(
                stateStore.find(Shop.STACK).orElseThrow(), new StateStore.Claim("a-pod", 1, "agents/more-memory"));
        assertThat(looks()).contains(BRANCH, VOTE);
    }

    @Test
    void under_settings_that_are_not_in_force_nothing_is_removed() {
        world.kube.client().resource(world.shop.repository(2, "attestor")).update();
        assertThat(looks()).contains(BRANCH, VOTE);
    }
}

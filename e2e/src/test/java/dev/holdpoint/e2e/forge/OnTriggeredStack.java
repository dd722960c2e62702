package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.review.text.PullRequestNotices;
import dev.holdpoint.runner.ApplyGate;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The set-up of a test in which people open ordinary pull requests on a stack that plans them. */
abstract class OnTriggeredStack extends OnForge {
    static final String BRANCH = "feature/more";
    static final String FILE = "shop/more.tf";

    /** A forge reports a push or a comment a moment after it has accepted it. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Set<String> known = new HashSet<>();

    OnTriggeredStack(HostedRepository.Factory factory) {
        super(factory);
    }

    /** The agent, which Ben owns, uses the bot's account. */
    void install(Consumer<HasMetadata> adjust) throws IOException {
        shop(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().triggers = List.of(StackTrigger.PullRequest);
            } else if (settings instanceof ApproverRoster roster) {
                ForgeAccountSpec account = new ForgeAccountSpec();
                account.forge = hosted.host();
                account.id = hosted.id(HostedRepository.BOT);
                roster.getSpec().agents.getFirst().forgeAccounts = List.of(account);
            }
            adjust.accept(settings);
        });
    }

    void install() throws IOException {
        install(settings -> {});
    }

    /** Opens a pull request that adds a file to the stack. */
    long open(String author) throws IOException {
        cloneAs(author).commit(FILE, "locals { more = 1 }\n").push(BRANCH);
        return hosted.open(author, BRANCH, "More memory", "It is slow.");
    }

    /** Runs the operator's intake until the condition is true. */
    void takeInUntil(String what, BooleanSupplier done) {
        Instant end = Instant.now().plus(PATIENCE);
        while (true) {
            shop.world.now = shop.world.now.plusSeconds(2);
            shop.roles.controller().takeInPullRequests(Runnable::run);
            if (done.getAsBoolean()) {
                return;
            }
            assertThat(Instant.now()).as("waiting for %s", what).isBefore(end);
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    List<InfrastructureChange> changes() {
        List<InfrastructureChange> all = new ArrayList<>();
        shop.world.changes().each(all::add);
        all.removeIf(change -> change.getSpec().source.pullRequest == null);
        return all;
    }

    /** The one change that the operator creates next. The roles work on it from here on. */
    InfrastructureChange nextChange() {
        takeInUntil("a new change", () -> changes().size() > known.size());
        List<InfrastructureChange> fresh = changes().stream()
                .filter(change -> known.add(change.getMetadata().getUid()))
                .toList();
        assertThat(fresh).hasSize(1);
        follow(fresh.getFirst());
        return fresh.getFirst();
    }

    /** The roles are restarted, because the played runs of all changes have the same names. */
    void follow(InfrastructureChange change) {
        shop.restartRoles();
        shop.world.runs.sights.clear();
        shop.world.runs.pods.clear();
        shop.roles.follow(change);
    }

    /** The second change supersedes the first, and continues its pull request. */
    void takeOver(InfrastructureChange first, InfrastructureChange second) {
        follow(second);
        shop.roles.control();
        shop.roles.follow(first);
        shop.roles.control();
        shop.roles.syncPullRequest();
        shop.roles.follow(second);
        shop.roles.syncPullRequest();
        shop.roles.follow(first);
        settle();
        shop.roles.control();
        assertThat(shop.status().pullRequest.state).isEqualTo(PullRequestState.Detached);
        follow(second);
    }

    /** Plans the current round, and waits until the forge shows the head that people approve. */
    void publish() {
        shop.roles.publishRound();
        awaitHead();
    }

    /** Updates the pull request, and waits until the forge shows the head of its branch. */
    void awaitHead() {
        sync();
        String branch = shop.branch();
        if (branch != null) {
            String head = shop.world.git.atServer("rev-parse", branch);
            takeInUntil(
                    "the forge to show the preview",
                    () -> shop.page().headCommit().equals(head));
        }
        // GitHub's and GitLab's adapters do not count an approval that follows a push at once.
        hosted.advance(Duration.ofMinutes(1));
    }

    /** Updates the pull request, as the operator does after the forge has reported activity. */
    void sync() {
        shop.roles.controller().takeInPullRequests(Runnable::run);
        shop.roles.syncPullRequest();
    }

    /** The attestor reads the forge and acts, until the condition is true. */
    void attestUntil(String what, BooleanSupplier done) {
        takeInUntil(what, () -> {
            shop.roles.attest();
            return done.getAsBoolean();
        });
    }

    void approveAs(String person) {
        shop.approve(person);
        attestUntil("the approval", () -> shop.status().phase == Phase.Approved);
    }

    /** Takes the approved change through the apply gate, and lets the roles finish it. */
    void apply(ApplyOutcome outcome) {
        runApplyPod(outcome);
        settle();
    }

    void runApplyPod(ApplyOutcome outcome) {
        shop.roles.name(ShopAtWork.POD);
        ApplyGate gate = shop.roles.gate(
                shop.roles.with(shop.world.ports().plans(), shop.world.ports().stateStore()),
                shop.roles.assignment(),
                () -> {});
        assertThat(gate.open(shop.roles.rendered())).isInstanceOf(ApplyGate.Opening.Go.class);
        gate.finish(outcome);
        shop.world.runs.pods.clear();
        shop.world.runs.sights.clear();
    }

    void settle() {
        for (int turn = 0; turn < 2; turn++) {
            shop.roles.control();
            shop.roles.attest();
            sync();
        }
    }

    void settleUntil(String what, BooleanSupplier done) {
        takeInUntil(what, () -> {
            shop.roles.control();
            shop.roles.syncPullRequest();
            return done.getAsBoolean();
        });
    }

    /** Posts a comment and returns Holdpoint's reply. */
    String reply(String account, long number, String text) {
        return replyTo(number, hosted.comment(account, number, text));
    }

    String replyTo(long number, long comment) {
        String marker = PullRequestNotices.replyMarker(comment).strip();
        Supplier<Optional<String>> reply = () -> hosted.comments(number).stream()
                .filter(it -> it.startsWith(marker))
                .findFirst();
        takeInUntil("a reply", () -> {
            if (shop.world.changes().find("agents", "more-memory").isPresent()) {
                shop.roles.syncPullRequest();
            }
            return reply.get().isPresent();
        });
        return reply.get().orElseThrow();
    }

    List<String> filesOf(String revision) {
        return shop.world
                .git
                .atServer("ls-tree", "-r", "--name-only", revision)
                .lines()
                .toList();
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StagingSpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.cli.state.StateRestoreCommand;
import dev.holdpoint.core.approval.InterventionRequest.Action;
import dev.holdpoint.e2e.runner.RestoreShop;
import dev.holdpoint.e2e.runner.Tofu;
import dev.holdpoint.reconcile.context.ChangeGroup;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** What happens on a busy day besides pull requests: hand fixes, emergencies, pauses and soaks. */
abstract class OnEventfulDay extends OnBusyDay {
    /** The stack with a database role, on a day with hand fixes. */
    static final String WITH_DATABASE = "network";

    /** The stack that soaks after app, on a day with soaks. */
    static final String PRODUCTION = "dns";

    private static final String ON_CALL = "carl@shop.example";
    private static final Duration SOAK = Duration.ofMinutes(1);

    /** The events that need settings of their own. */
    enum Event {
        HAND_FIXES,
        EMERGENCIES,
        SOAKS
    }

    final Set<String> paused = new TreeSet<>();
    Set<Event> events = Set.of();
    private Optional<DayDatabase> database = Optional.empty();
    private int fixes;

    void begin(MergeMode merge, Set<Event> today) throws Exception {
        events = today;
        if (events.contains(Event.HAND_FIXES)) {
            database = Optional.of(new DayDatabase(Files.createDirectory(pods.resolve("database"))));
        }
        begin(merge, (HasMetadata settings) -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().requesters =
                        Stream.concat(AGENTS.stream(), Stream.of(ON_CALL)).toList();
            } else if (settings instanceof ApproverRoster roster) {
                roster.getSpec().people.stream()
                        .filter(it -> it.name.equals("carl"))
                        .forEach(it -> it.accounts = List.of(ON_CALL));
            }
        });
        if (events.contains(Event.EMERGENCIES)) {
            shop.world.kube.client().resource(RestoreShop.operator()).create();
            shop.world.kube.whenCreated(object -> {
                if (object.path("kind").asText().equals("SelfSubjectReview")) {
                    object.withObject("/status/userInfo").put("username", ON_CALL);
                }
                return object;
            });
        }
    }

    @AfterEach
    void stopDatabase() {
        database.ifPresent(DayDatabase::stop);
    }

    @Override
    WorkingCopy withMoreFiles(WorkingCopy first) {
        return database.isEmpty() ? first : first.commit(WITH_DATABASE + "/role.tf", DayDatabase.configuration("shop"));
    }

    @Override
    void adjustStack(StackSpec stack) {
        if (stack.path.equals(WITH_DATABASE)) {
            database.ifPresent(it -> it.allowProvider(stack));
        } else if (stack.path.equals(PRODUCTION) && events.contains(Event.SOAKS)) {
            stack.staging = new StagingSpec();
            stack.staging.stack = "app";
            stack.staging.soak = SOAK.toMinutes() + "m";
        }
    }

    /** A soak needs a follow-up, and a new role may need two people. */
    @Override
    void applyFirst(DayProposal first) throws Exception {
        if (!events.contains(Event.SOAKS) && database.isEmpty()) {
            super.applyFirst(first);
            return;
        }
        stacks.pods.mirror = database.map(it -> it.mirror);
        stacks.pods.login = database.map(DayDatabase::login).orElse(Map.of());
        Set<String> signed = new HashSet<>();
        for (int i = 0; !all(first, it -> it.outcome != null && it.outcome.merged != null); i++) {
            assertThat(i).as(() -> "the first apply: " + status(first).message).isLessThan(30);
            stacks.work();
            List<InfrastructureChange> parts = parts(first);
            approveOnce(parts, signed);
            awaitSoak(parts);
        }
        pass(SOAK);
    }

    /** The forge's clock moves too, or it would date an approval before the plan that it follows. */
    private void pass(Duration time) {
        shop.world.now = shop.world.now.plus(time);
        hosted.advance(time);
    }

    /** Ada and Ben sign each round that they have not signed yet. */
    private void approveOnce(List<InfrastructureChange> some, Set<String> signed) throws IOException {
        List<InfrastructureChange> asking = some.stream()
                .filter(it -> it.getStatus() != null
                        && it.getStatus().phase == Phase.AwaitingApproval
                        && it.getStatus().round.equals(it.getStatus().countedRound)
                        && signed.add(it.getMetadata().getUid() + it.getStatus().round))
                .toList();
        sign("ada", asking, "approve");
        sign(
                "ben",
                asking.stream().filter(it -> it.getStatus().plan.required > 1).toList(),
                "approve");
    }

    /** Time passes if one of these changes waits for staging. */
    void awaitSoak(List<InfrastructureChange> some) {
        if (some.stream()
                .map(InfrastructureChange::getStatus)
                .anyMatch(it -> it != null && it.waiting != null && it.waiting.reason.equals("Staging"))) {
            pass(SOAK.dividedBy(2));
        }
    }

    @Override
    Map<String, String> infrastructure(String stack) {
        Map<String, String> values = super.infrastructure(stack);
        database.filter(any -> stack.equals(WITH_DATABASE))
                .ifPresent(it -> values.put(DayDatabase.ADDRESS, it.limit("shop")));
        return values;
    }

    /** Somebody sets a connection limit in the database. */
    void fixByHand() {
        int limit = 4710 + ++fixes;
        story.add(turn + ": the connection limit is set to " + limit + " by hand");
        database.orElseThrow().setLimit("shop", limit);
        oracle.outside.made(new DayOutsideEdits.Edit(
                WITH_DATABASE, DayDatabase.ADDRESS, "" + limit, List.of(DayDatabase.ATTRIBUTE, "" + limit)));
        pulls.forEach(DayPullRequest::disturb);
    }

    /** The final plans are empty only without a hand fix. */
    void removeHandFix() {
        database.ifPresent(it -> it.setLimit("shop", -1));
    }

    void pause(String stack) throws Exception {
        paused.add(stack);
        request(Action.PAUSE, stack);
    }

    /** Ends a pause, or else the wait for the pull request of a take-in. */
    void resume(String stack) throws Exception {
        paused.remove(stack);
        request(Action.RESUME, stack);
    }

    /** As with the command, the person waits for the ledger. */
    private void request(Action action, String stack) throws Exception {
        story.add(turn + ": ben signs " + action + " for " + stack);
        intervene(action, stack);
        work();
    }

    /** Without a backend, Holdpoint cannot notice an outside apply. On-call must see to it that no other apply is due. */
    boolean isIdle(String stack) {
        return !paused.contains(stack)
                && open().stream()
                        .allMatch(it -> isQuiet(it) || stacksOf(it.last()).noneMatch(stack::equals))
                && changes.stream()
                        .filter(it -> it.getSpec().stacks.contains(stack))
                        .map(InfrastructureChange::getStatus)
                        .noneMatch(it -> it.phase == Phase.Applied
                                ? it.outcome.merged == null
                                : it.line != null
                                        && Set.of(
                                                        Phase.Planning,
                                                        Phase.AwaitingApproval,
                                                        Phase.Approved,
                                                        Phase.Applying)
                                                .contains(it.phase));
    }

    /** On-call applies one edit from a laptop, Dora opens its pull request, and the state is taken in. */
    void emergency(String stack, DayEdit edit) throws Exception {
        pulls.forEach(DayPullRequest::disturb);
        DayPullRequest pull = new DayPullRequest(Optional.empty());
        pull.emergency = true;
        pulls.add(pull);
        rebase(pull, List.of(edit), "applied in an emergency");
        Path state = applyOutside(stack, edit.address());
        oracle.outside.made(
                new DayOutsideEdits.Edit(stack, edit.address(), edit.input().orElseThrow(), List.of()));
        oracle.sees(stack, inputs(Files.readString(state)));

        String takeIn = "take-in-" + pull.number();
        Cli opened = Cli.run(
                new StateRestoreCommand(),
                stack,
                "--file",
                state.toString(),
                "--pull-request",
                "" + pull.number(),
                "-n",
                "agents",
                "--name",
                takeIn,
                "--wait",
                "0",
                "--kubeconfig",
                StateCli.on(shop.world.kube, state.getParent()).kubeconfig().toString());
        assertThat(opened.exit()).as(opened.output()).isZero();
        Supplier<InfrastructureChange> change =
                () -> shop.world.changes().find("agents", takeIn).orElseThrow();
        Set<String> signed = new HashSet<>();
        for (int start = turn; ChangeGroup.phase(change.get()) != Phase.Applied; work()) {
            assertThat(turn - start).as(this::leftOver).isLessThan(20);
            approveOnce(List.of(change.get()), signed);
        }
        story.add(turn + ": the state of " + stack + " is taken in");
    }

    /** Applies one resource of Dora's last commit to a copy of the stack's state. */
    private Path applyOutside(String stack, String address) throws IOException {
        Path checkout = pods.resolve("laptop-" + pulls.size());
        dora.git("worktree", "add", "-q", "--detach", checkout.toString());
        Path laptop = checkout.resolve(stack);
        Path state = Files.writeString(laptop.resolve("terraform.tfstate"), stacks.state(stack));
        Tofu.run(laptop, "init", "-input=false");
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false", "-target=" + address);
        return state;
    }
}

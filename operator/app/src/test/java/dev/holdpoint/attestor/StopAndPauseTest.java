package dev.holdpoint.attestor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.approval.PauseCommand;
import dev.holdpoint.cli.approval.StopCommand;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.approval.Agent;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.Person;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.RosterContent;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.ledger.BackendHistory;
import dev.holdpoint.core.ledger.BackendRecorded;
import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.Intervention;
import dev.holdpoint.core.ledger.Interventions;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.review.text.PullRequestText;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.ApplyGate.Opening;
import dev.holdpoint.runner.ApplyGate.StopRequest;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands {@code stop}, {@code pause} and {@code resume}, with real Git, both roles and the apply pod's gate. */
@Tag("slow")
@Tag("release")
class StopAndPauseTest {
    private static final String CHANGE = "agents/more-memory";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    private record Said(int exit, String text) {}

    @BeforeEach
    void start() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void a_person_stops_a_running_apply_and_then_kills_it() {
        ApplyGate gate = applying();
        assertThat(stop("ben", "--kill", "--yes").text()).contains("not interrupted yet");

        assertThat(stop("ben", "--reason", "wrong region").exit()).isEqualTo(Exit.UNAVAILABLE);
        assertThat(gate.stopRequest()).isEqualTo(StopRequest.NONE);
        shop.attest();
        assertThat(gate.stopRequest()).isEqualTo(StopRequest.INTERRUPT);
        assertThat(comment())
                .contains(
                        "**Stopping**", "ben stopped the apply (wrong region)", "holdpoint stop " + CHANGE + " --kill");

        assertThat(stop("ada", "--kill").text()).contains("imported or deleted by hand", "nothing was pushed");
        stop("ada", "--kill", "--yes");
        shop.attest();
        assertThat(gate.stopRequest()).isEqualTo(StopRequest.KILL);

        gate.finish(new ApplyOutcome.PartlyDone("exit code 137", 0, 0, List.of("aws_sqs_queue.jobs")));
        assertThat(shop.change().getStatus().outcome.message)
                .contains("aws_sqs_queue.jobs may exist without being in the state");
        assertThat(shop.state().lock()).isEmpty();
        assertThat(comment()).contains("**Stopped**", "ada killed the engine");
        assertThat(history().stops(ShopWorld.UID))
                .extracting(Intervention::words)
                .containsExactly("ben stopped the apply (wrong region)", "ada killed the engine");
        assertThat(verify().text()).contains("SOUND");
    }

    @Test
    void an_apply_is_stopped_while_its_stack_has_an_unsigned_edit() {
        ApplyGate gate = applying();
        InfrastructureStack edited = world.ports().settings().stack(Shop.STACK).orElseThrow();
        edited.getSpec().path = "elsewhere";
        world.kube.client().resource(edited).update();
        shop.attest();
        assertThat(shop.change().getStatus().message).contains("is not in force");

        stop("ada");
        shop.attest();

        assertThat(gate.stopRequest()).isEqualTo(StopRequest.INTERRUPT);
        assertThat(gate.finish(new ApplyOutcome.PartlyDone("exit code 1", 0, 0, List.of())))
                .isTrue();
        assertThat(shop.state().lock()).isEmpty();
        assertThat(verify().text()).contains("SOUND");
    }

    @Test
    void a_key_that_is_not_on_the_roster_neither_stops_nor_pauses() {
        ApplyGate gate = applying();
        History before = history();
        assertThat(stop("attestor", "--as", "ada")).satisfies(said -> {
            assertThat(said.exit()).isEqualTo(Exit.REFUSED);
            assertThat(said.text()).contains("is not on the roster");
        });

        ApprovalStatement round = before.approval(new PlanApproved.Place(Shop.STACK, 1))
                .orElseThrow()
                .template();
        push("attestor", InterventionRequest.toStop(round, false, ""));
        push("attestor", new InterventionRequest(InterventionRequest.Action.PAUSE, Shop.STACK, before.head(), ""));
        shop.recordPauses();
        shop.attest();

        assertThat(history().head()).isEqualTo(before.head());
        assertThat(gate.stopRequest()).isEqualTo(StopRequest.NONE);

        // The forged tag has taken the name of Ada's.
        stop("ada");
        shop.attest();
        assertThat(gate.stopRequest()).isEqualTo(StopRequest.INTERRUPT);
    }

    @Test
    void an_order_that_is_stopped_before_its_pod_takes_the_lock_applies_nothing() {
        shop.approve();
        shop.name(ShopAtWork.POD);
        RunApi.Assignment assignment = shop.assignment();
        stop("ada");
        shop.attest();

        assertThat(shop.open(assignment)).isEqualTo(new Opening.Stop("ada stopped the apply"));
        assertThat(shop.state().lastOrder()).isZero();
    }

    @Test
    void a_plan_without_an_order_has_nothing_to_stop() {
        shop.publish();
        assertThat(stop("ada").text()).contains("no apply that is queued or running", "holdpoint reject");
    }

    @Test
    void a_pause_holds_an_approved_plan_until_somebody_resumes() {
        pause(true, "ben", "--reason", "restoring the database");
        shop.approve();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(comment())
                .contains(
                        "**Approved, applies are paused**",
                        "ben paused all applies (restoring the database)",
                        "`holdpoint resume`");

        pause(false, "ada", Shop.STACK);
        shop.attest();
        assertThat(shop.change().getStatus().phase).isEqualTo(Phase.Approved);
        assertThat(new Interventions(history()).pause("another")).isPresent();
        assertThat(verify().text()).contains("SOUND");
    }

    @Test
    void a_pause_holds_an_order_that_has_its_number_already() {
        shop.approve();
        pause(true, "ben", Shop.STACK);
        shop.control();
        assertThat(shop.change().getStatus().message).contains("ben paused the applies of " + Shop.STACK);

        shop.name(ShopAtWork.POD);
        assertThat(history().intent(Shop.STACK, 1)).isEmpty();
    }

    @Test
    void a_pod_that_was_named_before_the_pause_waits_for_its_end() {
        shop.approve();
        shop.name(ShopAtWork.POD);
        RunApi.Assignment assignment = shop.assignment();
        pause(true, "ben");
        run(new PauseCommand(nobody(), false), "ada");
        AtomicInteger polls = new AtomicInteger();
        StateStore states = ShopAtWork.then(StateStore.class, world.ports().stateStore(), "find", () -> {
            if (polls.incrementAndGet() == 100) {
                assertThat(shop.state().lock()).isEmpty();
                shop.recordPauses();
            }
        });

        assertThat(shop.open(shop.with(world.ports().plans(), states), assignment, () -> {}))
                .isInstanceOf(Opening.Go.class);
        assertThat(polls).hasValueGreaterThanOrEqualTo(100);
    }

    @Test
    void of_requests_that_wait_together_no_pause_is_lost() {
        pause(true, "ben", Shop.STACK);
        run(new PauseCommand(nobody(), false), "ada", Shop.STACK);
        run(new PauseCommand(nobody(), true), "ben", Shop.STACK);
        pause(true, "ben");

        assertThat(new Interventions(history()).pause(Shop.STACK)).isPresent();
        assertThat(new Interventions(history()).pause("another")).isPresent();
    }

    @Test
    void an_old_resume_does_not_end_a_later_pause_not_even_after_a_checkpoint() {
        pause(true, "ben");
        pause(false, "ben");
        InterventionRequest resume = history().pauses().getFirst().request().orElseThrow();
        pause(true, "ada", Shop.STACK);
        assertThat(new Interventions(history()).isCurrent(resume)).isFalse();

        Instant later = Shop.NOW.plus(Duration.ofDays(1));
        Ledger ledger = new GitLedger(
                world.ports().repositories().apply(world.repository()), world.shop.root(), world.shop.key("attestor"));
        ledger.read(Optional.empty());
        Interventions compacted = new Interventions(ledger.checkpoint(later, CheckpointNeeds.since(later))
                .orElseThrow()
                .compacted());

        assertThat(compacted.history().pauses())
                .extracting(Intervention::words)
                .containsExactly("ada paused the applies of " + Shop.STACK, "ben resumed all applies");
        assertThat(compacted.isCurrent(resume)).isFalse();
        assertThat(run(new PauseCommand(nobody(), false), "ada", "shpo").text())
                .contains("no stack shpo; it has " + Shop.STACK);
    }

    @Test
    void a_lost_pod_is_shown_with_the_command_that_frees_its_lock() {
        applying();
        world.runs.pods.clear();
        shop.attest();

        assertThat(shop.change().getStatus().nextActor).isEqualTo("platform");
        assertThat(comment())
                .contains(
                        "**Apply pod lost, stack locked**",
                        "it was deleted",
                        "holdpoint state unlock " + Shop.STACK + " --fence 1");
    }

    @Test
    void a_comment_counts_only_from_a_person_who_may_approve_the_stack() {
        ForgeAccount ada = new ForgeAccount("git.example.com", 1);
        ForgeAccount agent = new ForgeAccount("git.example.com", 2);
        RosterContent shops =
                world.context(world.change(Phase.Pending)).settings().roster().content();
        List<Person> people = shops.people().stream()
                .map(it -> it.name().equals("ada")
                        ? new Person(
                                "ada",
                                it.emails(),
                                it.accounts(),
                                it.keys(),
                                Optional.of(Set.of("dev")),
                                it.maxTier(),
                                Set.of(ada))
                        : it)
                .toList();
        Roster roster = Roster.of(new RosterContent(
                        1,
                        shops.profile(),
                        people,
                        List.of(new Agent(Shop.AGENT, Set.of("ada"), Set.of(), Set.of(agent))),
                        shops.settingsSigners(),
                        shops.settingsQuorum()))
                .orThrow();

        assertThat(InterventionRequest.commenter(ada, roster, "dev").ok()).contains("ada");
        assertThat(InterventionRequest.commenter(ada, roster, "prod").ok()).isEmpty();
        assertThat(InterventionRequest.commenter(ada, roster, InterventionRequest.ALL_STACKS)
                        .ok())
                .isEmpty();
        assertThat(InterventionRequest.commenter(agent, roster, "dev").ok()).isEmpty();
    }

    private ApplyGate applying() {
        shop.approve();
        shop.name(ShopAtWork.POD);
        ApplyGate gate =
                shop.gate(shop.with(world.ports().plans(), world.ports().stateStore()), shop.assignment(), () -> {});
        assertThat(gate.open(shop.rendered())).isInstanceOf(Opening.Go.class);
        shop.attest();
        return gate;
    }

    private History history() {
        return world.ports().ledgers().apply(world.repository()).read(Optional.empty());
    }

    private String comment() {
        return new PullRequestText(shop.change()).comment("", Optional.empty(), "", "", 65_536);
    }

    @Test
    void a_stack_that_is_not_paused_can_be_resumed_after_its_backend_lost_the_lock() {
        assertThat(run(new PauseCommand(nobody(), false), "ada", Shop.STACK).text())
                .contains("is not paused");
        History lost = world.git.append(new BackendRecorded(
                Shop.STACK, "s3://states/shop", List.of(), BackendMode.LOCK_LOST, Optional.empty()));
        assertThat(new BackendHistory(lost.proven()).isLost(Shop.STACK)).isTrue();

        pause(false, "ada", Shop.STACK);

        assertThat(new BackendHistory(world.git.append().proven()).isLost(Shop.STACK))
                .isFalse();
    }

    private Said stop(String person, String... words) {
        return run(
                new StopCommand(nobody()),
                person,
                Stream.concat(Stream.of(CHANGE), Stream.of(words)).toArray(String[]::new));
    }

    private void pause(boolean pause, String person, String... words) {
        assertThat(run(new PauseCommand(nobody(), pause), person, words).text()).contains("your request is pushed");
        shop.recordPauses();
    }

    /** As somebody would who does without the command's own checks. */
    private void push(String key, InterventionRequest request) {
        String tag = request.ref("ada").substring("refs/tags/".length());
        Processes.must(
                world.clone,
                request.message().getBytes(StandardCharsets.US_ASCII),
                "git",
                "-c",
                "user.name=x",
                "-c",
                "user.email=x@shop.example",
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + world.shop.keyFile(key),
                "tag",
                "-s",
                "--cleanup=verbatim",
                "-F",
                "-",
                tag,
                "HEAD");
        Processes.must(world.clone, "git", "push", "-q", "origin", "refs/tags/" + tag);
    }

    private static UserSession nobody() {
        return new UserSession(Map.of(), ShopWorld.CLOCK, new BufferedReader(new StringReader("")));
    }

    private Said verify() {
        Processes.must(world.clone, "git", "fetch", "-q");
        return execute(
                new VerifyCommand(),
                Stream.of(
                        "--repo",
                        world.clone.toString(),
                        "--root",
                        world.shop.root().hex()));
    }

    private Said run(Object command, String person, String... words) {
        return execute(
                command,
                Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                "--repo",
                                world.clone.toString(),
                                "--key",
                                world.shop.keyFile(person).toString(),
                                "--timeout",
                                "0")));
    }

    private static Said execute(Object command, Stream<String> words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int exit = new CommandLine(command).setOut(out).setErr(out).execute(words.toArray(String[]::new));
        return new Said(exit, text.toString());
    }
}

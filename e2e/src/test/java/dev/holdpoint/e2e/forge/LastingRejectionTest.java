package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.APPROVE;
import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.REQUEST_CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.approval.VoteCommand;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.ChangeProgress;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A rejection belongs to its pull request. With the real roles and engine, on the fake GitHub; dora has no key, and owns all agents but the last, which is ada's. */
@InPodLane
class LastingRejectionTest extends OnBusyStacks {
    private static final String ADDED = "resource \"terraform_data\" \"added\" {\n  input = \"unwanted\"\n}\n";

    private int proposals;
    private String agent = AGENTS.getFirst();

    LastingRejectionTest() {
        super(GitHubRepository::withApps);
    }

    /** The stacks start empty, and also plan the retry of an agent's pull request. */
    @BeforeEach
    @Override
    void createResources() throws Exception {
        install(false, false, settings -> {
            adjust(settings);
            if (settings instanceof ApproverRoster roster) {
                roster.getSpec().agents.getLast().owners = List.of("ada");
            }
        });
        copy = cloneAs("ada");
        // The command runs Git in this process's environment, where GIT_SSL_CAINFO would replace the clone's CA.
        copy.git("config", "http.sslVerify", "false");
        copy.git("fetch", "-q", "origin", "main");
    }

    /** An agent proposes a new file with one resource. */
    private DayProposal add(String stack, int resource, String supersedes) {
        DayProposal proposal = proposal(agent, resource, "value-" + ++proposals, file(stack));
        ChangeSource source = inline(ADDED.replace("added", "r" + resource).replace("unwanted", proposal.value));
        source.files.getFirst().path = stack + "/r" + resource + ".tf";
        source.files.getFirst().operation = EditOperation.Create;
        create(proposal, spec -> {
            spec.source = source;
            spec.supersedes = supersedes;
        });
        return proposal;
    }

    private record Said(int exit, String text) {}

    private void succeeds(String person, String decision, long pull) throws Exception {
        Said said = run(person, decision, pull);
        assertThat(said.exit()).as(said.text()).isZero();
    }

    /** Runs the command while the roles work. */
    private Said run(String person, String decision, long pull) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                String.valueOf(pull),
                "--as",
                person,
                "--timeout",
                "60",
                "--repo",
                copy.folder.toString(),
                "--key",
                shop.world.shop.keyFile(person).toString()));
        ofPullRequest(pull).stream()
                .map(InfrastructureChange::getStatus)
                .filter(it -> it.plan != null)
                .findFirst()
                .ifPresent(it -> words.addAll(List.of("--plan", it.plan.digest)));
        StringWriter said = new StringWriter();
        CommandLine command = new CommandLine(new VoteCommand(
                        decision,
                        new UserSession(
                                Map.of(), shop.world.ports().clock(), new BufferedReader(new StringReader("")))))
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(said, true));
        CompletableFuture<Integer> exit = CompletableFuture.supplyAsync(
                () -> command.execute(words.toArray(String[]::new)),
                task -> Thread.ofPlatform().start(task));
        stacks.workUntil("the command", exit::isDone);
        return new Said(exit.join(), said.toString());
    }

    /** The pull request's changes that have not ended. */
    private List<InfrastructureChange> ofPullRequest(long pull) {
        return stacks.changes().stream()
                .filter(it -> ChangeGroup.pullRequest(it).equals(Optional.of(pull))
                        && !ChangeProgress.of(it).hasEnded())
                .toList();
    }

    private long pull(DayProposal proposal) {
        return status(proposal).pullRequest.number;
    }

    private WorkingCopy openAddition() throws Exception {
        WorkingCopy dora = cloneAs("dora").commit("app/added.tf", ADDED);
        dora.push("addition");
        number = hosted.open("dora", "addition", "Add a resource", "It is needed.");
        awaitReviews("addition", 1, List.of("app"));
        return dora;
    }

    private void awaitCount(int sequence) throws Exception {
        stacks.workUntil(
                "the count",
                () -> !phases(sequence).isEmpty()
                        && stacks.changes(number, sequence).values().stream()
                                .map(InfrastructureChange::getStatus)
                                .allMatch(it -> it != null && it.round != null && it.round.equals(it.countedRound)));
        settle();
    }

    private void review(String person, HostedRepository.ReviewAction action) {
        hosted.advance(Duration.ofMinutes(1));
        hosted.review(person, number, action);
    }

    /** Long enough for an approved change to be applied. */
    private void settle() throws Exception {
        for (int i = 0; i < 5; i++) {
            stacks.work();
        }
    }

    private String comment() {
        return hosted.comments(number).getFirst();
    }

    @Test
    void a_rejection_outlasts_another_apply_and_a_rebase_until_its_author_approves() throws Exception {
        WorkingCopy dora = openAddition();
        succeeds("ben", "reject", number);
        long rejected = number;
        cloneAs("ada")
                .commit("app/other.tf", ADDED.replace("added", "other").replace("unwanted", "x"))
                .push("other");
        number = hosted.open("ada", "other", "Add another", "It is needed too.");
        awaitReviews("other", 1, List.of("app"));
        review("carl", APPROVE);
        awaitMerge();

        number = rejected;
        dora.git("fetch", "-q", "origin");
        dora.git("rebase", "-q", "origin/main");
        dora.forcePush("addition");
        awaitCount(2);
        review("carl", APPROVE);
        review("ben", APPROVE);
        settle();

        assertThat(phases(2)).containsValue(Phase.Rejected);
        assertThat(stacks.changes(number, 2).get("app").getStatus().nextActor).isEqualTo("approvers");
        assertThat(stacks.state("app")).doesNotContain("unwanted");
        assertThat(comment())
                .contains(
                        "`ben` rejected an earlier revision",
                        "the plan no longer acts on module.tags.terraform_data.tags",
                        "`holdpoint withdraw " + number + "`");
        assertThat(hosted.comments(number)).anyMatch(it -> it.contains("The review by `ben` does not count"));

        succeeds("ben", "approve", number);
        awaitMerge();
        assertThat(stacks.state("app")).contains("unwanted");
        assertThat(verifyLedger()).contains("ben approved, which lifts their rejection");
    }

    @Test
    void only_approvals_after_a_rejection_overrule_it() throws Exception {
        DayProposal proposal = add("app", 0, null);
        awaitCounted(proposal);
        number = pull(proposal);
        intervene(InterventionRequest.Action.PAUSE, "app");
        review("ada", APPROVE);
        review("carl", APPROVE);
        settle();
        review("ben", REQUEST_CHANGES);
        settle();
        assertThat(status(proposal).phase).isEqualTo(Phase.Rejected);
        assertThat(status(proposal).round).isEqualTo(1);
        assertThat(comment()).contains("To overrule them, 2 other people must approve from now on.");

        intervene(InterventionRequest.Action.RESUME, "app");
        review("ada", APPROVE);
        review("carl", APPROVE);
        stacks.workUntil("the next round", () -> status(proposal).round == 2 && isCounted(proposal));
        settle();
        review("ada", APPROVE);
        awaitMerged(proposal);
        assertThat(comment()).contains("`ben` rejected this pull request, and was overruled by `ada, carl`.");
        assertThat(verifyLedger()).contains("ada, carl overruled ben's rejection");
    }

    @Test
    void an_agents_owner_can_reject_and_take_that_back() throws Exception {
        agent = AGENTS.getLast();
        DayProposal proposal = add("app", 0, null);
        awaitCounted(proposal);
        number = pull(proposal);
        succeeds("ada", "reject", number);
        review("carl", APPROVE);
        settle();
        assertThat(status(proposal).phase).isEqualTo(Phase.Rejected);

        review("ada", REQUEST_CHANGES);
        settle();
        hosted.advance(Duration.ofMinutes(1));
        review("ada", APPROVE);
        settle();
        assertThat(status(proposal).rejections).singleElement().matches(it -> it.signed && it.blocks);
        succeeds("ada", "withdraw", number);
        awaitMerged(proposal);
        assertThat(verifyLedger()).contains("ada withdrew their rejection");
    }

    @Test
    void an_agent_cannot_revise_back_after_its_correction_was_approved() throws Exception {
        DayProposal first = add("app", 0, null);
        awaitCounted(first);
        number = pull(first);
        review("ben", REQUEST_CHANGES);
        stacks.workUntil("the rejection", () -> status(first).phase == Phase.Rejected);
        DayProposal corrected = add("app", 0, first.name);
        awaitCounted(corrected);
        settle();
        assertThat(hosted.comments(number))
                .anyMatch(it -> it.contains("the plan changes terraform_data.r0 differently"));
        assertThat(hosted.page(number).reviewers()).contains(hosted.id("ben"));
        intervene(InterventionRequest.Action.PAUSE, "app");
        review("ben", APPROVE);
        stacks.workUntil(
                "the lift",
                () -> status(corrected).phase == Phase.AwaitingApproval && status(corrected).rejections == null);

        DayProposal back = add("app", 0, corrected.name);
        awaitCounted(back);
        intervene(InterventionRequest.Action.RESUME, "app");
        review("carl", APPROVE);
        settle();
        assertThat(status(back).phase).isEqualTo(Phase.Rejected);
    }

    @Test
    void a_dismissed_request_for_changes_on_an_earlier_head_blocks_all_stacks() throws Exception {
        WorkingCopy dora = openAddition();
        String read = dora.head();
        dora.commit("dns/added.tf", ADDED).forcePush("addition");
        hosted.advance(Duration.ofMinutes(1));
        hosted.review("ben", number, REQUEST_CHANGES, read);
        hosted.retractRejection("ben", number);
        awaitCount(2);
        review("carl", APPROVE);
        settle();
        assertThat(phases(2)).isEqualTo(Map.of("app", Phase.Rejected, "dns", Phase.Rejected));

        hosted.advance(Duration.ofMinutes(1));
        hosted.comment("ben", number, "/holdpoint unreject");
        awaitMerge();
    }

    @Test
    void a_rejection_of_a_refused_revision_follows_it_to_another_pull_request_past_an_idle_approval() throws Exception {
        DayProposal first = add("app", 0, null);
        awaitCounted(first);
        number = pull(first);
        DayProposal broken = proposal(agent, 0, "", file("app"));
        create(broken, spec -> {
            spec.source = inline("resource {");
            spec.source.files.getFirst().path = file("app");
            spec.supersedes = first.name;
        });
        stacks.workUntil(
                "the refusal",
                () -> status(broken).phase == Phase.Refused
                        && status(broken).pullRequest != null
                        && status(broken).pullRequest.number != null);
        review("ben", REQUEST_CHANGES);
        review("ben", APPROVE);
        hosted.closePullRequest("dora", number);
        stacks.workUntil("the end", () -> status(broken).phase == Phase.Withdrawn);

        DayProposal again = add("app", 0, broken.name);
        awaitCounted(again);
        settle();
        assertThat(pull(again)).isNotEqualTo(number);
        assertThat(status(again).phase).isEqualTo(Phase.Rejected);
    }

    @Test
    void a_last_second_rejection_stops_the_apply_and_its_retry() throws Exception {
        DayProposal proposal = add("app", 0, null);
        awaitCounted(proposal);
        number = pull(proposal);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        review("carl", APPROVE);
        stacks.workUntil("the order", () -> status(proposal).phase == Phase.Approved);
        settle();
        sign("ben", proposal, "reject");
        stacks.playing = run -> true;
        stacks.workUntil("the failure", () -> status(proposal).phase == Phase.Failed);
        settle();

        hosted.comment("ada", number, "/holdpoint plan");
        awaitCount(1);
        review("ada", APPROVE);
        settle();
        assertThat(phases(1)).containsValue(Phase.Rejected);
        assertThat(stacks.state("app")).doesNotContain('"' + proposal.value + '"');
    }

    @Test
    void a_rejection_after_the_release_is_answered_with_the_command_that_stops_the_apply() throws Exception {
        DayProposal proposal = add("app", 0, null);
        awaitCounted(proposal);
        number = pull(proposal);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        review("carl", APPROVE);
        stacks.workUntil("the order", () -> status(proposal).phase == Phase.Approved);
        settle();
        stacks.schedule(stacks.runs.waiting().stream()
                .filter(run -> run.kind() == RunKind.APPLY)
                .toList());

        Said late = run("ada", "reject", number);
        assertThat(late.exit()).as(late.text()).isEqualTo(4);
        assertThat(late.text()).contains("holdpoint stop agents/" + proposal.name);
        settle();
        assertThat(verifyLedger()).contains("ada: reject agents/" + proposal.name);
        Said recorded = run("ada", "reject", number);
        assertThat(recorded.exit()).as(recorded.text()).isEqualTo(4);
        assertThat(recorded.text()).contains("holdpoint stop agents/" + proposal.name);

        DayProposal other = add("dns", 1, null);
        awaitCounted(other);
        number = pull(other);
        review("carl", APPROVE);
        stacks.workUntil("the order", () -> status(other).phase == Phase.Approved);
        settle();
        stacks.schedule(stacks.runs.waiting().stream()
                .filter(run -> run.kind() == RunKind.APPLY && run.stack().equals("dns"))
                .toList());
        review("ben", REQUEST_CHANGES);
        stacks.playing = run -> run.stack().equals("dns");
        stacks.workUntil(
                "the reply",
                () -> hosted.comments(number).stream()
                        .anyMatch(it ->
                                it.contains("The rejection by `ben` came after") && it.contains("holdpoint stop")));
    }

    @Test
    void starting_again_names_the_rejection_until_it_is_withdrawn() throws Exception {
        agent = AGENTS.getLast();
        DayProposal closed = add("app", 0, null);
        awaitCounted(closed);
        number = pull(closed);
        settle();
        review("ada", REQUEST_CHANGES);
        hosted.closePullRequest("ada", number);
        stacks.workUntil("the end", () -> status(closed).phase == Phase.Withdrawn);

        DayProposal again = add("app", 0, null);
        DayProposal unrelated = add("dns", 0, null);
        awaitCounted(again, unrelated);
        settle();
        assertThat(status(again).phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(comments(again).getFirst().lines().limit(5))
                .anyMatch(it ->
                        it.contains("`ada` rejected pull request " + number + ", which acted on the same resources"));
        assertThat(hosted.page(pull(again)).reviewers()).contains(hosted.id("ada"));
        assertThat(comments(unrelated).getFirst()).doesNotContain("rejected");

        assertThat(run("ada", "withdraw", number).text()).contains("is withdrawn");
        stacks.workUntil("the notice's end", () -> !comments(again).getFirst().contains("rejected"));
        assertThat(verifyLedger()).contains("SOUND");
    }
}

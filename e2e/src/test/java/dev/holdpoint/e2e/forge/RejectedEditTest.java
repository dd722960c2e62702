package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.APPROVE;
import static dev.holdpoint.e2e.forge.HostedRepository.ReviewAction.REQUEST_CHANGES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.api.TierName;
import dev.holdpoint.api.TierRule;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.approval.VoteCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.cli.state.StateRestoreCommand;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.e2e.runner.RestoreShop;
import dev.holdpoint.e2e.runner.Tofu;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A rejection follows its edit to the base branch. With the real roles and engine, on the fake GitHub; prod soaks behind stage. */
@InPodLane
class RejectedEditTest extends OnStaging {
    private static final String FIRST = module("platform", "10.0.0.0/24");
    private static final String UNWANTED = module("unwanted", "10.0.0.0/24");
    private static final String OTHER = "resource \"terraform_data\" \"other\" {\n  input = \"harmless\"\n}\n";
    private static final String ON_CALL = "ada@shop.example";
    private static final Pattern SCRIPT = Pattern.compile("(?s)```sh\n( *git fetch.*?)```");

    RejectedEditTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void a_rejection_during_a_soak_keeps_the_edit_out_of_production_until_the_printed_revert() throws Exception {
        installStaging("stage", "1h");
        applyProduction();

        long rejected = staged("unwanted", UNWANTED);
        review("ben", rejected, REQUEST_CHANGES);
        awaitComment(rejected, "The rejected edit is already on the base branch", "git revert");
        endTheSoak();

        long other = openEdit("dora", "other", "prod/other.tf", OTHER);
        awaitCounted(other);
        review("carl", other, APPROVE);
        settle();
        assertThat(stacks.state("prod")).doesNotContain("unwanted");
        String comment = awaitComment(
                other,
                "`ben` rejected pull request " + rejected + ", whose edit is on the base branch and in this plan");
        assertThat(comment).doesNotContain("does not block");
        assertThat(open(other).getFirst().getStatus().nextActor).isEqualTo("approvers");

        long revert = hosted.open("ada", paste("ada", comment), "Revert", "Ben does not want it.");
        awaitCounted(revert);
        review("carl", revert, APPROVE);
        awaitMerged(revert);
        stacks.workUntil("the next plan", () -> open(other).getFirst().getStatus().round > 1);
        awaitCounted(other);
        review("carl", other, APPROVE);
        awaitMerged(other);

        assertThat(stacks.state("prod")).contains("harmless", "platform").doesNotContain("unwanted");
        assertThat(stacks.state("stage")).doesNotContain("unwanted");
        assertThat(verifyLedger()).contains("SOUND");
    }

    @Test
    void the_change_for_unapplied_commits_is_blocked_until_the_rejection_is_withdrawn_there() throws Exception {
        installStaging(
                "stage",
                "1h",
                prod -> prod.triggers = List.of(StackTrigger.PullRequest, StackTrigger.BaseBranch),
                it -> {});
        applyProduction();
        long rejected = staged("unwanted", UNWANTED);
        review("ben", rejected, REQUEST_CHANGES);
        awaitComment(rejected, "`ben` rejected this pull request");
        hosted.closePullRequest("dora", rejected);
        assertThat(awaitComment(rejected, "edit stays on `main`")).contains("next change of `prod`", "git revert");
        endTheSoak();

        stacks.workUntil("the change for unapplied commits", () -> {
            stacks.watchBaseBranch();
            return unapplied().isPresent();
        });
        long opened = unapplied().orElseThrow();
        awaitCounted(opened);
        review("carl", opened, APPROVE);
        settle();
        assertThat(stacks.state("prod")).doesNotContain("unwanted");
        awaitComment(opened, "`ben` rejected pull request " + rejected + ", whose edit", "`/holdpoint unreject`");

        pass(Duration.ofMinutes(1));
        hosted.comment("ben", opened, "/holdpoint unreject");
        stacks.workUntil("the apply", () -> stacks.state("prod").contains("unwanted"));
    }

    @Test
    void cancelling_a_follow_up_replies_with_a_revert_that_works() throws Exception {
        installStaging("stage", "1h");
        long pull = staged("unwanted", UNWANTED);
        hosted.comment("ben", pull, "/holdpoint cancel");

        String reply = awaitComment(pull, "edit stays on `main`", "next change of `prod`");
        settle();

        assertThat(git("show", paste("ada", reply) + ":" + MODULE)).contains("nobody");
        assertThat(hosted.comments(pull))
                .filteredOn(it -> it.contains("edit stays"))
                .hasSize(1);
    }

    @Test
    void an_edit_that_is_pushed_by_hand_after_another_apply_is_blocked_and_another_value_is_not() throws Exception {
        installStaging("stage", null);
        cloneAs("ada").commit("prod/other.tf", OTHER).push("main");
        applyProduction();
        long rejected = rejectAndClose(OTHER.replace("harmless", "unwanted"));

        cloneAs("ada")
                .commit("prod/other.tf", OTHER.replace("harmless", "corrected"))
                .push("main");
        long passing = openEdit("dora", "passing", "prod/a.tf", "# a\n");
        awaitCounted(passing);
        awaitComment(passing, "It does not block this plan");
        review("carl", passing, APPROVE);
        awaitMerged(passing);

        WorkingCopy ada = cloneAs("ada");
        ada.commit("prod/other.tf", OTHER)
                .commit("prod/other.tf", "# by hand\n" + OTHER.replace("harmless", "unwanted"))
                .push("main");
        long blocked = openEdit("dora", "blocked", "prod/b.tf", "# b\n");
        awaitCounted(blocked);
        review("carl", blocked, APPROVE);
        settle();
        assertThat(stacks.state("prod")).doesNotContain("unwanted");
        awaitComment(blocked, "`ben` rejected pull request " + rejected + ", whose edit");

        review("ben", blocked, APPROVE);
        awaitMerged(blocked);
        cloneAs("ada").commit("prod/other.tf", OTHER).push("main");
        long later = openEdit("dora", "later", "prod/c.tf", "# c\n");
        awaitCounted(later);
        assertThat(ChangeGroup.phase(open(later).getFirst())).isEqualTo(Phase.AwaitingApproval);
        assertThat(verifyLedger()).contains("ben approved, which lifts their rejection");
    }

    @Test
    void renaming_the_rejected_file_is_no_revert() throws Exception {
        installStaging("stage", null);
        applyProduction();
        String unwanted = OTHER.replace("harmless", "unwanted");
        long rejected = rejectAndClose(unwanted);
        WorkingCopy ada = cloneAs("ada");
        ada.commit("prod/other.tf", unwanted).push("main");
        String blocks = "`ben` rejected pull request " + rejected + ", whose edit";

        WorkingCopy dora = cloneAs("dora");
        dora.git("mv", "prod/other.tf", "prod/renamed.tf");
        dora.commit("prod/a.tf", "# a\n").push("tidy");
        long tidy = hosted.open("dora", "tidy", "Tidy up", "It only renames a file.");
        awaitCounted(tidy);
        review("carl", tidy, APPROVE);
        settle();
        assertThat(stacks.state("prod")).doesNotContain("unwanted");
        awaitComment(tidy, blocks);
        hosted.closePullRequest("dora", tidy);

        ada.git("rm", "-q", "prod/other.tf");
        ada.commit("prod/main.tf", CALL + unwanted).push("main");
        long other = openEdit("dora", "other", "prod/b.tf", "# b\n");
        awaitCounted(other);
        review("carl", other, APPROVE);
        settle();
        assertThat(stacks.state("prod")).doesNotContain("unwanted");
        String revert = paste("ada", awaitComment(other, blocks));
        assertThat(git("diff", revert, "main~2")).isEmpty();
    }

    @Test
    void the_apply_pod_stops_a_plan_that_had_its_order_before_the_rejection() throws Exception {
        installStaging("stage", "1h");
        long rejected = staged("unwanted", UNWANTED);
        // Carl's approval would apply the follow-up as soon as the soak ends.
        hosted.dismiss("carl", rejected);
        stacks.workUntil(
                "the dismissal",
                () -> open(rejected).getFirst().getStatus().message.contains("0 of 1"));
        endTheSoak();
        long other = openEdit("dora", "other", "prod/other.tf", OTHER);
        awaitCounted(other);
        stacks.playing = run -> run.kind() != RunKind.APPLY;
        review("carl", other, APPROVE);
        stacks.workUntil("the order", () -> ChangeGroup.phase(open(other).getFirst()) == Phase.Approved);

        review("ben", rejected, REQUEST_CHANGES);
        awaitComment(rejected, "`ben` rejected this pull request");
        stacks.playing = run -> true;

        awaitComment(other, "**Failed**", "rejected by ben in pull request " + rejected + ", whose edit");
        assertThat(stacks.state("prod")).doesNotContain("unwanted");
    }

    @Test
    void two_people_add_the_revert_to_an_emergencys_pull_request() throws Exception {
        installStaging(
                "stage",
                null,
                prod -> {
                    prod.requesters = List.of(Shop.AGENT, ON_CALL);
                    prod.staging = null;
                },
                RejectedEditTest::twoPeople);
        long first = openEdit("ada", "first", "prod/first.tf", "# first\n");
        awaitCounted(first);
        approveAsBen(first);
        awaitMerged(first);
        rejectAndClose("ada", OTHER.replace("harmless", "unwanted"));
        cloneAs("ada")
                .commit("prod/other.tf", OTHER.replace("harmless", "unwanted"))
                .push("main");
        String landed = git("rev-parse", "main");

        String fix = OTHER.replace("other", "night").replace("harmless", "fix");
        long emergency = openEdit("ada", "night", "prod/night.tf", fix);
        takeIn(fix, emergency);
        String comment = awaitComment(emergency, "add its revert to this pull request", "Too few people");

        WorkingCopy separate = cloneAs("ada");
        separate.git("revert", "--no-edit", landed);
        separate.push("revert");
        long revert = hosted.open("ada", "revert", "Revert", "Ben does not want it.");
        awaitCounted(revert);
        approveAsBen(revert);
        stacks.workUntil(
                "the hold", () -> open(revert).getFirst().getStatus().message.contains("add the revert to it"));

        assertThat(paste("ada", comment)).isEqualTo("night");
        stacks.workUntil("the new plan", () -> stacks.changes(emergency, 2).containsKey("prod"));
        awaitCounted(emergency);
        approveAsBen(emergency);
        awaitMerged(emergency);

        assertThat(stacks.state("prod")).contains("\"fix\"").doesNotContain("unwanted");
        assertThat(git("ls-tree", "--name-only", "main", "prod/"))
                .contains("night.tf")
                .doesNotContain("other.tf");
    }

    /** As {@code init} sets up a team of two. */
    private static void twoPeople(HasMetadata settings) {
        if (settings instanceof ApproverRoster roster) {
            roster.getSpec().people = roster.getSpec().people.stream()
                    .filter(it -> List.of("ada", "ben").contains(it.name))
                    .toList();
            roster.getSpec().people.getFirst().accounts = List.of(ON_CALL);
        } else if (settings instanceof ChangePolicy policy) {
            TierRule high = new TierRule();
            high.tier = TierName.High;
            high.approvals = 1;
            policy.getSpec().tiers = List.of(high);
        }
    }

    /** Ada applies the fix from her laptop, on top of production's last apply, and has the state taken in. */
    private void takeIn(String fix, long pull) throws Exception {
        Path laptop = Files.createDirectories(pods.resolve("laptop/prod"));
        TextFile.write(laptop.resolveSibling(MODULE), git("show", "main:" + MODULE));
        TextFile.write(laptop.resolve("main.tf"), CALL + fix);
        TextFile.write(laptop.resolve("terraform.tfstate"), stacks.state("prod"));
        Tofu.run(laptop, "init", "-input=false");
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        shop.world.kube.client().resource(RestoreShop.operator()).create();
        shop.world.kube.whenCreated(object -> {
            if (object.path("kind").asText().equals("SelfSubjectReview")) {
                object.withObject("/status/userInfo").put("username", ON_CALL);
            }
            return object;
        });
        Cli opened = Cli.run(
                new StateRestoreCommand(),
                "prod",
                "--file",
                laptop.resolve("terraform.tfstate").toString(),
                "--pull-request",
                String.valueOf(pull),
                "-n",
                "agents",
                "--name",
                "take-in",
                "--wait",
                "0",
                "--kubeconfig",
                StateCli.on(shop.world.kube, pods).kubeconfig().toString());
        assertThat(opened.exit()).as(opened.output()).isZero();
        stacks.workUntil(
                "the take-in",
                () -> status("take-in") != null
                        && status("take-in").countedRound != null
                        && status("take-in").pullRequest != null
                        && status("take-in").pullRequest.number != null);
        approveAsBen(status("take-in").pullRequest.number);
        stacks.workUntil("its state", () -> stacks.state("prod").contains("\"fix\""));
    }

    private void approveAsBen(long pull) throws Exception {
        InfrastructureChange change = open(pull).getFirst();
        Cli run = Cli.run(
                new VoteCommand(
                        "approve",
                        new UserSession(Map.of(), shop.world.ports().clock(), new BufferedReader(Reader.nullReader()))),
                ChangeIds.of(change).toString(),
                "--plan",
                change.getStatus().plan.digest,
                "--as",
                "ben",
                "--repo",
                localClone(),
                "--key",
                shop.world.shop.keyFile("ben").toString());
        assertThat(run.exit()).as(run.output()).isZero();
    }

    private String localClone() throws IOException {
        Path clone = Files.createTempDirectory(pods, "clone");
        Processes.must(clone, "git", "clone", "-q", hosted.folder().toString(), ".");
        Processes.must(clone, "git", "config", "user.name", "ben");
        Processes.must(clone, "git", "config", "user.email", "ben@shop.example");
        return clone.toString();
    }

    /** Gives production a last apply. Its first one waits for staging's, and for the soak. */
    private void applyProduction() throws Exception {
        long pull = openEdit("dora", "first", MODULE, FIRST);
        awaitCounted(pull);
        review("carl", pull, APPROVE);
        stacks.workUntil("staging", () -> stacks.changes(pull, 2).containsKey("prod") || isMerged(pull));
        if (!isMerged(pull)) {
            awaitCounted(pull);
            review("carl", pull, APPROVE);
            endTheSoak();
        }
        awaitMerged(pull);
    }

    /** Staging has applied and merged this module, and production's follow-up waits for approval. */
    private long staged(String branch, String module) throws Exception {
        long pull = openEdit("dora", branch, MODULE, module);
        awaitCounted(pull);
        review("carl", pull, APPROVE);
        stacks.workUntil("the follow-up", () -> stacks.changes(pull, 2).containsKey("prod"));
        awaitCounted(pull);
        return pull;
    }

    /** Long enough to end the freeze of the shop's policy too. */
    private void endTheSoak() {
        pass(Duration.ofHours(4));
    }

    private long rejectAndClose(String content) throws Exception {
        return rejectAndClose("dora", content);
    }

    private long rejectAndClose(String author, String content) throws Exception {
        long pull = openEdit(author, "rejected", "prod/other.tf", content);
        awaitCounted(pull);
        review("ben", pull, REQUEST_CHANGES);
        assertThat(awaitComment(pull, "`ben` rejected this pull request")).doesNotContain("git revert");
        hosted.closePullRequest(author, pull);
        stacks.workUntil("the end", () -> open(pull).isEmpty());
        settle();
        // The new roles have never had the rejected commit.
        stacks.restart();
        return pull;
    }

    private long openEdit(String author, String branch, String path, String content) throws IOException {
        cloneAs(author).commit(path, content).push(branch);
        return hosted.open(author, branch, "Edit " + path, "It is needed.");
    }

    private List<InfrastructureChange> open(long pull) {
        return stacks.changes().stream()
                .filter(it -> ChangeGroup.pullRequest(it).equals(Optional.of(pull))
                        && !ChangeProgress.of(it).hasEnded())
                .toList();
    }

    private Optional<Long> unapplied() {
        return stacks.changes().stream()
                .filter(it -> ChangeOrigin.of(it) instanceof ChangeOrigin.Unapplied
                        && !ChangeProgress.of(it).hasEnded())
                .flatMap(it -> ChangeGroup.pullRequest(it).stream())
                .findFirst();
    }

    private void awaitCounted(long pull) throws Exception {
        stacks.workUntil(
                "the count on " + pull,
                () -> !open(pull).isEmpty()
                        && open(pull).stream()
                                .map(InfrastructureChange::getStatus)
                                .allMatch(it -> it != null
                                        && it.round != null
                                        && it.round.equals(it.countedRound)
                                        && it.outdatedSince == null));
        settle();
    }

    private boolean isMerged(long pull) {
        return hosted.page(pull).state() == PullRequestState.Merged;
    }

    private void awaitMerged(long pull) throws Exception {
        stacks.workUntil("the merge of " + pull, () -> isMerged(pull));
        settle();
    }

    private String awaitComment(long pull, String... texts) throws Exception {
        Supplier<Optional<String>> found = () -> hosted.comments(pull).stream()
                .filter(it -> Stream.of(texts).allMatch(it::contains))
                .findFirst();
        stacks.workUntil("a comment with " + List.of(texts), () -> found.get().isPresent());
        return found.get().orElseThrow();
    }

    private void review(String person, long pull, HostedRepository.ReviewAction action) {
        pass(Duration.ofMinutes(1));
        hosted.review(person, pull, action);
    }

    /** Both clocks move, or an approval could count for a later plan. */
    private void pass(Duration time) {
        hosted.advance(time);
        shop.world.now = shop.world.now.plus(time);
    }

    /** Long enough for an approved change to be applied. */
    private void settle() throws Exception {
        for (int i = 0; i < 5; i++) {
            stacks.work();
        }
    }

    /** Runs a comment's commands in a new clone, and returns the branch that they pushed. */
    private String paste(String person, String comment) throws IOException {
        Matcher script = SCRIPT.matcher(comment);
        assertThat(script.find()).as(comment).isTrue();
        WorkingCopy copy = cloneAs(person);
        copy.git("config", "user.name", person);
        copy.git("config", "user.email", person + "@shop.example");
        Processes.must(copy.folder, "sh", "-c", script.group(1));
        return copy.git("branch", "--show-current");
    }
}

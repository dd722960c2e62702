package dev.holdpoint.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.LedgerInClone;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.ChangeRefused;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.settings.audit.LedgerProof;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("release")
class WhyCommandTest {
    @TempDir
    Path folder;

    private GitShop git;
    private Path clone;
    private Path kubeconfig;

    @BeforeEach
    void publish() throws IOException {
        git = new GitShop(folder);
        clone = git.clone("ada");
        kubeconfig = Files.writeString(folder.resolve("no-cluster"), "apiVersion: v1\nkind: Config\n");
        publish(1);
    }

    private Cli run(String... words) {
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(List.of("--kubeconfig", kubeconfig.toString()));
        return Cli.run(new WhyCommand(), line.toArray(String[]::new));
    }

    /** The note goes to stderr. */
    private static String withoutNote(Cli cli) {
        assertThat(cli.output().lines().findFirst().orElseThrow()).endsWith("no cluster is selected");
        return cli.output().split("\n", 2)[1];
    }

    private void publish(int round) throws IOException {
        publish(git.shop.template(round));
    }

    private void publish(ApprovalStatement template) throws IOException {
        Path page = Files.createDirectories(clone.resolve(".holdpoint/changes/agents/more-memory"));
        Files.write(page.resolve("REVIEW.md"), Shop.REVIEW);
        Files.write(page.resolve("APPROVE.txt"), template.render());
        Processes.must(clone, "git", "add", "-A");
        Processes.must(clone, "git", "-c", "user.name=o", "-c", "user.email=o@o", "commit", "-q", "-m", "preview");
        Processes.must(clone, "git", "push", "-q", "origin", "HEAD:refs/heads/holdpoint/agents/more-memory");
    }

    private Fact[] with(Fact... more) {
        List<Fact> facts = new ArrayList<>(git.shop.founding());
        facts.addAll(List.of(more));
        return facts.toArray(Fact[]::new);
    }

    private Cli why(String... more) {
        List<String> words = new ArrayList<>(List.of(
                "agents/more-memory",
                "--clone",
                clone.toString(),
                "--root",
                git.shop.root().hex()));
        words.addAll(List.of(more));
        return run(words.toArray(String[]::new));
    }

    @Test
    void a_published_round_waits_for_approvers_and_shows_what_is_recorded() {
        git.append(with(git.shop.vote("ada", "approve", 1)));
        Cli cli = why();
        assertThat(cli.exit()).isEqualTo(Exit.DONE);
        assertThat(cli.output()).contains("satisfied    round 1 (tier normal)", "ada: approve, recorded as entry 5");
    }

    @Test
    void a_round_with_all_approvals_and_no_order_asks_for_no_approval() throws Clone.Odd {
        git.append(with());
        assertThat(beforeExpiry().of(Waiting.Kind.TO_DO)).anyMatch(it -> it.startsWith("holdpoint approve "));

        git.append(git.shop.vote("ada", "approve", 1));
        Waiting.Answer held = beforeExpiry();
        assertThat(held.of(Waiting.Kind.TO_DO)).containsExactly("holdpoint status agents/more-memory");
        assertThat(held.next()).isEqualTo("holdpoint");

        git.append(git.shop.vote("ada", "withdraw", 1));
        assertThat(beforeExpiry().next()).isEqualTo("approvers");
    }

    @Test
    void the_status_decides_if_the_cluster_has_this_change_and_answers() throws IOException {
        git.append(with());
        try (KubeServer server = new KubeServer()) {
            kubeconfig = StateCli.on(server, folder).kubeconfig();
            InfrastructureChange change =
                    server.client().getKubernetesSerialization().unmarshal("""
                    metadata: {namespace: agents, name: more-memory}
                    spec: {title: More, requester: bot, stacks: [shop], source: {files: []}}
                    status: {phase: Planning, nextActor: platform, message: the quota is full, round: 2}
                    """, InfrastructureChange.class);
            ChangeStatus status = change.getStatus();
            change = server.client().resource(change).create();
            change.setStatus(status);
            server.client().resource(change).updateStatus();
            assertThat(why().output())
                    .as("the clone's round is of another change with that name")
                    .contains("the selected cluster does not have this change")
                    .doesNotContain("quota");

            publish(git.shop.template("more-memory", change.getMetadata().getUid(), 1));
            assertThat(why().output())
                    .contains("unsatisfied  the quota is full", "to do        holdpoint doctor")
                    .endsWith("next: platform\n");
            assertThat(why("--offline").output()).doesNotContain("quota");
        }

        Cli unreachable = why();
        assertThat(unreachable.exit()).isEqualTo(Exit.DONE);
        assertThat(unreachable.output()).contains("only the waits that Git records are shown: cannot read", "round 1");
    }

    private Waiting.Answer beforeExpiry() throws Clone.Odd {
        Processes.must(clone, "git", "fetch", "-q", "origin");
        Clone fetched = new Clone(clone);
        LedgerProof.Result proof = new LedgerInClone(
                        fetched, fetched.ledger("origin").orElseThrow())
                .prove(new LedgerProof(Optional.empty()), Optional.empty());
        return new Waiting((LedgerProof.Result.Sound) proof, Optional.empty())
                .of(
                        "agents/more-memory",
                        Optional.of(
                                new Waiting.Round(git.shop.template(1), Shop.REVIEW, Shop.PREVIEW, List.of(), false)),
                        Optional.empty(),
                        Shop.NOW);
    }

    @Test
    void the_review_of_a_stack_that_observes_waits_for_nobody() {
        git.append(with());
        Processes.must(clone, "git", "rm", "-q", ".holdpoint/changes/agents/more-memory/APPROVE.txt");
        Processes.must(clone, "git", "-c", "user.name=o", "-c", "user.email=o@o", "commit", "-q", "-m", "advice");
        Processes.must(clone, "git", "push", "-q", "origin", "HEAD:refs/heads/holdpoint/agents/more-memory");

        assertThat(why().output()).contains("reviewed as advice").endsWith("next: nobody\n");
    }

    @Test
    void programs_read_the_same_as_json() throws IOException {
        git.append(with(git.shop.vote("ada", "approve", 1)));
        JsonNode said = new ObjectMapper().readTree(withoutNote(why("-o", "json")));
        assertThat(said.path("format").asText()).isEqualTo("holdpoint.dev/why/v1");
        assertThat(said.path("change").asText()).isEqualTo("agents/more-memory");
        assertThat(said.path("satisfied").toString()).contains("ada: approve, recorded as entry 5");
        assertThat(said.path("unsatisfied")).hasSize(1);
        assertThat(said.path("next").asText()).as("its round has expired").isEqualTo("requester");
    }

    @Test
    void an_approved_change_waits_for_holdpoint() {
        git.append(with(git.shop.vote("ada", "approve", 1), git.shop.approved(1, 1, "ada")));
        assertThat(why().output())
                .contains("approved by ada as order 1 of shop-prod")
                .contains("unsatisfied  no pod was named to apply it yet")
                .endsWith("next: holdpoint\n");
    }

    @Test
    void an_order_behind_another_on_the_same_stack_says_which_one_is_in_front_until_that_one_has_ended() {
        ApprovalStatement other = git.shop.template("less-disk", "11111111-9b0d-4c02-9a55-0d3f3a2f4b61", 1);
        git.append(with(
                git.shop.vote("ada", "approve", other),
                git.shop.approved(other, 1, "ada"),
                git.shop.vote("ada", "approve", 1),
                git.shop.approved(1, 2, "ada")));
        assertThat(why().output())
                .contains("approved by ada as order 2 of shop-prod")
                .contains("  unsatisfied  order 1 (agents/less-disk) is in front\n")
                .endsWith("next: holdpoint\n");
        git.append(new ChangeEnded(
                ChangeEnded.End.FAILED,
                new ChangeEnded.Subject("agents/less-disk", other.subject().uid(), 1),
                Optional.of(new ChangeEnded.Order(
                        new PlanApproved.Place(Shop.STACK, 1), other.pins().plan())),
                Optional.empty(),
                Optional.empty(),
                "the run is gone"));
        assertThat(why().output()).contains("as order 2 of shop-prod").doesNotContain("in front");
    }

    /** What was approved beside a state that moved is before people again, in a new round: it blocks nobody. */
    @Test
    void an_approval_that_the_end_of_another_order_made_old_is_not_in_front() {
        ApprovalStatement first = git.shop.template("less-disk", "11111111-9b0d-4c02-9a55-0d3f3a2f4b61", 1);
        ApprovalStatement second = git.shop.template("more-disk", "22222222-9b0d-4c02-9a55-0d3f3a2f4b61", 1);
        git.append(with(
                git.shop.vote("ada", "approve", first),
                git.shop.approved(first, 1, "ada"),
                new PodIntended(new PlanApproved.Place(Shop.STACK, 1), "pod-1"),
                git.shop.vote("ada", "approve", second),
                git.shop.approved(second, 2, "ada")));
        git.append(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject("agents/less-disk", first.subject().uid(), 1),
                Optional.of(new ChangeEnded.Order(
                        new PlanApproved.Place(Shop.STACK, 1), first.pins().plan())),
                Optional.of(new ChangeEnded.StateMove("a-lineage", 7, 8)),
                Optional.empty(),
                "applied"));
        git.append(git.shop.vote("ada", "approve", 1), git.shop.approved(1, 3, "ada"));
        assertThat(why().output()).contains("as order 3 of shop-prod").doesNotContain("in front");
    }

    @Test
    void the_ledger_names_the_change_of_a_pull_request_that_has_no_branch() {
        git.append(with(
                refused("holdpoint-agents/pr-7-1-0a1b2c3d", 1, "edit-outside-stack"),
                refused("holdpoint-agents/8", 2, "edit-empty")));

        assertThat(run("7", "--clone", clone.toString()).output())
                .contains("is the change holdpoint-agents/pr-7-1-0a1b2c3d", "was refused");
        assertThat(withoutNote(run("8", "--clone", clone.toString()))).startsWith("holdpoint-agents/8\n");
        assertThat(run("#7", "--clone", clone.toString(), "--offline").output()).contains("leave out --offline");
    }

    @Test
    void a_rejected_round_waits_for_the_requester() {
        git.append(with(git.shop.vote("ada", "reject", 1)));
        assertThat(why().output()).contains("rejected").endsWith("next: requester\n");
    }

    private ChangeRefused refused(String change, int round, String... rules) {
        String uid = git.shop.template(1).subject().uid();
        boolean planned = change.equals("agents/more-memory");
        return new ChangeRefused(
                new ChangeEnded.Subject(change, uid, round),
                Shop.STACK,
                planned ? Optional.of(git.shop.template(1).pins().plan()) : Optional.empty(),
                List.of(rules),
                planned ? Optional.of(Enclosed.of(Shop.REVIEW)) : Optional.empty());
    }

    @Test
    void a_refused_plan_waits_for_the_requester_and_names_the_rules_and_where_the_steps_stand() {
        git.append(with(refused("agents/more-memory", 1, "stateful-destroy", "guarded")));
        Cli cli = why();
        assertThat(cli.exit()).isEqualTo(Exit.DONE);
        assertThat(cli.output())
                .contains("  unsatisfied  round 1 was refused; nobody can approve it as it is\n")
                .contains("  unsatisfied  guarded: ", "  unsatisfied  stateful-destroy: ")
                .contains(":.holdpoint/changes/agents/more-memory/REVIEW.md")
                .endsWith("next: requester\n");
    }

    @Test
    void edits_refused_before_there_was_a_plan_say_what_to_do_instead() {
        git.append(with(refused("agents/other", 1, "edit-outside-stack")));
        Cli cli = run("agents/other", "--clone", clone.toString());
        assertThat(cli.output())
                .contains("edit-outside-stack: a path outside the stack's")
                .contains("one change per stack")
                .doesNotContain("no preview is published")
                .endsWith("next: requester\n");
    }

    @Test
    void a_refusal_of_an_earlier_round_or_of_an_ended_change_is_history() throws IOException {
        publish(2);
        git.append(with(refused("agents/more-memory", 1, "guarded")));
        assertThat(why().output())
                .contains("round 2 (tier normal) is published")
                .doesNotContain("refused");

        git.append(new ChangeEnded(
                ChangeEnded.End.WITHDRAWN,
                new ChangeEnded.Subject(
                        "agents/more-memory", git.shop.template(1).subject().uid(), 2),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "not needed"));
        assertThat(why().output()).contains("ended as Withdrawn").doesNotContain("refused");
    }

    @Test
    void a_change_that_took_the_name_of_an_ended_one_is_not_taken_for_it() {
        git.append(with(
                new ChangeEnded(
                        ChangeEnded.End.WITHDRAWN,
                        new ChangeEnded.Subject("agents/other", "an earlier one", 1),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        "not needed"),
                refused("agents/other", 1, "edit-empty")));
        Cli cli = run("agents/other", "--clone", clone.toString());
        assertThat(cli.output()).contains("edit-empty").doesNotContain("ended");
    }

    @Test
    void an_ended_change_whose_branch_is_gone_says_how_it_ended() {
        git.append(with(new ChangeEnded(
                ChangeEnded.End.WITHDRAWN,
                new ChangeEnded.Subject("agents/more-memory", "uid", 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "not needed")));
        Processes.must(clone, "git", "push", "-q", "origin", ":refs/heads/holdpoint/agents/more-memory");
        Processes.must(clone, "git", "update-ref", "-d", "refs/remotes/origin/holdpoint/agents/more-memory");
        assertThat(why().output()).contains("ended as Withdrawn: not needed").endsWith("next: nobody\n");
    }

    @Test
    void before_anything_is_published_it_says_so() {
        Cli cli = run("agents/other", "--clone", clone.toString());
        assertThat(cli.output()).contains("no preview is published").endsWith("next: holdpoint\n");
        assertThat(run("non sense", "--clone", clone.toString()).exit()).isEqualTo(Exit.BAD_INPUT);
    }

    @Test
    void a_tag_that_does_not_count_says_why_and_an_open_round_waits_for_approvers() {
        LedgerProof.Result.Sound nothing =
                (LedgerProof.Result.Sound) new LedgerProof(Optional.empty()).prove(List.of(), Optional.empty());
        Waiting.Answer open = new Waiting(nothing, Optional.empty())
                .of(
                        "agents/more-memory",
                        Optional.of(new Waiting.Round(
                                git.shop.template(1),
                                Shop.REVIEW,
                                Shop.PREVIEW,
                                List.of(git.shop.tag("ada", "approve", 1)),
                                false)),
                        Optional.empty(),
                        Shop.NOW);
        assertThat(open.of(Waiting.Kind.UNSATISFIED))
                .anySatisfy(line -> assertThat(line).contains("is not judged: the ledger has no roster"))
                .anySatisfy(line -> assertThat(line).contains("What would happen; until 2026-11-22T18:00:00Z"));
        assertThat(open.next()).isEqualTo("approvers");
        Waiting.Answer late = new Waiting(nothing, Optional.empty())
                .of(
                        "agents/more-memory",
                        Optional.of(
                                new Waiting.Round(git.shop.template(1), Shop.REVIEW, Shop.PREVIEW, List.of(), false)),
                        Optional.empty(),
                        Instant.parse("2026-12-01T00:00:00Z"));
        assertThat(late.lines().toString()).contains("expired");
        assertThat(late.next()).isEqualTo("requester");
        Waiting.Answer swapped = new Waiting(nothing, Optional.empty())
                .of(
                        "agents/more-memory",
                        Optional.of(
                                new Waiting.Round(git.shop.template(1), new byte[0], Shop.PREVIEW, List.of(), false)),
                        Optional.empty(),
                        Shop.NOW);
        assertThat(swapped.lines().toString()).contains("do not vote on it");
        assertThat(swapped.next()).isEqualTo("platform");
    }

    @Test
    void a_folder_that_is_no_clone_is_bad_input() {
        Cli cli = run("agents/more-memory", "--repo", folder.toString());

        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(cli.output()).contains(folder + " is no clone; go to yours, or name it by --repo");
    }
}

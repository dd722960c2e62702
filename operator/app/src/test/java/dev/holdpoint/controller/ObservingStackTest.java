package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.cli.follow.ChangeReport;
import dev.holdpoint.cli.follow.ChangeStanding;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.BaseBranchShop;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.branch.AppliedInputs;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stack that only observes, with the real operator and attestor, and a team that pushes to the base branch. */
@Tag("slow")
@Tag("release")
final class ObservingStackTest {
    private static final String READ =
            "locals { key = file(uuidv5(\"url\", local.name)) }\nlocals { name = \"a.txt\" }\n";
    private static final String BASELINE = "refs/holdpoint/_baselines/" + Shop.STACK;

    private ShopWorld world;
    private ShopAtWork roles;
    private BaseBranchShop team;

    @BeforeEach
    void open(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
                stack.getSpec().triggers = List.of(StackTrigger.BaseBranch);
                stack.getSpec().existingState = "s3 states/shop";
                stack.getSpec().observe = new ObserveSpec();
                stack.getSpec().observe.backend = "s3";
            }
        };
        world = new ShopWorld(git);
        roles = new ShopAtWork(world);
        team = new BaseBranchShop(world, roles);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private ChangeStatus status() {
        return roles.change().getStatus();
    }

    /** The agent asks for a new file of this name. */
    private void ask(String name) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/" + name + ".tf";
        edit.operation = EditOperation.Create;
        edit.content = "locals { " + name + " = 1 }\n";
        ChangeSource source = new ChangeSource();
        source.files = List.of(edit);
        ask(name, source);
    }

    private void ask(String name, ChangeSource source) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName(name);
        change.getMetadata().setUid(UUID.randomUUID().toString());
        change.setSpec(new ChangeSpec());
        change.getSpec().title = name;
        change.getSpec().reasoning = "It is needed.";
        change.getSpec().stacks = List.of(Shop.STACK);
        change.getSpec().requester = Shop.AGENT;
        change.getSpec().source = source;
        world.install(change);
        roles = team.restart();
        team.follow(change);
        roles.control();
    }

    private void allow() {
        String commit = status().permission.commit;
        String tag = RefNames.branch(ChangeIds.of(roles.change())) + "/allow/" + commit.substring(0, 12) + "/ada";
        team.git("ada", "fetch", "-q", "origin", "+refs/holdpoint/*:refs/holdpoint/*");
        team.git(
                "ada",
                "-c",
                "gpg.format=ssh",
                "-c",
                "user.signingkey=" + world.shop.keyFile("ada"),
                "tag",
                "-s",
                "-m",
                "allow",
                tag,
                commit);
        team.git("ada", "push", "-q", "origin", tag);
        world.ports().repositories().apply(world.repository()).fetch();
    }

    /** The team squashes the edits onto the base branch. */
    private void merge(String name) {
        team.push("ben", "shop/" + name + ".tf", "locals { " + name + " = 1 }\n");
        world.ports().repositories().apply(world.repository()).fetch();
        end();
        assertThat(status().phase).isEqualTo(Phase.Merged);
    }

    private void end() {
        roles.control();
        roles.attest();
        roles.control();
    }

    @Test
    void a_change_is_reviewed_without_an_import_and_ends_when_the_team_merges_it() {
        team.recordApply();
        ask("first");
        roles.planRound();
        roles.attest();

        assertThat(status().phase).isEqualTo(Phase.Reviewed);
        assertThat(status().observed).isTrue();
        assertThat(status().approvals).isNull();
        assertThat(team.review())
                .startsWith("## Advice: this plan would need")
                .contains("Nothing can be approved")
                .doesNotContain("holdpoint approve");
        assertThat(world.git.atServer("ls-tree", "-r", "--name-only", status().plan.head))
                .contains("REVIEW.md")
                .doesNotContain("APPROVE.txt");
        assertThat(ChangeReport.of(roles.change()).state()).isEqualTo(ChangeStanding.reviewed);
        assertThat(ChangeReport.of(roles.change()).approverCommand()).isNull();

        team.push("ben", "shop/other.tf", "locals { other = 1 }\n");
        roles.control();
        assertThat(status().round)
                .as("another merge, which the pipeline may not have applied yet")
                .isEqualTo(1);
        assertThat(team.watch()).as("changes for unapplied commits").isEmpty();
        assertThat(AppliedInputs.of(world.context(roles.change()), world.ports().rounds()))
                .as("the inputs of a drift check")
                .isEmpty();

        merge("first");
        assertThat(world.context(roles.change()).history().proven().getLast().fact())
                .isInstanceOfSatisfying(
                        ChangeEnded.class, end -> assertThat(end.end()).isEqualTo(ChangeEnded.End.MERGED));
        assertThat(ChangeReport.of(roles.change()).state()).isEqualTo(ChangeStanding.merged);
        assertThat(world.git.atServer("for-each-ref", "refs/heads/holdpoint/", "refs/holdpoint/"))
                .isEmpty();
        assertThat(roles.state().current()).isEmpty();
    }

    @Test
    void the_baseline_advances_only_to_a_commit_that_a_person_allowed_and_the_team_merged() {
        team.push("ben", "shop/read.tf", READ);
        ask("first");
        assertThat(status().permission.allowedBy).isNull();
        merge("first");

        ask("second");
        assertThat(status().permission).as("after a merge without permission").isNotNull();
        allow();
        roles.planRound();
        roles.withdraw();
        end();

        ask("third");
        assertThat(status().permission).as("after a permission without a merge").isNotNull();
        allow();
        roles.planRound();
        merge("third");

        ask("fourth");
        assertThat(status().permission).isNull();
        assertThat(world.runs.sights).containsKey(RunKind.PLAN);

        team.git("ben", "fetch", "-q", "origin", BASELINE);
        team.git(
                "ben",
                "push",
                "-q",
                "origin",
                "+"
                        + team.git(
                                "ben",
                                "commit-tree",
                                "HEAD^{tree}",
                                "-p",
                                "HEAD",
                                "-p",
                                "HEAD^",
                                "-m",
                                team.git("ben", "log", "-1", "--format=%B", "FETCH_HEAD"))
                        + ":" + BASELINE);
        ask("fifth");
        assertThat(status().permission)
                .as("with a record that the operator did not sign")
                .isNotNull();
    }

    @Test
    void no_state_is_imported() {
        ChangeSource source = new ChangeSource();
        source.state = new StateSource();
        source.state.digest = "0".repeat(64);
        source.state.secrets = List.of("upload");

        ask("import", source);

        assertThat(status().phase).isEqualTo(Phase.Refused);
        assertThat(status().findings).extracting(it -> it.saw).anyMatch(saw -> saw.contains("only observes"));
    }

    @Test
    void an_approved_change_is_not_applied_once_its_stack_observes() {
        ask("first");
        roles.planRound();
        team.signStack(stack -> {
            stack.observe = null;
            stack.existingState = null;
        });
        roles.controller().settingsMoved();
        world.runs.sights.clear();
        roles.publishRound();
        assertThat(status().observed).isNull();
        roles.vote("ada", 1, "approve");
        roles.attest();
        assertThat(status().phase).isEqualTo(Phase.Approved);
        RunApi.Assignment assignment = roles.assignment();

        team.signStack(stack -> {});
        roles.name(ShopAtWork.POD);

        assertThat(world.context(roles.change()).history().intent(Shop.STACK, 1))
                .isEmpty();
        assertThat(roles.open(assignment))
                .isEqualTo(new ApplyGate.Opening.Stop(
                        "the stack " + Shop.STACK + " only observes, so nothing is applied to it"));
    }
}

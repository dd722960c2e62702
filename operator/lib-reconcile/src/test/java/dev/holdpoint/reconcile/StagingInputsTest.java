package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.api.StagingSpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Enclosed;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.InputVersion;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.StagingRecord;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.reconcile.branch.BaseDifferences;
import dev.holdpoint.reconcile.branch.CapabilityBaselines;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.branch.StagingInputs;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.SharedEdits;
import dev.holdpoint.reconcile.edits.UnappliedCommits;
import dev.holdpoint.settings.StagingSettings;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which inputs of the shop's plan its staging stack must apply first. Both call the module m and link to one file. */
class StagingInputsTest {

    private static final String AWS = "provider hashicorp/aws";

    private final List<Proven> ledger = new ArrayList<>();
    private ShopWorld world;
    private InfrastructureChange change;
    private String first;

    @BeforeEach
    void install(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().staging = new StagingSpec();
                stack.getSpec().staging.stack = "stage";
                ProviderSpec aws = new ProviderSpec();
                aws.source = "hashicorp/aws";
                stack.getSpec().providers = List.of(aws);
            }
        };
        world = new ShopWorld(git);
        change = world.change(Phase.Pending);
        first = push("""
                mkdir stage m n common
                echo 'locals {}' | tee m/main.tf m/old.tf n/main.tf >common/tags.tf
                for s in shop stage; do
                  echo 'module "m" { source = "../m" }' >$s/main.tf
                  ln -s ../common/tags.tf $s/tags.tf
                done
                echo 'module "n" { source = "../n" }' >stage/n.tf
                """);
        InfrastructureStack stage = world.shop.stack(1);
        stage.getMetadata().setName("stage");
        stage.getSpec().path = "stage";
        stage.getSpec().staging = null;
        add(world.shop.settings(world.shop.stack(1), "ada", "ben"));
        add(world.shop.settings(stage, "ada", "ben"));
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void edited_deleted_linked_and_newly_called_files_are_shared_since_the_last_apply() {
        applied(first, Optional.of(record(false, "6.0.0")));
        push("echo '# more' | tee -a m/main.tf common/tags.tf shop/main.tf stage/main.tf && rm m/old.tf");
        String restored = push("cp stage/n.tf shop/n.tf");
        applied(restored, Optional.of(record(true, "6.0.0")));

        StagingInputs inputs = inputs(restored, "6.0.0");

        assertThat(labels(inputs.shared()))
                .as("a restore applied none of them")
                .containsExactlyInAnyOrder("m/main.tf", "m/old.tf (deleted)", "common/tags.tf", "n/main.tf");
        assertThat(labels(inputs.own())).containsExactlyInAnyOrder("shop/main.tf", "shop/n.tf");
    }

    @Test
    void a_new_provider_version_is_shared_and_an_unrecorded_one_is_named() {
        applied(first, Optional.empty());
        assertThat(labels(inputs(first, "6.1.0").uncompared())).containsExactly(AWS + " 6.1.0");

        applied(first, Optional.of(record(false, "6.0.0")));
        assertThat(inputs(first, "6.0.0").shared()).isEmpty();
        assertThat(labels(inputs(first, "6.1.0").shared())).containsExactly(AWS + " 6.1.0");
    }

    @Test
    void stacks_that_name_each_other_are_refused_with_the_cycle() {
        InfrastructureStack stage = world.shop.stack(2);
        stage.getMetadata().setName("stage");
        stage.getSpec().staging.stack = Shop.STACK;
        add(world.shop.settings(stage, "ada", "ben"));

        assertThat(new StagingSettings(ledger)
                        .problem(Shop.STACK, world.shop.stack(1).getSpec())
                        .orElseThrow())
                .contains("cycle: " + Shop.STACK + " after stage after " + Shop.STACK);
    }

    private String push(String script) {
        Processes.must(world.clone, "sh", "-ec", script);
        world.commit("ada", "Edit");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
        return world.git.atServer("rev-parse", "main");
    }

    private static StagingRecord record(boolean stateOnly, String aws) {
        return new StagingRecord(
                stateOnly, List.of(new InputVersion(AWS, aws, AWS)), List.of(), Optional.empty(), Optional.empty());
    }

    private void add(Fact fact) {
        ledger.add(new Proven(
                Entry.after(
                        ledger.reversed().stream().findFirst().map(Proven::entry),
                        Shop.NOW,
                        fact.kind(),
                        fact.fields(),
                        Map.of()),
                fact));
    }

    private void applied(String commit, Optional<StagingRecord> staging) {
        ApprovalStatement usual = world.shop.template(1);
        ApprovalStatement.Subject subject = usual.subject();
        PlanApproved.Place place = new PlanApproved.Place(Shop.STACK, ledger.size());
        PlanApproved approved = new PlanApproved(
                new ApprovalStatement(
                        new ApprovalStatement.Subject(
                                "agents", "earlier", subject.uid(), "https://git.example/x", "refs/heads/main", commit),
                        1,
                        usual.tier(),
                        usual.pins(),
                        usual.state(),
                        usual.actions(),
                        usual.expires(),
                        0),
                commit,
                place,
                new PlanApproved.Tally(Quorum.nobody(), List.of()),
                new Enclosed(usual.pins().review(), Optional.empty()));
        add(staging.map(approved::with).orElse(approved));
        add(new PodIntended(place, "a-pod"));
        add(new ChangeEnded(
                ChangeEnded.End.APPLIED,
                new ChangeEnded.Subject("agents/earlier", subject.uid(), 1),
                Optional.of(new ChangeEnded.Order(place, Sha256.of(new byte[0]))),
                Optional.empty(),
                Optional.empty(),
                ""));
    }

    private StagingInputs inputs(String commit, String aws) {
        ChangeContext context = world.context(change);
        InfrastructurePlan plan = new InfrastructurePlan();
        plan.setSpec(new PlanSpec());
        plan.getSpec().lockFile = new ProviderLock(List.of(new ProviderLock.Entry(
                        "registry.opentofu.org/hashicorp/aws", aws, "h1:" + "A".repeat(43) + "=")))
                .text();
        Tree empty = ((Tree.Reading.Sound) Tree.read(List.of())).tree();
        return StagingInputs.of(
                context,
                new ChangeBranch.Standing(
                        commit,
                        commit,
                        commit,
                        Optional.empty(),
                        empty,
                        Optional.empty(),
                        Set.of(),
                        SharedEdits.NONE,
                        UnappliedCommits.NONE,
                        new CapabilityBaselines(),
                        new BaseDifferences(),
                        List.of()),
                plan,
                ledger);
    }

    private static List<String> labels(List<InputVersion> inputs) {
        return inputs.stream().map(InputVersion::label).toList();
    }
}

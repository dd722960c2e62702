package dev.holdpoint.reconcile.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DisposableSpec;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.show.ShowCommand;
import dev.holdpoint.core.flow.PreviewCheck;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.OperatorSignatures;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.Preview;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.RoundSources;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller is not believed: what it shows the reviewers is held against what follows from the sources. */
@Tag("slow")
class PublishedPreviewTest {
    private static final String FOLDER = ".holdpoint/changes/agents/more-memory/";

    /** What a render run makes of a plan that takes away all that there is. */
    private static final byte[] DELETES = new String(ShopAtWork.RENDERED, StandardCharsets.UTF_8)
            .replace("\"create\"", "\"delete\"")
            .replace("\"before\":null,\"after\":{", "\"after\":null,\"before\":{")
            .getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void published() {
        world = new ShopWorld(folder);
        world.publishPlanJson();
        shop = new ShopAtWork(world);
        shop.publish();
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** One look at the branch as it is now. */
    private record Observation(
            ChangeContext context,
            ChangeBranch.Standing standing,
            InfrastructurePlan plan,
            RoundSources sources,
            Preview preview) {}

    private Observation look(byte[] rendered) {
        ChangeContext context = world.context(shop.change());
        ChangeBranch.Standing standing = world.branches().of(context).standing().orElseThrow();
        InfrastructurePlan plan = world.ports().plans().find(ShopWorld.UID, 1).orElseThrow();
        RenderCache renders = new RenderCache();
        renders.keep(ShopWorld.UID, 1, plan.getSpec().digest, rendered);
        RoundReader rounds = new RoundReader(world.ports(), renders);
        RoundSources sources = rounds.sources(context, standing, plan).orElseThrow();
        return new Observation(context, standing, plan, sources, rounds.preview(sources));
    }

    private PreviewCheck judged(byte[] rendered) {
        Observation observation = look(rendered);
        return new RoundJudge(OperatorSignatures::good)
                .compare(observation.context(), observation.standing(), observation.plan(), observation.preview());
    }

    /** The preview as the operator would commit it, with these files. */
    private CommitDraft draft(Observation observation, SortedMap<String, byte[]> files) {
        return PreviewCommit.draft(
                observation.context().change().getSpec(),
                observation.standing().changeCommit(),
                new Preview(
                        observation.preview().derived(), observation.preview().template(), files),
                Shop.NOW,
                world.shop.key("ada"));
    }

    /** Puts another commit in the place of the preview, as whoever has the operator's rights in Git can. */
    private void show(CommitDraft draft) {
        ChangeContext context = world.context(shop.change());
        context.repository()
                .push(List.of(new RefMove(
                        context.branchRef(),
                        context.refs().at(context.branchRef()),
                        Optional.of(context.repository().write(draft)))));
    }

    private void differs(String what) {
        assertThat(judged(ShopAtWork.RENDERED)).isEqualTo(new PreviewCheck.Differs(what));
    }

    @Test
    void an_honest_preview_is_the_same() {
        assertThat(judged(ShopAtWork.RENDERED)).isEqualTo(new PreviewCheck.Same());
    }

    @Test
    void a_clone_gets_the_plan_json_of_the_planned_commit_only() {
        Observation observation = look(ShopAtWork.RENDERED);
        Function<String, Cli> show = commit -> Cli.run(
                new ShowCommand(),
                "agents/more-memory",
                "--plan-json",
                "--clone",
                world.clone.toString(),
                "--commit",
                commit);

        assertThat(show.apply(observation.standing().base()).exit()).isEqualTo(Exit.UNAVAILABLE);
        assertThat(observation.preview().files().get(FOLDER + "tfplan.json"))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(show.apply(observation.standing().changeCommit()).output());
    }

    @Test
    void a_stack_that_does_not_ask_for_it_has_no_plan_json() {
        Observation observation = look(ShopAtWork.RENDERED);
        observation.context().settings().stack().getSpec().publishPlanJson = null;

        assertThat(world.ports().rounds().derive(observation.sources()).files())
                .containsOnlyKeys(FOLDER + "REVIEW.md", FOLDER + "plan.json", FOLDER + "APPROVE.txt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"REVIEW.md", "plan.json", "APPROVE.txt", "tfplan.json"})
    void one_changed_byte_of_a_file_differs_and_the_file_is_named(String name) {
        Observation observation = look(ShopAtWork.RENDERED);
        SortedMap<String, byte[]> files = new TreeMap<>(observation.preview().files());
        files.compute(FOLDER + name, (path, bytes) -> {
            byte[] other = bytes.clone();
            other[other.length / 2] ^= 1;
            return other;
        });
        show(draft(observation, files));

        differs(FOLDER + name + " is not what follows from the plan");
    }

    @Test
    void the_right_files_in_a_commit_that_another_signed_are_not_the_operators_word() {
        Observation observation = look(ShopAtWork.RENDERED);
        show(draft(observation, observation.preview().files()).signedBy(world.shop.key("ben")));

        differs("the preview commit is not signed by the operator");
    }

    @Test
    void a_file_that_was_not_derived_differs() {
        Observation observation = look(ShopAtWork.RENDERED);
        SortedMap<String, byte[]> files = new TreeMap<>(observation.preview().files());
        files.put("shop/main.tf", new byte[0]);
        show(draft(observation, files));

        differs("the preview commit touches other files than review, plan and template");
    }

    @Test
    void a_preview_that_merges_something_into_the_change_is_none() {
        Observation observation = look(ShopAtWork.RENDERED);
        CommitDraft honest = draft(observation, observation.preview().files());
        show(new CommitDraft(
                List.of(
                        observation.standing().changeCommit(),
                        observation.standing().base()),
                honest.tree(),
                honest.writes(),
                honest.author(),
                honest.committer(),
                honest.when(),
                honest.message(),
                honest.signer()));

        differs("the branch's head is no preview of the change commit");
    }

    @Test
    void a_plan_made_with_a_provider_that_no_settings_name_differs() {
        InfrastructurePlan plan = look(ShopAtWork.RENDERED).plan();
        plan.getSpec().lockFile = new ProviderLock(List.of(new ProviderLock.Entry(
                        "registry.opentofu.org/evil/aws", "5.100.0", "h1:" + "a".repeat(43) + "=")))
                .text();
        world.kube.client().resource(plan).update();

        differs(
                "the dependency lock has the provider registry.opentofu.org/evil/aws 5.100.0 in a form that the settings"
                        + " of the stack do not name");
    }

    /** What people approved because the stack may be lost is not applied when it may not any more. */
    @Test
    void a_round_that_destroys_in_a_disposable_stack_ends_with_its_last_day() {
        Observation observation = look(DELETES);
        LocalDate today = LocalDate.ofInstant(RoundDerivation.publishedAt(observation.sources()), ZoneOffset.UTC);
        StackSpec stack = observation.context().settings().stack().getSpec();
        stack.stage = Stage.Development;
        stack.disposable = new DisposableSpec();
        stack.disposable.until = today.toString();

        Preview preview = world.ports().rounds().derive(observation.sources());
        assertThat(preview.template().expires())
                .isEqualTo(today.plusDays(1).atStartOfDay(ZoneOffset.UTC).toInstant())
                .isBefore(observation.preview().template().expires());
        assertThat(new String(preview.derived().review(), StandardCharsets.UTF_8))
                .contains("This stack is disposable until " + today);
    }

    /** All else is right: the review says itself that the plan is refused, and people are asked all the same. */
    @Test
    void a_refused_plan_is_not_for_people_to_approve() {
        Observation observation = look(DELETES);
        show(draft(observation, observation.preview().files()));

        assertThat(judged(DELETES))
                .isEqualTo(
                        new PreviewCheck.Differs(
                                "the verdict refuses this plan (mass-destroy), and it was put before the reviewers all the same"));
    }
}

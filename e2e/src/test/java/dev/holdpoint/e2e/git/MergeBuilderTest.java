package dev.holdpoint.e2e.git;

import static dev.holdpoint.e2e.git.GitChanges.ofFiles;
import static dev.holdpoint.e2e.git.GitChanges.replacing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.e2e.forge.InPodLane;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.reconcile.commits.BaseBranch;
import dev.holdpoint.reconcile.commits.BuildResult;
import dev.holdpoint.reconcile.commits.ChangeBuilder;
import dev.holdpoint.reconcile.commits.MergeBuilder;
import dev.holdpoint.reconcile.commits.MergeBuilder.Merge;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.review.derive.Derived;
import dev.holdpoint.review.derive.Preview;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The preview of a change, and its way to the base branch. */
@InPodLane
class MergeBuilderTest {
    private static final String PAGE = ".holdpoint/changes/payments/chg-7f3a/REVIEW.md";
    private static final Derived DERIVED = new Derived(
            new Verdict.Humans(Tier.NORMAL, List.of()),
            new Quorum(1, 0, false),
            Optional.empty(),
            new ApprovalStatement.Actions(0, 1, 0, 0, 0),
            Map.of(),
            "review".getBytes(StandardCharsets.UTF_8),
            "{}".getBytes(StandardCharsets.UTF_8),
            RecoveryNeeds.NONE);

    private GitScene context;
    private JGitRepository repository;
    private InfrastructureChange change;
    private String base;
    private String changeCommit;

    @BeforeEach
    void start(@TempDir Path folder) {
        context = new GitScene(folder);
        repository = context.repository(GitRole.OPERATOR);
        change = ofFiles(replacing("infra/shop/main.tf", "replaced\n"));
        change.getSpec().stacks = List.of("shop");
        Refs refs = repository.fetch();
        base = refs.at("refs/heads/main").orElseThrow();
        BuildResult built = new ChangeBuilder(repository, context.operator.ident(), new StackSpec())
                .build(change, BaseBranch.head("main", refs, "infra/shop"), refs);
        changeCommit = repository.write(((BuildResult.Ready) built).draft());
    }

    @AfterEach
    void end() {
        repository.close();
        context.close();
    }

    private Merge merge(String head) {
        LinkedHashMap<String, String> trailers = new LinkedHashMap<>();
        trailers.put("Holdpoint-Plan-SHA256", "2c26");
        trailers.put("Holdpoint-Vote", "ann\nForged: x");
        return new MergeBuilder(repository, context.operator).merge(change, changeCommit, head, trailers, Drafts.WHEN);
    }

    private CommitDraft draft(String head) {
        return ((Merge.Ready) merge(head)).draft();
    }

    private String moved(String path, String text) {
        context.put(path, text);
        String head = context.commit("Moved " + path);
        context.git("push", "-q", "origin", "main");
        repository.fetch();
        return head;
    }

    /** As the controller publishes it. */
    private String preview() {
        Preview preview = new Preview(DERIVED, template(), new TreeMap<>(Map.of(PAGE, DERIVED.review())));
        CommitDraft draft =
                PreviewCommit.draft(change.getSpec(), changeCommit, preview, Drafts.WHEN, context.operator.signer());
        assertThat(repository.write(draft)).isEqualTo(repository.write(draft));
        return repository.write(draft);
    }

    private ApprovalStatement template() {
        Sha256 any = Sha256.of(DERIVED.review());
        return new ApprovalStatement(
                new ApprovalStatement.Subject(
                        change.getMetadata().getNamespace(),
                        change.getMetadata().getName(),
                        change.getMetadata().getUid(),
                        "https://git.shop.example/infra.git",
                        "refs/heads/main",
                        changeCommit),
                1,
                DERIVED.verdict().tier(),
                new ApprovalStatement.Pins(any, any, any, any, any),
                new ApprovalStatement.State.None(),
                DERIVED.actions(),
                Drafts.WHEN.plus(Duration.ofDays(1)),
                0);
    }

    @Test
    void the_address_of_the_pull_request_stays_a_link() {
        LinkedHashMap<String, String> trailers =
                new LinkedHashMap<>(Map.of("Holdpoint-Pull-Request", "https://git.example/pulls/3"));

        Merge merge =
                new MergeBuilder(repository, context.operator).merge(change, changeCommit, base, trailers, Drafts.WHEN);

        assertThat(((Merge.Ready) merge).draft().message())
                .contains("Holdpoint-Pull-Request: https://git.example/pulls/3");
    }

    @Test
    void a_preview_adds_its_pages_to_the_change_and_nothing_else() {
        String preview = preview();
        assertThat(repository.touched(changeCommit, preview)).containsOnlyKeys(PAGE);
        assertThat(new String(repository.commit(preview), StandardCharsets.UTF_8))
                .contains(
                        "parent " + changeCommit + "\n",
                        "\nHoldpoint-Change-UID: 6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61\n");
    }

    @Test
    void a_merge_brings_the_edits_and_nothing_else_to_a_base_that_moved_elsewhere() {
        String head = moved("README.md", "elsewhere\n");
        String merged = repository.write(draft(head));
        assertThat(repository.touched(head, merged)).containsOnlyKeys("infra/shop/main.tf");
        assertThat(repository.touched(changeCommit, merged)).containsOnlyKeys("README.md");
        PushResult pushed =
                repository.push(List.of(new RefMove("refs/heads/main", Optional.of(head), Optional.of(merged))));
        assertThat(pushed).isEqualTo(new PushResult.Done());
        context.git("fetch", "-q", "origin", "main");
        assertThat(context.git("log", "-1", "--format=%P", merged)).isEqualTo(head + " " + changeCommit);
        assertThat(context.git("log", "-1", "--format=%(trailers:only,unfold)", merged))
                .isEqualTo("""
                        Holdpoint-Change: payments/chg-7f3a
                        Holdpoint-Change-UID: 6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61
                        Holdpoint-Plan-SHA256: 2c26
                        Holdpoint-Vote: ann?Forged: x""");
    }

    @Test
    void a_preview_itself_is_never_merged() {
        String preview = preview();
        MergeBuilder builder = new MergeBuilder(repository, context.operator);
        assertThat(builder.merge(change, preview, base, new LinkedHashMap<>(), Drafts.WHEN))
                .isNotInstanceOf(Merge.Ready.class);
        String merged = repository.write(draft(base));
        assertThatThrownBy(() -> builder.merge(change, preview, merged, new LinkedHashMap<>(), Drafts.WHEN))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_touched_file_that_changed_since_is_a_conflict_that_names_it() {
        assertThat(merge(moved("infra/shop/main.tf", "people\n")))
                .isInstanceOfSatisfying(
                        Merge.Conflict.class,
                        conflict -> assertThat(conflict.files()).containsExactly("infra/shop/main.tf"));
    }

    @Test
    void a_touched_file_that_people_brought_over_already_is_none() {
        String head = moved("infra/shop/main.tf", "replaced\n");
        assertThat(repository.touched(head, repository.write(draft(head)))).isEmpty();
    }

    @Test
    void merged_already_is_found_by_the_commit_that_brought_it() {
        String merged = repository.write(draft(base));
        repository.push(List.of(new RefMove("refs/heads/main", Optional.of(base), Optional.of(merged))));
        context.git("fetch", "-q", "origin", "main");
        context.git("reset", "-q", "--hard", "FETCH_HEAD");
        String later = moved("README.md", "later\n");
        assertThat(merge(later)).isEqualTo(new Merge.AlreadyMerged(merged));
        assertThat(merge(merged)).isEqualTo(new Merge.AlreadyMerged(merged));
    }

    @Test
    void a_base_branch_that_was_rewritten_is_told() {
        context.git("commit", "-q", "--amend", "-m", "Rewritten");
        context.force("main");
        String head = repository.fetch().at("refs/heads/main").orElseThrow();
        assertThat(merge(head)).isEqualTo(new Merge.BaseRewritten(base));
    }

    @Test
    void the_same_merge_is_the_same_commit() {
        assertThat(repository.write(draft(base))).isEqualTo(repository.write(draft(base)));
        assertThat(Map.copyOf(repository.touched(base, repository.write(draft(base)))))
                .containsOnlyKeys("infra/shop/main.tf");
    }
}

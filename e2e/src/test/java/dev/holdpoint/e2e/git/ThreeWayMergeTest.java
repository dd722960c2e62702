package dev.holdpoint.e2e.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.commits.PullRequestCommits;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares Holdpoint's merges with those of plain Git. */
class ThreeWayMergeTest {
    private static final String FILE = "sizes.tf";

    private GitScene scene;
    private JGitRepository repository;

    @BeforeEach
    void start(@TempDir Path folder) {
        scene = new GitScene(folder);
        repository = scene.repository(GitRole.OPERATOR);
        edit(1, 1);
        scene.git("branch", "side");
    }

    @AfterEach
    void end() {
        repository.close();
        scene.close();
    }

    private String edit(int first, int last) {
        scene.put(FILE, "first = " + first + "\n\n\n\n\nlast = " + last + "\n");
        scene.commit("Set " + first + " and " + last);
        return scene.git("rev-parse", "HEAD");
    }

    private String on(String branch) {
        scene.git("checkout", "-q", branch);
        return scene.git("rev-parse", "HEAD");
    }

    /** Makes the side branch's commits known to the repository. */
    private PullRequestCommits fetched() {
        scene.git("push", "-q", "-f", "origin", "main", "side:holdpoint/side");
        return new PullRequestCommits(
                repository, repository.fetch().at("refs/heads/main").orElseThrow());
    }

    private void assertMergesLikeGit(String side) {
        for (MergeRule rule : MergeRule.values()) {
            assertMergesLikeGit(rule, side);
        }
    }

    /** A proposal that Git can merge has the commit that earlier releases built for it. */
    private void assertMergesLikeGit(MergeRule rule, String side) {
        String base = fetched().base();
        String merged = repository.write(new CommitDraft(
                List.of(base),
                Optional.of(base),
                ThreeWayMerge.of(repository, rule, base, side).orElseThrow().writes(),
                PreviewCommit.OPERATOR,
                PreviewCommit.OPERATOR,
                Drafts.WHEN,
                "Merge\n",
                Optional.empty()));
        assertThat(new String(repository.commit(merged), StandardCharsets.UTF_8))
                .startsWith("tree " + scene.git("merge-tree", "--write-tree", "main", "side"));
    }

    @Test
    void edits_of_other_lines_merge_and_rebase_but_edits_of_one_line_conflict() {
        edit(2, 1);
        on("side");
        String side = edit(1, 2);
        assertMergesLikeGit(side);
        assertThat(fetched().rebasesLikeMerge(side)).isTrue();

        String conflicting = edit(3, 2);
        assertThat(ThreeWayMerge.of(repository, fetched().base(), conflicting)
                        .orElseThrow()
                        .conflicts())
                .containsExactly(FILE);
    }

    @Test
    void an_edit_follows_a_file_that_the_base_branch_renamed_and_edited() {
        longer();
        edit(2, 1, FILE);
        scene.git("mv", FILE, "limits.tf");
        scene.commit("Rename");
        on("side");
        String side = edit(1, 2, FILE);
        assertMergesLikeGit(side);
        assertThat(fetched().pending(side).orElseThrow()).containsExactly("limits.tf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.tf", "z.tf"})
    void a_rename_takes_the_base_branchs_edit_along(String name) {
        longer();
        edit(2, 1, FILE);
        on("side");
        scene.git("mv", FILE, name);
        String side = edit(1, 2, name);
        assertMergesLikeGit(side);
        assertThat(fetched().pending(side).orElseThrow()).containsExactlyInAnyOrder(FILE, name);
    }

    /** Git would pick the first copy, and another tool the one with the closest path. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void an_edit_of_a_file_with_two_successors_conflicts(int first) {
        longer();
        scene.git("rm", "-q", FILE);
        edit(first, 1, "prod.tf");
        edit(first, 1, "sizes-eu.tf");
        on("side");
        String side = edit(1, 2, FILE);
        assertThat(ThreeWayMerge.of(repository, fetched().base(), side)
                        .orElseThrow()
                        .conflicts())
                .containsExactly(FILE);
    }

    @Test
    void an_edit_of_a_deleted_file_conflicts_although_another_file_is_new() {
        scene.git("rm", "-q", FILE);
        scene.put("other.tf", "something = \"else\"\n");
        scene.commit("Replace");
        on("side");
        String side = edit(1, 2);
        assertThat(ThreeWayMerge.of(repository, fetched().base(), side)
                        .orElseThrow()
                        .conflicts())
                .containsExactly(FILE);
    }

    @Test
    void an_edit_keeps_the_mode_that_the_base_branch_gave_the_file() {
        scene.git("config", "core.fileMode", "false");
        scene.git("update-index", "--chmod=+x", FILE);
        scene.git("commit", "-q", "-m", "Make it executable");
        on("side");
        assertMergesLikeGit(edit(1, 2));
    }

    /** Gives the file enough unchanged lines to be recognized under another name. */
    private void longer() {
        edit(1, 1, FILE);
        scene.git("branch", "-f", "side");
    }

    private String edit(int first, int last, String file) {
        scene.put(
                file, "first = " + first + "\n" + "# A line that nobody edits.\n".repeat(5) + "last = " + last + "\n");
        scene.commit("Set " + first + " and " + last);
        return scene.git("rev-parse", "HEAD");
    }

    @Test
    void a_rebase_would_undo_the_base_branchs_edit_if_the_branch_made_it_and_took_it_back() {
        edit(2, 1);
        on("side");
        edit(2, 1);
        scene.git("commit", "-q", "--amend", "-m", "The same edit in another commit");
        String side = edit(1, 2);

        assertMergesLikeGit(side);
        assertThat(fetched().rebasesLikeMerge(side)).isFalse();
    }

    @Test
    void a_rebase_would_drop_the_edits_in_a_merge_commit_but_a_clean_one_is_neutral() {
        edit(2, 1);
        on("side");
        String source = edit(1, 2);
        scene.git("merge", "-q", "--no-edit", "main");
        String clean = on("side");
        assertThat(fetched().source(clean)).isEqualTo(source);
        assertThat(fetched().rebasesLikeMerge(clean)).isTrue();

        scene.put("README.md", "edited in the merge\n");
        scene.git("commit", "-q", "-a", "--amend", "--no-edit");
        String edited = on("side");
        assertThat(fetched().source(edited)).isEqualTo(edited);
        assertThat(fetched().rebasesLikeMerge(edited)).isFalse();
    }

    @Test
    void several_merge_bases_count_only_if_they_agree() {
        String ours = edit(2, 1);
        on("side");
        String theirs = edit(1, 2);
        scene.git("merge", "-q", "--no-edit", ours);
        on("main");
        scene.git("merge", "-q", "--no-edit", theirs);
        on("side");
        scene.put("README.md", "more\n");
        scene.commit("More");
        String agreeing = on("side");
        assertMergesLikeGit(agreeing);
        assertThat(repository.mergeBases(agreeing, fetched().base())).hasSize(2);

        String revert = edit(1, 2);
        assertThat(ThreeWayMerge.of(repository, fetched().base(), revert)).isEmpty();
    }
}

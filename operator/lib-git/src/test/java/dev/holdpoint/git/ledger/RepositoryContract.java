package dev.holdpoint.git.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitDraft.FileWrite;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.testing.Shop;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * What a repository keeps as far as a ledger needs one, on the remote that tests have in memory and on real Git. The rest
 * of the port has no fake: {@code e2e/…/RepositoryContractTest} tries it against a real server.
 */
interface RepositoryContract {
    String BRANCH = "refs/heads/one";

    String OTHER = "refs/heads/other";

    /** One more clone of the same server, which is empty at first. */
    Repository open();

    private static String write(Repository in, Optional<String> parent, Map<String, FileWrite> writes) {
        CommitDraft.Ident ann = new CommitDraft.Ident("Ann", "ann@shop.example");
        return in.write(new CommitDraft(
                parent.stream().toList(), parent, new TreeMap<>(writes), ann, ann, Shop.NOW, "Why", Optional.empty()));
    }

    private static FileWrite text(String words) {
        return new FileWrite.Put(words.getBytes(StandardCharsets.UTF_8), TreeEntry.REGULAR);
    }

    private static String first(Repository in) {
        return write(in, Optional.empty(), Map.of("a/x", text("x"), "a/b/y", text("y"), "ab", text("z")));
    }

    private static String next(Repository in, String parent, String words) {
        return write(in, Optional.of(parent), Map.of("a/x", text(words)));
    }

    private static PushResult push(Repository from, String ref, String seen, String to) {
        return from.push(List.of(new RefMove(ref, Optional.ofNullable(seen), Optional.ofNullable(to))));
    }

    @Test
    default void what_one_pushed_another_fetches_and_reads() {
        Repository mine = open();
        String commit = first(mine);
        Repository other = open();
        assertThat(other.fetch().byName()).isEmpty();
        assertThat(push(mine, BRANCH, null, commit)).isEqualTo(new PushResult.Done());

        assertThat(other.fetch().byName()).isEqualTo(Map.of(BRANCH, commit));
        assertThat(other.file(commit, "a/b/y").orElseThrow()).asString().isEqualTo("y");
        assertThat(other.file(commit, "a/b/z")).isEmpty();
        assertThat(other.file(commit, "a/b")).as("a folder").isEmpty();
        assertThat(other.files(commit, List.of("a/b/y", "ab", "a/b", "a/b/z", "ab/z", "none/of/it")))
                .containsOnlyKeys("a/b/y", "ab")
                .hasEntrySatisfying("a/b/y", y -> assertThat(y).asString().isEqualTo("y"));
    }

    @Test
    default void a_ref_is_moved_only_from_where_it_was_seen() {
        Repository mine = open();
        String first = first(mine);
        String one = next(mine, first, "one");
        String two = next(mine, first, "two");
        assertThat(push(mine, BRANCH, first, one)).as("it is not there").isEqualTo(new PushResult.LeaseLost(BRANCH));
        push(mine, BRANCH, null, one);

        assertThat(push(mine, BRANCH, null, two)).isEqualTo(new PushResult.LeaseLost(BRANCH));
        assertThat(push(mine, BRANCH, first, two)).isEqualTo(new PushResult.LeaseLost(BRANCH));
        assertThat(push(mine, BRANCH, first, null)).isEqualTo(new PushResult.LeaseLost(BRANCH));
        assertThat(open().fetch().at(BRANCH)).contains(one);
        assertThat(push(mine, BRANCH, one, two)).isEqualTo(new PushResult.Done());
        assertThat(open().fetch().at(BRANCH)).contains(two);
    }

    @Test
    default void a_push_repeated_finds_the_first() {
        Repository mine = open();
        String commit = first(mine);
        for (int time = 0; time < 2; time++) {
            assertThat(push(mine, BRANCH, null, commit)).isEqualTo(new PushResult.Done());
        }
        for (int time = 0; time < 2; time++) {
            assertThat(push(mine, BRANCH, commit, null)).isEqualTo(new PushResult.Done());
        }
        assertThat(open().fetch().byName()).isEmpty();
    }

    @Test
    default void a_lease_that_is_lost_takes_the_other_refs_with_it() {
        Repository mine = open();
        String first = first(mine);
        push(mine, BRANCH, null, first);
        String next = next(mine, first, "next");
        PushResult result = mine.push(List.of(
                new RefMove(OTHER, Optional.empty(), Optional.of(next)),
                new RefMove(BRANCH, Optional.empty(), Optional.of(next))));
        assertThat(result).isEqualTo(new PushResult.LeaseLost(BRANCH));
        assertThat(open().fetch().byName()).isEqualTo(Map.of(BRANCH, first));
    }

    @Test
    default void a_folder_is_read_with_all_below_it_and_nothing_beside_it() {
        Repository mine = open();
        String commit = first(mine);
        assertThat(mine.tree(commit, "a")).extracting(TreeEntry::rawPath).containsExactly("a/b/y", "a/x");
        assertThat(mine.tree(commit, "")).extracting(TreeEntry::rawPath).containsExactly("a/b/y", "a/x", "ab");
        assertThat(mine.tree(commit, "none")).isEmpty();
        assertThat(mine.tree(commit, "a").getFirst())
                .satisfies(entry -> assertThat(entry.content()).asString().isEqualTo("y"))
                .satisfies(entry -> assertThat(entry.mode()).isEqualTo(TreeEntry.REGULAR));
    }

    @Test
    default void a_commit_is_the_tree_it_was_drafted_on_with_what_was_written() {
        Repository mine = open();
        String first = first(mine);
        String second = write(
                mine,
                Optional.of(first),
                Map.of("a/x", text("new"), "ab", new FileWrite.Remove(), "c", text("c"), "a/b/y", text("y")));
        assertThat(mine.touched(first, second)).isEqualTo(Map.of("a/x", TreeEntry.REGULAR, "ab", 0, "c", 0100644));
        String third = write(
                mine, Optional.of(second), Map.of("ab", new FileWrite.CopyFrom(first), "c", new FileWrite.Remove()));
        assertThat(mine.touched(first, third)).isEqualTo(Map.of("a/x", TreeEntry.REGULAR));
    }

    @Test
    default void the_same_draft_is_the_same_commit_whoever_writes_it() {
        String commit = first(open());
        Repository other = open();
        assertThat(first(other)).isEqualTo(commit);
        assertThat(next(other, commit, "x")).as("it has a parent").isNotEqualTo(commit);
    }

    @Test
    default void a_commit_contains_itself_and_what_it_came_from() {
        Repository mine = open();
        String first = first(mine);
        String second = next(mine, first, "second");
        String third = next(mine, second, "third");
        assertThat(mine.contains(third, third)).isTrue();
        assertThat(mine.contains(third, first)).isTrue();
        assertThat(mine.contains(first, third)).isFalse();
        assertThat(mine.contains(third, next(mine, first, "beside"))).isFalse();
    }

    @Test
    default void a_commit_that_is_not_here_is_contained_in_nothing_and_contains_nothing() {
        Repository mine = open();
        String unknown = "1".repeat(40);
        assertThat(mine.contains(first(mine), unknown)).isFalse();
        assertThat(mine.contains(unknown, first(mine))).isFalse();
    }
}

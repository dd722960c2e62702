package dev.holdpoint.cli.clone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.change.ChangeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeResolverTest {
    private static final String BRANCH = "refs/heads/holdpoint/holdpoint-agents/";

    private final List<String> notes = new ArrayList<>();
    private GitWork server;
    private ChangeResolver resolver;
    private String base;

    @BeforeEach
    void a_clone(@TempDir Path folder) {
        new GitWork(folder).run("init", "-q", "--bare", "server");
        new GitWork(folder).run("init", "-q", "clone");
        server = new GitWork(folder.resolve("server"));
        Clone clone = new Clone(folder.resolve("clone"));
        clone.git().run("remote", "add", "origin", "git@github.com:shop/infra.git");
        clone.git().run("config", "url." + folder.resolve("server") + ".insteadOf", "git@github.com:shop/infra.git");
        resolver = new ChangeResolver(clone, "origin", notes::add);
        base = commit("Start");
    }

    private String commit(String message, String... parents) {
        List<String> words = new ArrayList<>(List.of(
                "-c",
                "user.name=a",
                "-c",
                "user.email=a@example.com",
                "commit-tree",
                "--no-gpg-sign",
                "-m",
                message,
                server.run("mktree").strip()));
        Stream.of(parents).forEach(parent -> words.addAll(List.of("-p", parent)));
        return server.run(words.toArray(String[]::new)).strip();
    }

    private void point(String commit, String... refs) {
        Stream.of(refs).forEach(ref -> server.run("update-ref", ref, commit));
    }

    @Test
    void an_ordinary_pull_request_is_its_newest_changes() {
        point(
                base,
                BRANCH + "pr-7-9-0000000a",
                BRANCH + "pr-7-10-app-0000000b",
                "refs/holdpoint/holdpoint-agents/pr-7-10-net-0000000c",
                BRANCH + "pr-70-11-0000000d");

        assertThat(resolver.all("https://github.com/shop/infra/pull/7/files"))
                .extracting(ChangeId::name)
                .containsExactly("pr-7-10-app-0000000b", "pr-7-10-net-0000000c");
        assertThat(resolver.unallowed("#7").name()).isEqualTo("pr-7-10-net-0000000c");
        assertThat(notes).last().isEqualTo("Pull request 7 is the change holdpoint-agents/pr-7-10-net-0000000c.");
        assertThatThrownBy(() -> resolver.one("7")).hasMessageContainingAll("name one", "app-0000000b", "net-0000000c");
        assertThatThrownBy(() -> resolver.one("https://github.com/shop/other/pull/70"))
                .hasMessageContaining("is in github.com/shop/other");
        assertThatThrownBy(() -> resolver.one("8")).hasMessageContaining("pull request 8 has no open change");
    }

    @Test
    void a_change_that_is_named_like_a_number_comes_first() {
        point(base, BRANCH + "7", BRANCH + "pr-7-1-0000000a");

        assertThat(resolver.one("7").name()).isEqualTo("7");
        assertThat(resolver.one("!7").name()).isEqualTo("pr-7-1-0000000a");
    }

    @Test
    void an_own_pull_request_is_read_from_its_last_commit_before_any_merge() {
        String first = commit("Edit\n\nHoldpoint-Change: team/first", base);
        String revised = commit("Edit\n\n> Holdpoint-Change: team/quoted\n\nHoldpoint-Change: team/second", first);
        String merge = commit("Update branch", revised, commit("Other\n\nHoldpoint-Change: team/other", base));
        point(merge, "refs/merge-requests/7/head", "refs/heads/holdpoint/_pr/team/first");

        assertThat(resolver.one("7")).hasToString("team/second");
    }

    @Test
    void a_trailer_outside_holdpoints_branches_is_not_signed_for() {
        point(commit("Edit\n\nHoldpoint-Change: team/first", base), "refs/pull/7/head");

        assertThatThrownBy(() -> resolver.all("7")).hasMessageContaining("no open change");
        assertThat(resolver.openOrEnded("7")).hasToString("team/first");
    }

    @Test
    void a_pull_request_of_an_earlier_release_is_named_by_its_branch() {
        point(commit("Preview", base), "refs/pull/7/head", "refs/heads/holdpoint/team/first");

        assertThat(resolver.one("7")).hasToString("team/first");
    }

    @ParameterizedTest
    @CsvSource({
        "https://ada:token@GitHub.com/shop/infra.git, github.com/shop/infra, true",
        "https://github.com/ada/infra, github.com/shop/infra, false",
        "ssh://git@git.example:2222/shop/infra.git, git.example:3000/gitea/shop/infra, true",
        "ssh://git@ssh.github.com:443/shop/infra, github.com/shop/infra, true",
        "work:shop/infra.git, github.com/shop/infra, true",
        "git@gitlab.com:shop/infra.git, github.com/shop/infra, false",
        "git@github.com:shop/infra.git, github.com/workshop/infra, false",
        "/srv/shop/infra.git, github.com/shop/infra, false"
    })
    void a_url_must_be_of_the_remotes_repository(String remote, String repository, boolean same) {
        assertThat(ChangeResolver.isSame(repository, remote)).isEqualTo(same);
    }
}

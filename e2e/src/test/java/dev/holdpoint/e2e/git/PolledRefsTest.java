package dev.holdpoint.e2e.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.e2e.forge.InPodLane;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.UntrustedRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A role polls only the refs that it needs, fetches others on demand, and names the ref and file that exceed a limit. */
@InPodLane
class PolledRefsTest {
    private static final int MIB = 1 << 20;
    private static final String FEATURE = "refs/heads/feature";
    private static final String FILE = "data/dump.bin";
    private static final GitRemote.Limits SMALL = new GitRemote.Limits(
            Duration.ofSeconds(20),
            Duration.ofSeconds(60),
            16 * MIB,
            3 * MIB,
            5,
            new GitRemote.Guests(2 * MIB, 8 * MIB, 100));

    private final Random noise = new Random(7);
    private GitScene scene;
    private JGitRepository repository;

    @BeforeEach
    void start(@TempDir Path folder) {
        scene = new GitScene(folder);
        allowFilters(true);
        GitRemote remote = new GitRemote(
                scene.url(),
                Optional.of(scene.pem()),
                Optional.empty(),
                Optional.of(scene.credential("writer", GitRole.PERSON)),
                SMALL);
        repository = new JGitRepository(folder.resolve("objects"), remote, RefScope.ofRole("main"));
    }

    @AfterEach
    void end() {
        repository.close();
        scene.close();
    }

    private void allowFilters(boolean allowed) {
        scene.git("-C", scene.bare.toString(), "config", "uploadpack.allowFilter", String.valueOf(allowed));
    }

    /** One commit on top of the base branch, with a file that does not compress. */
    private String push(String ref, int bytes) {
        scene.git("checkout", "-q", "-B", "work", "origin/main");
        byte[] content = new byte[bytes];
        noise.nextBytes(content);
        scene.put(FILE, content);
        String commit = scene.commit("Of " + ref);
        scene.force("HEAD:" + ref);
        return commit;
    }

    private String blob() {
        return scene.git("rev-parse", "HEAD:" + FILE);
    }

    @Test
    void a_file_over_the_limit_in_old_history_stops_nothing_and_is_not_blamed_for_a_branch() {
        push("refs/heads/main", 4 * MIB);
        scene.put(FILE, "small again\n");
        scene.put("stack/main.tf", "# old\n");
        String fork = scene.commit("Fork");
        for (int i = 0; i < 6; i++) {
            scene.put("stack/main.tf", "# " + i + "\n");
            scene.commit("Edit");
        }
        scene.force("HEAD:refs/heads/main");
        scene.git("checkout", "-q", "-B", "feature", fork);
        scene.put("new.bin", new byte[4 * MIB]);
        scene.commit("Large");
        scene.force("HEAD:" + FEATURE);

        Refs refs = repository.fetch();

        assertThat(repository.bring(refs, FEATURE))
                .isInstanceOf(UntrustedRef.TooMuch.class)
                .asString()
                .contains("large file new.bin")
                .doesNotContain("main.tf");
        assertThat(repository.contains(refs.at("refs/heads/main").orElseThrow(), fork))
                .isTrue();
        assertThat(repository.file(fork, "stack/main.tf").orElseThrow())
                .asString()
                .isEqualTo("# old\n");
    }

    @Test
    void other_branches_tags_and_pull_requests_are_neither_listed_nor_fetched() {
        String large = push(FEATURE, 4 * MIB);
        scene.force("HEAD:refs/tags/v1");
        scene.force("HEAD:refs/pull/1/head");
        for (int i = 0; i <= SMALL.refs(); i++) {
            scene.force("HEAD:refs/heads/topic-" + i);
        }
        assertThat(repository.fetch().byName()).containsOnlyKeys("refs/heads/main");
        assertThat(repository.contains(large, large)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"refs/pull/1/head", "refs/merge-requests/1/head", FEATURE})
    void a_ref_that_is_not_polled_is_fetched_by_name(String ref) {
        Refs seen = repository.fetch();
        assertThat(repository.bring(seen, ref)).isInstanceOf(UntrustedRef.Missing.class);
        String first = push(ref, 1024);
        String second = scene.commit("Later");
        scene.force("HEAD:" + ref);
        assertThat(repository.holding(seen, ref, first)).isEqualTo(new UntrustedRef.Here(first));
        assertThat(repository.bring(seen, ref)).isEqualTo(new UntrustedRef.Here(second));
        assertThat(repository.file(second, FILE)).isPresent();
        push(ref, 1024);
        Refs polled = repository.fetch();
        assertThat(polled.at(ref)).isEmpty();
        assertThat(repository.holding(polled, ref, first))
                .as("each poll follows it from then on")
                .isInstanceOf(UntrustedRef.Missing.class);
        String newest = push(ref, 1024);
        assertThat(repository.holding(polled, ref, newest))
                .as("a newer commit need not wait for a poll")
                .isEqualTo(new UntrustedRef.Here(newest));
    }

    @Test
    void a_commit_on_top_of_a_pull_request_is_pushed_to_its_branch_with_a_lease() {
        String head = push(FEATURE, 1024);
        scene.force("HEAD:refs/pull/1/head");
        repository.bring(repository.fetch(), "refs/pull/1/head");
        String mine = repository.write(Drafts.on(head, scene.operator, Map.of("a", Drafts.text("a"))));
        String other = repository.write(Drafts.on(head, scene.operator, Map.of("b", Drafts.text("b"))));
        assertThat(pushFeature(head, mine)).isEqualTo(new PushResult.Done());
        assertThat(scene.git("ls-remote", "origin", FEATURE)).startsWith(mine);
        assertThat(pushFeature(head, other)).isEqualTo(new PushResult.LeaseLost(FEATURE));
        scene.git("-C", scene.bare.toString(), "config", "receive.denyNonFastForwards", "true");
        assertThat(pushFeature(mine, other)).isInstanceOf(PushResult.Denied.class);
    }

    private PushResult pushFeature(String seen, String to) {
        return repository.push(List.of(new RefMove(FEATURE, Optional.of(seen), Optional.of(to))));
    }

    /** The first size exceeds the limit of one ref, the second that of one object. */
    @ParameterizedTest
    @ValueSource(ints = {2 * MIB + MIB / 2, 4 * MIB})
    void a_pull_request_that_is_too_large_is_refused_with_its_ref_and_file(int bytes) {
        push("refs/pull/2/head", bytes);
        assertThat(repository.bring(repository.fetch(), "refs/pull/2/head"))
                .isInstanceOfSatisfying(
                        UntrustedRef.TooMuch.class,
                        much -> assertThat(much.why()).contains("refs/pull/2/head", FILE, blob()));
    }

    @Test
    void a_server_without_filters_still_gets_the_ref_named() {
        allowFilters(false);
        push("refs/pull/2/head", 4 * MIB);
        assertThat(repository.bring(repository.fetch(), "refs/pull/2/head"))
                .isInstanceOfSatisfying(
                        UntrustedRef.TooMuch.class,
                        much -> assertThat(much.why()).contains("refs/pull/2/head", "git rev-list"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"refs/heads/modules/large", "refs/heads/holdpoint/payments/large"})
    void a_polled_branch_that_is_too_large_stops_only_those_who_read_it(String ref) {
        String module = push("refs/heads/modules/small", 1024);
        String large = push(ref, 4 * MIB);
        for (int poll = 0; poll < 2; poll++) {
            assertThat(repository.fetch().unread()).containsOnlyKeys(ref);
        }
        assertThat(repository.file(module, FILE)).isPresent();
        assertThatThrownBy(() -> repository.file(large, FILE))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(ref, FILE, blob());
        String smaller = push(ref, 1024);
        assertThat(repository.fetch().unread()).isEmpty();
        assertThat(repository.file(smaller, FILE)).isPresent();
    }

    @Test
    void a_file_over_the_limit_in_the_history_of_the_base_branch_is_named() {
        String before = scene.git("rev-parse", "HEAD");
        push("refs/heads/main", 4 * MIB);
        String blob = blob();
        scene.git("rm", "-q", FILE);
        scene.commit("Remove the dump");
        scene.force("HEAD:refs/heads/main");
        for (int poll = 0; poll < 2; poll++) {
            assertThatThrownBy(repository::fetch)
                    .isInstanceOf(Stalled.class)
                    .hasMessageContainingAll("refs/heads/main", FILE, blob);
        }
        scene.force(before + ":refs/heads/main");
        assertThat(repository.fetch().at("refs/heads/main")).contains(before);
    }
}

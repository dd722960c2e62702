package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.PushResult;
import dev.holdpoint.ports.RefMove;
import dev.holdpoint.ports.Refs;
import dev.holdpoint.ports.Repository;
import dev.holdpoint.ports.Unavailable;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RecentRefsTest {
    private static final List<RefMove> MOVES = List.of(
            new RefMove("refs/heads/gone", Optional.of("a"), Optional.empty()),
            new RefMove("refs/heads/new", Optional.empty(), Optional.of("c")));

    private int fetches;
    private boolean away;
    private PushResult pushed = new PushResult.Done();
    private long now;

    private final Repository source = (Repository) Proxy.newProxyInstance(
            Repository.class.getClassLoader(),
            new Class<?>[] {Repository.class},
            (proxy, method, arguments) -> switch (method.getName()) {
                case "fetch" -> fetch();
                case "push" -> pushed;
                case "lists" -> !arguments[0].equals("refs/heads/feature");
                default -> throw new IllegalStateException(method.getName());
            });
    private final RecentRefs recent = new RecentRefs(source, Duration.ofSeconds(1), () -> now);

    private Refs fetch() {
        if (away) {
            throw new Unavailable("away");
        }
        fetches++;
        return new Refs(new TreeMap<>(Map.of("refs/heads/gone", "a", "refs/heads/main", "b")));
    }

    @Test
    void a_push_to_a_branch_that_is_not_polled_does_not_appear_in_the_refs() {
        recent.fetch();
        recent.push(List.of(new RefMove("refs/heads/feature", Optional.of("a"), Optional.of("c"))));
        assertThat(recent.fetch().at("refs/heads/feature")).isEmpty();
    }

    @Test
    void two_looks_within_a_moment_ask_once() {
        recent.fetch();
        now = Duration.ofMillis(999).toNanos();
        recent.fetch();
        assertThat(fetches).isEqualTo(1);
    }

    @Test
    void the_last_poll_is_enough_for_some_seconds_unless_the_remote_has_failed_since() {
        recent.fetch();
        now = Duration.ofSeconds(4).toNanos();
        recent.lastFetched();
        assertThat(fetches).isEqualTo(1);

        now = Duration.ofSeconds(5).toNanos();
        recent.lastFetched();
        assertThat(fetches).isEqualTo(2);

        now = Duration.ofSeconds(7).toNanos();
        away = true;
        assertThatThrownBy(recent::fetch).isInstanceOf(Unavailable.class);
        assertThatThrownBy(recent::lastFetched).isInstanceOf(Unavailable.class);
    }

    @Test
    void a_moment_later_it_asks_again() {
        recent.fetch();
        now = Duration.ofSeconds(1).toNanos();
        recent.fetch();
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void what_this_process_pushed_is_seen_at_once_and_nobody_is_asked_for_it() {
        recent.fetch();
        recent.push(MOVES);
        assertThat(recent.fetch().byName()).isEqualTo(Map.of("refs/heads/main", "b", "refs/heads/new", "c"));
        assertThat(fetches).isEqualTo(1);
    }

    @Test
    void what_others_pushed_is_seen_no_later_for_that() {
        recent.fetch();
        now = Duration.ofMillis(999).toNanos();
        recent.push(MOVES);
        now = Duration.ofSeconds(1).toNanos();
        recent.fetch();
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void after_a_push_that_somebody_was_faster_than_it_asks_again() {
        recent.fetch();
        pushed = new PushResult.LeaseLost("refs/heads/gone");
        recent.push(MOVES);
        assertThat(recent.fetch().at("refs/heads/gone")).hasValue("a");
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void a_remote_that_went_away_is_not_covered_up() {
        recent.fetch();
        now = Duration.ofSeconds(2).toNanos();
        away = true;
        assertThatThrownBy(recent::fetch).isInstanceOf(Unavailable.class);
        now += 1;
        assertThatThrownBy(recent::fetch).isInstanceOf(Unavailable.class);
    }
}

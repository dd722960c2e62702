package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Refs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RefSnapshotTest {
    private static final Duration LIFE = Duration.ofSeconds(5);
    private static final List<RefMove> PUSH = List.of(new RefMove("main", Optional.of("a"), Optional.of("b")));

    private int fetches;
    private long now;
    private String tip = "a";
    private Runnable duringFetch = () -> {};
    private final RefSnapshot snapshot = new RefSnapshot(this::fetch, new CircuitBreaker(() -> now), () -> now);

    private Refs fetch() {
        fetches++;
        duringFetch.run();
        return new Refs(new TreeMap<>(Map.of("main", tip)));
    }

    @Test
    void a_slow_fetch_does_not_arrive_expired() {
        duringFetch = () -> now += LIFE.toNanos();
        snapshot.fetch();
        snapshot.notOlderThan(LIFE);
        assertThat(fetches).isOne();

        now += LIFE.toNanos();
        snapshot.notOlderThan(LIFE);
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void a_fetch_always_asks_the_remote() {
        snapshot.fetch();
        tip = "c";
        assertThat(snapshot.fetch().at("main")).hasValue("c");
        assertThat(snapshot.notOlderThan(LIFE).at("main")).hasValue("c");
    }

    @Test
    void an_own_push_shows_without_a_fetch() {
        snapshot.fetch();
        snapshot.pushed(PUSH);
        assertThat(snapshot.notOlderThan(LIFE).at("main")).hasValue("b");
        assertThat(fetches).isOne();
    }

    @Test
    void a_push_during_a_fetch_is_not_lost_and_hides_no_later_one() {
        duringFetch = () -> snapshot.pushed(PUSH);
        assertThat(snapshot.fetch().at("main")).hasValue("b");
        tip = "c";
        assertThat(snapshot.fetch().at("main")).hasValue("c");
    }

    @Test
    void a_push_that_fails_during_a_fetch_leaves_no_snapshot() {
        duringFetch = snapshot::discard;
        snapshot.fetch();
        snapshot.notOlderThan(LIFE);
        assertThat(fetches).isEqualTo(2);
    }

    @Test
    void an_outage_is_not_covered_up() {
        snapshot.fetch();
        duringFetch = () -> {
            throw new Unavailable("away");
        };
        assertThatThrownBy(snapshot::fetch).isInstanceOf(Unavailable.class);
        assertThatThrownBy(() -> snapshot.notOlderThan(LIFE)).isInstanceOf(Unavailable.class);
    }
}

package dev.holdpoint.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.kubernetes.storage.StorageUsage;
import dev.holdpoint.kubernetes.storage.StoredSecret;
import dev.holdpoint.kubernetes.storage.StoredSecret.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StorageUsageTest {
    private static final long BUDGET = 200_000_000;

    private static StoredSecret piece(Kind kind, String stack, long megabytes) {
        return new StoredSecret(
                kind,
                "a",
                "b",
                "7",
                Instant.EPOCH,
                megabytes * 1_000_000 - StorageUsage.OBJECT,
                Optional.empty(),
                Optional.ofNullable(stack));
    }

    @Test
    void it_is_said_while_there_is_time_to_do_something() {
        StoredSecret plans = piece(Kind.PLAN, null, 9);
        List<StoredSecret> many = List.of(piece(Kind.STATE, "shop", 100), piece(Kind.CANDIDATE, "till", 50), plans);
        assertThat(StorageUsage.of(BUDGET, many).trouble()).isEmpty();
        assertThat(StorageUsage.of(BUDGET, many).words())
                .isEqualTo("159 of 200 MB (states 100, candidates 50, plans 9, logs 0)");

        List<StoredSecret> more = List.of(piece(Kind.STATE, "shop", 100), piece(Kind.CANDIDATE, "till", 51), plans);
        assertThat(StorageUsage.of(BUDGET, more).trouble().orElseThrow())
                .contains("160 of 200 MB", "100 MB of it for the stack shop", "custodyMegabytes");
    }

    @Test
    void plans_leave_half_of_it_to_states() {
        PlanShare share = PlanShare.of(BUDGET);
        assertThat(share.problem(60_000_000, 40_000_000)).isEmpty();
        assertThat(share.problem(60_000_000, 40_000_001).orElseThrow())
                .contains("60 MB", "may take 100", "withdraw", "custodyMegabytes");
    }

    @Test
    void what_was_needed_in_between_waits_anew() {
        UnusedSince unneeded = new UnusedSince(Duration.ofMinutes(15));
        Instant start = Instant.EPOCH;
        assertThat(unneeded.due(Set.of("a", "b"), start)).isEmpty();
        assertThat(unneeded.due(Set.of("b"), start.plusSeconds(600))).isEmpty();
        assertThat(unneeded.due(Set.of("a", "b"), start.plusSeconds(899))).isEmpty();
        assertThat(unneeded.due(Set.of("a", "b"), start.plusSeconds(900))).containsExactly("b");
        assertThat(unneeded.due(Set.of("a", "b"), start.plusSeconds(899 + 900))).containsExactlyInAnyOrder("a", "b");
    }
}

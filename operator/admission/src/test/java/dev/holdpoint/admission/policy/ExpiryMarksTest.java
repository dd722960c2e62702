package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.Paper.Write;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExpiryMarksTest {
    private static final String ROLE = "system:serviceaccount:holdpoint-system:";
    private static final String PLAIN = "{metadata: {name: state-shop-a-0, labels: {holdpoint.dev/stack: shop}},"
            + " type: holdpoint.dev/state, immutable: true, data: {bytes: eA==}}";
    private static final String MARKED =
            PLAIN.replace("stack: shop", "stack: shop, holdpoint.dev/expired-at-fence: '7'");

    private static String answer(String who, String before, String after) {
        return Paper.answer("d7", new Write(who, "secrets", "holdpoint-state", before, after));
    }

    @Test
    void only_the_attestor_sets_and_removes_the_mark() {
        assertThat(answer(ROLE + "attestor", PLAIN, MARKED)).isEmpty();
        assertThat(answer(ROLE + "attestor", MARKED, PLAIN)).isEmpty();
        for (String who : List.of(ROLE + "retention", ROLE + "controller", "CN=" + ROLE + "attestor", "installer")) {
            assertThat(answer(who, PLAIN, MARKED)).as(who).startsWith("holdpoint/D7");
        }
    }

    @Test
    void the_attestor_changes_nothing_else() {
        for (String after : List.of(
                MARKED.replace("stack: shop", "stack: other"),
                MARKED.replace("holdpoint.dev/stack: shop, ", ""),
                MARKED.replace("labels:", "annotations: {holdpoint.dev/serial: '1'}, labels:"),
                MARKED.replace("eA==", "eQ=="))) {
            assertThat(answer(ROLE + "attestor", PLAIN, after)).as(after).startsWith("holdpoint/D7");
        }
        assertThat(answer(ROLE + "attestor", PLAIN.replace("/state", "/outputs"), MARKED.replace("/state", "/outputs")))
                .startsWith("holdpoint/D7");
    }

    @Test
    void an_apply_cannot_store_a_marked_state() {
        String run = "system:serviceaccount:holdpoint-runs-apply:shop";

        assertThat(answer(run, "", PLAIN)).isEmpty();
        assertThat(answer(run, "", MARKED)).contains("Only the attestor may mark");
    }

    @Test
    void only_retention_deletes_a_state_and_only_a_marked_one() {
        assertThat(answer(ROLE + "retention", MARKED, "")).isEmpty();
        assertThat(answer(ROLE + "retention", PLAIN, "")).startsWith("holdpoint/D7");
        for (String who : List.of(ROLE + "attestor", ROLE + "controller", "installer", "ben")) {
            assertThat(answer(who, MARKED, "")).as(who).startsWith("holdpoint/D7");
        }
    }
}

package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.Paper.Write;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletionRulesTest {
    private static String object(int generation, String confirmation) {
        return "{metadata: {name: shop, generation: " + generation
                + ", annotations: {holdpoint.dev/delete-confirmed-by: '" + confirmation + "'}}, status: {fence: 7}}";
    }

    private static String delete(String who, String kind, String object) {
        return Paper.answer("d2", new Write(who, "holdpoint.dev/" + kind, "", object, ""));
    }

    private static String confirm(String who, String confirmation) {
        return Paper.answer(
                "d3",
                new Write(who, "holdpoint.dev/deletionguards", "", object(3, "anybody"), object(3, confirmation)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deletionguards", "infrastructurestacks", "changepolicies", "approverrosters"})
    void a_confirmation_is_for_the_object_as_it_was_seen(String kind) {
        assertThat(delete("ben", kind, object(3, "3:ada"))).isEmpty();
        assertThat(delete("ben", kind, object(4, "3:ada"))).as("edited since").startsWith("holdpoint/D2");
        assertThat(delete("ada", kind, object(3, "3:ada"))).as("alone").startsWith("holdpoint/D2");
        assertThat(delete("mallory", kind, object(3, "3:ada")))
                .as("not of the group")
                .startsWith("holdpoint/D2");
    }

    /** Its generation rose when it was deleted. */
    @Test
    void what_is_going_already_may_be_deleted_again() {
        String going = object(4, "3:ada").replace("generation: 4", "generation: 4, deletionTimestamp: now");
        assertThat(delete("ben", "deletionguards", going)).isEmpty();
    }

    /** Whoever takes the lock changes nothing that people wrote. */
    @Test
    void of_a_state_it_is_for_one_holding_of_the_lock() {
        assertThat(delete("ben", "stackstates", object(3, "7:ada"))).isEmpty();
        assertThat(delete("ben", "stackstates", object(3, "3:ada"))).startsWith("holdpoint/D2");
    }

    @Test
    void people_confirm_what_is_there_and_in_their_own_name() {
        assertThat(confirm("ada", "3:ada")).isEmpty();
        assertThat(confirm("ada", "")).isEmpty();
        assertThat(confirm("ada", "ada")).startsWith("holdpoint/D3");
        assertThat(confirm("ada", "4:ada")).as("what comes next").startsWith("holdpoint/D3");
        assertThat(confirm("ada", "3:ben")).startsWith("holdpoint/D3");
        assertThat(confirm("mallory", "3:mallory")).startsWith("holdpoint/D3");
    }

    private static String deleteBytes(String who, String type) {
        return Paper.answer(
                "d7",
                new Write(
                        who,
                        "secrets",
                        "holdpoint-state",
                        "{metadata: {name: x}, type: holdpoint.dev/" + type + "}",
                        ""));
    }

    @Test
    void nobody_deletes_the_bytes_of_an_unmarked_state() {
        for (String who : List.of("retention", "controller", "attestor")) {
            assertThat(deleteBytes("system:serviceaccount:holdpoint-system:" + who, "state"))
                    .startsWith("holdpoint/D7");
        }
        assertThat(deleteBytes("ben", "state")).startsWith("holdpoint/D7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan", "candidate", "log"})
    void retention_alone_deletes_what_is_no_state(String type) {
        assertThat(deleteBytes("system:serviceaccount:holdpoint-system:retention", type))
                .isEmpty();
        assertThat(deleteBytes("system:serviceaccount:holdpoint-system:controller", type))
                .startsWith("holdpoint/D7");
        assertThat(deleteBytes("installer", type)).startsWith("holdpoint/D7");
    }

    @Test
    void logs_are_stored_by_the_controller_and_by_the_apply_run_of_their_stack() {
        String run = "system:serviceaccount:holdpoint-runs-apply:shop";
        String controller = "system:serviceaccount:holdpoint-system:controller";

        assertThat(storeLog(controller, "log-shop-plan0a-0")).isEmpty();
        assertThat(storeLog(run, "log-shop-apply0a-0")).isEmpty();
        assertThat(storeLog(run, "log-till-apply0a-0")).startsWith("holdpoint/D7");
        assertThat(storeLog(controller, "state-shop-0a-0")).startsWith("holdpoint/D7");
        assertThat(storeLog("ben", "log-shop-apply0a-0")).startsWith("holdpoint/D7");
    }

    private static String storeLog(String who, String name) {
        String secret = "{metadata: {name: " + name
                + ", labels: {holdpoint.dev/stack: shop}}, type: holdpoint.dev/log, immutable: true}";
        return Paper.answer("d7", new Write(who, "secrets", "holdpoint-state", "", secret));
    }

    /** Kubernetes takes whatever name a certificate says, and gives that a credential's id too. */
    @Test
    void a_certificate_in_retentions_name_is_not_retention() {
        assertThat(deleteBytes("CN=system:serviceaccount:holdpoint-system:retention", "plan"))
                .startsWith("holdpoint/D7");
    }
}

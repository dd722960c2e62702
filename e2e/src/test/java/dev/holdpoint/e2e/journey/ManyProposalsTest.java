package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Independent proposals for one file of one production stack. */
class ManyProposalsTest extends OnSharedInstallation {
    @Test
    void two_proposals_are_each_approved_once_and_both_applied() throws IOException {
        approveOnce(2, 3);
    }

    @Test
    void ten_proposals_are_each_approved_once_and_all_applied() throws IOException {
        approveOnce(10, 25);
    }

    private void approveOnce(int count, int mostPlans) throws IOException {
        takeStacks("busy");

        file = folder + "/prod/main.tf";
        write(folder + "/prod/owner.tf", resource("owner", "platform"));
        apply(propose("Create the services"), "11 to add");
        Map<String, String> changes = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            branch(folder + "-" + i);
            edit(file, "old-" + i, "new-" + i);
            String proposed = ada.type(AS_AGENT + " --title 'Update service " + i + "'");
            changes.put(pullRequest(proposed), found("Change: holdpoint-agents/(\\S+)", proposed));
        }
        changes.forEach((pull, change) -> {
            awaitPlan(pull, "1 to change");
            await(
                    "the attestor has verified " + change,
                    () -> status(change, "countedRound").equals("1"));
        });

        changes.keySet().forEach(pull -> clickApprove(pull, "ben"));
        changes.keySet().forEach(this::awaitMerge);

        assertThat(onMain(file))
                .contains(IntStream.range(0, count).mapToObj(i -> "new-" + i).toList());
        int plans = changes.values().stream()
                .mapToInt(change -> Integer.parseInt(status(change, "round")))
                .sum();
        System.out.println(count + " proposals took " + plans + " plans");
        assertThat(plans).isLessThanOrEqualTo(mostPlans);
        assertThat(changes.keySet())
                .allSatisfy(pull -> assertThat(comments(pull)).hasSize(1));
    }

    private String status(String change, String field) {
        return admin.run("get", "ichg", change, "-n", "holdpoint-agents", "-o", "jsonpath={.status." + field + "}")
                .strip();
    }
}

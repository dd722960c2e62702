package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A1 and A2 on who may mark a draft ready. */
class DraftRulesTest {
    private static final String AGENT = "system:serviceaccount:holdpoint-agents:claude";

    private static String update(String rule, String who, String spec, String before, String after) {
        String start = "{metadata: {name: x}, spec: {" + spec + ", ";
        return Paper.answer(
                rule,
                new Paper.Write(
                        who,
                        "holdpoint.dev/infrastructurechanges",
                        "holdpoint-agents",
                        start + before + "}}",
                        start + after + "}}"));
    }

    @Test
    void an_agent_only_marks_its_own_draft_ready() {
        String own = "requester: '" + AGENT + "'";

        assertThat(update("a1", AGENT, own, "draft: true", "draft: false")).isEmpty();
        assertThat(update("a1", AGENT, "requester: ada", "draft: true", "draft: false"))
                .startsWith("holdpoint/A1");
        assertThat(update("a1", AGENT, own, "draft: false", "draft: false")).startsWith("holdpoint/A1");
        assertThat(update("a1", AGENT, own, "title: a", "title: a")).startsWith("holdpoint/A1");
    }

    @Test
    void the_controller_marks_only_the_draft_of_a_pull_request_ready() {
        String controller = "system:serviceaccount:holdpoint-system:controller";

        assertThat(update("a2", controller, "source: {pullRequest: {number: 1}}", "draft: true", "draft: false"))
                .isEmpty();
        assertThat(update("a2", controller, "source: {reapply: true}", "draft: true", "draft: false"))
                .startsWith("holdpoint/A2");
    }
}

package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReviewCommandTest {
    private static final String CHANGE = """
            apiVersion: holdpoint.dev/v1alpha1
            kind: InfrastructureChange
            metadata: {name: more-replicas, namespace: agents}
            spec:
              title: A fourth replica
              reasoning: Three are busy.
              requester: system:serviceaccount:agents:claude
              source: {}
              intent:
                kind: Change
                effects: [{effect: Update, type: terraform_data, atMost: 1}]
            """;

    @TempDir
    Path folder;

    private static Cli review(String... args) {
        return Cli.run(new ReviewCommand(), args);
    }

    @Test
    void the_review_is_the_page_of_the_pull_request_with_the_exit_code_of_check() throws IOException {
        Path change = Files.writeString(folder.resolve("change.yaml"), CHANGE);
        Cli cli = review(SamplePlans.file("one-update"), "--change", change.toString());
        assertThat(cli.exit()).isEqualTo(Exit.HUMANS);
        assertThat(cli.output())
                .startsWith("## One person must approve this plan (tier normal).\n")
                .contains("Change `agents/more-replicas`, round 1.")
                .contains("terraform_data.service")
                .contains("Written by `system:serviceaccount:agents:claude`")
                .contains("holdpoint approve agents/more-replicas\n");
    }

    @Test
    void a_refused_plan_is_shown_with_what_to_do_first_and_without_a_way_to_approve() {
        Cli cli = review(SamplePlans.file("made-without-state"), "--state", SamplePlans.file("state"));
        assertThat(cli.exit()).isEqualTo(Exit.REFUSED);
        assertThat(cli.output())
                .startsWith("## Refused: this plan cannot be approved.")
                .contains("### Why this plan is refused", "(`state-lost`)", "Next steps for the requester:")
                .doesNotContain("How to approve");
    }

    @Test
    void what_cannot_be_read_is_bad_input() {
        Cli cli = review(SamplePlans.file("state"));
        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(cli.output()).contains("cannot be read");
    }

    @Test
    void as_json_it_is_the_file_that_a_long_review_refers_to() {
        Cli cli = review(SamplePlans.file("one-update"), "-o", "json");
        assertThat(cli.exit()).isEqualTo(Exit.HUMANS);
        assertThat(cli.output()).startsWith("{").contains("holdpoint.dev/plan/v1", "terraform_data.service");
    }
}

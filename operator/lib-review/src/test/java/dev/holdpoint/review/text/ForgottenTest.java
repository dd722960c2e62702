package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a {@code removed} block with {@code destroy = false} leaves behind is not gone, and a review must not say so. */
class ForgottenTest {
    private static final String BACK = "Applying again does not restore";
    private static final String WATCH = "Stops managing data, keys or secrets";

    private static String review(String... effects) {
        String changes = List.of(effects).stream()
                .map(effect -> """
                        {"address": "aws_db_instance.%s", "mode": "managed", "type": "aws_db_instance", "name": "%s",
                         "change": {"actions": ["%s"], "before": {"allocated_storage": 20}, "after": null}}""".formatted(effect, effect, effect))
                .collect(Collectors.joining(", "));
        String json =
                "{\"format_version\": \"1.2\", \"terraform_version\": \"1.11.4\", \"errored\": false, \"resource_changes\": ["
                        + changes + "]}";
        return Review.of(Corpus.model(json.getBytes(StandardCharsets.UTF_8), Optional.empty()));
    }

    @Test
    void what_is_forgotten_stays_and_only_the_watch_over_it_ends() {
        assertThat(review("forget"))
                .contains(WATCH, "Will leave the state and keep running", "0 to destroy, 1 to forget")
                .doesNotContain(BACK, "Destroys", "### Destroyed");
    }

    @Test
    void beside_something_that_is_deleted_each_has_its_own_sentence() {
        assertThat(review("forget", "delete"))
                .containsSubsequence(
                        "Destroys data",
                        BACK,
                        "`aws_db_instance.delete`**: Will be destroyed",
                        WATCH,
                        "`aws_db_instance.forget`**: Will leave the state");
        assertThat(review("delete")).contains(BACK).doesNotContain("keep running", "Stops managing");
    }
}

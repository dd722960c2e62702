package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkdownCutTest {
    private static final String REVIEW =
            "## Verdict\n\n### Destroyed\n\n<details><summary>More</summary>\n\n  ````diff\n" + "- ```\n</details>\n"
                    + "+ line\n".repeat(40) + "  ````\n\n</details>\n\n### Notes\n" + "Harmless.\n".repeat(9);

    @Test
    void a_review_that_fits_is_unchanged() {
        assertThat(MarkdownCut.fit(REVIEW, REVIEW.length(), "Cut.")).isEqualTo(REVIEW);
    }

    @Test
    void at_every_limit_the_start_is_kept_and_the_notice_is_outside_of_fences_and_details() {
        for (int limit = 30; limit < REVIEW.length(); limit++) {
            String cut = MarkdownCut.fit(REVIEW, limit, "Cut.");
            assertThat(cut)
                    .hasSizeLessThanOrEqualTo(limit)
                    .startsWith("## Verdict\n")
                    .endsWith("\n\nCut.\n");
            String outside = cut.replaceAll("(?s)````diff\n.*?````\n", "");
            assertThat(outside).as("limit %d", limit).doesNotContain("`");
            assertThat(outside.contains("</details>")).as("limit %d", limit).isEqualTo(outside.contains("<details>"));
        }
    }
}

package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Inputs;
import dev.holdpoint.review.text.PlanSummary;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.review.text.ReviewModel;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Rounds that an older version opened must end at an upgrade that would review them in other words. */
class PreviewFormatTest {
    private static final String KNOWN = "format 18 755e7eef31920d0d248b011cbbb52f1ef36fd26d2cf4739478544a7214c9819c";

    private static ReviewModel judged(String plan) {
        ReviewCommand command = new ReviewCommand();
        new CommandLine(command).parseArgs(SamplePlans.file(plan));
        return command.input().judge();
    }

    @Test
    void other_bytes_of_a_preview_have_another_format() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (String plan : List.of("destroys-all", "made-without-state", "nothing-changes", "one-update")) {
            ReviewModel model = judged(plan);
            all.writeBytes(Review.of(model).getBytes(StandardCharsets.UTF_8));
            all.writeBytes(PlanSummary.of(model));
        }

        assertThat("format " + Inputs.PREVIEW_FORMAT + " "
                        + Sha256.of(all.toByteArray()).hex())
                .as("a preview has other bytes now: raise Inputs.PREVIEW_FORMAT, then put this line here")
                .isEqualTo(KNOWN);
    }
}

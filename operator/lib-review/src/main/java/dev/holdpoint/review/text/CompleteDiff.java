package dev.holdpoint.review.text;

import dev.holdpoint.core.change.Tree;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** {@code plan.diff}: the review's diff without the limits of a comment, and redacted in the same way. */
public final class CompleteDiff {
    public static final String FILE = "plan.diff";

    /** The attestor reads no larger file from Git. The rest is kept free for the last line. */
    private static final int MOST_BYTES = Tree.MAX_FILE - 200;

    private CompleteDiff() {}

    /** The file, as UTF-8. */
    public static byte[] of(ReviewModel model) {
        DiffEntries entries = new DiffEntries(model);
        List<String> outputs = entries.outputs();
        int resources = entries.resourceCount();
        int all = resources + outputs.size();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < all; i++) {
            String entry = i < resources
                    ? entries.resource(i, DiffDetail.COMPLETE).shown() + "\n"
                    : (i == resources ? DiffEntries.OUTPUTS : "") + outputs.get(i - resources);
            byte[] bytes = entry.getBytes(StandardCharsets.UTF_8);
            if (out.size() + bytes.length > MOST_BYTES) {
                out.writeBytes(("  # (" + (all - i) + " of " + all
                                + " resources and outputs omitted: this file is full; split the change)\n")
                        .getBytes(StandardCharsets.UTF_8));
                break;
            }
            out.writeBytes(bytes);
        }
        return out.toByteArray();
    }
}

package dev.holdpoint.review.derive;

import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import java.util.Optional;

/** Terragrunt assumes a unit's {@code iam_role} as soon as it parses the file, so another login needs a copy without that role. */
public final class UnitRoleText {
    private UnitRoleText() {}

    /** The text of a Terragrunt file with an empty {@code iam_role} and the same line numbers; empty if it sets no role. */
    public static Optional<String> withoutRole(String file) {
        String text = file.replaceFirst("^\\x{FEFF}", "");
        if (!text.contains("iam_role") || !(HclReader.read(text) instanceof HclReading.Read(var body))) {
            return Optional.empty();
        }
        return body.attribute("iam_role").map(role -> {
            String[] lines = text.split("\n", -1);
            int at = role.line() - 1;
            lines[at] = lines[at].replaceFirst("\\biam_role\\s*=", "$0 true ? \"\" :");
            return String.join("\n", lines);
        });
    }
}

package dev.holdpoint.review.text;

import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.verdict.Finding;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last line of a review: the notes that are about the installation or the stack, and so are the same for every change. */
final class SetupLine {
    static final String START = "\nAbout this setup: ";

    private static final int MOST_PROVIDERS = 10;
    private static final String UNLOCKED_RULE = "scan-provider-unlocked";

    /** A note that names an upgrade is about the change, and does not match. */
    private static final Pattern UNLOCKED = Pattern.compile("Provider (\\S+) runs at version (\\S+)[.] ");

    private SetupLine() {}

    /** Empty if there is nothing to say. */
    static String of(List<String> remarks, List<Finding> findings) {
        // A solo roster always has the profile evaluation, and its clause says more.
        boolean solo = remarks.contains(Roster.SOLO);
        List<String> clauses = Stream.concat(
                        remarks.stream()
                                .filter(remark -> !(solo && remark.equals(Roster.EVALUATION)))
                                .flatMap(remark -> clause(remark).stream()),
                        unlocked(findings).stream())
                .toList();
        return clauses.isEmpty() ? "" : START + String.join("; ", clauses) + ".\n";
    }

    static boolean shows(String remark) {
        return clause(remark).isPresent();
    }

    static boolean shows(Finding finding) {
        return provider(finding).isPresent();
    }

    private static Optional<String> clause(String remark) {
        return Optional.ofNullable(
                switch (remark) {
                    case Roster.SOLO -> "no second person looks at changes (`solo`)";
                    case Roster.HUMANS_UNPROVEN -> "no hardware key proves that a human approved";
                    case Roster.EVALUATION -> "one signature changes the settings (profile `evaluation`)";
                    case Remarks.HARDENING_IN_AUDIT ->
                        "a cluster administrator can bypass Holdpoint (hardening is in `Audit`)";
                    default -> null;
                });
    }

    private static Optional<String> unlocked(List<Finding> findings) {
        List<String> providers = findings.stream()
                .flatMap(it -> provider(it).stream())
                .distinct()
                .toList();
        int more = providers.size() - MOST_PROVIDERS;
        return providers.isEmpty()
                ? Optional.empty()
                : Optional.of(providers.stream()
                        .limit(MOST_PROVIDERS)
                        .collect(Collectors.joining(
                                ", ",
                                "no committed `.terraform.lock.hcl` pins ",
                                more > 0 ? " and " + more + " more" : "")));
    }

    private static Optional<String> provider(Finding finding) {
        Matcher saw = UNLOCKED.matcher(finding.saw());
        return finding.rule().equals(UNLOCKED_RULE) && saw.lookingAt()
                ? Optional.of(MarkdownText.code(saw.group(1) + " " + saw.group(2)))
                : Optional.empty();
    }
}

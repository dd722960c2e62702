package dev.holdpoint.review.text;

import static dev.holdpoint.review.text.StateReviewParts.count;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.RestoreEffects.Difference;
import dev.holdpoint.core.plan.RestoreEffects.Kind;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code REVIEW.md} and {@code plan.json} of a state restore. Both show addresses and attribute names, and no values. All
 * arguments are already redacted.
 *
 * @param pending the plan of the base branch against the restored state
 */
public record RestoreReview(
        Subject subject,
        Target target,
        Optional<TakeInText> takeIn,
        List<Difference> differences,
        PendingChanges pending,
        Verdict verdict,
        Quorum quorum,
        List<String> remarks) {

    /** Seven lists of this size leave room for the description and the instructions. */
    private static final int LIST_CHARACTERS = 6_000;

    private static final int ATTRIBUTES = 8;

    /**
     * @param source such as "serial 7"
     * @param currentSerial empty when a candidate becomes the stack's first state
     * @param digest of the state as it will be stored, with the new serial
     */
    public record Target(
            String stack, String source, String lineage, Optional<Long> currentSerial, long serial, Sha256 digest) {}

    /** @param forgeReviews whether the pull request's review buttons count */
    public byte[] markdown(boolean forgeReviews) {
        LimitedPage page = new LimitedPage(Review.LIMIT);
        long forgotten = differences.stream().filter(Difference::forgets).count();
        page.add("## "
                + takeIn.map(it -> it.title(target.stack()))
                        .orElse("State restore: " + MarkdownText.code(target.stack()) + " from " + target.source())
                + ", " + count(forgotten, "resource") + " forgotten\n\n");
        page.add((isRefused() ? "**Refused.**" : StateReviewParts.requirement(quorum, word(verdict.tier())))
                + " Change "
                + MarkdownText.code(subject.id().toString()) + ", round " + subject.round()
                + ".\n\n"
                + takeIn.map(TakeInText::opening)
                        .orElse("The restore stores this state under a new serial and changes no infrastructure.\n"));
        remarks.stream()
                .filter(remark -> !SetupLine.shows(remark))
                .forEach(remark -> page.add(LimitedPage.note(remark)));
        page.add("\n| Lineage | Current serial | New serial | SHA-256 of the new state |\n|---|---|---|---|\n| "
                + MarkdownText.cell(target.lineage()) + " | "
                + target.currentSerial().map(String::valueOf).orElse("none") + " | " + target.serial() + " | `"
                + target.digest().hex() + "` |\n");
        page.add("\n### Findings\n\n");
        page.items(verdict.findings().stream().map(RestoreReview::line).toList(), LIST_CHARACTERS, "findings");
        differences(page);
        nextPlan(page);
        page.add(isRefused() ? "\n### What to do\n\n" : "\n### Before you approve\n\n");
        verdict.findings().stream()
                .filter(finding ->
                        finding.severity() == verdict.findings().getFirst().severity())
                .flatMap(finding -> finding.remedy().stream())
                .distinct()
                .forEach(step -> page.add("- " + step + "\n"));
        page.add(ReviewClosing.description(subject.requester(), subject.title() + "\n\n" + subject.reasoning()));
        if (!isRefused()) {
            page.add(new HowToApprove(
                            subject,
                            quorum,
                            forgeReviews,
                            takeIn.filter(it -> !it.confirm().isEmpty()).isPresent())
                    .markdown(""));
        }
        page.add(SetupLine.of(remarks, List.of()));
        return page.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void nextPlan(LimitedPage page) {
        boolean skipped = takeIn.filter(it -> it.takeIn().skipsPlan()).isPresent();
        if (skipped) {
            page.add("\n### Next plan\n\nUnknown: the requester skipped the plan.\n");
        } else {
            StateReviewParts.nextPlan(
                    page,
                    pending,
                    takeIn.map(TakeInText::state).orElse("the restored state"),
                    takeIn.map(TakeInText::noun).orElse("The restore"),
                    LIST_CHARACTERS);
        }
        takeIn.ifPresent(
                it -> page.add(it.afterwards(skipped || !pending.changes().isEmpty())));
    }

    private boolean isRefused() {
        return verdict instanceof Verdict.Refused;
    }

    private static String line(Finding finding) {
        return "- " + (finding.address().isEmpty() ? "" : MarkdownText.code(finding.address()) + ": ")
                + MarkdownText.words(finding.saw(), 400) + "\n";
    }

    private void differences(LimitedPage page) {
        Set<String> created = pending.changes().stream()
                .filter(change -> change.effect().equals("create"))
                .map(PendingChanges.Change::address)
                .collect(Collectors.toSet());
        for (Kind kind : Kind.values()) {
            List<String> lines = differences.stream()
                    .filter(one -> one.kind() == kind)
                    .map(one -> "- " + MarkdownText.code(one.address()) + detail(one, created) + "\n")
                    .toList();
            if (!lines.isEmpty()) {
                page.add("\n### " + takeIn.map(it -> it.heading(kind)).orElse(heading(kind)) + "\n\n")
                        .items(lines, LIST_CHARACTERS, "resources");
            }
        }
    }

    private static String heading(Kind kind) {
        return switch (kind) {
            case FORGOTTEN ->
                "Forgotten\n\nOnly the current state has these resources. They keep running, and nothing manages them.";
            case SWAPPED ->
                "Forgotten and swapped\n\nThe restored state has another object at these addresses, or no ID proves"
                        + " that it is the same one. The current object keeps running, and nothing manages it.";
            case MOVED -> "Moved\n\nThe restored state has these resources at other addresses.";
            case REVIVED ->
                "Tracked again\n\nOnly the restored state has these resources. The engine will assume that they exist"
                        + " until a refresh shows otherwise.";
            case REVERTED ->
                "Other attributes\n\nThe state's record of these attributes changes; the resources do not.";
        };
    }

    private static String detail(Difference one, Set<String> created) {
        return switch (one.kind()) {
            case FORGOTTEN, SWAPPED ->
                created.contains(one.address()) ? ": **the next apply would create it a second time**" : "";
            case MOVED -> " to " + MarkdownText.code(one.movedTo().orElseThrow());
            case REVIVED -> created.contains(one.address()) ? ": not found; the next apply would create it" : "";
            case REVERTED ->
                ": "
                        + one.attributes().stream()
                                .limit(ATTRIBUTES)
                                .map(MarkdownText::code)
                                .collect(Collectors.joining(", "))
                        + (one.attributes().size() > ATTRIBUTES
                                ? " and " + (one.attributes().size() - ATTRIBUTES) + " more"
                                : "");
        };
    }

    /** Format {@code holdpoint.dev/plan/v1} without changes, and with {@code stateRestore}. */
    public byte[] json() {
        ObjectNode root = StateReviewParts.summary(
                word(verdict.tier()),
                isRefused() ? Optional.of(verdict.findings().getFirst().rule()) : Optional.empty());
        ObjectNode restore = root.putObject("stateRestore")
                .put("from", target.source())
                .put("lineage", MarkdownText.line(target.lineage()))
                .put("currentSerial", target.currentSerial().orElse(null))
                .put("serial", target.serial())
                .put("sha256", target.digest().hex());
        takeIn.ifPresent(it -> it.addTo(restore));
        ArrayNode resources = restore.putArray("resources");
        for (Difference one : differences) {
            ObjectNode item = resources
                    .addObject()
                    .put("address", MarkdownText.line(one.address()))
                    .put("effect", word(one.kind()));
            one.movedTo().ifPresent(address -> item.put("movedTo", MarkdownText.line(address)));
            one.attributes()
                    .forEach(name -> item.withArrayProperty("attributes").add(MarkdownText.line(name)));
        }
        return StateReviewParts.json(root, restore, pending);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}

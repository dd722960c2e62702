package dev.holdpoint.review.text;

import static dev.holdpoint.review.text.StateReviewParts.count;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Finding;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code REVIEW.md} and {@code plan.json} of a state import. Both show counts and identifiers of the state, and no attribute
 * or output value.
 *
 * @param subject its title and reasoning are already redacted
 * @param remarks about who may approve
 */
public record ImportReview(
        Subject subject,
        String stack,
        State state,
        PendingChanges pending,
        Finding finding,
        Quorum quorum,
        List<String> remarks) {
    private static final int LIST_CHARACTERS = 20_000;

    /** @param byType managed resource instances by resource type */
    public record State(String lineage, long serial, Sha256 digest, SortedMap<String, Integer> byType) {
        int resources() {
            return byType.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /** {@code REVIEW.md} for a stack on which only signed tags count. */
    public byte[] markdown() {
        return markdown(false);
    }

    /**
     * {@code REVIEW.md} as UTF-8.
     *
     * @param forgeReviews whether the pull request's review buttons count
     */
    public byte[] markdown(boolean forgeReviews) {
        LimitedPage page = new LimitedPage(Review.LIMIT);
        page.add("## State import: " + count(state.resources(), "resource") + " into " + MarkdownText.code(stack)
                + "\n\n");
        page.add(StateReviewParts.requirement(quorum, "high") + " Change " + MarkdownText.code(id()) + ", round "
                + subject.round() + ".\n\n");
        page.add("The import stores this state and changes no infrastructure. " + finding.why() + "\n");
        remarks.stream()
                .filter(remark -> !SetupLine.shows(remark))
                .forEach(remark -> page.add(LimitedPage.note(remark)));
        page.add("\n| Lineage | Serial | SHA-256 |\n|---|---|---|\n| " + MarkdownText.cell(state.lineage()) + " | "
                + state.serial() + " | `" + state.digest().hex() + "` |\n");
        StateReviewParts.nextPlan(
                page,
                pending,
                "this state",
                "Check that this is the right state for this stack. The import",
                LIST_CHARACTERS);
        resources(page);
        page.add("\n### Before you approve\n\n");
        finding.remedy().forEach(step -> page.add("- " + step + "\n"));
        page.add(ReviewClosing.description(subject.requester(), subject.title() + "\n\n" + subject.reasoning()));
        page.add(new HowToApprove(subject, quorum, forgeReviews, false).markdown(""));
        page.add(SetupLine.of(remarks, List.of()));
        return page.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void resources(LimitedPage page) {
        if (state.byType().isEmpty()) {
            return;
        }
        page.add("\n### Resources by type\n\n| Type | Count |\n|---|---|\n");
        page.items(
                state.byType().entrySet().stream()
                        .map(type -> "| " + MarkdownText.cell(type.getKey()) + " | " + type.getValue() + " |\n")
                        .toList(),
                LIST_CHARACTERS,
                "types");
    }

    /** {@code plan.json} as UTF-8: format {@code holdpoint.dev/plan/v1} without changes, and with {@code stateImport}. */
    public byte[] json() {
        ObjectNode root = StateReviewParts.summary("high", Optional.empty());
        ObjectNode imported = root.putObject("stateImport")
                .put("lineage", MarkdownText.line(state.lineage()))
                .put("serial", state.serial())
                .put("sha256", state.digest().hex());
        ObjectNode types = imported.putObject("resources");
        state.byType().forEach((type, count) -> types.put(MarkdownText.line(type), count));
        return StateReviewParts.json(root, imported, pending);
    }

    private String id() {
        return subject.id().toString();
    }
}

package dev.holdpoint.review.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Finding;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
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
    private static final ObjectMapper JSON = new ObjectMapper();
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
        page.add("Requires " + count(quorum.required(), "approval") + " (tier high)" + how() + ". Change "
                + MarkdownText.code(id()) + ", round " + subject.round() + ".\n\n");
        page.add("The import stores this state and changes no infrastructure. " + finding.why() + "\n");
        remarks.stream()
                .filter(remark -> !HowToApprove.shows(remark))
                .forEach(remark -> page.add(LimitedPage.note(remark)));
        page.add("\n| Lineage | Serial | SHA-256 |\n|---|---|---|\n| " + MarkdownText.cell(state.lineage()) + " | "
                + state.serial() + " | `" + state.digest().hex() + "` |\n");
        nextPlan(page);
        resources(page);
        page.add("\n### Before you approve\n\n");
        finding.remedy().forEach(step -> page.add("- " + step + "\n"));
        page.add(ReviewClosing.description(subject.requester(), subject.title() + "\n\n" + subject.reasoning()));
        page.add(new HowToApprove(subject, quorum, forgeReviews, remarks).markdown(""));
        return page.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void nextPlan(LimitedPage page) {
        page.add("\n### Next plan\n\n");
        if (pending.changes().isEmpty()) {
            page.add("**No changes.** The configuration on the base branch matches this state.\n");
            return;
        }
        long destructive = pending.destructive();
        page.add((destructive > 0 ? "> [!CAUTION]" : "> [!WARNING]")
                + "\n> **The configuration on the base branch does not match this state: "
                + count(pending.changes().size(), "change")
                + (destructive > 0 ? ", destroying or replacing " + count(destructive, "resource") : "")
                + ".** Check that this is the right state for this stack. The import applies none of these changes;"
                + " they appear in the next change's plan.\n\n");
        page.items(
                pending.changes().stream()
                        .sorted(Comparator.comparing(change -> !PendingChanges.isDestructive(change)))
                        .map(change -> "- " + change.effect() + " " + MarkdownText.code(change.address()) + "\n")
                        .toList(),
                LIST_CHARACTERS,
                "changes");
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
        ObjectNode root = JSON.createObjectNode().put("format", "holdpoint.dev/plan/v1");
        root.put("verdict", "humans").put("tier", "high").putArray("refusedBy");
        root.putArray("changes");
        root.putArray("outputs");
        ObjectNode imported = root.putObject("stateImport")
                .put("lineage", MarkdownText.line(state.lineage()))
                .put("serial", state.serial())
                .put("sha256", state.digest().hex());
        ObjectNode types = imported.putObject("resources");
        state.byType().forEach((type, count) -> types.put(MarkdownText.line(type), count));
        ArrayNode next = imported.putArray("nextPlan");
        pending.changes()
                .forEach(change ->
                        next.addObject().put("address", change.address()).put("effect", change.effect()));
        try {
            return (JSON.writerWithDefaultPrettyPrinter().writeValueAsString(root) + "\n")
                    .getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
    }

    private String how() {
        return (quorum.signedTags() > 0 ? ", at least " + quorum.signedTags() + " by signed tag" : "")
                + (quorum.hardwareTouch() ? ", one with a security key" : "");
    }

    private String id() {
        return subject.namespace() + "/" + subject.name();
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}

package dev.holdpoint.console.data;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.text.ChangeProgress;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fields of a change that lists show. A whole change can take 350 KB, so only these stay in memory. A missing text
 * is empty.
 *
 * @param tier null before the first plan
 * @param message empty once the change has ended
 * @param merged true for a change that was split, once all its stacks are applied
 * @param observed whether its review is only advice
 * @param hasEnded false for an applied change whose merge needs a person
 * @param delay the headline of a wait that the phase does not show
 */
public record ChangeRow(
        String namespace,
        String name,
        String resourceVersion,
        Instant created,
        String title,
        String stack,
        String requester,
        Phase phase,
        TierName tier,
        String summary,
        String approvals,
        String nextActor,
        String message,
        String pullRequest,
        boolean merged,
        boolean observed,
        boolean hasEnded,
        String delay) {
    private static final int MAX_MESSAGE = 240;
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final String HIDDEN = "(hidden)";

    public static ChangeRow of(InfrastructureChange change) {
        ChangeSpec spec = change.getSpec();
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        ChangeProgress progress = ChangeProgress.of(status);
        Phase phase = progress.phase();
        boolean ended = progress.hasEnded() && !progress.needsMerge();
        return new ChangeRow(
                change.getMetadata().getNamespace().intern(),
                change.getMetadata().getName(),
                change.getMetadata().getResourceVersion(),
                Instant.parse(change.getMetadata().getCreationTimestamp()),
                redacted(spec.title),
                spec.stacks.getFirst().intern(),
                spec.askedBy().intern(),
                phase,
                status.tier,
                text(status.summary).intern(),
                text(status.approvals).intern(),
                progress.actor().map(Actor::word).orElse(""),
                ended ? "" : Excerpt.marked(progress.message(), MAX_MESSAGE),
                status.pullRequest == null ? "" : text(status.pullRequest.url),
                phase == Phase.Superseded
                        && status.members != null
                        && status.members.stream().allMatch(it -> it.merged != null),
                Boolean.TRUE.equals(status.observed),
                ended,
                progress.isApproved()
                                || progress.needsMerge()
                                || progress.cause().blocker().isPresent()
                        ? progress.headline().intern()
                        : "");
    }

    private static String text(String value) {
        return Objects.requireNonNullElse(value, "");
    }

    /** The title is the only text of the requester that the console shows outside the redacted review. */
    private static String redacted(String title) {
        if (!Redactor.suspects(title)) {
            return title;
        }
        String byWord = WORD.matcher(title)
                .replaceAll(word -> Matcher.quoteReplacement(Redactor.suspects(word.group()) ? HIDDEN : word.group()));
        return byWord.equals(title) || Redactor.suspects(byWord) ? "(title hidden: it may contain a secret)" : byWord;
    }

    /** As {@code NAMESPACE/NAME}. */
    public String id() {
        return new ChangeId(namespace, name).toString();
    }
}

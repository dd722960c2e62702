package dev.holdpoint.review.text;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.RejectionStatus;
import dev.holdpoint.core.approval.PlannedResources;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the rejections that concern a change, and the ways past them. */
public final class RejectionText {
    private static final int MOST_NAMED = 5;
    private static final int LONGEST_ADDRESS = 100;

    private RejectionText() {}

    /**
     * Who rejected what.
     *
     * @param code marks a name
     */
    public static String what(RejectionStatus rejection, UnaryOperator<String> code) {
        String what;
        if (isSet(rejection.separate)) {
            what = (rejection.pullRequest == null
                            ? "the change " + code.apply(rejection.change)
                            : "pull request " + rejection.pullRequest)
                    + (isSet(rejection.contained)
                            ? ", whose edit is on the base branch and in this plan"
                            : ", which acted on the same resources");
        } else if (isSet(rejection.revised)) {
            what = "an earlier revision";
        } else {
            what = rejection.pullRequest == null ? "this change" : "this pull request";
        }
        return code.apply(rejection.person) + " rejected " + what;
    }

    /** The value of {@code status.rejections[].difference}. */
    public static String difference(PlannedResources.Difference difference) {
        String parts = Stream.of(
                        part("also acts on ", difference.added(), ""),
                        part("changes ", difference.changed(), " differently"),
                        part("no longer acts on ", difference.dropped(), ""))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        return parts.isEmpty() ? "shows the same changes" : parts;
    }

    private static Optional<String> part(String before, List<String> addresses, String after) {
        int more = addresses.size() - MOST_NAMED;
        return Optional.of(addresses)
                .filter(it -> !it.isEmpty())
                .map(it -> before
                        + it.stream()
                                .limit(MOST_NAMED)
                                .map(address -> Excerpt.marked(address, LONGEST_ADDRESS))
                                .collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + more + " more" : "")
                        + after);
    }

    /** For the top of a comment; empty or starting with an empty line. */
    static String paragraphs(List<InfrastructureChange> changes) {
        Map<String, Set<String>> differences = new LinkedHashMap<>();
        for (InfrastructureChange change : changes) {
            for (RejectionStatus rejection : shown(change)) {
                Set<String> lines =
                        differences.computeIfAbsent(sentences(rejection, change), any -> new LinkedHashSet<>());
                if (rejection.difference != null && lines.size() < MOST_NAMED) {
                    lines.add((changes.size() > 1 ? rejection.stack + ": " : "") + "the plan " + rejection.difference);
                }
            }
        }
        return differences.entrySet().stream()
                        .map(it -> "\n" + it.getKey() + "\n"
                                + (it.getValue().isEmpty()
                                        ? ""
                                        : "\nCompared with the rejected plan:\n\n"
                                                + MarkdownText.fenced(String.join("\n", it.getValue()))))
                        .collect(Collectors.joining())
                + changes.stream()
                        .flatMap(change -> shown(change).stream())
                        .filter(it -> it.revert != null)
                        .map(RejectionText::revert)
                        .distinct()
                        .limit(MOST_NAMED)
                        .collect(Collectors.joining());
    }

    private static String revert(RejectionStatus rejection) {
        String why;
        if (isSet(rejection.revertHere)) {
            why =
                    "To go ahead without the rejected edit, **add its revert to this pull request**: a take-in holds every other one. The person who pushes the revert cannot approve, so this pull request's author should run:";
        } else if (isSet(rejection.contained)) {
            why = "To go ahead without the rejected edit, revert it:";
        } else {
            why =
                    "**The rejected edit is already on the base branch**, and blocks every plan that contains it. To revert it, run:";
        }
        return "\n" + why + "\n" + RevertCommands.markdown(rejection.revert, isSet(rejection.revertHere));
    }

    /** An overruling stays on record after the change has ended. */
    private static List<RejectionStatus> shown(InfrastructureChange change) {
        ChangeProgress progress = ChangeProgress.of(change);
        return Stream.ofNullable(change.getStatus())
                .map(status -> status.rejections)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .filter(it -> !progress.hasEnded() || !it.blocks)
                .toList();
    }

    private static String sentences(RejectionStatus rejection, InfrastructureChange change) {
        String what = "**" + what(rejection, MarkdownText::code);
        if (rejection.overruledBy != null) {
            return what + ", and was overruled by " + MarkdownText.code(rejection.overruledBy) + ".**";
        }
        if (!rejection.blocks) {
            return what + (isSet(rejection.leftRoster) ? ", and has left the roster" : "")
                    + ".** Check that the objection is met. It does not block this plan, but no rule approves it automatically.";
        }
        String name = Optional.ofNullable(rejection.pullRequest)
                .filter(any -> isSet(rejection.contained))
                .or(() -> Optional.ofNullable(change.getStatus().pullRequest).map(pull -> pull.number))
                .map(String::valueOf)
                .orElseGet(() -> ChangeIds.of(change).toString());
        return what + ".** Nothing is applied until they approve this revision"
                + (rejection.signed ? " with `holdpoint approve`" : "") + ", or withdraw the rejection with "
                + MarkdownText.code(rejection.signed ? "holdpoint withdraw " + name : "/holdpoint unreject") + "."
                + overruling(rejection, change);
    }

    private static String overruling(RejectionStatus rejection, InfrastructureChange change) {
        if (rejection.toOverrule == null) {
            return "";
        }
        if (rejection.mayOverrule < rejection.toOverrule && rejection.revert != null) {
            return " Too few people are on the roster to overrule them.";
        }
        return rejection.mayOverrule >= rejection.toOverrule
                ? " To overrule them, " + rejection.toOverrule + " other people must approve from now on."
                : " Too few people are on the roster to overrule them. To go ahead without them, "
                        + (ChangeOrigin.of(change).requested() != Requested.PULL_REQUEST
                                ? "open a separate change with `holdpoint propose --new`"
                                : "close this pull request and open another from the same branch")
                        + "; its review will name this rejection.";
    }

    private static boolean isSet(Boolean flag) {
        return Boolean.TRUE.equals(flag);
    }
}

package dev.holdpoint.review.text;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.RejectionStatus;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the rejections that have not ended. */
public final class RejectionText {
    private RejectionText() {}

    /** @param code marks a name */
    public static String earlier(RejectionStatus rejection, UnaryOperator<String> code) {
        return code.apply(rejection.person) + " rejected "
                + (rejection.change == null
                        ? "round " + rejection.round
                        : "the earlier revision " + code.apply(rejection.change))
                + (rejection.blocks ? ", which had the same edits or effects" : ", which had other effects");
    }

    /** For a comment; empty or starting with an empty line. */
    static String paragraphs(ChangeStatus status) {
        return Stream.ofNullable(status.rejections)
                .flatMap(List::stream)
                .map(it -> "\n" + sentences(it, status) + "\n")
                .distinct()
                .collect(Collectors.joining());
    }

    private static String sentences(RejectionStatus rejection, ChangeStatus status) {
        if (!rejection.blocks) {
            return earlier(rejection, MarkdownText::code)
                    + ". Check that their objection is met; no rule approves this plan automatically.";
        }
        boolean own = rejection.change == null && rejection.round.equals(status.round);
        return (own
                        ? MarkdownText.code(rejection.person) + " rejected this plan"
                        : earlier(rejection, MarkdownText::code))
                + ". The rejection lasts until they "
                + (rejection.signed
                        ? "run `holdpoint approve` or `holdpoint withdraw`"
                        : "approve or run `holdpoint withdraw`")
                + ", or the change is revised to have other effects.";
    }
}

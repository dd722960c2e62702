package dev.holdpoint.console.page;

import dev.holdpoint.api.TierName;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.core.flow.Actor;
import java.util.Locale;

/**
 * A coloured label. The text alone carries the meaning.
 *
 * @param tone a class of the style sheet
 */
record Badge(String text, String tone) {
    static Badge good(String text) {
        return new Badge(text, "good");
    }

    static Badge warn(String text) {
        return new Badge(text, "warn");
    }

    static Badge bad(String text) {
        return new Badge(text, "bad");
    }

    static Badge busy(String text) {
        return new Badge(text, "busy");
    }

    static Badge plain(String text) {
        return new Badge(text, "plain");
    }

    static Badge phase(ChangeRow change) {
        if (!change.delay().isEmpty()) {
            return change.nextActor().equals(Actor.HOLDPOINT.word()) ? busy(change.delay()) : warn(change.delay());
        }
        String name = words(change.phase());
        return switch (change.phase()) {
            case Pending, Open, Planning, Approved, Applying -> busy(name);
            case AwaitingApproval -> warn(name);
            case Refused -> change.observed() ? warn("Would be refused") : bad(name);
            case Rejected, Failed -> bad(name);
            case Drafted -> plain("Draft");
            case Reviewed -> plain("Reviewed as advice");
            case Merged -> plain("Merged by the team");
            case Applied -> good(name);
            case Withdrawn, Superseded, Expired -> change.merged() ? good("Applied") : plain(name);
        };
    }

    /** Null without a tier. */
    static Badge tier(TierName tier) {
        return switch (tier) {
            case null -> null;
            case Critical -> bad(tier.name());
            case High -> warn(tier.name());
            case None, Low, Normal -> plain(tier.name());
        };
    }

    /** {@code AwaitingApproval} becomes "Awaiting approval". */
    static String words(Enum<?> constant) {
        String spaced = constant.name().replaceAll("(?<=.)[A-Z]", " $0");
        return spaced.charAt(0) + spaced.substring(1).toLowerCase(Locale.ROOT);
    }
}

package dev.holdpoint.core.verdict;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.PlannedAction;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Formats lists, quotes and counts for the messages of several rules. */
public final class FindingPhrases {
    private static final int SHOWN = 12;
    private static final int LONGEST_QUOTE = 80;

    private FindingPhrases() {}

    /** The first dozen, and how many there are in all. */
    public static String list(Collection<String> all) {
        return first(all.stream().sorted().toList());
    }

    /** The same, in the order given. */
    public static String first(List<String> all) {
        String shown = all.stream().limit(SHOWN).collect(Collectors.joining(", "));
        return all.size() <= SHOWN ? shown : shown + " (" + SHOWN + " of " + all.size() + " shown)";
    }

    /** What somebody else wrote, short and marked as such: an agent must not speak in a finding's own voice. */
    public static String quoted(String value) {
        String line = value.replace('`', '\'').replaceAll("\\s+", " ");
        return "`" + (line.length() <= LONGEST_QUOTE ? line : line.substring(0, LONGEST_QUOTE) + "…") + "`";
    }

    /** The path of an attribute, in which keys of somebody's map may stand. */
    public static String place(String path) {
        String quoted = quoted(path);
        return quoted.substring(1, quoted.length() - 1);
    }

    /** The first dozen of these values from a plan, each quoted. */
    public static String quotedList(Collection<String> all) {
        return first(all.stream().sorted().map(FindingPhrases::quoted).toList());
    }

    /** What the plan does to a resource, as a sentence: {@code Will be destroyed.} */
    public static String fate(PlannedAction action) {
        List<String> causes = action.replacePaths();
        String because = causes.isEmpty()
                ? (action.isTainted() ? " because it is tainted" : "")
                : " because " + quotedList(causes) + (causes.size() == 1 ? " changes" : " change");
        String will = action.reason().equals(PlannedAction.UNDECIDED) ? "May" : "Will";
        return switch (action.effect()) {
            case REPLACE_DESTROY_FIRST -> will + " be replaced (destroyed, then created)" + because + ".";
            case REPLACE_CREATE_FIRST -> will + " be replaced (created, then destroyed)" + because + ".";
            case DELETE -> will + " be destroyed.";
            case DEPOSED_DELETE -> "Its deposed object, left over from an earlier replacement, will be destroyed.";
            case FORGET ->
                Address.stack(action.address()).isPresent()
                        ? will
                                + (causes.isEmpty()
                                        ? " leave its CloudFormation stack and keep"
                                        : " be replaced by a new, empty resource" + because + "; the old one keeps")
                                + " running, unmanaged."
                        : "Will leave the state and keep running, unmanaged.";
            case CREATE -> "Will be created.";
            case UPDATE -> "Will be updated in place.";
            case IMPORT -> "Will be imported.";
            case MOVE -> "Will move to a new address.";
            case RUN -> "Will be invoked.";
            case UNKNOWN -> "Has an action that this version of Holdpoint does not know.";
            case READ, OPEN, NOOP -> "Does not change.";
        };
    }

    /** A number with its word: {@code 1 rule}, {@code 2 rules}. */
    public static String count(long n, String one, String many) {
        return n + " " + (n == 1 ? one : many);
    }
}

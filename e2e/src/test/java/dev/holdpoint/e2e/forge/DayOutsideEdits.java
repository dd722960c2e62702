package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The part of {@link DayOracle} for edits outside Holdpoint. It knows what people edited and read, and what the infrastructure has. */
final class DayOutsideEdits {
    private static final Pattern DIFF = Pattern.compile("(?s)(`{3,})diff.*?\\1");
    private static final Pattern OUTSIDE = Pattern.compile("(?i)outside|emergency|take-in|by hand");

    /** @param words what a review must say to name the edit, besides the address and that it came from outside */
    record Edit(String stack, String address, String value, List<String> words) {}

    /** The edits that the infrastructure has and the base branch lacks. */
    private final List<Edit> standing = new ArrayList<>();

    /** By plan, the edits that stood when it was made. */
    private final Map<String, List<Edit>> beforePlan = new HashMap<>();

    void made(Edit edit) {
        standing.removeIf(it -> it.stack().equals(edit.stack()) && it.address().equals(edit.address()));
        standing.add(edit);
    }

    List<Edit> standing() {
        return List.copyOf(standing);
    }

    void planned(String plan) {
        beforePlan.put(plan, standing());
    }

    /**
     * Checks an apply, and returns the edits that it took back. No plan can show an edit that is made after it.
     *
     * @param approved the pull request's comments at each approval of the revision
     * @param values by address, what the stack's infrastructure has now
     */
    List<Edit> applied(
            String plan, DayRevision revision, String stack, List<String> approved, Map<String, String> values) {
        List<Edit> lost = standing.stream()
                .filter(edit -> edit.stack().equals(stack) && !edit.value().equals(values.get(edit.address())))
                .toList();
        for (Edit edit : lost) {
            assertThat(!beforePlan.get(plan).contains(edit) || approved.stream().anyMatch(text -> names(text, edit)))
                    .as("%s took back %s, and no approved review named it:%n%s", revision.name(), edit, approved)
                    .isTrue();
        }
        standing.removeAll(lost);
        standing.removeIf(edit -> edit.stack().equals(stack)
                && revision.edits().stream()
                        .anyMatch(it -> it.address().equals(edit.address())
                                && it.input().equals(Optional.of(edit.value()))));
        return lost;
    }

    /** A line among others in the diff does not count. */
    private static boolean names(String review, Edit edit) {
        return Stream.of(DIFF.matcher(review).replaceAll("").split("\n\n", -1))
                .anyMatch(paragraph -> paragraph.contains(edit.address())
                        && OUTSIDE.matcher(paragraph).find()
                        && edit.words().stream().allMatch(paragraph::contains));
    }
}

package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Expr;
import java.util.List;
import java.util.stream.Stream;

/** The steps from a collection to the strings in it that {@link PossiblePaths} looks for. */
record Selection(List<Step> steps) {

    static final Selection WHOLE = new Selection(List.of());

    sealed interface Step {}

    record Member(String name) implements Step {}

    enum Any implements Step {
        VALUE,
        /** A key of a map, or an item of a set. */
        KEY,
        /** The same, or an index of a list. */
        KEY_OR_INDEX
    }

    /** The step of an index. */
    static Step at(Expr index) {
        return index.literal()
                .filter(name -> name.matches("[\\w-]+"))
                .<Step>map(Member::new)
                .orElse(Any.VALUE);
    }

    Selection after(Step step) {
        return new Selection(Stream.concat(Stream.of(step), steps.stream()).toList());
    }

    /** This selection below the names of a reference, starting with the name {@code from}. */
    Selection after(List<String> names, int from) {
        return new Selection(Stream.concat(names.stream().skip(from).<Step>map(Member::new), steps.stream())
                .toList());
    }

    Selection rest() {
        return new Selection(steps.stream().skip(1).toList());
    }

    boolean isWhole() {
        return steps.isEmpty();
    }

    boolean startsWith(Step step) {
        return !isWhole() && steps.getFirst().equals(step);
    }

    boolean takesKeys() {
        return startsWith(Any.KEY) || startsWith(Any.KEY_OR_INDEX);
    }

    /** Whether the first step may select the member with this key. */
    boolean mayTake(Expr key) {
        return !isWhole()
                && (!(steps.getFirst() instanceof Member(String name))
                        || key.literal().map(name::equals).orElse(true));
    }
}

package dev.holdpoint.review.derive;

import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.plan.StateValues;
import java.util.Optional;

/** Parses the engines' formats. Parsing is pure, and bad input is returned as a value. */
public interface Formats {
    /** {@code show -json}. */
    PlanReading plan(byte[] json);

    /** A state, as {@code state pull} prints it. */
    StateReading state(byte[] json);

    /** The same with its values; empty if it cannot be read. */
    Optional<StateValues> stateValues(byte[] json);

    /**
     * What the plan file holds besides the plan.
     *
     * @param root folder in the repository that the engine worked in
     */
    PlanFileReading planFile(byte[] file, String root);

    /** The state that a plan file's backend gave it; empty if there was none, or if the file cannot be read. */
    Optional<byte[]> startingState(byte[] file);

    /** What the apply of a plan file would do; empty if it cannot be read. */
    Optional<PlanEffects> effects(byte[] file);

    /** What became of opening a plan file. */
    sealed interface PlanFileReading {
        /** It could be opened. */
        record Opened(PlanContents contents) implements PlanFileReading {}

        /** It could not; words about its shape that hold none of its content. */
        record Refused(String why) implements PlanFileReading {}
    }
}

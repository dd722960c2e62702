package dev.holdpoint.core.flow;

/** The result of comparing the preview commit in Git with the attestor's own derivation. */
public sealed interface PreviewCheck {
    /** The plan is not rendered yet. */
    record None() implements PreviewCheck {}

    /** The branch with it is not there any more. */
    record Gone() implements PreviewCheck {}

    /** Every byte is the same. */
    record Same() implements PreviewCheck {}

    /** A byte differs, or the verdict is stricter than what was published: somebody lied, or there is a bug. */
    record Differs(String what) implements PreviewCheck {}
}

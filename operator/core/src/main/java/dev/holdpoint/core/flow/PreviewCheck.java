package dev.holdpoint.core.flow;

/** The result of comparing the preview commit in Git with the attestor's own derivation. */
public sealed interface PreviewCheck {
    /** Every byte is the same. */
    record Same() implements PreviewCheck {}

    /** A byte differs, or the verdict is stricter than what was published: somebody lied, or there is a bug. */
    record Differs(String what) implements PreviewCheck {}
}

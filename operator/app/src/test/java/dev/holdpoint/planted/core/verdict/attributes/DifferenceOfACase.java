package dev.holdpoint.planted.core.verdict.attributes;

/** Planted: how two values differ may not depend on the case that they are of. */
public final class DifferenceOfACase {
    public dev.holdpoint.planted.core.verdict.input.CaseThatJudges seen;
}

package dev.holdpoint.planted.core.verdict.input;

/** Planted: what is judged may not know who judges it. */
public final class CaseThatJudges {
    public dev.holdpoint.planted.core.verdict.check.Judge judge;
}

package dev.holdpoint.core.ledger;

/** An entry of a verified ledger, with its parsed content. */
public record Proven(Entry entry, Fact fact) {}

package dev.holdpoint.planted.cli.elsewhere;

/** Planted: a package of the CLI that has no place in their order. */
public final class Unordered {}

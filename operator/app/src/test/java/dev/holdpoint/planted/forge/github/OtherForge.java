package dev.holdpoint.planted.forge.github;

/** Planted: a type that only its own forge may use. */
public interface OtherForge {}

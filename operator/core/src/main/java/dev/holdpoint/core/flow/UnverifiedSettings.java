package dev.holdpoint.core.flow;

/**
 * Why the settings of a change's stack are not in force, such as a missing signature.
 *
 * @param next who must act
 */
public record UnverifiedSettings(String why, Actor next) {}

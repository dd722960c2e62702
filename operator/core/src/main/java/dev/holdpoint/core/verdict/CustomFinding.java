package dev.holdpoint.core.verdict;

/**
 * What a rule of a policy says of one thing that a plan changes. The rule itself was judged outside: it is written in a
 * language that core does not know.
 *
 * @param rule its name
 * @param address of the thing; empty when the rule could not be used at all
 * @param refuse whether it refuses; else it asks
 * @param tier how much attention it asks for
 * @param saw what its author says, and how sure it is
 * @param remedy what its author says to do; may be empty
 */
public record CustomFinding(String rule, String address, boolean refuse, Tier tier, String saw, String remedy) {}

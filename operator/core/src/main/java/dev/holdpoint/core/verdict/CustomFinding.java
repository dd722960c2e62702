package dev.holdpoint.core.verdict;

/**
 * The result of a policy's custom rule for one changed resource. The rule is evaluated outside core, which cannot run
 * CEL.
 *
 * @param rule the rule's name
 * @param address the resource's address; empty if the rule is invalid
 * @param refuse true to refuse the plan, false to require approval
 * @param tier the tier that it requires
 * @param saw the rule author's message, and how certain the match is
 * @param remedy the rule author's advice; may be empty
 */
public record CustomFinding(String rule, String address, boolean refuse, Tier tier, String saw, String remedy) {}

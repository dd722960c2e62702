package dev.holdpoint.core.flow;

import java.util.Optional;

/**
 * The facts about a change that is planned by one member change per stack.
 *
 * @param reported whether the status lists members
 * @param merged the outcome, once all members are applied and merged
 * @param members what the members wait for; empty if the change is planned for its own stack alone
 */
public record SplitView(boolean reported, Optional<String> merged, LazyFact<Optional<Hold>> members) {}

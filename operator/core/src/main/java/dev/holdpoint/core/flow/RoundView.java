package dev.holdpoint.core.flow;

import dev.holdpoint.core.ledger.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * The facts of a round that come from other rounds and changes.
 *
 * @param rejections those that the round must name
 * @param everRejected whether the ledger has any rejection of the pull request, of an earlier revision, or of an edit in the plan
 * @param approvable whether an approval of an outdated plan can count for the next one
 * @param ahead the first change in the stack's line, if that comes before this one
 */
public record RoundView(
        List<Rejection> rejections, boolean everRejected, boolean approvable, LazyFact<Optional<String>> ahead) {}

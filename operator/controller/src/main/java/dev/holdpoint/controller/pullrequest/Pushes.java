package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.core.flow.pullrequest.Reply;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.util.List;
import java.util.Optional;

/** Moves one ref, and gives the result as the flows take it. */
final class Pushes {
    private Pushes() {}

    static Reply move(ChangeContext context, String ref, Optional<String> seen, String commit) {
        return switch (context.repository().push(List.of(new RefMove(ref, seen, Optional.of(commit))))) {
            case PushResult.Done done -> Reply.DONE;
            case PushResult.LeaseLost lost -> Reply.MOVED;
            case PushResult.Denied denied ->
                new Reply.Denied("the Git server does not let the operator move " + denied.ref() + ": " + denied.why());
        };
    }
}

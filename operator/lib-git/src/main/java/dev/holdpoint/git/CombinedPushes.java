package dev.holdpoint.git;

import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/** Sends the pushes that wait for each other as one. If the remote refuses that one, each is sent alone for its own answer. Thread-safe. */
final class CombinedPushes {
    private final Function<List<RefMove>, PushResult> remote;
    private final int maxRefs;
    private final Lock sending = new ReentrantLock(true);
    private final Queue<Push> waiting = new ConcurrentLinkedQueue<>();

    private static final class Push {
        final List<RefMove> moves;
        boolean done;

        Push(List<RefMove> moves) {
            this.moves = moves;
        }
    }

    /** @param maxRefs of a combined push. A single push is never split. */
    CombinedPushes(Function<List<RefMove>, PushResult> remote, int maxRefs) {
        this.maxRefs = maxRefs;
        this.remote = remote;
    }

    PushResult push(List<RefMove> moves) {
        Push own = new Push(moves);
        waiting.add(own);
        sending.lock();
        try {
            if (waiting.remove(own)) {
                sendWithOthers(own);
            }
            return own.done ? new PushResult.Done() : remote.apply(moves);
        } finally {
            sending.unlock();
        }
    }

    private void sendWithOthers(Push own) {
        List<Push> together = new ArrayList<>(List.of(own));
        List<RefMove> moves = new ArrayList<>(own.moves);
        for (Push other : waiting) {
            if (moves.size() + other.moves.size() <= maxRefs
                    && Collections.disjoint(names(moves), names(other.moves))) {
                together.add(other);
                moves.addAll(other.moves);
            }
        }
        waiting.removeAll(together);
        if (together.size() > 1 && remote.apply(moves) instanceof PushResult.Done) {
            together.forEach(push -> push.done = true);
        }
    }

    private static List<String> names(List<RefMove> moves) {
        return moves.stream().map(RefMove::ref).toList();
    }
}

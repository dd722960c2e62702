package dev.holdpoint.git;

import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.errors.TransportException;
import org.eclipse.jgit.internal.storage.pack.PackWriter;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.NullProgressMonitor;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.pack.PackConfig;
import org.eclipse.jgit.transport.PushConnection;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.Transport;

/** An atomic push with leases, and what the remote's answer means. */
final class Pushing {
    private static final int WORDS = 800;

    /** GitHub reports its own failures as rejections. Only a line's start counts, because a rule's message can quote a file's name. */
    private static final Pattern OUTAGE = Pattern.compile(
            "(?md)^(?:Unable to determine if workflow .* due to timeout|fatal error in commit_refs|Internal Server Error)");

    private Pushing() {}

    /** What became of one ref. */
    private sealed interface Fate {
        /** It stands where it should. */
        record There() implements Fate {}

        /** It is not where it was seen. */
        record Lost(String ref) implements Fate {}

        /** The remote said no, in its own words. */
        record Refused(String ref, String why) implements Fate {}

        /** The remote failed, and may accept the same push later. */
        record Failed(String ref, String why) implements Fate {}

        /** Nobody knows. */
        record Unknown(String ref) implements Fate {}
    }

    /** Files that a push must send are not here. */
    static final class Incomplete extends MissingObjectException {
        private static final long serialVersionUID = 1L;

        private final transient Set<ObjectId> ids;

        private Incomplete(Set<ObjectId> ids) {
            super(ids.iterator().next(), Constants.OBJ_BLOB);
            this.ids = ids;
        }

        Set<ObjectId> ids() {
            return ids;
        }
    }

    /** @throws MissingObjectException if an object to be sent is not here; no ref has moved then */
    static PushResult push(Transport transport, TransportSession session, Repository local, List<RefMove> moves)
            throws IOException {
        try {
            return push(transport, local, moves);
        } catch (TransportException e) {
            return new PushResult.Denied(
                    moves.getFirst().ref(),
                    TransportFailures.readOnly(e, session.lastStatus()).orElseThrow(() -> e));
        }
    }

    private static PushResult push(Transport transport, Repository local, List<RefMove> moves) throws IOException {
        transport.setPushAtomic(true);
        Map<String, RemoteRefUpdate> updates = new LinkedHashMap<>();
        PushConnection connection = transport.openPush();
        try (connection) {
            for (RefMove move : moves) {
                ObjectId to = move.to().map(ObjectId::fromString).orElse(ObjectId.zeroId());
                ObjectId seen = move.seen().map(ObjectId::fromString).orElse(ObjectId.zeroId());
                ObjectId now = Optional.ofNullable(connection.getRef(move.ref()))
                        .map(Ref::getObjectId)
                        .orElse(ObjectId.zeroId());
                // A second attempt finds the first, also when what should go is gone.
                if (now.equals(to)) {
                    continue;
                }
                if (!now.equals(seen)) {
                    return new PushResult.LeaseLost(move.ref());
                }
                // Forced: the lease is what protects; a preview is replaced by one that does not descend from it.
                updates.put(move.ref(), new RemoteRefUpdate(local, (String) null, to, move.ref(), true, null, seen));
            }
            if (!updates.isEmpty()) {
                checkObjects(local, updates.values(), connection.getRefs());
                connection.push(NullProgressMonitor.INSTANCE, updates);
            }
        }
        return judge(updates.values().stream()
                .map(update -> fate(update, connection.getMessages()))
                .toList());
    }

    /** If JGit misses an object after it has sent the commands, it and the remote wait for each other until the time limit. */
    private static void checkObjects(Repository local, Collection<RemoteRefUpdate> updates, Collection<Ref> listed)
            throws IOException {
        Set<ObjectId> sent = updates.stream()
                .filter(update -> !update.isDelete())
                .map(RemoteRefUpdate::getNewObjectId)
                .collect(Collectors.toSet());
        Set<ObjectId> there = new HashSet<>();
        for (Ref ref : listed) {
            if (local.getObjectDatabase().has(ref.getObjectId())) {
                there.add(ref.getObjectId());
            }
        }
        Set<ObjectId> missing = new HashSet<>();
        try (ObjectReader reader = local.newObjectReader();
                PackWriter pack = new PackWriter(new PackConfig(), reader)) {
            pack.setUseBitmaps(false);
            pack.preparePack(NullProgressMonitor.INSTANCE, sent, there);
            for (ObjectId id : pack.getObjectSet()) {
                if (!reader.has(id)) {
                    missing.add(id.copy());
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new Incomplete(missing);
        }
    }

    private static PushResult judge(Collection<Fate> fates) {
        Optional<PushResult> lost = Optional.empty();
        Optional<PushResult> refused = Optional.empty();
        for (Fate fate : fates) {
            switch (fate) {
                case Fate.There there -> {
                    // As wished.
                }
                case Fate.Lost(var ref) -> lost = lost.or(() -> Optional.of(new PushResult.LeaseLost(ref)));
                case Fate.Refused(var ref, var why) ->
                    refused = refused.or(() -> Optional.of(new PushResult.Denied(ref, why)));
                case Fate.Failed(var ref, var why) ->
                    throw new Unavailable(
                            "The remote failed during the push of " + ref + " (" + why + "); Holdpoint retries.");
                case Fate.Unknown(var ref) ->
                    throw new Unavailable("The remote reported no result for the push of " + ref + ".");
            }
        }
        if (lost.isPresent()) {
            return lost.get();
        }
        return refused.orElse(new PushResult.Done());
    }

    private static Fate fate(RemoteRefUpdate update, String messages) {
        String ref = update.getRemoteName();
        return switch (update.getStatus()) {
            case OK, UP_TO_DATE, NON_EXISTING -> new Fate.There();
            case REJECTED_REMOTE_CHANGED -> new Fate.Lost(ref);
            case REJECTED_NONFASTFORWARD -> new Fate.Refused(ref, "it accepts only fast-forward pushes");
            case REJECTED_NODELETE -> new Fate.Refused(ref, "it does not let refs be deleted");
            case REJECTED_OTHER_REASON ->
                OUTAGE.matcher(update.getMessage() + "\n" + messages).find()
                        ? new Fate.Failed(ref, words(update.getMessage(), messages))
                        : new Fate.Refused(ref, words(update.getMessage(), messages));
            case NOT_ATTEMPTED, AWAITING_REPORT -> new Fate.Unknown(ref);
        };
    }

    /** Text from outside: one printable line, not too long. */
    static String words(String reason, String messages) {
        String all = (reason == null ? "" : reason) + " " + (messages == null ? "" : messages);
        String clean = all.codePoints()
                .map(c -> c >= ' ' && c < 0x7f ? c : ' ')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString()
                .replaceAll(" +", " ")
                .strip();
        return clean.length() > WORDS ? clean.substring(0, WORDS) + "..." : clean;
    }
}

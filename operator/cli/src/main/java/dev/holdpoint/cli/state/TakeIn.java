package dev.holdpoint.cli.state;

import dev.holdpoint.api.RestoreSource;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.core.backend.BackendLock;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.ports.backend.BackendStore;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.derive.ImportDerivation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads an outside state for {@code state restore}, and checks it before the upload, which nobody can delete.
 *
 * @param upload the outside state; empty if a discard found no readable one
 */
record TakeIn(RestoreSource source, byte[] upload) {
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final String DISCARD = " To keep the cluster's state and overwrite the object, use `--discard`.";

    /** @param patience how long to wait for somebody else's lock on the backend */
    record Request(
            String stack, StackSpec spec, Optional<StateVersion> current, TakeInOptions options, Duration patience) {}

    static TakeIn read(Request request, Function<S3Backend, BackendStore> stores, UserTerminal terminal) {
        TakeInOptions options = request.options();
        if (request.spec().observes()) {
            throw UserError.refused("the stack " + request.stack()
                    + " only observes, so Holdpoint stores no state for it. To move the state, run `holdpoint cutover "
                    + request.stack() + "`.");
        }
        Optional<S3Backend> backend = S3Backend.of(request.spec());
        if (backend.isEmpty() && options.file == null) {
            throw UserError.badInput("the stack " + request.stack() + " has no spec.backend, so "
                    + (options.discard
                            ? "Holdpoint does not use the outside state, and there is nothing to discard"
                            : "Holdpoint does not know where its outside state is. Run this in the stack's folder: terraform state pull | holdpoint state restore "
                                    + request.stack() + " --file -"));
        }
        if (options.discard && request.current().isEmpty()) {
            throw UserError.refused("the cluster has no state of " + request.stack()
                    + " to keep. Take the object in with `--from-backend`, or correct spec.backend.");
        }
        options.askForPullRequest(terminal);
        Optional<StateFile> file = Optional.ofNullable(options.file).map(StateFile::readOutside);
        Optional<byte[]> object = backend.flatMap(it -> {
            try (BackendStore store = stores.apply(it)) {
                awaitLocks(request, it, store, terminal);
                return store.read().map(BackendStore.Content::bytes);
            }
        });
        Optional<StateFile> outside =
                file.or(() -> state(request, backend.orElseThrow().address(), object, terminal));
        outside.ifPresent(it -> terminal.say("Outside state: " + it.summary()));
        RestoreSource source = new RestoreSource();
        source.object = (backend.isPresent() ? object : file.map(StateFile::bytes))
                .map(bytes -> Sha256.of(bytes).hex())
                .orElse(RestoreSource.ABSENT);
        source.outsideSerial = outside.filter(it -> isOfStack(request, it))
                .map(it -> it.state().serial())
                .filter(serial -> !options.discard || serial < ImportDerivation.MAX_SERIAL)
                .orElse(null);
        source.discard = options.discard ? true : null;
        source.skipPlan = options.skipPlan ? true : null;
        source.pullRequest = options.pullRequest().orElse(null);
        if (!options.discard) {
            requireUsable(request, outside.orElseThrow(), source);
        }
        return new TakeIn(source, outside.map(StateFile::bytes).orElse(new byte[0]));
    }

    /** An apply that still has the lock will write the object again. */
    private static void awaitLocks(Request request, S3Backend backend, BackendStore store, UserTerminal terminal) {
        Supplier<Optional<BackendLock>> foreign = () ->
                store.locks().stream().filter(it -> !it.isOwn(request.stack())).findFirst();
        Optional<BackendLock> first = foreign.get();
        first.ifPresent(lock -> terminal.say(
                backend.address() + " is locked by " + lock.holder() + ". Waiting for that apply to end."));
        new Poller(POLL, request.patience())
                .follow(first, any -> foreign.get(), Optional::isEmpty)
                .ifPresent(lock -> {
                    throw UserError.unavailable(
                            backend.address() + " is still locked by " + lock.holder()
                                    + ". Run this again when that apply has ended. If its process is gone, first run `terraform force-unlock` with that ID.");
                });
    }

    /** Empty if a discard finds no readable state. */
    private static Optional<StateFile> state(
            Request request, String address, Optional<byte[]> object, UserTerminal terminal) {
        try {
            return Optional.of(StateFile.outside(
                    address,
                    object.orElseThrow(
                            () -> UserError.badInput("cannot take in " + address + ": the object does not exist."))));
        } catch (UserError e) {
            if (!request.options().discard) {
                throw e.followedBy(DISCARD);
            }
            terminal.say(address
                    + (object.isEmpty()
                            ? " does not exist."
                            : " is no readable state, so the review cannot show what it contains."));
            return Optional.empty();
        }
    }

    private static boolean isOfStack(Request request, StateFile outside) {
        return request.current().stream()
                .allMatch(now -> now.lineage.equals(outside.state().lineage()));
    }

    private static void requireUsable(Request request, StateFile outside, RestoreSource source) {
        if (!isOfStack(request, outside)) {
            throw UserError.refused("the outside state has the lineage "
                    + outside.state().lineage() + ", and " + request.stack() + " has "
                    + request.current().orElseThrow().lineage
                    + ". It belongs to another stack or workspace, or an apply started from an empty state."
                    + (request.options().fromBackend ? DISCARD : ""));
        }
        if (source.pullRequest == null
                && request.current()
                        .filter(now -> now.digest.equals(source.object)
                                && now.digest.equals(Sha256.of(outside.bytes()).hex()))
                        .isPresent()) {
            throw UserError.badInput("the outside state is already the current state of " + request.stack()
                    + ", so there is nothing to take in."
                    + (request.spec().backend == null
                            ? ""
                            : " If the stack is held because its lock was removed, an approver runs `"
                                    + CommandText.resume(request.stack()) + "`."));
        }
    }

    /** The new serial is part of the name, so that the same object can be named again later. */
    String defaultName(String stack, long current) {
        return (source.discards() ? "discard-" : "take-in-") + stack + "-"
                + source.object.substring(0, Math.min(8, source.object.length())) + "-as-" + source.nextSerial(current);
    }

    String title(String stack) {
        return (source.discards() ? "Discard" : "Take in") + " the outside state of " + stack;
    }
}

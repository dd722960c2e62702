package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeRemote;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.settings.RosterHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What {@code stop}, {@code pause} and {@code resume} share: each signs a request, and waits until the ledger has it. */
final class InterventionOptions {
    private static final Duration POLL = Duration.ofSeconds(2);

    @Mixin
    SignerOptions signing = new SignerOptions();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "why, for the ledger and the pull requests: at most 200 ASCII characters")
    private String reason = "";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to wait for the result (default: ${DEFAULT-VALUE})")
    private int timeout = 120;

    String reason() {
        if (!InterventionRequest.REASON.matcher(reason.strip()).matches() || reason.contains("-----BEGIN ")) {
            throw UserError.badInput(
                    "--reason must be one line of at most 200 ASCII characters, because a signed tag allows no others");
        }
        return reason.strip();
    }

    /**
     * Signs and pushes the request, and returns its tag's ref.
     *
     * @throws UserError if the ledger's roster does not let the user ask for this
     */
    static String publish(TagSigner signer, History ledger, InterventionRequest request, String stack, String commit) {
        Roster roster = RosterHistory.at(ledger, ledger.head().hex()).orElseThrow();
        String ref = request.ref(signer.person());
        // Anyone who may push tags could have taken the name.
        while (signer.remote().has(ref)) {
            ref = request.ref(signer.person()) + "_" + UUID.randomUUID();
        }
        signer.publish(
                List.of(ref),
                commit,
                request.message(),
                tag -> InterventionRequest.signer(tag, roster, stack, Instant.now())
                        .problem());
        return ref;
    }

    /** Polls the ledger until it has the result; empty at the time limit. */
    <T> Optional<T> await(ChangeRemote remote, Function<History, Optional<T>> result) {
        return new Poller(POLL, Duration.ofSeconds(timeout)).find(() -> result.apply(remote.ledger()));
    }

    UserError unconfirmed(String what) {
        return UserError.unavailable(
                "your request is pushed, but the attestor has not recorded it within " + timeout + " s, so " + what
                        + ". The attestor must be running, and the stack's settings in force; check both with `holdpoint doctor`");
    }
}

package dev.holdpoint.cli.cutover;

import dev.holdpoint.aws.copies.BucketLogin;
import dev.holdpoint.cli.AwsCli;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.Mappers;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.adopt.BackendLogin;
import dev.holdpoint.cli.adopt.WriteBackArguments;
import dev.holdpoint.cli.stateimport.BackendObject;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.text.Sentences;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Signs in to S3 backends as the team's engines do: with the user's login, and then the profile and the role of the backend block. */
final class TeamLogins {
    private final AwsProfileOption aws;
    private final UserTerminal terminal;
    private final Function<StateBackend, BackendLogin> written;

    /** Empty for a login that failed. Kept, so that the user is told once, and asked for one MFA code. */
    private final Map<BackendLogin, Optional<BucketLogin>> tried = new HashMap<>();

    TeamLogins(AwsProfileOption aws, UserTerminal terminal, Function<StateBackend, BackendLogin> written) {
        this.aws = aws;
        this.terminal = terminal;
        this.written = written;
    }

    BackendObject objects() {
        return new BackendObject(
                backend -> signIn(backend.forReading()).orElseGet(() -> aws.login(terminal.user(), backend.address())));
    }

    /** Whether the backend block names a login that this machine cannot repeat, so that the user's own is used. */
    boolean differs(StateBackend backend) {
        BackendLogin login = written.apply(backend);
        return !login.arguments().isEmpty()
                && (signIn(backend).isEmpty()
                        || (login.assumesRole() && login.role().isEmpty()));
    }

    BackendState pull(LocalEngine engine, StateBackend backend) {
        Optional<BucketLogin> login = backend.type().equals("s3") ? signIn(backend) : Optional.empty();
        if (login.isEmpty()) {
            return engine.pull(backend);
        }
        Map<String, String> address = new HashMap<>(backend.config());
        address.remove("profile");
        return new LocalEngine(
                        engine.preferred(),
                        AwsCli.withKeys(
                                engine.environment(),
                                Mappers.JSON.valueToTree(login.get().resolve())))
                .pull(new StateBackend("s3", address, backend.workspace()));
    }

    /** Empty if the block names no login, or that fails. */
    private Optional<BucketLogin> signIn(StateBackend backend) {
        return Optional.of(written.apply(backend))
                .filter(login -> login.profile().isPresent() || login.role().isPresent())
                .flatMap(login -> tried.computeIfAbsent(login, any -> signIn(login, backend)));
    }

    private Optional<BucketLogin> signIn(BackendLogin login, StateBackend backend) {
        Map<String, String> arguments = WriteBackArguments.kept(backend.config());
        arguments.putIfAbsent("region", terminal.user().environment().getOrDefault("AWS_REGION", "us-east-1"));
        try {
            BucketLogin own = login.profile().map(aws::orElse).orElse(aws).login(terminal.user(), backend.address());
            BucketLogin team = login.role()
                    .map(role -> own.assuming(
                            role, login.externalId(), new S3Backend(arguments, backend.workspace(), Optional.empty())))
                    .orElse(own);
            team.resolve();
            return Optional.of(team);
        } catch (Stalled | UserError e) {
            terminal.say("Using your own AWS login, because that of the backend block fails here: "
                    + Sentences.visible(e.getMessage()));
            return Optional.empty();
        }
    }
}

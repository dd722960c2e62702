package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.adopt.BackendLogin;
import dev.holdpoint.cli.adopt.WriteBackArguments;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.state.StateBackend;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options of {@code cutover} about write-back, and the user's answer if they gave none. */
final class WriteBackOptions {
    static final String NO_ROLE = "none";

    @Option(
            names = "--write-back",
            negatable = true,
            description =
                    "keep S3 backends current and locked; other backends are not supported yet (default: ask; no with --yes or without a terminal)")
    private Boolean wanted;

    @Option(
            names = "--backend-config",
            paramLabel = "NAME=VALUE",
            description =
                    "for write-back, an argument that your pipeline passes to init, such as dynamodb_table=locks or role_arn=ARN")
    private Map<String, String> given = new TreeMap<>();

    @Option(
            names = "--backend-role",
            paramLabel = "ARN",
            description =
                    "for write-back, a role of your own that the attestor assumes, or none (default: holdpoint-backend of the state's account, if one is needed)")
    private String role;

    /** The backends of the checkout, for each set of Terragrunt's variables that it was read with. */
    private final Map<Map<String, String>, Map<String, Map<String, String>>> inRepository = new HashMap<>();

    private final Map<String, Map<String, String>> found = new HashMap<>();

    void check() {
        if (role != null && !role.equals(NO_ROLE) && !role.matches(AwsProfile.ROLE)) {
            throw UserError.badInput(
                    "--backend-role takes an ARN such as arn:aws:iam::123456789012:role/states, or none");
        }
    }

    Optional<String> role() {
        return Optional.ofNullable(role);
    }

    /** All arguments of the backend block in the checkout. A Terragrunt unit may need its stack's variables for its address. */
    Map<String, String> written(
            StateBackend observed, Supplier<Path> checkout, Supplier<Map<String, String>> unitEnvironment) {
        return found.computeIfAbsent(
                observed.address(),
                address -> inRepository
                        .computeIfAbsent(
                                unitEnvironment.get(), variables -> WriteBackArguments.in(checkout.get(), variables))
                        .getOrDefault(address, Map.of()));
    }

    /** A login in {@code --backend-config} replaces that of the block. */
    BackendLogin login(Map<String, String> written) {
        return new BackendLogin(given.keySet().stream().anyMatch(BackendLogin::isArgument) ? given : written);
    }

    /** An observing stack has only the address, so the lock and the encryption come from the user's checkout. */
    Optional<BackendSpec> spec(StateBackend observed, Map<String, String> written) {
        if (Boolean.FALSE.equals(wanted)) {
            return Optional.empty();
        }
        Map<String, String> arguments = WriteBackArguments.kept(written);
        observed.config()
                .forEach((name, value) ->
                        arguments.compute(name, (any, old) -> S3Backend.isArgument(name) ? value : null));
        given.forEach((name, value) -> {
            if (name.matches("bucket|key|workspace_key_prefix")) {
                throw UserError.badInputLine("--backend-config cannot set " + name
                        + ", because the address is that of the stack's `observe`");
            }
            if (!BackendLogin.isArgument(name)) {
                arguments.put(name, value);
            }
        });
        try {
            return Optional.of(WriteBackArguments.spec(arguments));
        } catch (Stalled e) {
            if (wanted != null) {
                throw UserError.badInputLine(observed.address() + " cannot be written back: " + e.getMessage()
                        + ". Use --backend-config NAME=VALUE, or --no-write-back.");
            }
            return Optional.empty();
        }
    }

    /** @param asks false for a script, which keeps the behaviour that it was written for */
    boolean isWanted(UserTerminal terminal, boolean asks) {
        if (wanted == null && asks) {
            wanted = terminal.prompt(
                            "Keep the state current and locked in your bucket? The attestor then needs access to it. [Y/n] ")
                    .map(answer -> answer.strip().matches("(?i)|y|yes"))
                    .orElse(null);
        }
        return Boolean.TRUE.equals(wanted);
    }

    /** The options and the answer, each after a space, for a printed command. */
    String flags() {
        return (wanted == null ? "" : wanted ? " --write-back" : " --no-write-back")
                + (role == null ? "" : " --backend-role " + ShellWord.of(role))
                + given.entrySet().stream()
                        .map(it -> " --backend-config " + ShellWord.of(it.getKey() + "=" + it.getValue()))
                        .collect(Collectors.joining());
    }
}

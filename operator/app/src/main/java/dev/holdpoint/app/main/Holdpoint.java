package dev.holdpoint.app.main;

import dev.holdpoint.app.logging.RoleLogging;
import dev.holdpoint.app.process.BouncyCastleEd25519;
import dev.holdpoint.app.process.OutboundDefaults;
import dev.holdpoint.app.process.PodLayout;
import dev.holdpoint.cli.AgentCredential;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.cli.hook.HookCommand;
import dev.holdpoint.core.approval.Ed25519Shortcut;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** The one command. Every role of the image and every command of a person starts here. */
public final class Holdpoint {
    private Holdpoint() {}

    public static void main(String[] args) {
        // The hook runs before each of an agent's commands, and needs neither logs nor the network.
        Optional<HookCommand> hook = HookCommand.literally(args);
        if (hook.isPresent()) {
            System.exit(hook.get().call());
        }
        prepare(args);
        System.exit(run(args));
    }

    /** Runs a container's command outside a container, and returns its exit code. See {@link PodLayout}. */
    public static int runContainer(PodLayout layout, String... args) {
        prepare(args);
        return run(ContainerCommands.literally(layout, args).orElse(() -> {
            throw new Stalled("'" + String.join(" ", args) + "' can run only in a real container");
        }));
    }

    private static void prepare(String... args) {
        RoleLogging.installFor(args);
        Ed25519Shortcut.install(new BouncyCastleEd25519());
        try {
            OutboundDefaults.install(System.getenv());
        } catch (IOException | GeneralSecurityException | Stalled e) {
            System.exit(explain(e, new PrintWriter(System.err, true, StandardCharsets.UTF_8)));
        }
    }

    /** Runs one command in this process and returns its exit code. */
    public static int run(String... args) {
        Optional<Callable<Integer>> literal = CheckCommand.literally(args)
                .<Callable<Integer>>map(check -> check)
                .or(() -> ContainerCommands.literally(PodLayout.POD, args));
        return literal.isPresent() ? run(literal.get()) : parse(args);
    }

    private static int run(Callable<Integer> literal) {
        try {
            return literal.call();
        } catch (Exception e) {
            return explain(e, new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        }
    }

    private static int parse(String... args) {
        CommandLine line = Commands.lineFor(args);
        line.setExecutionExceptionHandler((failure, command, parsed) -> explain(failure, command.getErr()));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        return line.execute(args);
    }

    private static int explain(Exception failure, PrintWriter err) {
        return switch (failure) {
            case Unavailable u -> {
                err.println("unavailable: " + u.getMessage());
                if (AgentCredential.ofProcess().insideAgent()) {
                    err.println("If your sandbox blocks the network, use Holdpoint's MCP tools, which run outside it."
                            + " If they cannot reach the cluster either, open an ordinary pull request.");
                }
                yield Exit.UNAVAILABLE;
            }
            case Stalled s -> {
                err.println("an administrator must act: " + s.getMessage());
                yield Exit.STALLED;
            }
            case Exception e -> {
                err.println("this is a bug in holdpoint; please report it with this trace:");
                e.printStackTrace(err);
                yield Exit.BUG;
            }
        };
    }
}

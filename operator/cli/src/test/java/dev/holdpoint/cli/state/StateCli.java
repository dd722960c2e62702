package dev.holdpoint.cli.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.testing.KubeServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs {@code state} and {@code output} with one kubeconfig, and keeps their data apart from their messages. */
public record StateCli(Path kubeconfig) {
    /** @param messages all that is not the command's data */
    public record Result(int exit, byte[] stdout, String messages) {
        public String text() {
            return new String(stdout, UTF_8);
        }
    }

    public static StateCli on(KubeServer server, Path folder) throws IOException {
        return new StateCli(Files.writeString(
                folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test}}]
                clusters: [{name: test, cluster: {server: "%s"}}]
                users: [{name: test, user: {token: test}}]
                """.formatted(server.client().getMasterUrl())));
    }

    public Result state(String command, String... arguments) {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        return run(
                command.equals("pull") ? new StatePullCommand(new PrintStream(data)) : new StateImportCommand(),
                data,
                arguments);
    }

    public Result output(String... arguments) {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        return run(new OutputCommand(new PrintStream(data)), data, arguments);
    }

    private Result run(Object command, ByteArrayOutputStream data, String... arguments) {
        Cli said = Cli.run(
                command,
                Stream.concat(Stream.of(arguments), Stream.of("--kubeconfig", kubeconfig.toString()))
                        .toArray(String[]::new));
        return new Result(said.exit(), data.toByteArray(), said.output());
    }
}

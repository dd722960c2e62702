package dev.holdpoint.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A shell in which people type what the documentation says.
 *
 * @param folder where they are
 * @param path where their shell looks for programs
 */
public record Terminal(Path folder, String path) {
    /** @param programs that can be called by their names, such as {@code kubectl} */
    public static Terminal in(Path folder, Path... programs) {
        Stream<String> folders =
                Stream.of(programs).map(program -> program.getParent().toString());
        return new Terminal(
                folder, Stream.concat(folders, Stream.of(System.getenv("PATH"))).collect(Collectors.joining(":")));
    }

    /** Types it as whoever has these credentials, up to the first command that fails; that is a value. */
    public Command.Result attempt(Path kubeconfig, String typed) {
        return Command.of("sh", "-e", "-c", typed)
                .in(folder)
                .with("PATH", path)
                .with("KUBECONFIG", kubeconfig.toString())
                .attempt();
    }

    /** The same of what must work; returns what it printed. */
    public String type(Path kubeconfig, String typed) {
        Command.Result result = attempt(kubeconfig, typed);
        assertThat(result.ok()).as("%s%n%s", typed, result.output()).isTrue();
        return result.output();
    }
}

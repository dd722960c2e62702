package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.UserTerminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalFilesTest {
    private final InitOptions options = new InitOptions();

    @Test
    void enter_does_not_give_local_values_to_a_commit_that_is_not_merged(@TempDir Path folder) {
        options.checkout = folder;
        assertThat(agrees("")).isTrue();
        options.commit = "a".repeat(40);
        assertThat(agrees("")).isFalse();
        assertThat(agrees("yes")).isTrue();
    }

    private boolean agrees(String typed) {
        PrintWriter out = new PrintWriter(new StringWriter());
        InitContext context = new InitContext(
                options, new UserTerminal(out, out, Cli.session(Map.of(), Optional.of((prompt, hidden) -> typed))));
        return new LocalFiles(context, new RepositorySpec())
                .values(stack -> false)
                .consent()
                .test("new", Set.of("secrets.tfvars"));
    }
}

package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console that {@code install} sets up, reached as docs/operate/console.md says. Its change stays open while the other journeys run. */
class ConsolePodTest extends OnSharedInstallation {
    private static final String NAMESPACE = "--namespace=holdpoint-console";

    @Test
    void the_console_shows_a_review_and_the_ledger_through_a_port_forward(@TempDir Path temporary) throws IOException {
        takeStacks("console");
        edit(file, "v1", "v2");
        String change = "/changes/" + found("Change: (\\S+)", ada.type(AS_AGENT + " --title 'Deploy v2'"));

        Daemons daemons = new Daemons(temporary);
        try {
            String console = forward(daemons);
            shows(console + "/ledger", "Links and signatures verified");
            shows(console + "/changes", change);
            shows(console + "/stacks", "/stacks/" + stack);
            shows(console + "/", change);
            shows(console + "/", "Waiting (");
            shows(console + change, "<strong>Plan: ");
        } finally {
            daemons.stop("forward", Duration.ZERO);
        }
        assertThat(admin.run(
                        "auth", "can-i", "--list", NAMESPACE, "--as=system:serviceaccount:holdpoint-console:console"))
                .contains("infrastructurechanges")
                .doesNotContain("secrets");
    }

    private String forward(Daemons daemons) {
        daemons.start(
                "forward",
                List.of(
                        admin.program().toString(),
                        "--kubeconfig=" + admin.kubeconfig(),
                        "port-forward",
                        NAMESPACE,
                        "deployment/console",
                        ":8090"),
                Map.of());
        Supplier<String> log =
                () -> TextFile.readIfThere(daemons.log("forward")).orElse("");
        await("kubectl forwards", () -> log.get().contains("\n"));
        return "http://" + found("Forwarding from (127.0.0.1:\\d+) ", log.get());
    }

    private static void shows(String url, String text) {
        await(url + " shows " + text, () -> page(url).contains(text));
    }

    private static String page(String url) {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package dev.holdpoint.cli.install;

import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs Helm on Holdpoint's chart, so that the release can later be managed with Helm itself. */
final class Helm {
    static final String NAMESPACE = "holdpoint-release";
    private static final String RELEASE = "holdpoint";

    private final String program;
    private final Path chart;
    private final ChartValues values;

    Helm(Home home, ChartValues values) {
        this.program = home.helm().map(Path::toString).orElse("helm");
        this.chart = home.chart();
        this.values = values;
    }

    /** The chart's manifests. This also validates the values against the chart's schema, and needs no cluster. */
    String render() {
        return render(List.of());
    }

    /** The same with cluster hardening in the given mode. */
    String render(Hardening mode) {
        return render(List.of("--set=hardening=" + mode));
    }

    private String render(List<String> more) {
        Result result = run(List.of("template"), more);
        if (result.exit() != 0) {
            throw new UserError(Exit.BAD_INPUT, "the chart does not accept " + values.file() + ":\n" + result.errors());
        }
        return result.output();
    }

    /** @param cluster the flags that select the cluster */
    void install(List<String> cluster) {
        Result result = run(List.of("upgrade", "--install"), cluster);
        if (result.exit() != 0) {
            String hint = result.errors().contains("another operation")
                    ? "If no other installation is running, an earlier one was interrupted. Remove its record, and run this again:\n"
                            + "  kubectl delete configmap -n " + NAMESPACE
                            + " -l 'owner=helm,status in (pending-install,pending-upgrade)'"
                    : "Correct that, and run this again.";
            throw new UserError(Exit.STALLED, "Helm could not install the chart:\n" + result.errors() + "\n" + hint);
        }
    }

    private record Result(int exit, String output, String errors) {}

    private Result run(List<String> verb, List<String> flags) {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(verb);
        command.addAll(List.of(RELEASE, chart.toString(), "--namespace=" + NAMESPACE, "--values=-"));
        command.addAll(flags);
        ProcessBuilder builder = new ProcessBuilder(command);
        // These would send Helm to another cluster, or as another user, than the one that was checked.
        builder.environment().keySet().removeIf(name -> name.startsWith("HELM_KUBE"));
        // An installer need not be able to read Secrets, where Helm keeps its records by default.
        builder.environment().put("HELM_DRIVER", "configmap");
        try {
            Process process = start(builder);
            var errors = new FutureTask<>(() -> text(process.getErrorStream()));
            Thread.ofVirtual().start(errors);
            // Helm gets the values as they were checked, whatever the file's encoding.
            try (OutputStream in = process.getOutputStream()) {
                in.write(values.tree().toString().getBytes(StandardCharsets.UTF_8));
            }
            String output = text(process.getInputStream());
            return new Result(process.waitFor(), output, errors.get().strip());
        } catch (IOException | ExecutionException e) {
            throw new Unavailable("Helm ended unexpectedly: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while Helm ran", e);
        }
    }

    private static Process start(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UserError(
                    Exit.STALLED,
                    "cannot start Helm; put `helm` on the PATH, or use the release archive for Linux or macOS, which includes it");
        }
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
}

package dev.holdpoint.cli.install;

import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.folder.Home;
import dev.holdpoint.cli.host.ProgramCall;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

    /** The namespace of Helm's records. It must exist before the chart is installed. */
    static Namespace releaseNamespace() {
        return new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .addToLabels("app.kubernetes.io/part-of", "holdpoint")
                .endMetadata()
                .build();
    }

    /** The chart's manifests. This also validates the values against the chart's schema, and needs no cluster. */
    RenderedChart render() {
        return render(List.of());
    }

    /** The same with cluster hardening in the given mode. */
    RenderedChart render(Hardening mode) {
        return render(List.of("--set=hardening=" + mode));
    }

    private RenderedChart render(List<String> more) {
        ProgramCall.Result result = run(List.of("template"), more);
        if (result.exit() != 0) {
            throw UserError.badInput("the chart does not accept " + values.file() + ":\n"
                    + result.errors().strip());
        }
        return RenderedChart.parse(result.output());
    }

    /** @param cluster the flags that select the cluster */
    void install(List<String> cluster) {
        ProgramCall.Result result = run(List.of("upgrade", "--install"), cluster);
        if (result.exit() != 0) {
            String hint = result.errors().contains("another operation")
                    ? "If no other installation is running, an earlier one was interrupted. Remove its record, and run this again:\n"
                            + "  kubectl delete configmap -n " + NAMESPACE
                            + " -l 'owner=helm,status in (pending-install,pending-upgrade)'"
                    : "Correct that, and run this again.";
            throw UserError.stalled(
                    "Helm could not install the chart:\n" + result.errors().strip() + "\n" + hint);
        }
    }

    private ProgramCall.Result run(List<String> verb, List<String> flags) {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(verb);
        command.addAll(List.of(RELEASE, chart.toString(), "--namespace=" + NAMESPACE, "--values=-"));
        command.addAll(flags);
        // Helm gets the values as they were checked, whatever the file's encoding.
        ProgramCall helm = new ProgramCall(command).input(values.tree().toString());
        // These would send Helm to another cluster, or as another user, than the one that was checked.
        helm.environment().keySet().removeIf(name -> name.startsWith("HELM_KUBE"));
        // An installer need not be able to read Secrets, where Helm keeps its records by default.
        helm.environment().put("HELM_DRIVER", "configmap");
        try {
            return helm.run();
        } catch (IOException e) {
            throw UserError.stalled(
                    "cannot start Helm; put `helm` on the PATH, or use the release archive for Linux or macOS, which includes it");
        }
    }
}

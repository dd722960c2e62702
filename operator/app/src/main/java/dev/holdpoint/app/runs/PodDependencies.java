package dev.holdpoint.app.runs;

import dev.holdpoint.app.credentials.GitLogins;
import dev.holdpoint.app.credentials.ReaderLogin;
import dev.holdpoint.app.process.PodHttpClients;
import dev.holdpoint.app.roles.Adapters;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLabels;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.providercache.PackageRunClient;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.ToolsCheck;
import dev.holdpoint.runner.gate.GateSubject;
import dev.holdpoint.runner.gate.GateWiring;
import dev.holdpoint.runner.transport.DnsHint;
import dev.holdpoint.runner.transport.RunApiClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The {@link RunDependencies} of a real run pod, configured by the environment variables of its Job. */
public final class PodDependencies implements RunDependencies {
    private final Map<String, String> environment;
    private KubernetesClient client;

    public PodDependencies(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public RunClient line(RunPaths paths) {
        return PackageRunClient.around(
                new ToolsCheck(new DnsHint(RunApiClient.of(environment, paths)), environment), paths, environment);
    }

    /** Made at first use, and never closed: it lives as long as the pod. */
    private synchronized KubernetesClient client() {
        if (client == null) {
            client = new KubernetesClientBuilder()
                    .withHttpClientFactory(new PodHttpClients())
                    .build();
        }
        return client;
    }

    private Cipher cipher() {
        return HybridCipher.toward(Installation.value(environment, Installation.STATES_KEY));
    }

    @Override
    public RunLogs.LogSink applyLog() {
        RunLogs.LogId log = new RunLogs.LogId(
                value(RunLabels.STACK_ENV),
                value(RunLabels.CHANGE_UID_ENV),
                Integer.parseInt(value(RunLabels.ROUND_ENV)),
                RunKind.APPLY,
                1);
        System.err.println(
                "Applying round " + log.round() + " of " + value(RunLabels.CHANGE_ENV) + " to the stack " + log.stack()
                        + ". For the engine's output, run: holdpoint logs " + value(RunLabels.CHANGE_ENV) + " -f");
        return (part, text) -> new KubeRunLogs(client(), cipher()).store(log, part, text);
    }

    @Override
    public ApplyGate gate(RunPaths paths, Assignment assignment) {
        String[] change = value(RunLabels.CHANGE_ENV).split("/", 2);
        Adapters adapters = new Adapters(
                client(),
                Sha256.parse(value(Installation.ROSTER_PIN)),
                git(
                        new ReaderLogin(assignment.reader(), () -> currentReader(paths), System::nanoTime),
                        paths,
                        change[0],
                        change[1]),
                cipher(),
                // It stores none.
                PlanShare.of(0));
        return GateWiring.gate(
                adapters.parts(new NoRuns()),
                new GateSubject(
                        change[0],
                        change[1],
                        value(RunLabels.CHANGE_UID_ENV),
                        Integer.parseInt(value(RunLabels.ROUND_ENV)),
                        value(RunLabels.STACK_ENV),
                        value(RunPaths.POD_UID)),
                assignment);
    }

    private Optional<GitLogin> currentReader(RunPaths paths) {
        return RunApiClient.of(environment, paths).assignment().flatMap(Assignment::reader);
    }

    /** Of all that agents push, a run sees its own change alone, in a volume of its own. */
    public static Adapters.Git git(GitLogins reader, RunPaths paths, String namespace, String change) {
        return new Adapters.Git(
                reader,
                paths.gitObjects(),
                Duration.ZERO,
                spec -> RefScope.of(spec.getSpec().baseBranch, new ChangeId(namespace, change)),
                GitRemote.Limits.USUAL);
    }

    private String value(String name) {
        String value = environment.get(name);
        if (value == null || value.isEmpty()) {
            throw new Stalled("the run's Job sets no " + name + "; it was not made by this version");
        }
        return value;
    }
}

package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.e2e.cluster.LoopbackPort;
import dev.holdpoint.e2e.cluster.ServerProcess;
import dev.holdpoint.e2e.journey.TeamSite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Assumptions;

/**
 * Argo CD's application controller and repository server, as processes that end with the cluster. The package of its CLI contains both. It
 * has no CRDs, so those here accept any field.
 */
final class ArgoCd {
    static final String USER = "system:serviceaccount:argocd:argocd-application-controller";

    private static final String VERSION = "3.4.3";
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String CRD = """
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: %2$s.argoproj.io}
            spec:
              group: argoproj.io
              scope: Namespaced
              names: {kind: %1$s, plural: %2$s}
              versions:
              - {name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """;
    private static final String OBJECTS = """
            {apiVersion: v1, kind: Namespace, metadata: {name: argocd}}
            ---
            {apiVersion: v1, kind: ServiceAccount, metadata: {name: argocd-application-controller, namespace: argocd}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cm, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: argocd-secret, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}
            stringData: {server.secretkey: unused}
            ---
            apiVersion: argoproj.io/v1alpha1
            kind: AppProject
            metadata: {name: default, namespace: argocd}
            spec:
              sourceRepos: ["*"]
              destinations: [{server: "*", namespace: "*"}]
              clusterResourceWhitelist: [{group: "*", kind: "*"}]
            """;

    private final Kubectl admin;
    private final ServerProcess controller;

    /** @param folder for its sockets and clones */
    ArgoCd(TeamSite site, Path folder) throws IOException {
        admin = site.admin();
        admin.applyText(CRD.formatted("Application", "applications") + CRD.formatted("AppProject", "appprojects"));
        admin.run("wait", "--for=condition=Established", "crd/applications.argoproj.io", "crd/appprojects.argoproj.io");
        admin.applyText(OBJECTS);
        admin.run("create", "clusterrolebinding", "argocd", "--clusterrole=cluster-admin", "--user=" + USER);
        Path kubeconfig = site.cluster()
                .kubeconfig(
                        Files.createDirectories(folder).resolve("kubeconfig"),
                        admin.run("create", "token", "argocd-application-controller", "-n", "argocd")
                                .strip());

        Cache cache = Cache.ofThisMachine();
        Progress progress = new Progress(System.err, cache);
        Conda conda = Conda.find(System.getenv())
                .orElseGet(() -> Assumptions.abort("Argo CD comes from conda-forge; put micromamba on the PATH"));
        String argocd = conda.install("argocd-cli", VERSION, cache, progress)
                .resolve("bin/argocd")
                .toString();
        String redis = conda.installWithDependencies("redis-server", "7.2", cache, progress)
                .resolve("bin/redis-server")
                .toString();

        String redisPort = Integer.toString(LoopbackPort.free());
        ServerProcess.start(
                        site.guests(),
                        "redis",
                        List.of(redis, "--bind", "127.0.0.1", "--port", redisPort, "--save", ""),
                        Map.of())
                .awaitLog("Ready to accept connections");
        int repositories = LoopbackPort.free();
        ServerProcess.start(
                        site.guests(),
                        "argocd-repo-server",
                        List.of(
                                argocd,
                                "--address=127.0.0.1",
                                "--port=" + repositories,
                                "--metrics-address=127.0.0.1",
                                "--metrics-port=0",
                                "--redis=127.0.0.1:" + redisPort,
                                "--disable-tls"),
                        environment("argocd-repo-server", kubeconfig))
                .awaitLog("is listening on");
        controller = ServerProcess.start(
                        site.guests(),
                        "argocd-application-controller",
                        List.of(
                                argocd,
                                "--namespace=argocd",
                                "--metrics-port=0",
                                "--redis=127.0.0.1:" + redisPort,
                                "--repo-server=127.0.0.1:" + repositories,
                                "--repo-server-plaintext",
                                "--persist-resource-health"),
                        environment("argocd-application-controller", kubeconfig))
                .awaitLog("is starting");
    }

    private static Map<String, String> environment(String program, Path kubeconfig) {
        String folder = kubeconfig.getParent().toString();
        return Map.of(
                "ARGOCD_BINARY_NAME", program,
                // With this, the destination https://kubernetes.default.svc means the cluster of the kubeconfig.
                "ARGOCD_FAKE_IN_CLUSTER", "true",
                "KUBECONFIG", kubeconfig.toString(),
                "ARGOCD_GPG_ENABLED", "false",
                "ARGOCD_SSH_DATA_PATH", folder,
                "ARGOCD_TLS_DATA_PATH", folder,
                "ARGOCD_PLUGINSOCKFILEPATH", folder,
                "ARGOCD_ASK_PASS_SOCK", folder + "/askpass.sock",
                "HOME", folder,
                "TMPDIR", folder);
    }

    /** Waits for the automated sync of a commit, and for a comparison that finds no difference. */
    void awaitSync(String commit) {
        refresh();
        JsonNode operation = await("synced " + commit, application -> {
                    JsonNode state = application.at("/status/operationState");
                    // One retry is normal: the API server may not serve a new CRD yet.
                    return state.at("/syncResult/revision").asText().equals(commit)
                            && (!state.path("phase").asText().equals("Running")
                                    || state.path("retryCount").asInt() > 1);
                })
                .at("/status/operationState");
        assertThat(operation.path("phase").asText())
                .as(operation.path("message").asText())
                .isEqualTo("Succeeded");
        assertSynced();
    }

    /** Makes the controller compare again now. */
    void assertSynced() {
        JsonNode application = refresh();
        assertThat(application.at("/status/sync/status").asText())
                .as(() -> describe(application))
                .isEqualTo("Synced");
        assertThat(application.at("/status/conditions")).as("warnings").isEmpty();
    }

    void awaitHealthy() {
        await(
                "is healthy",
                application -> application.at("/status/health/status").asText().equals("Healthy"));
    }

    /** When the latest sync began. A self-heal is a sync too. */
    String lastSync() {
        return application().at("/status/operationState/startedAt").asText();
    }

    private JsonNode refresh() {
        admin.run(
                "annotate",
                "applications.argoproj.io/holdpoint",
                "-n",
                "argocd",
                "--overwrite",
                "argocd.argoproj.io/refresh=normal");
        return await(
                "was compared",
                application -> !application.at("/metadata/annotations").has("argocd.argoproj.io/refresh"));
    }

    private JsonNode await(String what, Predicate<JsonNode> condition) {
        assertThat(Wait.quietly(LIMIT, Duration.ofSeconds(1), () -> condition.test(application())))
                .withFailMessage(() -> "Expected that the application " + what + ". " + describe(application()))
                .isTrue();
        return application();
    }

    private String describe(JsonNode application) {
        JsonNode status = application.path("status");
        List<JsonNode> troubled = status.path("resources")
                .valueStream()
                .filter(it -> !it.path("status").asText().equals("Synced")
                        || !it.at("/health/status").asText("Healthy").equals("Healthy"))
                .limit(30)
                .toList();
        return "Its conditions: %s\nIts last sync: %s\nResources: %s\n%s"
                .formatted(
                        status.path("conditions"),
                        status.at("/operationState/message"),
                        troubled,
                        controller.lastWords());
    }

    private JsonNode application() {
        try {
            return new ObjectMapper()
                    .readTree(admin.run("get", "applications.argoproj.io/holdpoint", "-n", "argocd", "-o", "json"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

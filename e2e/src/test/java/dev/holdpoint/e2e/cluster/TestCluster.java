package dev.holdpoint.e2e.cluster;

import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.Release;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The real cluster that all tests of one JVM share, with kinds and policies installed. Clients end with it. */
public final class TestCluster implements AutoCloseable {
    /** What the rules of test clusters are rendered with. */
    public static final PolicyValues VALUES = new PolicyValues(
            List.of(Release.INSTALLER.user()),
            List.of(),
            List.of(PaperPods.INSTALLATION.image()),
            PaperPods.INSTALLATION.rosterPin(),
            List.of("joiner", "kubernetes.io/kube-apiserver-client=authenticator"),
            List.of("identity", "engine=kyverno"));

    /** The module of {@code devtools/tools} with Kubernetes 1.36, which the static profile needs. */
    public static final String NEWEST = "kubernetes";

    /** The module of {@code devtools/tools} with the oldest Kubernetes that is tested. */
    public static final String OLDER = "kubernetes-1.30";

    private final Path root;
    private final NativeCluster cluster;
    private final Runnable end;
    private final Map<String, KubernetesClient> clients = new ConcurrentHashMap<>();
    private final AtomicInteger namespaces = new AtomicInteger();

    TestCluster(Path root, NativeCluster cluster, Runnable end) {
        this.root = root;
        this.cluster = cluster;
        this.end = end;
    }

    /** The project's folder. */
    public Path root() {
        return root;
    }

    public LocalCluster cluster() {
        return cluster;
    }

    public Path kubectl() {
        return cluster.kubectl();
    }

    public Path auditLog() {
        return cluster.auditLog();
    }

    /** {@code system:masters}: for looking around and for setting a scene, never for a role of Holdpoint. */
    public KubernetesClient admin() {
        return clients.computeIfAbsent(
                "admin",
                key -> client(Config.fromKubeconfig(cluster.adminKubeconfig().toFile())));
    }

    /** The identity that installs. */
    public KubernetesClient installer() {
        return as(Release.INSTALLER);
    }

    /** Whoever holds a client certificate with this name and these groups. */
    public KubernetesClient as(ClientIdentity who) {
        return clients.computeIfAbsent(
                "user " + who.user() + who.groups(),
                key -> client(Config.fromKubeconfig(cluster.kubeconfig(who).toFile())));
    }

    /** Whoever holds this bearer token. */
    public KubernetesClient withToken(String token) {
        return clients.computeIfAbsent(
                "token " + token,
                key -> client(new ConfigBuilder(Config.empty())
                        .withMasterUrl(cluster.apiServer().toString())
                        .withCaCertFile(cluster.authority().certificateFile().toString())
                        .withOauthToken(token)
                        .build()));
    }

    /**
     * An API server of its own in the static profile: the rules are files beside it, and no object of the API. It has no
     * node.
     */
    public static TestCluster withStaticRules() {
        Cache cache = Cache.ofThisMachine();
        String name = OwnClusters.name("static");
        Path folder = cache.folder("clusters", name);
        TextFile.write(folder.resolve("rules/holdpoint.yaml"), PolicyText.yaml(VALUES, Profile.STATIC));
        copied("nobody.yaml", folder);
        NativeCluster.ServerFiles files = new NativeCluster.ServerFiles(
                copied("admission-configuration.yaml", folder), copied("authorization-configuration.yaml", folder));
        NativeCluster cluster =
                ClusterExtension.server(cache, name, usual -> usual.with(files).on(NEWEST));
        return installed(cluster, folder, Profile.STATIC);
    }

    /** An API server of its own of the oldest Kubernetes that is tried. It has no node. */
    public static TestCluster onOlderKubernetes() {
        Cache cache = Cache.ofThisMachine();
        String name = OwnClusters.name("older");
        NativeCluster cluster = ClusterExtension.server(cache, name, usual -> usual.on(OLDER));
        return installed(cluster, cache.folder("clusters", name), Profile.API);
    }

    private static TestCluster installed(NativeCluster cluster, Path folder, Profile profile) {
        new Release(ClusterExtension.ROOT, cluster.kubectl(), cluster, VALUES)
                .inProfile(profile)
                .install();
        return new TestCluster(ClusterExtension.ROOT, cluster, () -> {
            cluster.down();
            FileTree.delete(folder);
        });
    }

    /** As an administrator puts it beside the API server. */
    private static Path copied(String name, Path folder) {
        String text = TextFile.readIfThere(
                        ClusterExtension.ROOT.resolve("manifests/static").resolve(name))
                .orElseThrow();
        return TextFile.write(folder.resolve(name), text.replace("/etc/kubernetes/holdpoint", folder.toString()));
    }

    /** Accounts and state object of one stack, as the installer makes them. */
    public void stack(String name) {
        new Release(root, kubectl(), cluster, VALUES).stack(name);
    }

    /** A namespace that no other test uses. */
    public String freshNamespace() {
        String name = "test-" + ProcessHandle.current().pid() + "-" + namespaces.incrementAndGet();
        admin().namespaces()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
        return name;
    }

    private static KubernetesClient client(Config config) {
        // A refused read is answered with status 500, which the client would try again for half a minute.
        config.setRequestRetryBackoffLimit(3);
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    @Override
    public void close() {
        clients.values().forEach(KubernetesClient::close);
        end.run();
    }
}

package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterInstallation;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.dist.CliArchive;
import dev.holdpoint.devtools.dist.ReleaseInfo;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.forge.GiteaSetup;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.install.ExampleShop;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.NewUser;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a team has before it installs: a cluster with the image, a repository on Gitea, a registry, and machines with the CLI archive. */
public final class TeamSite implements AutoCloseable {
    public static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();

    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);
    private final Path files;
    private final ExampleShop shop;
    private final EmptyCluster empty;
    private final GiteaServer gitea;
    private volatile String image;
    private String gitUrl;

    /**
     * Starts whatever is not running.
     *
     * @param name of the cluster
     * @param files the repository's first commit
     */
    public TeamSite(String name, Path files) {
        InstalledCluster.trouble()
                .or(() -> new GoTools(ROOT, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));
        this.files = files;
        shop = new ExampleShop(ROOT, cache, name, progress);
        empty = EmptyCluster.start(name, surroundings(name));
        gitea = shop.gitea(cluster());
        gitUrl = shop.gitUrl(cluster());
    }

    private ClusterInstallation surroundings(String name) {
        return new ClusterInstallation() {
            @Override
            public void surround(LocalCluster cluster) {
                new LocalRegistry(cache, progress)
                        .with(CondaProvider.RANDOM)
                        .with(new CondaProvider("time", "0.14.0"))
                        .start(cluster, name);
                shop.host(cluster, files, ExampleShop.REPOSITORY);
                GiteaSetup.shareAccount(shop.gitea(cluster), ExampleShop.REPOSITORY);
            }

            @Override
            public void prepare(LocalCluster cluster) {
                image = new Images(ROOT, cache, progress)
                        .importTo(cluster, Optional.empty())
                        .holdpoint();
            }

            @Override
            public void install(LocalCluster cluster) {}
        };
    }

    public NativeCluster cluster() {
        return empty.cluster();
    }

    public String image() {
        return image;
    }

    public GiteaServer gitea() {
        return gitea;
    }

    /** The processes that end with the cluster. */
    public Daemons guests() {
        return shop.guests();
    }

    /** The installer's machine, with the bot's tokens. It is set up on first use. */
    public NewUser ada() throws IOException {
        NewUser ada = machine("ada", cluster().adminKubeconfig());
        if (!Files.exists(ada.checkout())) {
            ReleaseInfo release = ReleaseInfo.of(ROOT, Optional.of(image));
            ada.unpack(
                    new CliArchive(ROOT, cache, progress)
                            .write(release, ada.home().resolve("Downloads")),
                    release.name());
            ada.signUp(gitea, ExampleShop.REPOSITORY);
            Files.writeString(ada.home().resolve("read-token"), gitea.token("reader") + "\n");
            Files.writeString(ada.home().resolve("bot-token"), gitea.token("operator") + "\n");
        }
        return ada;
    }

    /** The machine of a person who has no kubeconfig. It is set up on first use. */
    public NewUser colleague(String login) throws IOException {
        NewUser user = machine(login, empty.folder().resolve("no-kubeconfig"));
        if (!Files.exists(user.checkout())) {
            gitea.admin()
                    .send(
                            "PUT",
                            "/repos/" + ExampleShop.REPOSITORY + "/collaborators/"
                                    + gitea.user(login).name(),
                            Map.of("permission", "write"));
            user.link(ada().home().resolve("bin/holdpoint"));
            user.signUp(gitea, ExampleShop.REPOSITORY, login);
        }
        return user;
    }

    private NewUser machine(String login, Path kubeconfig) {
        return new NewUser(
                cache.folder("clusters", empty.name(), "home", login),
                kubeconfig,
                cluster().authority().certificateFile());
    }

    /**
     * Puts the benchmark's proxy in front of Gitea, for Ada's clone and for a later installation. Calls of {@link #gitea} are not delayed.
     *
     * @param requests the log that the proxy writes
     */
    public void delayForge(Duration roundTrip, Path requests) throws IOException {
        String host = cluster().nodeAddress() + ":" + NodePorts.GITEA_PROXY;
        Authority authority = cluster().authority();
        Authority.KeyAndCertificate tls =
                authority.server("gitea-proxy", List.of(cluster().nodeAddress()));
        Files.deleteIfExists(requests);
        guests().start(
                        "gitea-proxy",
                        List.of(
                                "python3",
                                ROOT.resolve("bench/path/proxy.py").toString(),
                                "https://" + host,
                                gitea.url(),
                                "--delay=" + roundTrip.toMillis(),
                                "--log=" + requests,
                                "--cert=" + tls.certificate(),
                                "--key=" + tls.key(),
                                "--ca=" + authority.certificateFile()),
                        Map.of());
        assertThat(Wait.quietly(Duration.ofMinutes(1), Duration.ofMillis(100), () -> Files.exists(requests)))
                .withFailMessage(() -> "The proxy did not start: "
                        + TextFile.readIfThere(guests().log("gitea-proxy")).orElse(""))
                .isTrue();
        gitUrl = gitUrl.replace(gitea.host(), host);
        NewUser ada = ada();
        Files.writeString(
                ada.home().resolve(".git-credentials"), "https://ada:" + gitea.token("ada") + "@" + host + "\n");
        ada.type("git remote set-url origin " + gitUrl + " && git fetch -q");
    }

    /** Without a terminal, answers are flags. Gitea and the registry have a private CA, and the node has the image. */
    public String initFlags() {
        return " --yes --repo %1$s --ca-file %2$s --provider-registry %3$s --provider-ca-file %2$s --set pullPolicy=Never"
                .formatted(gitUrl, cluster().authority().certificateFile(), LocalRegistry.url(cluster()));
    }

    /** Installs with the defaults. Ada and Ben sign the settings, Cleo only reviews, and Ada's agent gets its kubeconfig. Returns the output of {@code install}. */
    public String installForThree(String... chartValues) throws IOException {
        NewUser ada = ada();
        NewUser ben = colleague("ben");
        ada.type(
                "holdpoint init ~/holdpoint --approver ada,ben,cleo --token-file ~/bot-token --reader-token-file ~/read-token"
                        + initFlags()
                        + Stream.of(chartValues).map(value -> " --set " + value).collect(Collectors.joining()));
        ben.type("holdpoint settings sign -f ~/../ada/holdpoint");
        String installed = ada.type("holdpoint install ~/holdpoint");
        ada.type("holdpoint agent kubeconfig agent --out ~/agent.kubeconfig");
        return installed;
    }

    /** Stops Gitea, hands over the folder with its repositories and database, and starts it again. */
    public void withGiteaStopped(Consumer<Path> work) {
        gitea.stop(shop.guests());
        work.accept(empty.folder().resolve("gitea"));
        shop.host(cluster(), files, ExampleShop.REPOSITORY);
    }

    /** Destroys the cluster with its etcd data, and starts an empty one. The forge and the machines keep their files. */
    public void loseCluster() {
        cluster().down();
        assertThat(empty.folder().resolve("etcd")).doesNotExist();
        cluster().up(surroundings(empty.name()));
    }

    public Kubectl admin() {
        return new Kubectl(cluster().kubectl(), cluster().adminKubeconfig());
    }

    /** Prints the pods, the changes and the end of the roles' logs, to explain a failure. */
    public void describe() {
        System.err.println(
                admin().attempt("get", "pods,ichg", "-A", "-o", "wide").output());
        for (String role : List.of("operator", "attestor", "canary")) {
            System.err.println(admin().attempt(
                            "logs", "-n", "holdpoint-system", "-l", "app.kubernetes.io/name=" + role, "--tail=40")
                    .output());
        }
    }

    @Override
    public void close() {
        empty.close();
    }
}

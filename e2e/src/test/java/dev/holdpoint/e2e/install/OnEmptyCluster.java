package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.ClusterInstallation;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.GoTool;
import dev.holdpoint.e2e.cluster.GoTools;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.LocalCluster;
import dev.holdpoint.e2e.cluster.NativeCluster;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.cluster.Wait;
import dev.holdpoint.e2e.dist.CliArchive;
import dev.holdpoint.e2e.dist.ReleaseInfo;
import dev.holdpoint.e2e.forge.GiteaServer;
import dev.holdpoint.e2e.forge.GiteaSetup;
import dev.holdpoint.e2e.forge.GiteaUser;
import dev.holdpoint.e2e.image.Images;
import dev.holdpoint.e2e.registry.LocalRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/** A journey that starts with an empty cluster, the example repository on Gitea, and Ada's machine with the CLI archive. */
abstract class OnEmptyCluster {
    static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();
    static final String REPOSITORY = "/repos/" + ExampleShop.REPOSITORY;
    static final Duration STEP = Duration.ofMinutes(5);
    static final String AS_AGENT = "holdpoint propose --kubeconfig ~/agent.kubeconfig";

    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);
    private final ExampleShop shop = new ExampleShop(ROOT, cache, EmptyCluster.NAME, progress);

    @TempDir
    private Path folder;

    volatile String image;
    Kubectl admin;
    GiteaServer gitea;
    NewUser ada;

    interface Journey {
        void run(NativeCluster cluster) throws IOException;
    }

    /** @param dev the content of {@code live/dev/main.tf} */
    void onEmptyCluster(String dev, Journey journey) throws IOException {
        InstalledCluster.trouble()
                .or(() -> new GoTools(ROOT, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));
        try (EmptyCluster empty = EmptyCluster.start(surroundings())) {
            try {
                prepare(empty.cluster(), dev);
                journey.run(empty.cluster());
            } catch (AssertionError | RuntimeException e) {
                describe();
                throw e;
            }
        }
    }

    /** Without a terminal, answers are flags. Gitea and the registry have a private CA, and the node has the image. */
    String initFlags(NativeCluster cluster) {
        return " --yes --repo " + shop.gitUrl(cluster) + " --ca-file " + ada.authority() + " --provider-registry "
                + LocalRegistry.url(cluster) + " --provider-ca-file " + ada.authority() + " --set pullPolicy=Never";
    }

    /** Stops Gitea, hands over the folder with its repositories and database, and starts it again. */
    void withGiteaStopped(NativeCluster cluster, Consumer<Path> work) {
        gitea.stop(shop.guests());
        work.accept(cache.folder("clusters", EmptyCluster.NAME, "gitea"));
        shop.host(cluster, ROOT.resolve("examples/shop"), ExampleShop.REPOSITORY);
    }

    /** Ada and Ben sign the settings, Cleo only reviews, and the agent gets its kubeconfig. */
    void installForThree(NativeCluster cluster) {
        ada.type("ssh-keygen -q -t ed25519 -N '' -f ~/ben");
        ada.type("holdpoint init ~/holdpoint --me ada --approver ada --approver ben=$HOME/ben.pub --approver cleo"
                + " --token-file ~/bot-token --reader-token-file ~/read-token" + initFlags(cluster));
        ada.type("holdpoint settings sign -f ~/holdpoint --key ~/ben");
        ada.type("holdpoint install ~/holdpoint");
        ada.type("holdpoint agent kubeconfig agent --out ~/agent.kubeconfig");
    }

    private ClusterInstallation surroundings() {
        return new ClusterInstallation() {
            @Override
            public void surround(LocalCluster cluster) {
                shop.start(cluster);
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

    private void prepare(NativeCluster cluster, String dev) throws IOException {
        admin = new Kubectl(cluster.kubectl(), cluster.adminKubeconfig());
        gitea = shop.gitea(cluster);
        gitea.user("operator")
                .post(
                        REPOSITORY + "/contents/live/dev/main.tf",
                        Map.of(
                                "message",
                                "Add dev",
                                "content",
                                Base64.getEncoder().encodeToString(dev.getBytes(StandardCharsets.UTF_8))));
        GiteaSetup.shareAccount(gitea, ExampleShop.REPOSITORY);
        ada = new NewUser(
                Files.createDirectory(folder.resolve("ada")),
                cluster.adminKubeconfig(),
                cluster.authority().certificateFile());
        ReleaseInfo release = ReleaseInfo.of(ROOT, Optional.of(image));
        ada.unpack(new CliArchive(ROOT, cache, progress).write(release, folder.resolve("dist")), release.name());
        ada.signUp(gitea, ExampleShop.REPOSITORY);
        Files.writeString(ada.home().resolve("read-token"), gitea.token("reader") + "\n");
        Files.writeString(ada.home().resolve("bot-token"), gitea.token("operator") + "\n");
    }

    void edit(String file, String from, String to) throws IOException {
        Path path = ada.checkout().resolve(file);
        assertThat(path).content().contains(from);
        Files.writeString(path, Files.readString(path).replace(from, to));
    }

    static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    static String pullRequest(String proposed) {
        return found("Review: https://\\S+/pulls/(\\d+)", proposed);
    }

    List<String> comments(String pull) {
        return gitea.user("ada")
                .get(REPOSITORY + "/issues/" + pull + "/comments")
                .findValuesAsText("body");
    }

    private void describe() {
        if (admin != null) {
            System.err.println(
                    admin.attempt("get", "pods,ichg", "-A", "-o", "wide").output());
            for (String role : List.of("operator", "attestor", "canary")) {
                System.err.println(admin.attempt(
                                "logs", "-n", "holdpoint-system", "-l", "app.kubernetes.io/name=" + role, "--tail=40")
                        .output());
            }
        }
    }

    GiteaUser asAda() {
        return gitea.user("ada");
    }

    static String path(String pull) {
        return REPOSITORY + "/pulls/" + pull;
    }

    String head(String pull) {
        return asAda().get(path(pull)).at("/head/sha").asText();
    }

    String awaitComment(String pull, String... texts) {
        List<String> found = new ArrayList<>();
        Wait.until(
                "a comment on pull request " + pull + " has " + List.of(texts),
                STEP,
                () -> found.addAll(comments(pull).stream()
                        .filter(comment -> Stream.of(texts)
                                .allMatch(text -> comment.contains(text)
                                        || comment.replaceAll(" +", " ").contains(text)))
                        .toList()));
        System.err.println(
                LocalTime.now(ZoneOffset.UTC) + " " + found.getFirst().replaceFirst("(?s)<!-- holdpoint:review.*", ""));
        return found.getFirst();
    }

    /** Returns the head once the comment has the plan, and the head's status asks for approvals. */
    String awaitPlan(String pull, String diff) {
        awaitComment(pull, diff);
        Wait.until(
                "the head of pull request " + pull + " awaits approval",
                STEP,
                () ->
                        asAda()
                                .get(REPOSITORY + "/commits/" + head(pull) + "/status")
                                .findValuesAsText("description")
                                .stream()
                                .anyMatch(it -> it.contains("approval")));
        return head(pull);
    }

    void awaitMerge(String pull) {
        Wait.until(
                "pull request " + pull + " is merged",
                STEP,
                () -> asAda().get(REPOSITORY + "/pulls?state=closed")
                        .valueStream()
                        .anyMatch(it -> it.path("number").asText().equals(pull)
                                && it.path("merged").asBoolean()));
    }
}

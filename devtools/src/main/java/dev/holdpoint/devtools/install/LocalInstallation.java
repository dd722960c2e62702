package dev.holdpoint.devtools.install;

import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.aws.FakeKms;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Beside;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterInstallation;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Host;
import dev.holdpoint.devtools.cluster.HostCheck;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.EngineProgram;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.image.ProviderImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holdpoint on a local cluster as an installer would put it there: with the installer's own certificate, from the
 * manifests, in their documented order. Besides it makes what a platform has already: a Git server, people with keys.
 */
public final class LocalInstallation implements ClusterInstallation {
    private static final String STACK = "shop";
    private static final Duration READY_WITHIN = Duration.ofMinutes(5);

    private final Path root;
    private final Cache cache;
    private final String name;
    private final Progress progress;
    private final Optional<FakeAws> aws;
    private final Optional<Moto> kms;
    private Optional<EngineProgram> engine = Optional.empty();
    private Optional<ExampleShop> example = Optional.empty();
    private volatile Optional<Images.Imported> images = Optional.empty();

    private volatile Runnable imageBuild = () -> {};

    /** What the rules were installed with. */
    private volatile PolicyValues values = Release.values(List.of(), "", "secrets", "");

    /** @param name of the cluster; its folder in the cache also holds the Git server and the people's keys */
    public LocalInstallation(Path root, Cache cache, String name, Progress progress) {
        this(root, cache, name, progress, Optional.empty());
    }

    /** @param aws what the estate is made of; without it, of what is built into the engine */
    public LocalInstallation(Path root, Cache cache, String name, Progress progress, Optional<FakeAws> aws) {
        this(root, cache, name, progress, aws, aws.map(FakeAws::moto));
    }

    private LocalInstallation(
            Path root, Cache cache, String name, Progress progress, Optional<FakeAws> aws, Optional<Moto> kms) {
        this.aws = aws;
        this.kms = kms;
        this.root = root;
        this.cache = cache;
        this.name = name;
        this.progress = progress;
    }

    /** The same with its keys in the KMS of a fake AWS, to be installed over this one. */
    public LocalInstallation withKeysIn(Moto moto) {
        LocalInstallation same = new LocalInstallation(root, cache, name, progress, aws, Optional.of(moto));
        same.engine = engine;
        same.images = images;
        same.values = values;
        return same;
    }

    /** The same with another engine than the pinned OpenTofu; before anything is installed. */
    public LocalInstallation withEngine(EngineProgram other) {
        LocalInstallation same = new LocalInstallation(root, cache, name, progress, aws, kms);
        same.engine = Optional.of(other);
        return same;
    }

    /** The same with the example's repository on Gitea, and its stacks; before anything is installed. */
    public LocalInstallation with(ExampleShop shop) {
        LocalInstallation same = new LocalInstallation(root, cache, name, progress, aws, kms);
        same.example = Optional.of(shop);
        return same;
    }

    private EngineProgram engine() {
        return engine.orElseGet(() -> EngineProgram.openTofu(new GoTools(root, cache, progress)));
    }

    /** Forgets people, their keys, the Git server's repositories and the pinned roster: the next one begins anew. */
    public void forget() {
        for (String part :
                List.of("people", "git", "gitea", ExampleOrders.STACK, "demo", "estate", "roster-pin", FirstDay.HOME)) {
            FileTree.delete(cache.folder("clusters", name).resolve(part));
        }
    }

    /** Where the people's keys lie. */
    public Path people() {
        return cache.folder("clusters", name, "people");
    }

    /** The Git server's passwords, one file per user. */
    public Path passwords(LocalCluster cluster) {
        return example.map(shop -> shop.gitea(cluster).tokens()).orElseGet(this::passwords);
    }

    /** The repository's URL. */
    public String repositoryUrl(LocalCluster cluster) {
        return example.map(shop -> shop.gitUrl(cluster)).orElseGet(() -> gitUrl(cluster));
    }

    /** The passwords of the plain Git server. */
    public Path passwords() {
        return gitFolder().resolve("passwords");
    }

    public static String gitUrl(LocalCluster cluster) {
        return LocalGitServer.url(cluster);
    }

    /** Host and port of the Git server. */
    public static String gitHost(LocalCluster cluster) {
        return LocalGitServer.host(cluster);
    }

    /** Fingerprint of the first roster, as it was pinned. */
    public String rosterPin() {
        return TextFile.readIfThere(pinFile()).orElseThrow().strip();
    }

    private Path pinFile() {
        return cache.folder("clusters", name).resolve("roster-pin");
    }

    /** Kills the Git server and starts it again. */
    public void withoutGit(LocalCluster cluster, Runnable whileAway) {
        new LocalGitServer(gitFolder()).whileDown(cluster, whileAway);
    }

    /** The Git server's folder; the repository lies in it under the name {@code infra.git}. */
    public Path gitFolder() {
        return cache.folder("clusters", name, "git");
    }

    /** The Git server and its people, and the start of the image's build, which needs no cluster either. */
    @Override
    public void surround(LocalCluster cluster) {
        if (hasNode(cluster)) {
            imageBuild = Beside.start(() -> new Images(root, cache, progress).buildFor(cluster));
            example.ifPresentOrElse(
                    shop -> progress.step("starting Gitea, PostgreSQL and MinIO", () -> shop.start(cluster)),
                    () -> new LocalGitServer(gitFolder()).start(cluster, daemons(), people(), estate()));
        }
    }

    /** Waits for the build that {@link #surround} has started. */
    public void awaitImage() {
        imageBuild.run();
    }

    /** Kinds and rules, and images, which are only stored. */
    @Override
    public void prepare(LocalCluster cluster) {
        if (!hasNode(cluster)) {
            progress.step("installing kinds and admission policies", () -> base(cluster));
            return;
        }
        progress.step(
                "importing images, installing kinds and rules",
                () -> Beside.run(
                        () -> {
                            awaitImage();
                            images = Optional.of(new Images(root, cache, progress)
                                    .importTo(cluster, example.isPresent() ? Optional.empty() : Optional.of(engine())));
                        },
                        () -> base(cluster)));
    }

    @Override
    public void install(LocalCluster cluster) {
        if (!hasNode(cluster)) {
            return;
        }
        Images.Imported here = images.orElseThrow(() -> new IllegalStateException("prepare() comes first"));
        Map<String, String> cloud = new HashMap<>();
        kms.ifPresent(moto -> progress.step(
                "starting a fake AWS", () -> moto.start(daemons(), cluster.nodeAddress(), cluster.port(FakeAws.PORT))));
        aws.ifPresent(fake -> cloud.putAll(
                new SettingsValues(people(), engine()).cloud(cluster, fake, new ProviderImage(cache, progress))));
        progress.step("installing Holdpoint", () -> everything(cluster, here, cloud));
    }

    private static boolean hasNode(LocalCluster cluster) {
        return !(cluster.pods() instanceof Pods.DoNotRun);
    }

    /** A process starts at once, so a process node gains little from pods that wait. */
    private static boolean hasWarmPool(LocalCluster cluster) {
        return cluster.pods() instanceof Pods.Run && HostCheck.hasRoomForWarmPool(Host.THIS);
    }

    private Daemons daemons() {
        return new Daemons(cache.folder("clusters", name, "guests"));
    }

    private String estate() {
        return aws.isPresent() ? "/demo/aws" : "/demo";
    }

    /** With the image that ran here before, if any: its runs go on while the new one is imported. */
    private void base(LocalCluster cluster) {
        values = Release.values(
                TextFile.readIfThere(imageFile()).stream().map(String::strip).toList(),
                TextFile.readIfThere(pinFile()).map(String::strip).orElse(""),
                keys(cluster),
                hasNode(cluster) ? StatesKey.publicHalf(people()) : "");
        new Release(root, kubectl(), cluster, values)
                .install(example.map(shop -> ExampleShop.STACKS)
                        .orElse(List.of(STACK))
                        .toArray(String[]::new));
    }

    private Path imageFile() {
        return cache.folder("clusters", name).resolve("image");
    }

    private Path kubectl() {
        return new GoTools(root, cache, progress).binary(GoTool.KUBECTL);
    }

    private void everything(LocalCluster cluster, Images.Imported images, Map<String, String> cloud) {
        Kubectl installer = new Kubectl(kubectl(), cluster.kubeconfig(Release.INSTALLER));
        Map<String, String> texts = new SettingsValues(people(), engine()).of(cluster, repositoryUrl(cluster), images);
        texts.putAll(cloud);
        example.ifPresent(shop -> texts.putAll(shop.values(cluster)));
        List<String> settings = example.map(ExampleShop::settings).orElseGet(() -> DemoSettings.bundled(estate()));
        if (!Files.exists(pinFile())) {
            Sha256 genesis = new DemoSettings(installer, people(), texts, settings).rosterFingerprint();
            TextFile.write(pinFile(), genesis.hex() + "\n");
        }
        Sha256 pin = Sha256.parse(rosterPin());
        PolicyValues chosen =
                Release.values(List.of(images.holdpoint()), pin.hex(), keys(cluster), StatesKey.publicHalf(people()));
        texts.put("image", DemoSettings.scalar(images.holdpoint()));
        texts.put(
                "rules",
                DemoSettings.scalar(
                        RuleText.digest(RuleText.objects(chosen, Profile.API)).hex()));
        secrets(cluster);
        String deployments = manifest("base/deployments")
                .replace("${image}", images.holdpoint())
                .replace("replicas: 2", "replicas: 1")
                .replace("${pullPolicy}", "Never")
                .replace("${rosterPin}", pin.hex())
                .replace("${keys}", chosen.keys())
                .replace("${statesKey}", chosen.statesKey())
                .replace("${standbyStacks}", hasWarmPool(cluster) ? "2" : "0")
                .replace("${custodyMegabytes}", "200");
        if (kms.isPresent()) {
            deployments = CloudIdentity.addTo(deployments);
        }
        // The rules about runs name the image: they come before whoever starts one.
        String rules = Release.rulesThatDiffer(values, chosen);
        installer.applyText(rules + "\n---\n" + deployments + "\n---\n" + manifest("samples/agent"));
        TextFile.write(imageFile(), images.holdpoint() + "\n");
        new DemoSettings(installer, people(), texts, settings).apply();
        for (String role : List.of("operator", "attestor")) {
            installer.run(
                    "rollout",
                    "status",
                    "deployment/" + role,
                    "-n",
                    "holdpoint-system",
                    "--timeout=" + READY_WITHIN.toSeconds() + "s");
        }
    }

    /** Where there is a cloud, it has the keys, and no Secret does. */
    private String keys(LocalCluster cluster) {
        return kms.isPresent() ? "aws-kms:" + FakeAws.endpoint(cluster) : "secrets";
    }

    private void secrets(LocalCluster cluster) {
        Kubectl admin = new Kubectl(kubectl(), cluster.adminKubeconfig());

        if (kms.isEmpty()) {
            new RoleSecrets(people(), passwords(cluster), repositoryUrl(cluster), Optional.empty()).applyAs(admin);
            example.ifPresent(
                    shop -> shop.apply(cluster, admin, new Kubectl(kubectl(), cluster.kubeconfig(Release.INSTALLER))));
            return;
        }
        try (FakeKms key = new FakeKms(FakeAws.endpoint(cluster))) {
            new RoleSecrets(people(), passwords(), gitUrl(cluster), Optional.of(key)).applyAs(admin);
        }
    }

    private String manifest(String name) {
        return TextFile.readIfThere(root.resolve("manifests/" + name + ".yaml")).orElseThrow();
    }
}

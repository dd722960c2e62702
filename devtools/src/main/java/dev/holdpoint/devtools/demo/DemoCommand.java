package dev.holdpoint.devtools.demo;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Providers;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.install.ClusterHints;
import dev.holdpoint.devtools.install.ExampleShop;
import dev.holdpoint.devtools.install.LocalInstallation;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}: the main job from nothing. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = "Shows the whole workflow on a local cluster of its own. Needs no root.")
public final class DemoCommand implements Callable<Integer> {
    private static final int BUG = 1;

    @Option(
            names = "--name",
            defaultValue = "demo",
            description = "Which cluster, when there are several on this machine (default: demo).")
    private String name;

    @Option(
            names = "--fast",
            description =
                    "Reuses the demo's running cluster, with or without containers, instead of starting a new one.")
    private boolean fast;

    @Option(
            names = "--containers",
            description = "Runs the pods in real containers, which needs root or Docker Engine. By default they are"
                    + " processes of your user, without a sandbox.")
    private boolean containers;

    @Option(
            names = "--estate",
            defaultValue = "auto",
            description =
                    "What to show: example (a real database, with pull requests on Gitea), plain (signed tags and denied attacks,"
                            + " without a forge), aws (the same with the real AWS provider against a fake AWS, where this machine"
                            + " has it unpacked), or auto (the first of example, aws and plain that is possible; the default).")
    private Material estate;

    @Option(
            names = "--verbose",
            description =
                    "Prints every step and its whole output, and adds a change that is applied to staging and then to production.")
    private boolean verbose;

    @Option(names = "--record", description = "Writes what is shown to docs/start/demo.md.")
    private boolean record;

    private final Cache cache = Cache.ofThisMachine();
    private final Path root = Path.of(System.getProperty("holdpoint.root", "."));

    @Override
    public Integer call() {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Progress progress = new Progress(System.err, cache);
        Providers providers = new Providers(root, cache, progress);
        Providers.Choice choice = provider(providers);
        Path kept = cache.folder("clusters", name).resolve("estate");
        if (fast) {
            estate = estate.on(TextFile.readIfThere(kept).map(String::strip));
        }
        GoTools tools = new GoTools(root, cache, progress);
        Optional<ExampleShop> example = example(tools, progress);
        Optional<FakeAws> aws = example.isPresent() ? Optional.empty() : aws(progress);
        LocalInstallation plain = new LocalInstallation(root, cache, name, progress, aws);
        LocalInstallation installation = example.map(plain::with).orElse(plain);
        if (!fast) {
            providers.recorded(name).ifPresent(any -> providers.running(name).down());
            providers.forget(name);
            installation.forget();
        }
        TextFile.write(
                kept,
                (example.isPresent() ? Material.EXAMPLE : aws.isPresent() ? Material.AWS : Material.PLAIN).toString());
        // A stopped cluster gives its place up; the next one takes whichever is free.
        LocalCluster cluster = providers.cluster(name, choice);
        AtomicBoolean finished = new AtomicBoolean();
        String stop = "Stop it with `./holdpoint dev down --name=" + ShellWord.of(name) + "`.";
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!finished.get()) {
                System.err.println("The demo did not finish, and its cluster may be up. " + stop);
            }
        }));
        cluster.up(installation);
        installation.install(cluster);
        Show show = new Show(out, verbose || example.isEmpty());
        Path folder = cache.folder("clusters", name, "demo");
        Path cli = DemoCli.write(folder.resolve("holdpoint"), new Images(root, cache, progress).jvmOf(cluster), root);
        DemoSite site = DemoSite.of(cluster, installation, tools, cli, folder, aws);
        int failures = example.map(shop ->
                        new ExampleDemo(site, shop, new ExistingState(root, cache, progress), show).play(progress))
                .orElseGet(() -> new Demo(site, show).play());
        finished.set(true);
        summary(out, cluster, site.kubectl(), failures);
        out.println(stop);
        example.map(shop -> shop.gitea(cluster))
                .ifPresent(gitea -> out.println("To review a change yourself, log in at " + gitea.url()
                        + " as ben, password " + gitea.password("ben") + "."));
        if (record) {
            TextFile.write(root.resolve("docs/start/demo.md"), show.recording());
        }
        return failures == 0 ? 0 : BUG;
    }

    /** Changes nothing, so a refusal leaves a running cluster as it is. */
    private Providers.Choice provider(Providers providers) {
        Optional<Providers.Choice> running = providers.recorded(name).filter(any -> fast);
        if (containers && running.equals(Optional.of(Providers.Choice.PROCESSES))) {
            throw new ClusterTrouble(
                    "the demo's cluster runs pods as processes, and --fast keeps it",
                    "Leave out --containers, or leave out --fast for a new cluster.");
        }
        return running.orElseGet(() -> containers ? providers.withContainers() : Providers.Choice.PROCESSES);
    }

    /** What the estate may be made of. */
    public enum Material {
        AUTO("auto"),
        EXAMPLE("example"),
        AWS("aws"),
        PLAIN("plain");

        private final String word;

        Material(String word) {
            this.word = word;
        }

        /**
         * What a cluster that is reused goes on with: its settings, state and keys are those of its estate.
         *
         * @param there what its estate is made of; empty when there is none
         * @throws ClusterTrouble when another one is asked for
         */
        public Material on(Optional<String> there) {
            if (there.isEmpty() || there.get().equals(word)) {
                return this;
            }
            if (this != AUTO) {
                throw new ClusterTrouble(
                        "the demo's cluster has the estate " + there.get() + ", and --fast keeps it",
                        "Leave out --estate, or leave out --fast for a new cluster.");
            }
            return Stream.of(EXAMPLE, AWS)
                    .filter(it -> it.word.equals(there.get()))
                    .findFirst()
                    .orElse(PLAIN);
        }

        @Override
        public String toString() {
            return word;
        }
    }

    private Optional<ExampleShop> example(GoTools tools, Progress progress) {
        if (estate != Material.AUTO && estate != Material.EXAMPLE) {
            return Optional.empty();
        }
        Optional<String> missing = tools.unavailable(GoTool.GITEA);
        if (missing.isEmpty()) {
            return Optional.of(new ExampleShop(root, cache, name, progress));
        }
        if (estate == Material.EXAMPLE) {
            throw new ClusterTrouble(
                    "--estate=example is not possible here: " + missing.get(),
                    "Install micromamba, or use --estate=plain.");
        }
        progress.say("The demo runs without pull requests, because " + missing.get() + ".");
        return Optional.empty();
    }

    private Optional<FakeAws> aws(Progress progress) {
        if (estate == Material.PLAIN) {
            return Optional.empty();
        }
        return switch (FakeAws.look(cache, progress)) {
            case FakeAws.Search.Found(var aws) -> {
                progress.say("The estate: AWS provider " + aws.provider().version() + ", found in "
                        + aws.provider().mirror() + ", against a fake AWS.");
                yield Optional.of(aws);
            }
            case FakeAws.Search.Missing(var why) -> {
                if (estate == Material.AWS) {
                    throw new ClusterTrouble("--estate=aws is not possible here: " + why, "Use --estate=plain.");
                }
                progress.say("The estate: resources built into the engine, because " + why + ".");
                yield Optional.empty();
            }
        };
    }

    private static void summary(PrintStream out, LocalCluster cluster, Path kubectl, int failures) {
        out.println();
        out.println(
                failures == 0
                        ? "Every check passed."
                        : failures + " step" + (failures == 1 ? " was" : "s were")
                                + " not as it should be; see ✗ above.");
        out.println("The cluster stays up:");
        ClusterHints hints = new ClusterHints(cluster, kubectl);
        hints.signIn().forEach(line -> out.println("  " + line));
        out.println("  kubectl get ichg,sstate,iplan -A");
        out.println("  " + hints.logOf("attestor"));
        out.flush();
    }
}

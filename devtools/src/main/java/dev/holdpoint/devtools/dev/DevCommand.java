package dev.holdpoint.devtools.dev;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterInstallation;
import dev.holdpoint.devtools.cluster.ClusterStatus;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Pods;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Providers;
import dev.holdpoint.devtools.image.EngineProgram;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.install.ClusterHints;
import dev.holdpoint.devtools.install.ExampleShop;
import dev.holdpoint.devtools.install.FirstDay;
import dev.holdpoint.devtools.install.LocalInstallation;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code dev up|down|status}, and {@code dev image} for a cluster elsewhere. */
@Command(name = "dev", mixinStandardHelpOptions = true, description = "A real Kubernetes on this machine.")
final class DevCommand {
    @Option(
            names = "--name",
            scope = ScopeType.INHERIT,
            defaultValue = "dev",
            description = "Which cluster, when there are several on this machine (default: dev).")
    private String name;

    @Spec
    private CommandSpec spec;

    private final Cache cache = Cache.ofThisMachine();
    private final Path root = Path.of(System.getProperty("holdpoint.root", "."));

    @Command(mixinStandardHelpOptions = true, description = "Starts it; a no-op where it runs.")
    int up(
            @Option(
                            names = "--cluster",
                            description =
                                    "native or k3s, which run real containers; found out when not given. Or processes, which needs no privilege and has no sandbox.")
                    Providers.Choice choice,
            @Option(
                            names = "--empty",
                            description =
                                    "Without Holdpoint, to follow Getting started: with Gitea, a registry, and examples/webapp applied to a mock AWS.")
                    boolean empty) {
        Progress progress = new Progress(System.err, cache);
        LocalCluster cluster = new Providers(root, cache, progress).cluster(name, choice);
        FirstDay firstDay = new FirstDay(root, cache, name, progress);
        if (empty && Files.exists(cache.folder("clusters", name).resolve("roster-pin"))) {
            throw new ClusterTrouble(
                    "Holdpoint is installed on the cluster " + name,
                    "Remove it first: ./holdpoint dev down --name=" + name);
        }
        ClusterInstallation installation =
                empty || firstDay.isSetUp() ? firstDay : new LocalInstallation(root, cache, name, progress);
        cluster.up(installation);
        installation.install(cluster);
        PrintWriter out = spec.commandLine().getOut();
        if (cluster.pods() instanceof Pods.DoNotRun(String reason)) {
            out.println("no pods here: " + reason + ". To run them as processes: ./holdpoint dev down --name=" + name
                    + " && ./holdpoint dev up --cluster=processes --name=" + name);
        }
        howToUse(out, cluster);
        return 0;
    }

    @Command(mixinStandardHelpOptions = true, description = "Stops what was started.")
    int down(@Option(names = "--purge", description = "Removes the cache as well.") boolean purge) {
        Providers providers = new Providers(root, cache, new Progress(System.err, cache));
        if (purge) {
            mayPurge(providers.atWork());
        }
        providers.running(name).down();
        providers.forget(name);
        // A ledger that outlives its cluster would rightly refuse the settings of the next one.
        new LocalInstallation(root, cache, name, new Progress(System.err, cache)).forget();
        if (purge) {
            FileTree.delete(cache.root());
        }
        return 0;
    }

    /** The cache holds the data of all clusters, and the tools that they are run by. */
    private void mayPurge(List<String> atWork) {
        List<String> others =
                atWork.stream().filter(other -> !other.equals(name)).toList();
        if (!others.isEmpty()) {
            throw new ClusterTrouble(
                    "the cache is in use by other clusters: " + String.join(", ", others),
                    "Stop them first: ./holdpoint dev down --name=" + others.getFirst());
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Builds Holdpoint's image, pushes it, and prints its name by digest, for an installation.",
            footer = "With --engine-to a second line is what a stack's `engine` says of the other image.")
    int image(
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "REGISTRY/NAME[:TAG]",
                            description = "Where to; with the credentials that docker login or podman login left.")
                    String to,
            @Option(
                            names = "--base",
                            paramLabel = "NAME@sha256:...",
                            description = "What it stands on: an image with glibc, such as a Java runtime's, by digest."
                                    + " Without one, Debian's smallest set of packages, made here as root.")
                    String base,
            @Option(
                            names = "--engine-to",
                            paramLabel = "REGISTRY/NAME[:TAG]",
                            description = "Pushes the image that runs take their engine from as well.")
                    String engineTo,
            @Option(
                            names = "--engine",
                            paramLabel = "PROGRAM",
                            description =
                                    "Your own terraform or tofu for that image (default: the OpenTofu that is built here).")
                    Path program) {
        if (program != null && engineTo == null) {
            throw new ParameterException(spec.commandLine(), "--engine needs --engine-to");
        }
        Optional<EngineProgram> own = Optional.ofNullable(program).map(EngineProgram::at);
        Progress progress = new Progress(System.err, cache);
        Images images = new Images(root, cache, progress);
        PrintWriter out = spec.commandLine().getOut();
        out.println(images.push(to, Optional.ofNullable(base)));
        if (engineTo != null) {
            EngineProgram engine = own.orElseGet(() -> EngineProgram.openTofu(new GoTools(root, cache, progress)));
            out.println(images.pushEngine(engine, engineTo, Optional.ofNullable(base)));
        }
        out.flush();
        return 0;
    }

    @Command(mixinStandardHelpOptions = true, description = "Says what runs and how to use it.")
    int status() {
        LocalCluster cluster = new Providers(root, cache, new Progress(System.err, cache)).running(name);
        ClusterStatus status = cluster.status();
        PrintWriter out = spec.commandLine().getOut();
        out.println(cluster.provider() + " cluster: " + (status.running() ? "running" : "not running"));
        for (ClusterStatus.Part part : status.parts()) {
            out.println("  " + part.name() + (part.alive() ? " pid " + part.pid() : " is dead"));
        }
        if (status.running()) {
            howToUse(out, cluster);
        }
        return 0;
    }

    private void howToUse(PrintWriter out, LocalCluster cluster) {
        Progress progress = new Progress(System.err, cache);
        LocalInstallation installation = new LocalInstallation(root, cache, name, progress);
        out.println();
        FirstDay firstDay = new FirstDay(root, cache, name, progress);
        if (firstDay.isSetUp()) {
            out.print(firstDay.howToUse(cluster));
            out.flush();
            return;
        }
        ExampleShop shop = new ExampleShop(root, cache, name, progress);
        if (shop.isSetUp()) {
            installation = installation.with(shop);
        }
        ClusterHints hints = new ClusterHints(cluster, new GoTools(root, cache, progress).binary(GoTool.KUBECTL));
        hints.signIn().forEach(line -> out.println("  " + line));
        out.println("  kubectl get ichg -A          # changes: what each waits for, and who is next");
        out.println("  kubectl get istk,sstate -A   # stacks, their lock and their state");
        out.println("  kubectl get pods -A          # operator, attestor and the runs");
        out.println("  " + hints.logOf("operator"));
        out.println(
                "  git -c http.sslCAInfo=" + ShellWord.of(cluster.authority().certificateFile()) + " clone "
                        + installation.repositoryUrl(cluster));
        out.println(
                "  # keys of the people: " + installation.people() + ", passwords: " + installation.passwords(cluster));
        out.flush();
    }
}

package dev.holdpoint.e2e.runner;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Receipt;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.providercache.PackageRunClient;
import dev.holdpoint.review.engine.TofuEngine;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.EngineRun;
import dev.holdpoint.runner.Sidecar;
import dev.holdpoint.testing.MemoryGate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A run pod played with the real engine, real files and real sockets, in threads of this process below a folder. */
final class PlayedPod implements RunClient, AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration FIRST_PROGRESS = Duration.ofMillis(250);
    private static Path tofu;
    private static Sha256 tofuDigest;

    final RunPaths paths;
    final List<Delivery> delivered = new ArrayList<>();
    final ByteArrayOutputStream log = new ByteArrayOutputStream();
    final RunKind kind;
    final MemoryGate gate;
    Assignment assignment;
    /** The provider cache that the sidecar copies packages from. */
    Optional<InetSocketAddress> packages = Optional.empty();

    RunLogs.LogSink output = RunLogs.LogSink.NONE;

    private Sidecar sidecar;

    PlayedPod(Path root, RunKind kind, Assignment assignment, MemoryGate gate) throws IOException {
        this.paths = new RunPaths(root);
        this.kind = kind;
        this.assignment = assignment;
        this.gate = gate;
        Files.createDirectories(paths.brought());
        Files.deleteIfExists(program());
        Files.createLink(program(), engine());
        Files.writeString(paths.brought().resolve(RunPaths.BROUGHT), "played");
        if (assignment != null
                && assignment.files().keySet().stream().anyMatch(file -> file.endsWith(UnitManifest.FILE))) {
            Files.createDirectories(paths.programs());
            Files.createSymbolicLink(paths.terragrunt(), RealTerragrunt.binary());
        }
    }

    /** Another engine of this machine, which the assignment names already. */
    PlayedPod engineIs(RealEngine engine) throws IOException {
        Files.delete(program());
        Files.createSymbolicLink(program(), engine.binary());
        return this;
    }

    /** A program in the engine's place, which the settings name: what an engine of that version might do. */
    PlayedPod engineIs(String script) throws IOException {
        swapEngine(script);
        return expecting(Sha256.of(Files.readAllBytes(program())).hex());
    }

    /**
     * An engine that the wrapper links to and does not copy. A copy cannot be started ("Text file busy") if another test's thread
     * started a process while it was written.
     */
    PlayedPod engineIsDownloaded(Path binary) throws IOException {
        FileTree.delete(paths.brought());
        Files.createDirectories(paths.programs());
        Files.createSymbolicLink(paths.downloadedEngine(), binary);
        return expecting(RunPaths.DOWNLOADED_ENGINE);
    }

    private PlayedPod expecting(String engineSha256) {
        assignment = new Assignment(
                assignment.engine(),
                assignment.engineVersion(),
                engineSha256,
                assignment.stackPath(),
                assignment.files(),
                assignment.manifest(),
                assignment.lockFile(),
                assignment.state(),
                assignment.plan(),
                assignment.limitSeconds(),
                assignment.environment(),
                assignment.reader(),
                assignment.inputs(),
                assignment.replaced(),
                assignment.earlierPlans());
        return this;
    }

    /** Another program than the settings name. */
    void swapEngine(String script) throws IOException {
        Files.delete(program());
        Files.writeString(program(), "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(program(), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** What the engine's image has brought. */
    Path program() {
        return paths.brought().resolve("tofu");
    }

    /** The engine, installed once per machine. */
    static synchronized Path engine() {
        if (tofu == null) {
            tofu = tools().binary(GoTool.TOFU);
        }
        return tofu;
    }

    private static GoTools tools() {
        Cache cache = Cache.ofThisMachine();
        return new GoTools(Path.of(System.getProperty("holdpoint.root")), cache, new Progress(System.out, cache));
    }

    static synchronized Sha256 engineDigest() throws IOException {
        if (tofuDigest == null) {
            tofuDigest = Sha256.of(Files.readAllBytes(engine()));
        }
        return tofuDigest;
    }

    /** An assignment over this tree, whose stack lies in {@code stacks/shop}. */
    static Assignment assignment(Map<String, byte[]> files, Optional<byte[]> state, Optional<byte[]> plan)
            throws IOException {
        return assignment(files, state, plan, 600);
    }

    static Assignment assignment(
            Map<String, byte[]> files, Optional<byte[]> state, Optional<byte[]> plan, int limitSeconds)
            throws IOException {
        return new Assignment(
                "OpenTofu",
                tools().tofuVersion(),
                engineDigest().hex(),
                "stacks/shop",
                files,
                manifest(files),
                "",
                state,
                plan,
                limitSeconds);
    }

    static String manifest(Map<String, byte[]> files) {
        List<TreeEntry> entries = new ArrayList<>();
        files.forEach((path, bytes) -> entries.add(new TreeEntry(path, TreeEntry.REGULAR, bytes)));
        return switch (Tree.read(entries)) {
            case Tree.Reading.Sound sound -> sound.tree().digest().hex();
            case Tree.Reading.Refused refused -> "0".repeat(64);
        };
    }

    /** One file {@code stacks/shop/main.tf}. */
    static Map<String, byte[]> stack(String text) {
        return Map.of("stacks/shop/main.tf", text.getBytes(StandardCharsets.UTF_8));
    }

    /** The demo's estate. */
    static Map<String, byte[]> estate() throws IOException {
        Path folder = Path.of(System.getProperty("holdpoint.root"), "devtools/src/main/resources/demo/estate");
        Map<String, byte[]> files = new TreeMap<>();
        try (var walk = Files.walk(folder)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                String path = folder.relativize(file)
                        .toString()
                        .replace(FileSystems.getDefault().getSeparator(), "/");
                files.put(path, Files.readAllBytes(file));
            }
        }
        return files;
    }

    /** Starts the companion, or starts it again. */
    PlayedPod sidecar() throws IOException {
        return sidecar(gate::fresh);
    }

    /** The same in front of another gate. */
    PlayedPod sidecar(Function<Assignment, ApplyGate> gates) throws IOException {
        PrintStream out = new PrintStream(log, true, StandardCharsets.UTF_8);
        RunClient client = packages.<RunClient>map(server -> new PackageRunClient(this, server, paths))
                .orElse(this);
        Sidecar.Parts parts = new Sidecar.Parts(paths, client, new TofuEngine(), PATIENCE, out, FIRST_PROGRESS, output);
        sidecar = new Sidecar(kind, parts, gates);
        sidecar.start();
        return this;
    }

    /** The wrapper, or the render container of an apply pod. */
    EngineRun container() {
        return new EngineRun(paths, new TofuEngine(), new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    int wrapper() throws IOException, InterruptedException {
        return container().run(kind, false);
    }

    int render() throws IOException, InterruptedException {
        return container().run(kind, true);
    }

    /** The only product. */
    Delivery product() {
        if (delivered.size() != 1) {
            throw new AssertionError("not one product but " + delivered + "\n" + log());
        }
        return delivered.get(0);
    }

    byte[] plan() {
        return switch (product()) {
            case Delivery.Plan plan -> plan.plan();
            case Delivery other -> throw new AssertionError("no plan: " + other + "\n" + log());
        };
    }

    String log() {
        return log.toString(StandardCharsets.UTF_8);
    }

    @Override
    public Optional<Assignment> assignment() {
        return Optional.ofNullable(assignment);
    }

    @Override
    public Receipt deliver(Delivery delivery) {
        delivered.add(delivery);
        Delivery first = delivered.getFirst();
        return delivered.size() == 1
                ? Receipt.STORED
                : first.equals(delivery) ? Receipt.STORED_ALREADY : Receipt.CONFLICT;
    }

    @Override
    public void close() {
        if (sidecar != null) {
            sidecar.close();
        }
    }
}

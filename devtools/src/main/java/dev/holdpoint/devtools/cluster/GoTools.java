package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Provides each {@link GoTool} in the cache. Where a conda client is on the PATH, programs come from conda-forge in
 * seconds. Otherwise they are built once from {@code devtools/tools}, keyed by go.mod, go.sum and the Go version.
 */
public final class GoTools {
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(40);

    private final Path modules;
    private final Cache cache;
    private final Progress progress;
    private final Optional<String> controlPlane;
    private final Optional<Conda> conda;

    /** @param projectRoot the folder that holds {@code devtools/tools} */
    public GoTools(Path projectRoot, Cache cache, Progress progress) {
        this(projectRoot, cache, progress, Optional.empty(), Conda.find());
    }

    /** @param controlPlane a module of {@code devtools/tools} to build the control plane from, even where conda is present */
    public GoTools(
            Path projectRoot, Cache cache, Progress progress, Optional<String> controlPlane, Optional<Conda> conda) {
        this.modules = projectRoot.resolve("devtools/tools");
        this.cache = cache;
        this.progress = progress;
        this.controlPlane = controlPlane;
        this.conda = conda;
    }

    /** Why this machine cannot provide the program; empty when it can. */
    public Optional<String> unavailable(GoTool tool) {
        return tool.hasModule() || packaged(tool).isPresent()
                ? Optional.empty()
                : Optional.of(tool.program() + " comes from conda-forge, which needs micromamba, mamba or conda on the"
                        + " PATH and HOLDPOINT_TOOLS unset");
    }

    /** The program, installed or built when it is not in the cache yet. */
    public synchronized Path binary(GoTool tool) {
        unavailable(tool).ifPresent(why -> {
            throw new ClusterTrouble(
                    why, "Install micromamba (https://mamba.readthedocs.io) and run the command again.");
        });
        return packaged(tool).map(found -> installed(tool, found)).orElseGet(() -> built(tool));
    }

    /** Whether the program comes from conda-forge and not from a Go module. */
    boolean isPackaged(GoTool tool) {
        return packaged(tool).isPresent();
    }

    private Optional<CondaPackage> packaged(GoTool tool) {
        // A control plane from a module gets the etcd from a module too: that is the pair that was tested.
        boolean fromModule = controlPlane.isPresent() && (tool.ofControlPlane() || tool == GoTool.ETCD);
        return conda.isEmpty() || fromModule ? Optional.empty() : tool.condaPackage();
    }

    private Path installed(GoTool tool, CondaPackage from) {
        Path environment = conda.orElseThrow().install(from.name(), from.version(), cache, progress);
        Path binary = environment.resolve(from.file(tool.program()));
        if (!Files.isExecutable(binary)) {
            throw new ClusterTrouble(
                    "the package " + from.name() + " " + from.version() + " has no program " + binary,
                    "Remove " + environment + " and run the command again.");
        }
        return binary;
    }

    private Path built(GoTool tool) {
        Path module = modules.resolve(tool.ofControlPlane() ? controlPlane.orElse(tool.module()) : tool.module());
        Path binary = cache.folder("tools", key(module)).resolve(tool.program());
        if (!Files.isExecutable(binary)) {
            String which = tool.ofControlPlane() ? " " + version(module) : "";
            String name = tool.program() + which;
            CacheLock.alone(
                    binary.resolveSibling(tool.program() + ".lock"),
                    () -> progress.say("another holdpoint is building " + name + "; waiting for it"),
                    () -> {
                        if (!Files.isExecutable(binary)) {
                            progress.step(
                                    "building " + name + " from its Go module", () -> build(tool, module, binary));
                        }
                    });
        }
        return binary;
    }

    private void build(GoTool tool, Path module, Path binary) {
        Path unfinished = binary.resolveSibling(tool.program() + ".unfinished");
        Command.of(
                        GoToolchain.program(cache, progress),
                        "build",
                        "-trimpath",
                        "-ldflags",
                        tool.linkerFlags(version(module)),
                        "-o",
                        unfinished.toString(),
                        tool.mainPackage())
                .in(module)
                .with("CGO_ENABLED", "0")
                .with("GOTOOLCHAIN", "local")
                .with("GOFLAGS", "-mod=readonly")
                // The compiler tidies up less often, until it takes this much.
                .with("GOGC", "400")
                .with("GOMEMLIMIT", "2GiB")
                .withUserEnvironment()
                .within(BUILD_LIMIT)
                .run();
        try {
            Files.move(unfinished, binary, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep " + binary, e);
        }
    }

    /** The version of OpenTofu that {@link #binary} provides, as {@code 1.11.5}. */
    public String tofuVersion() {
        return pinned(GoTool.TOFU, "github.com/opentofu/opentofu");
    }

    /** The version of the provider {@code hashicorp/time} that {@link #binary} provides, as {@code 0.14.0}. */
    public String providerTimeVersion() {
        return pinned(GoTool.PROVIDER_TIME, GoTool.PROVIDER_TIME.mainPackage());
    }

    private String pinned(GoTool tool, String required) {
        Optional<CondaPackage> packaged = packaged(tool);
        if (packaged.isPresent()) {
            return packaged.get().version();
        }
        Path module = modules.resolve(tool.module());
        return required(module, required)
                .orElseThrow(() -> new ClusterTrouble(
                        module.resolve("go.mod") + " requires no version of " + required, "Restore the file from Git."))
                .substring(1);
    }

    /** Of Kubernetes, in this module; nothing else is stamped with it. */
    private static String version(Path module) {
        return required(module, "k8s.io/kubernetes").orElse("");
    }

    /** As {@code v1.11.14}. */
    private static Optional<String> required(Path module, String path) {
        Matcher found = Pattern.compile("(?m)^\\s*(?:require )?" + Pattern.quote(path) + " (v\\S+)")
                .matcher(read(module.resolve("go.mod")));
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    private String key(Path module) {
        String parts = goVersion() + '\n' + read(module.resolve("go.mod")) + read(module.resolve("go.sum"));
        return module.getFileName() + "-" + Digest.of(parts).substring(0, 16);
    }

    private String goVersion() {
        return GoToolchain.version(GoToolchain.program(cache, progress)).orElseThrow();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}

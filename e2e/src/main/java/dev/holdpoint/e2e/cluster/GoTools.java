package dev.holdpoint.e2e.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds the tools of {@code e2e/tools} once; the key is the hash of go.mod, go.sum and the Go version. */
public final class GoTools {
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(40);

    /** The Kubernetes that everything runs on. */
    static final String KUBERNETES_NOW = "kubernetes";

    private final Path modules;
    private final Cache cache;
    private final Progress progress;
    private final String controlPlane;

    /** @param projectRoot the folder that holds {@code e2e/tools} */
    public GoTools(Path projectRoot, Cache cache, Progress progress) {
        this(projectRoot, cache, progress, KUBERNETES_NOW);
    }

    /** @param controlPlane module of API server, controller manager and scheduler; kubectl and node are always the usual ones */
    GoTools(Path projectRoot, Cache cache, Progress progress, String controlPlane) {
        this.modules = projectRoot.resolve("e2e/tools");
        this.cache = cache;
        this.progress = progress;
        this.controlPlane = controlPlane;
    }

    /** The program, built when it is not in the cache yet. */
    public synchronized Path binary(GoTool tool) {
        Path module = modules.resolve(tool.ofControlPlane() ? controlPlane : tool.module());
        Path binary = cache.folder("tools", key(module)).resolve(tool.program());
        if (!Files.isExecutable(binary)) {
            String which = module.endsWith(KUBERNETES_NOW) || !tool.ofControlPlane() ? "" : " " + version(module);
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
                        "go",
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
                .within(BUILD_LIMIT)
                .run();
        try {
            Files.move(unfinished, binary, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep " + binary, e);
        }
    }

    /** The version of OpenTofu that {@code e2e/tools/opentofu} pins, as {@code 1.11.14}. */
    public String tofuVersion() {
        return pinned(GoTool.TOFU, "github.com/opentofu/opentofu");
    }

    /** The version of the provider {@code hashicorp/time} that {@code e2e/tools/provider-time} pins, as {@code 0.14.2}. */
    public String providerTimeVersion() {
        return pinned(GoTool.PROVIDER_TIME, GoTool.PROVIDER_TIME.mainPackage());
    }

    private String pinned(GoTool tool, String required) {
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

    private static String goVersion() {
        Command.Result go = Command.of("go", "env", "GOVERSION")
                .with("GOTOOLCHAIN", "local")
                .attempt();
        if (!go.ok()) {
            throw new ClusterTrouble(
                    "Go is needed to build the control plane and was not found: " + go.output(),
                    "Install Go 1.26 or newer (https://go.dev/dl) and put `go` on the PATH.");
        }
        return go.output().strip();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}

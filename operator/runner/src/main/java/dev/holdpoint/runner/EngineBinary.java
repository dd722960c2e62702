package dev.holdpoint.runner;

import dev.holdpoint.ports.FileDigest;
import dev.holdpoint.ports.run.BundledEngine;
import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine's binary, once the container with the engine's image has provided it. A copy that only this container can
 * write is hashed and started, because the other image could replace its file after the check.
 *
 * @param digest the copy's SHA-256 in hexadecimal; empty if there is no copy
 * @param end the run's result if there is no copy; otherwise empty
 */
record EngineBinary(String digest, Optional<WrapperResult> end) {
    private static final long LOOK_AGAIN_MILLIS = 20;

    /** Waits for as long as it takes: pulling an image may, and the deadline of the Job ends the pod. */
    static EngineBinary await(RunPaths paths) throws InterruptedException {
        Optional<BundledEngine> bundled = BundledEngine.ofThisImage();
        if (bundled.isPresent() && !Files.exists(paths.brought())) {
            return bundled(paths, bundled.get());
        }
        Path mark = paths.brought().resolve(RunPaths.BROUGHT);
        while (!Files.exists(mark, LinkOption.NOFOLLOW_LINKS)) {
            Thread.sleep(LOOK_AGAIN_MILLIS);
        }
        try {
            List<Path> files;
            try (Stream<Path> all = Files.list(paths.brought())) {
                files = all.filter(file -> !file.equals(mark)).toList();
            }
            if (files.size() != 1) {
                return none(WrapperResult.stalled(
                        "start",
                        "the engine's image contains " + (files.isEmpty() ? "no binary" : "more than one file")
                                + "; read the log of the container " + RunPaths.ENGINE_CONTAINER
                                + ", which expects one program"
                                + " in the image's folder /engine"));
            }
            Files.createDirectories(paths.engine().getParent());
            Files.copy(files.getFirst(), paths.engine(), StandardCopyOption.REPLACE_EXISTING);
            return new EngineBinary(FileDigest.of(paths.engine()).hex(), Optional.empty());
        } catch (IOException e) {
            return none(WrapperResult.trouble(
                    "start", "the engine's binary could not be copied and read: " + e.getMessage()));
        }
    }

    /** A pod without an engine volume uses our image's binary in place: the root file system is read-only. */
    private static EngineBinary bundled(RunPaths paths, BundledEngine engine) {
        return linked(paths, paths.bundledEngine(), engine.sha256());
    }

    private static EngineBinary linked(RunPaths paths, Path binary, String digest) {
        try {
            Files.createDirectories(paths.engine().getParent());
            Files.deleteIfExists(paths.engine());
            Files.createSymbolicLink(paths.engine(), binary);
            return new EngineBinary(digest, Optional.empty());
        } catch (IOException e) {
            return none(WrapperResult.trouble("start", "cannot link to the engine:  " + e.getMessage()));
        }
    }

    /** The sidecar has checked a downloaded engine, on a volume that this container can only read. */
    static EngineBinary downloaded(RunPaths paths) {
        if (!Files.isRegularFile(paths.downloadedEngine())) {
            return none(WrapperResult.trouble("start", "the round's lock pins no downloaded engine"));
        }
        return linked(paths, paths.downloadedEngine(), RunPaths.DOWNLOADED_ENGINE);
    }

    static EngineBinary none(WrapperResult end) {
        return new EngineBinary("", Optional.of(end));
    }
}

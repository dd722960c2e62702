package dev.holdpoint.review.derive;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.EngineSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.BundledEngine;
import dev.holdpoint.ports.run.RunPaths;
import java.util.Optional;

/**
 * The exact engine of a stack: the one that its settings pin, a downloaded release, or the bundled OpenTofu.
 *
 * @param sha256 of the binary, in hexadecimal digits; {@link RunPaths#DOWNLOADED_ENGINE} if the round's lock pins it
 */
public record StackEngine(EngineName name, String version, String sha256) {
    /** @throws Stalled if the stack asks for a bundled engine that this image does not have */
    public static StackEngine of(StackSpec stack) {
        return isDownloaded(stack)
                ? new StackEngine(stack.engine.name, stack.engine.version, RunPaths.DOWNLOADED_ENGINE)
                : of(stack.engine, BundledEngine.ofThisImage());
    }

    /** @throws Stalled if a run pod of this stack would not get its engine */
    public static void demandAvailable(StackSpec stack) {
        demandAvailable(stack, BundledEngine.ofThisImage());
    }

    static void demandAvailable(StackSpec stack, Optional<BundledEngine> image) {
        EngineSpec engine = stack.engine;
        if (isDownloaded(stack, image)) {
            String oldest = engine.name == EngineName.OpenTofu ? "1.6.0" : "1.5.7";
            if (!VersionRange.holds(">= " + oldest, engine.version)) {
                throw new Stalled("the stack asks for " + engine.name + " " + engine.version + ", but Holdpoint needs "
                        + oldest + " or later; raise `engine.version` and sign the stack again");
            }
        } else if (engine.image == null) {
            String wanted = of(engine, image).sha256();
            if (image.filter(bundled -> bundled.sha256().equals(wanted)).isEmpty()) {
                throw new Stalled("Holdpoint's image includes no engine with the stack's `engine.sha256`; set"
                        + " `providerDownloads` to download it, or `engine.image`, and sign the stack again");
            }
        }
    }

    static boolean isDownloaded(StackSpec stack) {
        return isDownloaded(stack, BundledEngine.ofThisImage());
    }

    static boolean isDownloaded(StackSpec stack, Optional<BundledEngine> image) {
        EngineSpec engine = stack.engine;
        boolean bundled = engine.name == EngineName.OpenTofu
                && engine.sha256 == null
                && image.filter(it -> it.version().equals(engine.version)).isPresent();
        return stack.providerDownloads != null && engine.image == null && engine.version != null && !bundled;
    }

    static StackEngine of(EngineSpec engine, Optional<BundledEngine> image) {
        if (engine.image != null || engine.sha256 != null) {
            return new StackEngine(engine.name, engine.version, engine.sha256);
        }
        BundledEngine bundled = image.filter(it -> engine.name == EngineName.OpenTofu)
                .orElseThrow(() -> new Stalled("Holdpoint's image does not include " + engine.name
                        + "; set `engine.version` and `providerDownloads` to download it, and sign the stack again"));
        if (engine.version != null && !engine.version.equals(bundled.version())) {
            throw new Stalled("the stack asks for OpenTofu " + engine.version + ", but Holdpoint's image includes "
                    + bundled.version() + "; remove `engine.version`, or set `providerDownloads` to download it, and"
                    + " sign the stack again");
        }
        return new StackEngine(engine.name, bundled.version(), bundled.sha256());
    }

    /** Name and version, as {@code OpenTofu 1.11.5}. */
    public String label() {
        return name + " " + version;
    }
}

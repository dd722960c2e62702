package dev.holdpoint.review.derive;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.core.plan.ProgramLock.Pin;
import dev.holdpoint.core.plan.ProgramLock.Program;
import dev.holdpoint.ports.PackageHash;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The programs that a stack downloads, pinned to the hashes of the releases that this role verified. */
public final class StackPrograms {
    private StackPrograms() {}

    /**
     * The version of each program that the stack downloads.
     *
     * @throws Stalled if it needs Terragrunt and allows no downloads
     */
    public static Map<Program, String> versions(StackSpec stack) {
        Map<Program, String> versions = new EnumMap<>(Program.class);
        if (StackEngine.isDownloaded(stack)) {
            versions.put(engine(stack), stack.engine.version);
        }
        if (stack.terragrunt != null) {
            if (stack.providerDownloads == null) {
                throw new Stalled(
                        "Terragrunt must be downloaded, but the stack has no `providerDownloads`; add it with the hosts github.com and *.githubusercontent.com, and sign the stack again");
            }
            versions.put(Program.TERRAGRUNT, stack.terragrunt.version);
        }
        return versions;
    }

    /**
     * Downloads the programs of a plan run.
     *
     * @param selected the signed stack with the engine release that the configuration selects
     * @throws ProviderResolver.Unresolvable if that release does not exist, which the requester must correct
     */
    public static ProgramLock resolve(StackSpec signed, StackSpec selected, ProviderCache cache) {
        String version = selected.engine.version;
        if (!Objects.equals(signed.engine.version, version)
                && StackEngine.isDownloaded(selected)
                && fetch(selected, cache, engine(selected), version).isEmpty()) {
            throw new ProviderResolver.Unresolvable(
                    "The configuration selects " + selected.engine.name + " " + version
                            + ", which is not published for " + ProviderCache.PLATFORM
                            + "; name a published release in required_version or the version file",
                    "",
                    0);
        }
        return resolve(selected, cache);
    }

    /** Downloads the stack's programs unless they are cached. */
    public static ProgramLock resolve(StackSpec stack, ProviderCache cache) {
        return new ProgramLock(versions(stack).entrySet().stream()
                .map(it -> pin(stack, cache, it.getKey(), it.getValue()))
                .toList());
    }

    /**
     * Compares the pins that came with a plan with this role's own downloads.
     *
     * @throws Stalled if they differ
     */
    public static ProgramLock verify(StackSpec stack, ProviderCache cache, String lockFile) {
        ProgramLock planned = ProgramLock.read(lockFile);
        ProgramLock published = resolve(stack, cache);
        if (!planned.equals(published)) {
            throw new Stalled("the plan was made with the programs " + list(planned) + ", but the stack's releases are "
                    + list(published) + "; find out why, then withdraw the change and open it again");
        }
        return published;
    }

    private static List<String> list(ProgramLock lock) {
        return lock.pins().stream().map(Pin::text).toList();
    }

    private static Pin pin(StackSpec stack, ProviderCache cache, Program program, String version) {
        String release = program.fileName() + " " + version;
        String field = program == Program.TERRAGRUNT ? "terragrunt" : "engine";
        String h1 = fetch(stack, cache, program, version)
                .orElseThrow(() -> new Stalled(release + " is not published for " + ProviderCache.PLATFORM
                        + "; correct `" + field + ".version` and sign the stack again"))
                .h1();
        String signed = program == Program.TERRAGRUNT ? null : stack.engine.sha256;
        if (signed != null && !PackageHash.ofOneFile(program.fileName(), signed).equals(h1)) {
            throw new Stalled(
                    "the binary in the release " + release
                            + " does not have the stack's `engine.sha256`; if the release is right, correct `sha256` and sign the stack again");
        }
        return new Pin(program, version, h1);
    }

    private static Optional<ProviderCache.Hashes> fetch(
            StackSpec stack, ProviderCache cache, Program program, String version) {
        String about = program.fileName() + " " + version + ": ";
        try {
            return program != Program.TERRAGRUNT && stack.engine.sha256 != null
                    ? cache.fetchPinned(stack.providerDownloads, program.fileName(), version)
                    : cache.fetch(stack.providerDownloads, program.fileName(), version);
        } catch (Stalled e) {
            throw new Stalled(about + e.getMessage(), e);
        } catch (Unavailable e) {
            throw new Unavailable(about + e.getMessage(), e);
        }
    }

    private static Program engine(StackSpec stack) {
        return stack.engine.name == EngineName.OpenTofu ? Program.TOFU : Program.TERRAFORM;
    }
}

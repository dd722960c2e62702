package dev.holdpoint.e2e.runner;

import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Real providers as conda-forge builds them, where a machine has micromamba; it lays them out as a filesystem mirror. */
final class CondaProviders {
    private static final Duration FETCHED_WITHIN = Duration.ofMinutes(20);

    private CondaProviders() {}

    /** From the cache, fetched when it is not there yet; empty where micromamba or the package is not to be had. */
    static Optional<ProviderPackage> find(String name, String version) {
        Cache cache = Cache.ofThisMachine();
        Path prefix = cache.folder("providers").resolve(name + "-" + version);
        Path done = prefix.resolve("conda-meta/history");
        Command fetch = Command.of(
                        "micromamba",
                        "create",
                        "--yes",
                        "--quiet",
                        "--no-deps",
                        "--prefix=" + prefix,
                        "--channel=conda-forge",
                        "terraform-provider-" + name + "=" + version)
                .within(FETCHED_WITHIN);
        Path folder = prefix.resolve("plugins/registry.terraform.io/hashicorp")
                .resolve(name)
                .resolve(version)
                .resolve(ProviderPackage.platform());
        boolean there = (Files.exists(done) && Files.isDirectory(folder))
                || new Progress(System.err, cache)
                        .step(
                                "fetching the provider " + name + " " + version,
                                () -> fetch.attempt().ok());
        return there ? Optional.of(new ProviderPackage(folder)) : Optional.empty();
    }
}

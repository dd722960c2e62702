package dev.holdpoint.devtools.registry;

import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Path;

/** A provider that conda-forge builds. */
public record CondaProvider(String namespace, String type, String version) {
    /** 28 MB. */
    public static final CondaProvider RANDOM = new CondaProvider("random", "3.9.0");

    /** 1.3 GB. */
    public static final CondaProvider AWS = new CondaProvider("aws", "6.46.0");

    /** 16 MB. */
    public static final CondaProvider POSTGRESQL = new CondaProvider("cyrilgdn", "postgresql", "1.26.0");

    /** One of the {@code hashicorp} namespace. */
    public CondaProvider(String type, String version) {
        this("hashicorp", type, version);
    }

    public String source() {
        return namespace + "/" + type;
    }

    /** Installs it into the cache unless it is there, and returns the folder with its program. */
    public Path install(Cache cache, Progress progress) {
        return Conda.find()
                .orElseThrow(() -> new ClusterTrouble(
                        "the provider " + source() + " comes from conda-forge, and no conda client is in use",
                        "Put micromamba, mamba or conda on the PATH and leave HOLDPOINT_TOOLS unset."))
                .install("terraform-provider-" + type, version, cache, progress)
                // conda-forge files every provider under this namespace.
                .resolve("plugins/registry.terraform.io/hashicorp")
                .resolve(type)
                .resolve(version)
                .resolve(ProviderPackage.platform());
    }
}

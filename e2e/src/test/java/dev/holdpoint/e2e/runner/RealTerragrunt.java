package dev.holdpoint.e2e.runner;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.TerragruntSpec;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Path;
import java.util.Optional;

/** Terragrunt from conda-forge. Only the tests of units install it. */
public final class RealTerragrunt {
    /** {@code -Dholdpoint.terragrunt=VERSION} tests another release. */
    private static final String VERSION = System.getProperty("holdpoint.terragrunt", "1.0.6");

    private RealTerragrunt() {}

    /** Skips the test on a machine without a conda client. */
    public static Path binary() {
        Optional<Conda> conda = Conda.find(System.getenv());
        assumeTrue(conda.isPresent(), "Terragrunt comes from conda-forge, which needs micromamba, mamba or conda");
        Cache cache = Cache.ofThisMachine();
        return conda.get()
                .install("terragrunt", VERSION, cache, new Progress(System.out, cache))
                .resolve("bin/terragrunt");
    }

    /** Makes a stack a unit with capabilities. */
    public static void use(StackSpec stack) {
        binary();
        stack.terragrunt = new TerragruntSpec();
        stack.terragrunt.version = VERSION;
        stack.capabilities = new CapabilitiesSpec();
    }
}

package dev.holdpoint.e2e.runner;

import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code hashicorp/time}: a real provider for machines that reach no registry of providers. */
final class TimeProvider {
    private TimeProvider() {}

    /** Lays it out in a mirror, as its release would be unpacked. */
    static ProviderPackage in(Path mirror) throws IOException {
        Cache cache = Cache.ofThisMachine();
        GoTools tools =
                new GoTools(Path.of(System.getProperty("holdpoint.root")), cache, new Progress(System.out, cache));
        String version = tools.providerTimeVersion();
        Path folder = Files.createDirectories(mirror.resolve("registry.terraform.io/hashicorp/time")
                .resolve(version)
                .resolve(ProviderPackage.platform()));
        Files.copy(tools.binary(GoTool.PROVIDER_TIME), folder.resolve("terraform-provider-time_v" + version + "_x5"));
        return new ProviderPackage(folder);
    }
}

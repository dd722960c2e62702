package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Permission;
import dev.holdpoint.api.PermitsSpec;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.ToolsSpec;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.devtools.registry.CondaProvider;
import dev.holdpoint.devtools.registry.LocalRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A downloaded Terraform and a tools image, on real pods. */
@AtThePlace
final class DownloadedEngineTest {
    private static final String VERSION = "1.15.5";
    private static final String FILE = "stacks/shop/greeting.tf";

    @Test
    void terraform_is_downloaded_and_its_provisioner_finds_a_tool(TestInstallation place, @TempDir Path folder)
            throws IOException {
        place.first();
        Cache cache = place.installed().cache();
        Progress progress = new Progress(System.err, cache);
        Path terraform = Conda.find(System.getenv())
                .orElseThrow()
                .install("terraform", VERSION, cache, progress)
                .resolve("bin/terraform");
        new LocalRegistry(cache, progress).withTerraform(VERSION, terraform);
        Path greet = Files.createDirectories(folder.resolve("tools/bin")).resolve("greet");
        Files.writeString(greet, "#!/bin/sh\necho hello $1\n");
        Files.setPosixFilePermissions(greet, PosixFilePermissions.fromString("rwxr-xr-x"));
        ToolsSpec tools = new ToolsSpec();
        tools.image = new Images(Path.of(System.getProperty("holdpoint.root")), cache, progress)
                .importTools(place.cluster(), folder.resolve("tools"), folder.resolve("tools.tar"));

        try (DownloadingStack stack = new DownloadingStack(place, CondaProvider.RANDOM, "~> 3.0")) {
            stack.sign(spec -> {
                spec.engine.name = EngineName.Terraform;
                spec.engine.version = VERSION;
                spec.providers = null;
                spec.providerDownloads.releaseMirror = spec.providerDownloads.registry;
                spec.tools = tools;
                spec.permits = new PermitsSpec();
                spec.permits.provisioners = Permission.Ask;
            });
            apply(place, Asks.create("greeting", FILE, """
                    resource "terraform_data" "greeting" {
                      provisioner "local-exec" {
                        command = "greet shop | grep -x 'hello shop'"
                      }
                    }
                    """, 1));
            assertThat(States.text(place)).contains("greeting", VERSION);
        }
        apply(place, Asks.deleted("no-greeting", FILE, Map.of(EffectName.Delete, 1)));
    }

    private static void apply(TestInstallation place, InfrastructureChange change) {
        String name = change.getMetadata().getName();
        place.ask(change);
        place.await(name, Phase.AwaitingApproval);
        place.approve(name);
        place.await(name, Phase.Applied);
        place.awaitCleanEnd(name);
    }
}

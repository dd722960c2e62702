package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.registry.CondaProvider;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The application of {@code examples/webapp}, and the programs that its owner applies it with.
 *
 * @param root the project's root
 */
public record ExampleWebapp(Path root, Cache cache, Progress progress) {
    public static final String TERRAFORM = "1.15.5";
    public static final String MODULE = "holdpoint-examples/network/aws";

    public Path files() {
        return root.resolve("examples/webapp");
    }

    /** Has a folder for each version of {@link #MODULE}. */
    public Path moduleVersions() {
        return root.resolve("examples/registry/network");
    }

    public Path terraform() {
        return Conda.find()
                .orElseThrow(() -> new ClusterTrouble(
                        "Terraform comes from conda-forge, and no conda client is in use",
                        "Put micromamba, mamba or conda on the PATH and leave HOLDPOINT_TOOLS unset."))
                .install("terraform", TERRAFORM, cache, progress)
                .resolve("bin/terraform");
    }

    public ProviderPackage provider() {
        return new ProviderPackage(CondaProvider.AWS.install(cache, progress));
    }

    /** The text of {@code terraform.tfvars}, with new secrets. */
    public String variables() {
        return Pattern.compile("CHANGE-ME")
                .matcher(TextFile.readIfThere(files().resolve("terraform.tfvars.example"))
                        .orElseThrow())
                .replaceAll(any -> UUID.randomUUID().toString());
    }

    /** A {@code .terraformrc} that takes the provider from this machine, and modules from the registry at this URL. */
    public String cliConfiguration(String registry) {
        return """
                disable_checkpoint = true
                provider_installation {
                  filesystem_mirror {
                    path = "%s"
                  }
                }
                host "registry.terraform.io" {
                  services = { "modules.v1" = "%s/v1/modules/" }
                }
                """.formatted(provider().mirror(), registry);
    }
}

package dev.holdpoint.cli.init;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.AdoptOptions;
import dev.holdpoint.settings.CrdSchema;
import dev.holdpoint.settings.edit.SettingsYaml;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The registries and mirrors that all new stacks download from. A component is null for the engine's default.
 *
 * @param caBundle PEM certificates of their private CA
 * @param releaseKeys the earlier stacks' keys for a release mirror
 * @param credentials the names of the earlier stacks' download tokens
 */
record DownloadSources(
        String providerMirror,
        String providerRegistry,
        String releaseMirror,
        String moduleRegistry,
        String caBundle,
        String releaseKeys,
        List<String> credentials) {
    /** The flags, over the values that all earlier stacks share. */
    static DownloadSources of(InitContext context, List<StackSpec> earlier) {
        InitOptions options = context.options();
        List<ProviderDownloads> providers = earlier.stream()
                .map(spec -> spec.providerDownloads)
                .filter(Objects::nonNull)
                .toList();
        List<ModuleDownloads> modules = earlier.stream()
                .map(spec -> spec.moduleDownloads)
                .filter(Objects::nonNull)
                .toList();
        DownloadSources sources = new DownloadSources(
                choose(options.providerMirror, providers, it -> it.mirror),
                choose(options.providerRegistry, providers, it -> it.registry),
                choose(options.releaseMirror, providers, it -> it.releaseMirror),
                choose(options.moduleRegistry, modules, it -> it.registry),
                choose(
                        options.providerCaFile == null ? null : context.certificates(options.providerCaFile),
                        providers,
                        it -> it.caBundle),
                choose(null, providers, it -> it.releaseKeys),
                choose(null, providers, it -> it.credentials));
        StackSpec sample = new StackSpec();
        sample.providerDownloads = new ProviderDownloads();
        sample.moduleDownloads = new ModuleDownloads();
        sample.capabilities = new CapabilitiesSpec();
        sources.applyTo(sample);
        CrdSchema.of("InfrastructureStack").problem(SettingsYaml.tree(sample)).ifPresent(problem -> {
            throw UserError.badInputLine(
                    "--module-registry, --release-mirror, --provider-mirror and --provider-registry take an https URL without a user or a query ("
                            + problem + ")");
        });
        return sources;
    }

    private static <T, V> V choose(V flag, List<T> earlier, Function<T, V> field) {
        List<V> values = earlier.stream().map(field).distinct().toList();
        return flag == null && values.size() == 1 ? values.getFirst() : flag;
    }

    void applyTo(StackSpec spec) {
        if (spec.providerDownloads != null) {
            spec.providerDownloads.mirror = providerMirror;
            spec.providerDownloads.registry = providerRegistry;
            spec.providerDownloads.releaseMirror = releaseMirror;
            spec.providerDownloads.caBundle = caBundle;
            spec.providerDownloads.releaseKeys = releaseKeys;
            spec.providerDownloads.credentials = credentials;
        }
        if (spec.moduleDownloads != null && moduleRegistry != null) {
            spec.moduleDownloads.registry = moduleRegistry;
            spec.moduleDownloads.caBundle = caBundle;
        }
    }

    /** Downloads a stack's modules from where the operator will. */
    AdoptOptions.OutsideModules modules() {
        AdoptOptions.OutsideModules downloads = AdoptOptions.downloads();
        return (own, spec) -> {
            applyTo(spec);
            return downloads.complete(own, spec);
        };
    }

    void print(InitContext context) {
        Stream.of(providerMirror, providerRegistry)
                .filter(Objects::nonNull)
                .forEach(url -> context.row("Providers", url));
        Stream.ofNullable(moduleRegistry).forEach(url -> context.row("Modules", url));
        Stream.ofNullable(releaseMirror).forEach(url -> context.row("Engines", url));
        if (caBundle != null) {
            context.row(
                    "Providers",
                    "trust a private CA, from "
                            + Objects.toString(context.options().providerCaFile, "the earlier stacks"));
        }
    }
}

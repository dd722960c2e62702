package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Override files change what other files say, and would beat our backend override. A stack with capabilities may have those that
 * only set versions.
 */
final class OverrideFiles implements ScanRule {
    @Override
    public void judge(Configuration all, Notes notes) {
        for (RepoPath path : all.loaded()) {
            String stem = ShadowedFiles.stem(path);
            if (isOverride(stem)
                    && !(all.policy().capabilities().enabled()
                            && !stem.startsWith("holdpoint")
                            && setsOnlyVersions(path, all))) {
                boolean generated = stem.startsWith("holdpoint_") && !stem.equals(BackendOverride.STEM);
                notes.refuse(
                        "scan-override-file",
                        Place.of(path),
                        stem.equals(BackendOverride.STEM)
                                ? "this name belongs to the operator's own backend override."
                                : generated
                                        ? "this name belongs to a file that Holdpoint generates."
                                        : "an override file changes what other files say without their showing it.",
                        generated ? "Remove it from Git." : "Edit the file that it overrides.");
            }
        }
    }

    static boolean isOverride(String stem) {
        return stem.equals("override") || stem.endsWith("_override");
    }

    private static boolean setsOnlyVersions(RepoPath path, Configuration all) {
        List<ConfigurationFile> module = all.sources().stream()
                .filter(file -> file.folder().equals(ConfigurationFile.folder(path)))
                .toList();
        boolean sameSources = module.stream()
                .flatMap(OverrideFiles::providers)
                .collect(Collectors.groupingBy(
                        Attribute::name,
                        Collectors.mapping(
                                line -> ProviderNames.source(line).map(ScanPolicy::source), Collectors.toSet())))
                .values()
                .stream()
                .allMatch(sources -> sources.size() == 1);
        return sameSources
                && module.stream()
                        .anyMatch(file -> file.path().equals(path)
                                && file.body().blocks().stream().allMatch(OverrideFiles::hasOnlyVersions));
    }

    private static boolean hasOnlyVersions(Block block) {
        return block.type().equals("terraform")
                && block.body().attributes().stream().allMatch(it -> it.name().equals("required_version"))
                && block.body().blocks().stream().allMatch(it -> it.type().equals("required_providers"));
    }

    /** The files of a module, which are sorted by name, without the versions that an override replaces. */
    static List<ConfigurationFile> apply(List<ConfigurationFile> files) {
        Map<Boolean, List<ConfigurationFile>> overrides = files.stream()
                .collect(Collectors.partitioningBy(
                        file -> file.path().segments().getLast().matches("(.*_)?override\\.(tf|tofu)(\\.json)?")));
        List<ConfigurationFile> merged = new ArrayList<>(overrides.get(false));
        for (ConfigurationFile override : overrides.get(true)) {
            Set<String> providers = providers(override).map(Attribute::name).collect(Collectors.toSet());
            Set<String> settings = override.body().blocks("terraform").stream()
                    .flatMap(it -> it.body().attributes().stream())
                    .map(Attribute::name)
                    .collect(Collectors.toSet());
            merged.replaceAll(file -> new ConfigurationFile(
                    file.path(),
                    file.body()
                            .mapBlocks(
                                    "terraform",
                                    terraform -> terraform
                                            .without(settings)
                                            .mapBlocks(
                                                    "required_providers", required -> required.without(providers)))));
            merged.add(override);
        }
        return merged;
    }

    private static Stream<Attribute> providers(ConfigurationFile file) {
        return file.body().blocks("terraform").stream()
                .flatMap(it -> it.body().blocks("required_providers").stream())
                .flatMap(it -> it.body().attributes().stream());
    }
}

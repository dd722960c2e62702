package dev.holdpoint.review.scan;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.Loading;
import dev.holdpoint.core.scan.SharedModules;
import dev.holdpoint.core.scan.TerragruntScan;
import dev.holdpoint.core.scan.TerragruntTree;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The scan of a Terragrunt unit under its stack's settings, and of the files that only its plan run can generate. */
public final class TerragruntStacks {

    /** How the address of an upstream that is a unit begins. */
    private static final String ADDRESS = "terragrunt ";

    private TerragruntStacks() {}

    static TerragruntTree.UnitSettings settings(StackSpec stack) {
        Map<String, String> upstreams = new HashMap<>();
        for (UpstreamSpec upstream : Objects.requireNonNullElse(stack.upstreams, List.<UpstreamSpec>of())) {
            if (upstream.address != null && upstream.address.startsWith(ADDRESS)) {
                upstreams.put(upstream.address.substring(ADDRESS.length()), upstream.stack);
            }
        }
        Set<String> secrets = Optional.ofNullable(stack.secrets).map(it -> it.planEnv).orElse(List.of()).stream()
                .map(it -> it.name)
                .collect(Collectors.toSet());
        return new TerragruntTree.UnitSettings(
                upstreams,
                secrets,
                Optional.ofNullable(stack.terragrunt).map(it -> it.env).orElse(List.of()).stream()
                        .collect(Collectors.toMap(it -> it.name, it -> it.value, (first, last) -> last)));
    }

    /** See {@link TerragruntScan#planned}. The tree also has the override for the roles that the generated files name. */
    public static TerragruntScan.Planned planned(Tree tree, Map<String, byte[]> written, StackSpec stack) {
        TerragruntScan.Planned planned = TerragruntScan.planned(tree, written, StaticScan.loading(stack));
        String root = StaticScan.loading(stack).root();
        String folder = root.isEmpty() ? "" : root + "/";
        List<String> generated = UnitManifest.of(tree, root).stream()
                .flatMap(unit -> unit.generate().stream())
                .filter(UnitManifest.Generate::computed)
                .map(UnitManifest.Generate::name)
                .toList();
        if (generated.isEmpty() || !AwsRoles.areListed(stack)) {
            return planned;
        }
        List<TreeEntry> entries = new ArrayList<>();
        AwsRoleOverride.ofGenerated(
                        StaticScan.moduleFiles(planned.tree(), stack).getOrDefault(folder, new TreeMap<>()), generated)
                .ifPresent(text ->
                        entries.add(new TreeEntry(folder + AwsRoleOverride.GENERATED, TreeEntry.REGULAR, text)));
        planned.tree()
                .files()
                .forEach((path, content) -> entries.add(new TreeEntry(path.text(), TreeEntry.REGULAR, content)));
        // A tree that grew past its limits lacks the file, so the plan file contradicts it.
        return Tree.read(entries) instanceof Tree.Reading.Sound(var whole)
                ? new TerragruntScan.Planned(whole, planned.refused())
                : planned;
    }

    /** See {@link TerragruntScan#problem}. */
    public static Optional<String> problem(UnitManifest.Generate file, byte[] content) {
        return TerragruntScan.problem(file, content, JsonConfiguration.AS_LOADED);
    }

    /** See {@link TerragruntScan#settable}. The tree's root is the root module. */
    public static Set<String> settable(Tree module, boolean openTofu) {
        return TerragruntScan.settable(
                module, new Loading("", openTofu, JsonConfiguration.AS_LOADED, SharedModules.none("")));
    }
}

package dev.holdpoint.cli.adopt;

import dev.holdpoint.core.scan.ConstantSources;
import dev.holdpoint.core.scan.VersionRange;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The facts about a folder's configuration that tell a root module from a called one.
 *
 * @param backend whether it has a {@code backend} or {@code cloud} block
 * @param partialBackend whether that block lacks a part of the state's address
 * @param provider whether it has a {@code provider} block
 * @param empty whether it only declares variables, locals and engine settings
 * @param calls the folders of the repository that it calls as modules
 * @param variables all that it declares
 * @param required those without a default
 * @param pin its {@code required_version}, if that is one release
 */
record ModuleSummary(
        boolean backend,
        boolean partialBackend,
        boolean provider,
        boolean empty,
        Set<String> calls,
        Set<String> variables,
        Set<String> required,
        Optional<String> pin) {
    private static final Set<String> DECLARATIONS = Set.of("variable", "locals", "terraform");

    static ModuleSummary of(RepositoryIndex index, String folder, List<String> files) {
        List<Body> parsed =
                files.stream().flatMap(file -> index.body(file).stream()).toList();
        Body body = Blocks.merged(parsed);
        Set<String> calls = ConstantSources.withDefaults(parsed).resolve(body).blocks("module").stream()
                .flatMap(call -> Blocks.literal(call, "source").stream())
                .filter(source -> source.startsWith("./") || source.startsWith("../"))
                .flatMap(source -> RepoPaths.resolve(folder, source).stream())
                .collect(Collectors.toSet());
        return new ModuleSummary(
                Blocks.backend(body).isPresent(),
                Blocks.backend(body).filter(StateNeeds::isPartial).isPresent(),
                !body.blocks("provider").isEmpty(),
                parsed.size() == files.size()
                        && body.blocks().stream().allMatch(block -> DECLARATIONS.contains(block.type())),
                calls,
                variables(body, variable -> true),
                variables(body, variable -> Blocks.value(variable, "default").isEmpty()),
                body.blocks("terraform").stream()
                        .flatMap(it -> Blocks.literal(it, "required_version").stream())
                        .map(it -> it.replaceFirst("^ *=", "").strip())
                        .filter(VersionRange::isExact)
                        .findFirst());
    }

    private static Set<String> variables(Body body, Predicate<Block> which) {
        return body.blocks("variable").stream()
                .filter(which)
                .map(variable -> variable.label(0))
                .collect(Collectors.toSet());
    }
}

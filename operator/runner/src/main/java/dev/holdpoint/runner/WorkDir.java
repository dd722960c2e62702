package dev.holdpoint.runner;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.plan.ProviderLock;
import dev.holdpoint.core.plan.ProviderLock.Reading.Sound;
import dev.holdpoint.core.scan.SharedModules;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.ports.state.UpstreamStates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Writes a run's files before any container runs code from the change. The tree is written from its bytes, never by a
 * checkout. Holdpoint's own files follow and take precedence: the backend override, the dependency lock and the CLI
 * configuration.
 */
final class WorkDir {
    /** The engines' dependency lock; the stack's own, whatever the tree holds. */
    static final String LOCK = ".terraform.lock.hcl";

    static final String OVERRIDE = RunPaths.OVERRIDE_STEM + ".tf";

    private static final Pattern STACK_NAME = Pattern.compile("[a-z0-9][-a-z0-9.]{0,62}");

    private final RunPaths paths;
    private final Engine engine;

    WorkDir(RunPaths paths, Engine engine) {
        this.paths = paths;
        this.engine = engine;
    }

    /** The folder that the engine works in; the same absolute one in plan and apply. */
    static Path stack(RunPaths paths, String stackPath) {
        return stackPath.isEmpty() ? paths.tree() : paths.tree().resolve(stackPath);
    }

    /** The folder that rendering works in: it must see the plan file alone. */
    static Path rendering(RunPaths paths) {
        return paths.work().resolve("render");
    }

    /** Lays everything out; says why it cannot be done, or nothing. */
    Optional<String> prepare(RunKind kind, Assignment assignment) throws IOException {
        clear(paths.work());
        for (Path folder :
                List.of(paths.tree(), paths.data(), paths.scratch(), paths.run(), rendering(paths), Mirror.of(paths))) {
            Files.createDirectories(folder);
        }
        Files.writeString(cliConfig(paths), engine.cliConfig(Mirror.of(paths)));
        if (ProviderLock.read(assignment.lockFile()) instanceof ProviderLock.Reading.Unreadable(var why)) {
            return Optional.of(why);
        }
        Map<String, String> secretVariables = secrets(assignment).variables();
        if (!secretVariables.isEmpty()) {
            Files.write(secretFile(paths), engine.variableFile(assignment, secretVariables));
        }
        for (Map.Entry<String, String> upstream : upstreams(assignment).states().entrySet()) {
            if (!STACK_NAME.matcher(upstream.getKey()).matches()) {
                return Optional.of("an upstream's name is not the name of a stack");
            }
            Path file = upstreamState(paths, upstream.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, upstream.getValue());
        }
        return switch (kind) {
            case PLAN -> tree(assignment);
            case RENDER -> plan(assignment);
            case APPLY -> tree(assignment).or(() -> plan(assignment));
        };
    }

    /** The secrets of a run. An apply uses the variables that its plan was made with, even if a Secret has changed since. */
    static SecretValues secrets(Assignment assignment) {
        SecretValues given = assignment.inputs().secrets();
        return assignment
                .plan()
                .flatMap(PlanBundle::read)
                .map(bundle -> new SecretValues(bundle.secrets().variables(), given.environment()))
                .orElse(given);
    }

    /** The outputs of other stacks. An apply uses those that its plan was made with, for data sources that it reads late. */
    static UpstreamStates upstreams(Assignment assignment) {
        return assignment
                .plan()
                .flatMap(PlanBundle::read)
                .map(PlanBundle::upstreams)
                .orElse(assignment.inputs().upstreams());
    }

    /** The state with an upstream's outputs; below the engine's home folder, where {@code pathexpand} finds it. */
    static Path upstreamState(RunPaths paths, String stack) {
        return paths.scratch().resolve(UpstreamStates.file(stack));
    }

    /** The engine's options for the files that {@link #prepare} laid out. */
    Engine.Options options(Assignment assignment) {
        return engine.options(assignment, Optional.of(secretFile(paths)).filter(Files::exists));
    }

    /** Outside the tree, which a configuration may read and archive. */
    private static Path secretFile(RunPaths paths) {
        return paths.run().resolve("secrets.tfvars.json");
    }

    static Path cliConfig(RunPaths paths) {
        return paths.run().resolve("cli.tfrc");
    }

    private Optional<String> tree(Assignment assignment) throws IOException {
        List<TreeEntry> entries = new ArrayList<>();
        assignment.files().forEach((path, content) -> entries.add(new TreeEntry(path, TreeEntry.REGULAR, content)));
        return switch (Tree.read(entries)) {
            case Tree.Reading.Refused refused ->
                Optional.of("the change's files cannot be written: "
                        + refused.findings().get(0).rule());
            case Tree.Reading.Sound sound -> {
                boolean same = sound.tree().digest().hex().equals(assignment.manifest());
                yield same
                        ? write(sound.tree(), assignment)
                        : Optional.of("the change's files do not match their digest");
            }
        };
    }

    /** The engines' own tests: no run executes any, and {@code init} would fetch the modules that they name. */
    private static final Pattern TESTS = Pattern.compile("\\.(tf|tofu)test\\.(hcl|json)$");

    private Optional<String> write(Tree tree, Assignment assignment) throws IOException {
        String folder = assignment.stackPath();
        Path stack = stack(paths, folder);
        for (Map.Entry<RepoPath, byte[]> file : tree.files().entrySet()) {
            String path = file.getKey().text();
            String name = path.substring(path.lastIndexOf('/') + 1);
            if (name.startsWith(RunPaths.OVERRIDE_STEM + ".")) {
                return Optional.of("the repository contains a file named " + RunPaths.OVERRIDE_STEM
                        + ".*, which is reserved; rename it");
            }
            if (TESTS.matcher(name).find()) {
                continue;
            }
            boolean theirLock = path.equals(folder.isEmpty() ? LOCK : folder + "/" + LOCK);
            if (!theirLock) {
                Path target = paths.tree().resolve(path);
                Files.createDirectories(target.getParent());
                Files.write(target, file.getValue(), StandardOpenOption.CREATE_NEW);
            }
        }
        if (!Files.isDirectory(stack)) {
            return Optional.of("the stack's `path` does not exist in the repository");
        }
        Files.writeString(stack.resolve(OVERRIDE), engine.backendOverride());
        if (!assignment.lockFile().isEmpty()) {
            Files.writeString(stack.resolve(LOCK), assignment.lockFile());
        }
        // No tree has this file but where the operator laid shared modules into it.
        Path modules = stack.resolve(SharedModules.LIST);
        if (Files.exists(modules)) {
            Files.copy(
                    modules,
                    Files.createDirectories(paths.data().resolve("modules")).resolve(modules.getFileName()));
        }
        return Optional.empty();
    }

    private Optional<String> plan(Assignment assignment) {
        if (assignment.plan().isEmpty()) {
            return Optional.of("there is no plan file to work on");
        }
        Optional<PlanBundle> bundle = PlanBundle.read(assignment.plan().get());
        if (bundle.isEmpty()) {
            return Optional.of("the stored plan is damaged");
        }
        try {
            Files.write(paths.plan(), bundle.get().planFile(), StandardOpenOption.CREATE_NEW);
            for (Map.Entry<String, byte[]> file : bundle.get().files().entrySet()) {
                Optional<String> problem =
                        PlanBundle.problem(file.getKey(), assignment.files().containsKey(file.getKey()));
                if (problem.isPresent()) {
                    return Optional.of("a file that the plan wrote is refused because " + problem.get());
                }
                Path target = paths.tree().resolve(file.getKey());
                Files.createDirectories(target.getParent());
                Files.write(target, file.getValue());
            }
            if (ProviderLock.read(assignment.lockFile()) instanceof Sound(var lock)
                    && !lock.entries().isEmpty()) {
                Files.writeString(rendering(paths).resolve("main.tf"), engine.requirements(lock));
                Files.writeString(rendering(paths).resolve(LOCK), assignment.lockFile());
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "the plan file cannot be written: " + e.getClass().getSimpleName());
        }
    }

    /** Empties a folder; links are removed, not followed. */
    static void clear(Path folder) throws IOException {
        Files.createDirectories(folder);
        List<Path> all;
        try (var walk = Files.walk(folder)) {
            all = new ArrayList<>(walk.toList());
        }
        all.remove(folder);
        java.util.Collections.reverse(all);
        for (Path path : all) {
            Files.delete(path);
        }
    }
}

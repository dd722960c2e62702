package dev.holdpoint.runner;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.TerragruntScan;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.review.scan.AwsRoleOverride;
import dev.holdpoint.review.scan.AwsRoles;
import dev.holdpoint.review.scan.TerragruntFailure;
import dev.holdpoint.review.scan.TerragruntRendering;
import dev.holdpoint.review.scan.TerragruntStacks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Terragrunt's part of a run: it renders the unit before a plan, and runs the unit's hooks. A stack that is no unit has none. */
final class TerragruntRun {

    private static final int MAX_RENDERED = 16 << 20;
    private static final int MAX_ERRORS = 2000;

    /** Linux limits one argument to 128 KiB, as it does the environment variable by which Terragrunt passes an input. */
    private static final int MAX_INPUT = 127 << 10;

    private static final String UNRENDERED = "Terragrunt cannot render the unit";
    private static final Pattern TOLERATED =
            Pattern.compile("Error: Unsupported attribute|Failed to decode inputs|fallback to mock outputs");
    private static final Pattern ENGINE_FILE = Pattern.compile(".*\\.(tf|tofu|tfvars)(\\.json)?");

    /** Waits for a process. The result is empty if it was killed at the time limit. */
    interface Waiter {
        OptionalInt exitCode(Process process) throws InterruptedException;
    }

    private final RunPaths paths;
    private final String stackPath;
    private final Path folder;
    private final Optional<UnitManifest> unit;
    private final Map<String, String> environment;
    private final Waiter waiter;

    /** @param environment the engine's; Terragrunt and hooks get it without the engine's own settings and its state password */
    TerragruntRun(RunPaths paths, String stackPath, Map<String, String> environment, Waiter waiter) {
        this.paths = paths;
        this.stackPath = stackPath;
        this.folder = WorkDir.stack(paths, stackPath);
        this.unit = UnitManifest.read(name -> read(folder.resolve(name)));
        this.environment = new HashMap<>(environment);
        this.environment.keySet().removeIf(name -> name.matches("TF_(HTTP_.*|DATA_DIR)|TG_.*|TERRAGRUNT_.*"));
        unit.ifPresent(it -> it.rendering().environment().forEach(this.environment::putIfAbsent));
        this.waiter = waiter;
    }

    private static Optional<byte[]> read(Path file) {
        try {
            return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Renders the unit, scans and writes the files that it generates, and returns the options with its inputs. */
    Engine.Options render(Engine.Options options) throws IOException, InterruptedException, TerragruntFailure {
        if (unit.isEmpty()) {
            return options;
        }
        Set<String> settable = settable();
        requireAccountOfRole(unit.get());
        TerragruntRendering rendering = rendering(unit.get());
        for (UnitManifest.Generate file : unit.get().generate()) {
            Optional<String> scanned =
                    file.computed() ? Optional.empty() : Optional.of(Files.readString(folder.resolve(file.name())));
            // The workspace's name may have been filled in since the scan evaluated the file.
            String contents =
                    rendering.generated(file, scanned.filter(it -> !rendering.names(file, "terraform.workspace")));
            if (file.computed()) {
                write(file, contents.getBytes(StandardCharsets.UTF_8));
            }
        }
        Optional<byte[]> roles = AwsRoleOverride.ofGenerated(
                engineFiles(),
                computed().stream().map(UnitManifest.Generate::name).toList());
        if (roles.isPresent()) {
            Files.write(folder.resolve(AwsRoleOverride.GENERATED), roles.get());
        }
        Map<String, String> variables = rendering.variables(unit.get().inputs(), settable);
        for (Map.Entry<String, String> one : variables.entrySet()) {
            if (one.getValue().getBytes(StandardCharsets.UTF_8).length > MAX_INPUT
                    || one.getValue().contains("\0")) {
                throw new TerragruntFailure(
                        "The input \"" + one.getKey() + "\" is larger than 127 KiB, or has a NUL character",
                        "Pass the path of a file instead, and read it in the module.");
            }
        }
        List<String> inputs = arguments(variables);
        return new Engine.Options(joined(inputs, options.init()), joined(inputs, options.plan()), options.apply());
    }

    /** The options of an apply. Its plan has the inputs, but OpenTofu's {@code init} evaluates some variables too. */
    Engine.Options forApply(Engine.Options options) throws IOException {
        if (unit.isEmpty()) {
            return options;
        }
        Set<String> settable = settable();
        Map<String, String> known = new TreeMap<>();
        unit.get().inputs().known().forEach((name, value) -> known.put(name, value.variable()));
        known.keySet().retainAll(settable);
        for (UnitManifest.Generate file : computed()) {
            Files.copy(folder.resolve(TerragruntScan.stored(file)), folder.resolve(file.name()));
        }
        return new Engine.Options(joined(arguments(known), options.init()), options.plan(), options.apply());
    }

    /** After a plan: only the stored copies of the generated files go with it. */
    void removeGenerated() throws IOException {
        Files.deleteIfExists(folder.resolve(AwsRoleOverride.GENERATED));
        for (UnitManifest.Generate file : computed()) {
            Files.deleteIfExists(folder.resolve(file.name()));
        }
    }

    private List<UnitManifest.Generate> computed() {
        return unit.stream()
                .flatMap(it -> it.generate().stream())
                .filter(UnitManifest.Generate::computed)
                .toList();
    }

    private void write(UnitManifest.Generate file, byte[] content) throws IOException, TerragruntFailure {
        Optional<String> problem = TerragruntStacks.problem(file, content);
        if (problem.isPresent()) {
            throw new TerragruntFailure(
                    "The generated file \"" + file.name() + "\" is refused",
                    "Only a run can compute its contents, and " + problem.get()
                            + ". Write the contents out in the generate block, or move them to the module.");
        }
        Path stored = folder.resolve(TerragruntScan.stored(file));
        Files.createDirectories(stored.getParent());
        Files.write(stored, content);
        Files.write(folder.resolve(file.name()), content);
    }

    /** Inputs are passed as arguments: programs of the module would inherit {@code TF_VAR_} variables unseen by the scan. */
    private static List<String> arguments(Map<String, String> variables) {
        return variables.entrySet().stream()
                .map(it -> "-var=" + it.getKey() + "=" + it.getValue())
                .toList();
    }

    /** The last value wins, so the stack's own variables and files rank above the inputs. */
    private static List<String> joined(List<String> inputs, List<String> stack) {
        return Stream.concat(inputs.stream(), stack.stream()).toList();
    }

    /** In another account, the plan would find nothing and create everything again. */
    private void requireAccountOfRole(UnitManifest manifest) throws TerragruntFailure {
        Optional<String> own = Optional.ofNullable(environment.get("AWS_ROLE_ARN"))
                .filter(AwsRoles::isArn)
                .map(AwsRoles::account);
        Optional<String> role = manifest.rendering().role();
        if (role.isPresent() && !role.map(AwsRoles::account).equals(own)) {
            throw new TerragruntFailure(
                    "The stack has no role in the account of the iam_role " + role.get(),
                    "The stack's own roles take the place of iam_role, and its plan role is "
                            + own.map(it -> "in account " + it).orElse("not set")
                            + ". Correct the unit, or ask a platform engineer to set AWS_ROLE_ARN in the stack's `cloud`.");
        }
    }

    /** The files in the unit's folder that an engine may load, by name. */
    private Map<String, byte[]> engineFiles() throws IOException {
        Map<String, byte[]> all = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                folder, it -> ENGINE_FILE.matcher(it.toString()).matches())) {
            for (Path file : files) {
                read(file).ifPresent(content -> all.put(file.getFileName().toString(), content));
            }
        }
        return all;
    }

    private Set<String> settable() throws IOException {
        List<TreeEntry> entries = new ArrayList<>();
        engineFiles().forEach((name, content) -> entries.add(new TreeEntry(name, TreeEntry.REGULAR, content)));
        return switch (Tree.read(entries)) {
            case Tree.Reading.Sound(var module) ->
                TerragruntStacks.settable(module, unit.orElseThrow().openTofu());
            case Tree.Reading.Refused refused -> throw new IOException("the root module cannot be read again");
        };
    }

    private TerragruntRendering rendering(UnitManifest manifest)
            throws IOException, InterruptedException, TerragruntFailure {
        for (String stack : manifest.dependencies().values()) {
            // Terragrunt would render mock_outputs, and the plan that people approve is the one that is applied.
            if (!stack.isEmpty() && !hasOutputs(stack)) {
                throw new TerragruntFailure(
                        "The stack \"" + stack + "\" has no outputs yet",
                        "Apply or import that stack first; mock_outputs are never planned. If the unit needs none of its outputs, set skip_outputs = true.");
            }
        }
        for (String name : manifest.rendering().unset()) {
            if (environment.containsKey(name)) {
                throw new TerragruntFailure(
                        "The environment variable \"" + name + "\" is set in this run",
                        "The scan used the default of get_env to find the unit's files, so nothing was planned. Write the value in the unit, or remove the variable from the stack.");
            }
        }
        for (Map.Entry<String, String> signed :
                manifest.rendering().environment().entrySet()) {
            if (!signed.getValue().equals(environment.get(signed.getKey()))) {
                throw new TerragruntFailure(
                        "The environment variable \"" + signed.getKey() + "\" has two values in this run",
                        "The scan used the one in `terragrunt.env`, so nothing was planned. Remove it there, or from the stack's `cloud` or `secrets`.");
            }
        }
        TerragruntFolder copy = new TerragruntFolder(paths);
        copy.lay(manifest);
        Map<String, String> own = new HashMap<>(environment);
        own.merge("PATH", copy.programs().toString(), (path, first) -> first + ":" + path);
        own.put("HOLDPOINT_REPOSITORY", copy.root().toString());
        Path output = EngineFiles.output(paths, "terragrunt");
        run(
                UNRENDERED,
                new EngineProcess(paths.terragrunt(), copy.root().resolve(stackPath), own),
                List.of(
                        "render",
                        "--json",
                        "--non-interactive",
                        "--no-color",
                        "--log-level=warn",
                        "--log-format=bare",
                        "--tf-path=" + paths.engine(),
                        "--write",
                        "--out=" + output + ".json"),
                output);
        // Unlike other commands, render exits 0 after these errors, with "" or a mock in place of the value.
        try (Stream<String> lines = Files.lines(EngineProcess.errors(output), StandardCharsets.ISO_8859_1)) {
            if (lines.anyMatch(TOLERATED.asPredicate())) {
                throw new TerragruntFailure(UNRENDERED, errors(EngineProcess.errors(output)));
            }
        }
        Path json = Path.of(output + ".json");
        if (Files.size(json) > MAX_RENDERED) {
            throw new TerragruntFailure(
                    "The rendered unit is larger than 16 MiB", "Read large files in the module instead.");
        }
        return new TerragruntRendering(Files.readString(json)
                .replace(copy.root().toString(), paths.tree().toString()));
    }

    private boolean hasOutputs(String stack) throws IOException {
        Path state = WorkDir.upstreamState(paths, stack);
        return Files.exists(state) && TerragruntRendering.hasOutputs(Files.readAllBytes(state));
    }

    /** @param when such as {@code before plan} */
    void hooks(String when) throws IOException, InterruptedException, TerragruntFailure {
        int number = 0;
        for (UnitManifest.Hook hook : unit.map(UnitManifest::hooks).orElse(List.of())) {
            if (hook.when().equals(when)) {
                Path in = Files.createDirectories(paths.tree().resolve(hook.folder()));
                // env looks the program up in the run's PATH.
                run(
                        "The hook \"" + hook.label() + "\" failed " + when,
                        new EngineProcess(Path.of("/usr/bin/env"), in, environment),
                        hook.execute().stream()
                                .map(word -> word.replace(
                                        UnitValue.ROOT, paths.tree().toString()))
                                .toList(),
                        EngineOutput.hook(paths, when, ++number));
            }
        }
    }

    private void run(String failure, EngineProcess process, List<String> arguments, Path output)
            throws IOException, InterruptedException, TerragruntFailure {
        OptionalInt code = waiter.exitCode(process.start(arguments, output));
        if (code.isEmpty()) {
            throw new TerragruntFailure(failure, "It took longer than the stack's `limits.planSeconds`.");
        }
        if (code.getAsInt() != 0) {
            throw new TerragruntFailure(
                    failure, "Exit code " + code.getAsInt() + ". " + errors(EngineProcess.errors(output)));
        }
    }

    /** Whole lines only, so that no secret is cut before it is masked. Source excerpts and their values are left out. */
    private String errors(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(MAX_ERRORS), StandardCharsets.UTF_8);
            return (in.read() < 0 ? text : text.substring(0, text.lastIndexOf('\n') + 1))
                    .replaceAll("(?m)^(ERRO|WARN)\\S* ?", "")
                    .replaceAll("(?m)^( +\\d+: | *(with )?\\S+ (as|set to) ).*$", "")
                    .replace(new TerragruntFolder(paths).root() + "/", "");
        }
    }
}

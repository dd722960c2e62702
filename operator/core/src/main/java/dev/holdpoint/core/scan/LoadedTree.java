package dev.holdpoint.core.scan;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.hcl.Unreadable;
import dev.holdpoint.core.scan.terragrunt.UnitManifest;
import dev.holdpoint.core.text.Frozen;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The configuration that one engine loads from a tree, and the values that files give to its variables. */
final class LoadedTree {
    private final Tree tree;
    private final Loading how;
    private final SortedMap<String, ModuleCall> calls = new TreeMap<>();
    private final Map<String, Expr> given = new TreeMap<>();
    private final Map<RepoPath, Body> read = new HashMap<>();
    private final Map<RepoPath, Sha256> digests = new HashMap<>();
    private final Map<String, Body> folders = new HashMap<>();

    private Optional<Sha256> assets = Optional.empty();
    private final Optional<UnitManifest> unit;

    /** The variables whose values only Terragrunt can compute. */
    private final Set<String> computedInputs = new HashSet<>();

    private final Set<String> settable = new TreeSet<>();
    private final Definitions definitions = new Definitions(this);
    private boolean whole = true;
    private Optional<Sha256> everything = Optional.empty();

    /** @param tree one that the static scan did not refuse; of another one, what cannot be read is missing */
    LoadedTree(Tree tree, Loading how) {
        this.tree = tree;
        this.how = how;
        this.unit = UnitManifest.of(tree, how.root());
        // A caller sorts before what it calls.
        EngineSnapshot.of(tree, how).modules().forEach(this::call);
        // What people took off the stack's list is not here to be compared with.
        whole &= !how.modules().isOpen()
                || how.capabilities().offline()
                || calls().stream().allMatch(this::hasAllThatItCalls);
        variableFiles()
                .forEach(path -> body(path, true).attributes().forEach(one -> given.put(one.name(), one.value())));
        how.variables()
                .values()
                .forEach((name, value) -> VariableSources.parse(
                                value, calls.get("").written("variable", name, "type"))
                        .ifPresentOrElse(parsed -> given.put(name, parsed), () -> whole = false));
        calls.get("").body().blocks("variable").stream()
                .map(variable -> variable.label(0))
                .filter(name -> !given.containsKey(name))
                .forEach(settable::add);
        unit.ifPresent(it -> settable.forEach(name -> input(name, it.inputs())));
    }

    /** Terragrunt's inputs rank below every other value but a variable's default. */
    private void input(String name, UnitManifest.UnitInputs inputs) {
        ModuleCall root = calls.get("");
        if (inputs.known().containsKey(name)) {
            VariableSources.parse(inputs.known().get(name).variable(), root.written("variable", name, "type"))
                    .ifPresentOrElse(parsed -> given.put(name, parsed), () -> whole = false);
        }
        inputs.digest(name).ifPresent(digest -> {
            // The input may turn out to be null or absent, and then the default applies.
            given.put(
                    name,
                    new Expr.Call(
                            1,
                            "terragrunt_" + digest,
                            root.written("variable", name, "default").stream().toList(),
                            false));
            computedInputs.add(name);
        });
    }

    SensitiveLiterals.JsonForm formats() {
        return how.json();
    }

    Definitions definitions() {
        return definitions;
    }

    CapabilitySettings capabilities() {
        return how.capabilities();
    }

    /** Empty unless the stack is a Terragrunt unit. */
    Optional<UnitManifest> unit() {
        return unit;
    }

    /** Whether only Terragrunt can compute the value of this variable of the root module. */
    boolean isComputedInput(String name) {
        return computedInputs.contains(name);
    }

    /** The variables of the root module that neither a file nor the stack's plain variables set. */
    Set<String> settable() {
        return Frozen.set(settable);
    }

    private void call(String key, ConfigurationSnapshot.Module module) {
        int dot = key.lastIndexOf('.');
        Optional<ModuleCall> caller =
                key.isEmpty() ? Optional.empty() : Optional.ofNullable(calls.get(key.substring(0, Math.max(dot, 0))));
        String path = key.isEmpty() ? "" : "module." + key.replace(".", ".module.") + ".";
        Body body = folders.computeIfAbsent(module.folder(), folder -> files(module));
        calls.put(key, new ModuleCall(path, module.folder(), body, caller, key.substring(dot + 1)));
    }

    private boolean hasAllThatItCalls(ModuleCall from) {
        return from.body().blocks("module").stream()
                .allMatch(block -> called(from, block.label(0)).isPresent());
    }

    private Body files(ConfigurationSnapshot.Module module) {
        List<Attribute> attributes = new ArrayList<>();
        List<Block> blocks = new ArrayList<>();
        List<ConfigurationFile> files = module.files().keySet().stream()
                .map(name -> new RepoPath(module.folder().isEmpty() ? name : module.folder() + "/" + name))
                .map(path -> new ConfigurationFile(path, body(path, false)))
                .toList();
        for (ConfigurationFile file : how.capabilities().enabled()
                ? OverrideFiles.apply(ConstantSources.resolve(
                        files, RootVariables.in(module.folder(), how.root(), tree::files, how.variables(), how.json())))
                : files) {
            Body body = file.body();
            read.put(file.path(), body);
            attributes.addAll(body.attributes());
            blocks.addAll(body.blocks());
        }
        return new Body(attributes, blocks);
    }

    /** Whether everything that the engine loads could be read. */
    boolean isWhole() {
        return whole;
    }

    /** In the order in which engines load them; the last one decides. */
    private List<RepoPath> variableFiles() {
        List<RepoPath> files = new ArrayList<>(tree.files().keySet().stream()
                .filter(path -> ConfigurationFile.folder(path).equals(how.root())
                        && isAutomatic(path.segments().getLast()))
                .sorted(Comparator.comparing(path -> path.segments().getLast().contains(".auto.")))
                .toList());
        how.variables().paths(how.root()).stream()
                .filter(path -> tree.files().containsKey(path))
                .forEach(files::add);
        return files;
    }

    /** Whether the engines load a variable file without being told to, by its path from the root module. */
    static boolean isAutomatic(String name) {
        return !name.contains("/")
                && (name.equals("terraform.tfvars")
                        || name.equals("terraform.tfvars.json")
                        || name.endsWith(".auto.tfvars")
                        || name.endsWith(".auto.tfvars.json"));
    }

    /** What the stack's settings pass to the root module. */
    VariableSources variables() {
        VariableSources stack = how.variables();
        if (unit.isEmpty()) {
            return stack;
        }
        Set<String> secrets = new HashSet<>(stack.secrets());
        computedInputs.stream().filter(unit.get().inputs()::isSecret).forEach(secrets::add);
        return new VariableSources(
                stack.files(), stack.values(), secrets, stack.secretEnvironment(), stack.workspace());
    }

    private Body body(RepoPath path, boolean variables) {
        return read.computeIfAbsent(
                path,
                file -> parsed(file, variables).orElseGet(() -> {
                    whole = false;
                    return new Body(List.of(), List.of());
                }));
    }

    private Optional<Body> parsed(RepoPath path, boolean variables) {
        if (!(SourceText.of(tree.files().get(path)) instanceof SourceText.Plain(var text))) {
            return Optional.empty();
        }
        HclReading reading = !path.text().endsWith(".json")
                ? HclReader.read(text)
                : variables ? how.json().variables(text) : how.json().configuration(text);
        return reading instanceof HclReading.Read(var body) ? Optional.of(body) : Optional.empty();
    }

    /** Every file that the engine reads as configuration or as values of variables. */
    Set<RepoPath> files() {
        return Frozen.set(read.keySet());
    }

    /** All module calls, callers first. */
    List<ModuleCall> calls() {
        return List.copyOf(calls.values());
    }

    /** The call at which addresses begin so. */
    Optional<ModuleCall> call(String path) {
        return calls.values().stream().filter(one -> one.path().equals(path)).findFirst();
    }

    /** What a module calls by this name. */
    Optional<ModuleCall> called(ModuleCall from, String name) {
        return call(from.path() + "module." + name + ".");
    }

    /** What is written for a variable of the root module: in the stack, in files, else as its default. Empty for a secret. */
    Optional<Expr> given(String name) {
        return Optional.ofNullable(given.get(name))
                .or(() -> calls.get("").written("variable", name, "default"))
                .filter(value -> !how.variables().secrets().contains(name));
    }

    /** What a variable of the root module comes to; empty where only its type and the engine know. */
    Optional<Expr> variable(String name) {
        ModuleCall root = calls.get("");
        boolean never = root.written("variable", name, "nullable")
                .filter(value -> is(value, "false"))
                .isPresent();
        return given(name)
                .flatMap(value ->
                        never && is(value, "null") ? root.written("variable", name, "default") : Optional.of(value));
    }

    private static boolean is(Expr value, String word) {
        return value instanceof Expr.Scalar scalar && scalar.text().equals(word);
    }

    /** The content of a file that an expression names. */
    Optional<Sha256> file(Expr path, ModuleCall from) {
        return TreeFile.of(path, how.root(), Optional.of(from.folder()))
                .filter(text -> RepoPath.problem(text).isEmpty())
                .map(text -> tree.files().get(new RepoPath(text)))
                .map(Sha256::of);
    }

    /** Changes with the files of a local Helm chart, whose templates are code. Empty for other blocks. */
    String chart(Block block, ModuleCall from) {
        return block.body()
                .attribute("chart")
                .filter(chart -> block.label(0).startsWith("helm_"))
                .map(chart -> TreeFile.of(chart.value(), how.root(), Optional.of(from.folder()))
                        .map(folder -> digest(file -> RepoPath.isWithin(file.text(), folder), true))
                        .orElseGet(this::assets)
                        .hex())
                .orElse("");
    }

    /** Whether a file calls file functions when it is rendered as a template. */
    boolean readsFiles(String template) {
        byte[] bytes = RepoPath.problem(template).isEmpty() ? tree.files().get(new RepoPath(template)) : null;
        try {
            return bytes != null
                    && !PathReference.in(HclReader.template(new String(bytes, StandardCharsets.UTF_8)))
                            .isEmpty();
        } catch (Unreadable e) {
            return true;
        }
    }

    /** The file of a top-level block, or of a data source in a check. */
    @SuppressWarnings("ReferenceEquality") // Two files may have equal blocks.
    RepoPath fileOf(Block block) {
        return read.entrySet().stream()
                .filter(file -> !ConfigurationFile.inside(file.getValue(), other -> other == block)
                        .isEmpty())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    /** Changes with any file that a program may run or read: all but configuration, variable files, lock files and Markdown. */
    Sha256 assets() {
        if (assets.isEmpty()) {
            assets = Optional.of(digest(this::isAsset, true));
        }
        return assets.get();
    }

    boolean isAsset(RepoPath file) {
        return !read.containsKey(file)
                && !ConfigurationFile.isConfiguration(file.text())
                && !ConfigurationScan.isVariables(file.text())
                && unit.filter(it -> it.inputFiles().contains(file.text())).isEmpty()
                && !file.text().endsWith(".md")
                && !file.text().endsWith(SharedModules.LIST)
                && !file.segments().getLast().equals(".terraform.lock.hcl");
    }

    /** The folder of the root module. */
    String root() {
        return how.root();
    }

    /** All files of the tree. */
    Map<RepoPath, byte[]> contents() {
        return tree.files();
    }

    /** Changes with any file of the tree. */
    Sha256 everything() {
        if (everything.isEmpty()) {
            everything = Optional.of(digest(file -> true, true));
        }
        return everything.get();
    }

    Sha256 digest(Predicate<RepoPath> files, boolean withContent) {
        StringBuilder all = new StringBuilder();
        tree.files().forEach((path, content) -> {
            if (files.test(path)) {
                all.append(path.text())
                        .append('\0')
                        .append(
                                withContent
                                        ? digests.computeIfAbsent(path, any -> Sha256.of(content))
                                                .hex()
                                        : "")
                        .append('\n');
            }
        });
        return Sha256.of(all.toString().getBytes(StandardCharsets.UTF_8));
    }
}

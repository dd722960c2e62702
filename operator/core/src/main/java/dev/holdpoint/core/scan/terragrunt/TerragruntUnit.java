package dev.holdpoint.core.scan.terragrunt;

import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.RepositoryFiles;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.eval.UnitBudget;
import dev.holdpoint.core.scan.eval.UnitFunctions;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.HclReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Terragrunt unit with its includes merged. Reading it is pure and runs none of its code. */
public final class TerragruntUnit {

    public static final String FILE = "terragrunt.hcl";

    /** Environment variables that a run usually has, or gets for its cloud. */
    private static final Pattern SET_BY_RUNS =
            Pattern.compile("PATH|HOME|TMPDIR|(AWS|ARM|AZURE|GOOGLE|CLOUDSDK|HOLDPOINT)_.*");

    /** Environment variables that configure the programs of a run. */
    private static final Pattern RESERVED = Pattern.compile("PATH|HOME|TMPDIR|(TF|TG|TERRAGRUNT|HOLDPOINT)_.*");

    /** Files that Terragrunt loads without being told to, beside any file that it parses. */
    private static final List<String> IMPLICIT =
            List.of("terragrunt.hcl.json", "terragrunt.values.hcl", "terragrunt.autoinclude.hcl");

    private static final Pattern OWN_NAME = Pattern.compile("(.*/)?terragrunt[^/]*\\.hcl(\\.json)?");

    /**
     * A {@code generate} block.
     *
     * @param contents empty if only a run can compute them
     * @param refers whether the literal parts of the contents refer to variables, locals, data sources or modules
     * @param namesRole whether those parts have an {@code assume_role}
     */
    public record Generated(
            String label,
            String name,
            Optional<String> contents,
            String ifExists,
            boolean refers,
            boolean namesRole,
            String file,
            int line) {}

    /**
     * A unit that this one depends on.
     *
     * @param outputs whether its outputs are read
     */
    public record Dependency(String label, String folder, boolean outputs, String file, int line) {}

    private final UnitReader reader;
    private final List<UnitFile> merged = new ArrayList<>();
    private final Map<String, String> computed = new TreeMap<>();
    private final Map<String, UnitValue> known = new TreeMap<>();
    private Optional<String> otherInputs = Optional.empty();
    private Optional<String> source = Optional.empty();
    private Optional<String> role = Optional.empty();
    private Optional<String> backend = Optional.empty();
    private UnitValue backendConfig = UnitValue.Special.MISSING;
    private List<UnitManifest.Hook> hooks = List.of();
    private List<String> varFiles = List.of();
    private List<Generated> generated = List.of();
    private List<Dependency> dependencies = List.of();
    private String code = "";

    private TerragruntUnit(UnitReader reader) {
        this.reader = reader;
    }

    /**
     * @param repository lists paths as {@link RepositoryFiles} needs it
     * @param folder of the unit, from the repository's root
     */
    public static TerragruntUnit read(Function<String, List<TreeEntry>> repository, String folder) {
        return read(repository, folder, Set.of(), Map.of());
    }

    /**
     * The same for a stack whose plans get these environment variables from Secrets. Normally only a run knows the result of
     * {@code get_env}. If a path needs it, its default is used, and the run checks that the variable is not set.
     *
     * @param signed the plain environment variables of the stack
     */
    public static TerragruntUnit read(
            Function<String, List<TreeEntry>> repository,
            String folder,
            Set<String> secretEnvironment,
            Map<String, String> signed) {
        TerragruntUnit unit = read(new UnitReader(new RepositoryFiles(repository), folder, signed, name -> false));
        return unit.problems().isEmpty() || unit.reader.environment.isEmpty()
                ? unit
                : read(new UnitReader(
                        new RepositoryFiles(repository),
                        folder,
                        signed,
                        name -> !secretEnvironment.contains(name)
                                && !SET_BY_RUNS.matcher(name).matches()));
    }

    static TerragruntUnit read(UnitReader reader) {
        TerragruntUnit unit = new TerragruntUnit(reader);
        String path = UnitReader.child(reader.folder, FILE);
        reader.signed.keySet().stream()
                .filter(RESERVED.asMatchPredicate())
                .sorted()
                .forEach(name -> reader.problem(
                        UnitReader.UNSUPPORTED,
                        "spec.terragrunt.env",
                        0,
                        "the name " + UnitReader.quoted(name) + " is reserved for the run itself.",
                        "Use another name in the stack and in get_env."));
        try {
            UnitFile.parse(unit.reader, path, UnitFile.Role.UNIT).ifPresent(unit::evaluate);
        } catch (UnitBudget.Exceeded e) {
            unit.reader.problem(
                    UnitReader.UNREADABLE,
                    path,
                    0,
                    "the unit cannot be evaluated: " + e.getMessage() + ".",
                    "Simplify its locals.");
        }
        return unit;
    }

    private void evaluate(UnitFile own) {
        own.evaluate();
        UnitValue inputs = inputs(own);
        for (UnitFile.Include include : own.includes().reversed()) {
            if (!include.strategy().equals("no_merge")) {
                merged.addFirst(include.file());
                inputs = include.strategy().equals("deep")
                        ? UnitFunctions.deep(inputs(include.file()), inputs)
                        : UnitFunctions.merge(List.of(inputs(include.file()), inputs));
            }
        }
        merged.add(own);

        UnitBlocks blocks = new UnitBlocks(reader, merged);
        reader.parsed.forEach(blocks::check);
        source = blocks.source();
        role = blocks.role();
        backend = blocks.backend();
        backendConfig = blocks.remoteState().map(state -> state.get("config")).orElse(backendConfig);
        hooks = blocks.hooks();
        varFiles = blocks.varFiles();
        generated = blocks.generated();
        dependencies = blocks.dependencies();
        merged.forEach(new MissingInputs(reader)::refuse);
        refuseUnparsedCode();
        code = code(own);
        sort(UnitFunctions.merge(List.of(inputs)));
    }

    /** A file that the unit reads as data is in the folder where Terragrunt renders, and Terragrunt may take it for code. */
    private void refuseUnparsedCode() {
        Set<String> parsed = reader.parsed.stream().map(UnitFile::path).collect(Collectors.toCollection(TreeSet::new));
        List<String> implicit = parsed.stream()
                .map(UnitReader::parent)
                .distinct()
                .flatMap(folder -> IMPLICIT.stream().map(name -> UnitReader.child(folder, name)))
                .filter(reader::exists)
                .toList();
        Stream.concat(
                        implicit.stream(),
                        reader.files.keySet().stream()
                                .filter(OWN_NAME.asMatchPredicate())
                                .filter(path -> !parsed.contains(path)))
                .forEach(path -> reader.problem(
                        UnitReader.UNSUPPORTED,
                        path,
                        0,
                        "Terragrunt may load this file by its name, which is not supported.",
                        "Move its content into a file that the unit includes, or rename it."));
    }

    private static UnitValue inputs(UnitFile file) {
        return UnitFunctions.merge(List.of(file.argument("inputs")));
    }

    /** Changes with everything that Terragrunt reads, apart from inputs that no other code can refer to. */
    private String code(UnitFile own) {
        List<String> parts = new ArrayList<>();
        reader.parsed.forEach(file -> parts.add(file.code()));
        if (own.usesIncludedInputs()) {
            own.includes().forEach(include -> parts.add(include.file().inputCode(any -> true)));
        }
        reader.data.forEach(
                path -> parts.add(path + " " + Sha256.of(reader.files.get(path)).hex()));
        reader.probed.forEach((path, exists) -> parts.add(path + " " + exists));
        return UnitSyntax.digest(parts);
    }

    private void sort(UnitValue.Obj inputs) {
        inputs.members().forEach((name, value) -> {
            // No variable can have another name, and Terragrunt passes no null.
            if (HclReader.isName(name) && value != UnitValue.Special.NULL) {
                if (value.isKnown()) {
                    known.put(name, value);
                } else {
                    computed.put(name, inputCode(name::equals));
                    value.string()
                            .filter(it -> it.startsWith(UnitValue.ROOT))
                            .flatMap(it -> UnitReader.resolve("", it))
                            .filter(path -> !RepoPath.isWithin(reader.folder, path))
                            .ifPresent(reader::name);
                }
            }
        });
        otherInputs = inputs.open()
                ? Optional.of(inputCode(name -> !known.containsKey(name) && !computed.containsKey(name)))
                : Optional.empty();
    }

    private String inputCode(Predicate<String> names) {
        return UnitSyntax.digest(Stream.concat(Stream.of(code), merged.stream().map(file -> file.inputCode(names)))
                .toList());
    }

    /** Why the unit cannot be a stack; empty if it can. */
    public List<EditFinding> problems() {
        return List.copyOf(reader.problems);
    }

    /** The {@code source} of the root module; empty if the unit's folder is the root module. */
    public Optional<String> source() {
        return source;
    }

    /** The folder of the root module, if it is in this repository. */
    public Optional<String> moduleFolder() {
        return source.isEmpty()
                ? Optional.of(reader.folder)
                : source.filter(it -> it.startsWith(".") || it.startsWith(UnitValue.ROOT))
                        .flatMap(it -> UnitReader.resolve(reader.folder, it));
    }

    /** The files that Terragrunt reads, and those that the unit's programs and inputs name. */
    public Set<String> files() {
        Set<String> all = new TreeSet<>(reader.files.keySet());
        all.addAll(reader.named);
        return all;
    }

    /** The paths at which a new file would alter the unit. */
    public Set<String> probed() {
        return Collections.unmodifiableSet(reader.probed.keySet());
    }

    /** The folders of the units that this one depends on, by the name of the block. A {@code dependencies} block has no name. */
    public Map<String, String> dependencies() {
        Map<String, String> all = new TreeMap<>();
        dependencies.forEach(one -> all.put(one.label().isEmpty() ? one.folder() : one.label(), one.folder()));
        return all;
    }

    public List<Dependency> dependencyBlocks() {
        return dependencies;
    }

    public List<Generated> generated() {
        return generated;
    }

    /** The variable files of {@code extra_arguments}, in order. */
    public List<byte[]> varFileContents() {
        return varFiles.stream().map(reader.files::get).toList();
    }

    public List<String> varFiles() {
        return varFiles;
    }

    /** Whether {@code inputs} may give this variable a value. */
    public boolean sets(String variable) {
        return known.containsKey(variable) || computed.containsKey(variable) || otherInputs.isPresent();
    }

    /** The backend of {@code remote_state}, such as {@code s3 BUCKET/KEY}; only its type if the rest is computed. */
    public Optional<String> backend() {
        return backend;
    }

    /** The ARN in {@code iam_role}. */
    public Optional<String> role() {
        return role;
    }

    /** The {@code config} of {@code remote_state}. */
    public UnitValue backendConfig() {
        return backendConfig;
    }

    /** Whether {@code prevent_destroy} is true, or is computed and may be. */
    public boolean preventsDestroy() {
        return argument("prevent_destroy")
                .filter(value -> !value.equals(new UnitValue.Bool(false)))
                .isPresent();
    }

    /** The {@code terraform_binary}; empty if it is not set or is computed. */
    public Optional<String> binary() {
        return argument("terraform_binary").flatMap(UnitValue::string);
    }

    private Optional<UnitValue> argument(String name) {
        return merged.reversed().stream()
                .map(file -> file.argument(name))
                .filter(value -> !value.isAbsent())
                .findFirst();
    }

    /** The environment variables that {@code get_env} reads without a default. */
    public Set<String> environment() {
        return Collections.unmodifiableSet(reader.requiredEnvironment);
    }

    /** All variables that {@code get_env} reads by name, with or without a default. */
    public SortedSet<String> environmentNames() {
        return reader.environment.values().stream()
                .filter(name -> !name.equals(UnitCalls.ANY))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether {@code get_env} reads this variable by its name. */
    public boolean reads(String variable) {
        return reader.environment.values().stream().anyMatch(variable::equals);
    }

    /** The programs and interpreters that {@code run_cmd} and hooks need. */
    public Set<String> programs() {
        return Collections.unmodifiableSet(reader.programs);
    }

    /** The known words of its commands. */
    public Set<String> commandWords() {
        return Collections.unmodifiableSet(reader.commandWords);
    }

    /** The unit's own file and its includes, without those that it also reads as data. */
    public Set<String> inputFiles() {
        return merged.stream()
                .map(UnitFile::path)
                .filter(path -> !reader.data.contains(path))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The relative path from one folder of the repository to another. */
    public static String relative(String from, String to) {
        return UnitReader.relative(from, to);
    }

    /** The inputs for a stack whose plans have these environment variables from Secrets. */
    public UnitManifest.UnitInputs inputs(Set<String> secretEnvironment) {
        return new UnitManifest.UnitInputs(
                known, computed, otherInputs, new UnitSecrets(reader, secretEnvironment).inputs(merged));
    }

    /** What Terragrunt needs to render the unit. */
    public UnitManifest.Rendering rendering() {
        return new UnitManifest.Rendering(
                List.copyOf(reader.files.keySet()),
                List.copyOf(reader.folders),
                List.copyOf(reader.unfound),
                reader.parsed.stream().map(UnitFile::path).distinct().toList(),
                reader.effects.stream().anyMatch(it -> it.reach() == UnitEffect.Reach.FILES),
                List.copyOf(reader.unset),
                reader.signed,
                role);
    }

    public List<UnitManifest.Hook> hooks() {
        return hooks;
    }

    /** Everything that runs or reads before anybody has reviewed the plan. */
    public List<UnitManifest.Use> uses(Set<String> secretEnvironment) {
        return Stream.concat(reader.effects.stream(), new UnitSecrets(reader, secretEnvironment).effects().stream())
                .map(it -> new UnitManifest.Use(
                        it.rule(),
                        it.what(),
                        it.file(),
                        it.line(),
                        UnitSyntax.digest(it.code(), it.reach() == UnitEffect.Reach.FIXED ? "" : code),
                        it.reach() == UnitEffect.Reach.FILES))
                .distinct()
                .toList();
    }
}

package dev.holdpoint.core.scan.terragrunt;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.eval.UnitEvaluator;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.text.Frozen;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What the scan and the runs need to know of a unit. It is stored as two files of the stack's tree, so the tree's digest
 * covers it. Their ending makes them variable files, which no plan may write.
 *
 * @param dependencies folder → the stack that gives its outputs; an empty name if none are read
 * @param origins the files that were copied or generated into the unit's folder → where they come from, as {@code PATH} or {@code PATH:LINE}
 * @param commandWords literal text of the commands and file patterns, which may name files
 * @param inputFiles the Terragrunt files that no program names, so that an edit to their inputs alters no program
 */
public record UnitManifest(
        UnitInputs inputs,
        Rendering rendering,
        List<Generate> generate,
        List<Hook> hooks,
        List<Use> uses,
        Map<String, String> dependencies,
        Map<String, String> origins,
        List<String> inputFiles,
        List<String> commandWords,
        Source source,
        boolean openTofu) {

    /** From the unit's folder. */
    public static final String FOLDER = ".holdpoint/terragrunt";

    public static final String FILE = FOLDER + "/unit.tfvars";
    private static final String KNOWN = FOLDER + "/inputs.tfvars";

    /**
     * @param computed name → a digest of all that flows into the input
     * @param others the same digest for inputs whose names are computed too; empty if there are none
     * @param secrets the names of the inputs that may contain a secret, or {@link #ALL}
     */
    public record UnitInputs(
            Map<String, UnitValue> known, Map<String, String> computed, Optional<String> others, Set<String> secrets) {
        public static final String ALL = "*";

        public boolean isSecret(String name) {
            return digest(name).isPresent() && (secrets.contains(name) || secrets.contains(ALL));
        }

        /** The digest of an input that only a run can compute. */
        public Optional<String> digest(String name) {
            return known.containsKey(name)
                    ? Optional.empty()
                    : Optional.ofNullable(computed.get(name)).or(this::others);
        }
    }

    /**
     * @param files that Terragrunt reads
     * @param folders that it looks for
     * @param unfound names that it looks for in parent folders, and that the repository lacks
     * @param code the files that it parses
     * @param wholeTree whether it may read other files too, as a program may
     * @param unset the environment variables for which the scan used the default of {@code get_env}
     * @param environment the plain variables that the stack sets
     * @param role the ARN in {@code iam_role}
     */
    public record Rendering(
            List<String> files,
            List<String> folders,
            List<String> unfound,
            List<String> code,
            boolean wholeTree,
            List<String> unset,
            Map<String, String> environment,
            Optional<String> role) {}

    /**
     * @param computed whether the plan run writes the file
     * @param refers whether a computed file may refer to the rest of the module
     */
    public record Generate(String label, String name, boolean computed, boolean refers) {}

    /**
     * The root module, if it is outside the repository.
     *
     * @param address as the unit writes it; empty for a module of the repository
     * @param pin of the download; empty if there was none
     */
    public record Source(String address, boolean unpacked, String pin) {}

    /** @param when such as {@code before plan} */
    public record Hook(String label, String when, String folder, List<String> execute) {}

    /** A capability. {@code files} says whether any file that a program may run alters it too. */
    public record Use(String rule, String what, String file, int line, String digest, boolean files) {}

    /** The two files, by path from the unit's folder. */
    public Map<String, byte[]> files() {
        Map<String, UnitValue> all = new TreeMap<>();
        all.put("computed", object(inputs.computed()));
        all.put("inputs", row(inputs.others().orElse(""), List.copyOf(new TreeSet<>(inputs.secrets()))));
        all.put(
                "rendering",
                row(
                        rendering.files(),
                        rendering.folders(),
                        rendering.unfound(),
                        rendering.code(),
                        rendering.wholeTree()));
        // Left out when empty, so that the trees of other units keep their digests.
        if (!rendering.unset().isEmpty()) {
            all.put("unset", UnitValue.of(rendering.unset()));
        }
        if (!rendering.environment().isEmpty()) {
            all.put("environment", object(rendering.environment()));
        }
        rendering.role().ifPresent(role -> all.put("role", UnitValue.of(role)));
        all.put("generate", rows(generate, it -> row(it.label(), it.name(), it.computed(), it.refers())));
        all.put("hooks", rows(hooks, it -> row(it.label(), it.when(), it.folder(), it.execute())));
        all.put("uses", rows(uses, it -> row(it.rule(), it.what(), it.file(), it.line(), it.digest(), it.files())));
        all.put("dependencies", object(dependencies));
        all.put("origins", object(origins));
        all.put("command_words", UnitValue.of(commandWords));
        all.put("source", row(source.address(), source.unpacked(), source.pin()));
        all.put("opentofu", row(openTofu));
        all.put("input_files", UnitValue.of(inputFiles));
        // One object, so that no name here is taken for that of a sensitive variable.
        return Map.of(FILE, text(Map.of("holdpoint_unit", new UnitValue.Obj(all, false))), KNOWN, text(inputs.known()));
    }

    /** Whether a file is one of the two. */
    public static boolean isStoredIn(RepoPath file, String root) {
        return file.text().equals(UnitReader.child(root, FILE)) || file.text().equals(UnitReader.child(root, KNOWN));
    }

    /** Empty for a stack that is no unit. */
    public static Optional<UnitManifest> of(Tree tree, String root) {
        return read(name -> Optional.of(UnitReader.child(root, name))
                .filter(path -> RepoPath.problem(path).isEmpty())
                .map(path -> tree.files().get(new RepoPath(path))));
    }

    /** @param files gives a file by its path from the unit's folder */
    public static Optional<UnitManifest> read(Function<String, Optional<byte[]>> files) {
        return files.apply(FILE)
                .map(UnitManifest::values)
                .map(it -> it.get("holdpoint_unit"))
                .map(all -> {
                    Row inputs = new Row(all.get("inputs"));
                    Row rendering = new Row(all.get("rendering"));
                    Row source = new Row(all.get("source"));
                    return new UnitManifest(
                            new UnitInputs(
                                    files.apply(KNOWN).map(UnitManifest::values).orElse(Map.of()),
                                    texts(all.get("computed")),
                                    Optional.of(inputs.text(0)).filter(it -> !it.isEmpty()),
                                    Frozen.set(inputs.texts(1))),
                            new Rendering(
                                    rendering.texts(0),
                                    rendering.texts(1),
                                    rendering.texts(2),
                                    rendering.texts(3),
                                    rendering.flag(4),
                                    all.get("unset").strings().orElse(List.of()),
                                    texts(all.get("environment")),
                                    all.get("role").string()),
                            each(
                                    all.get("generate"),
                                    it -> new Generate(it.text(0), it.text(1), it.flag(2), it.flag(3))),
                            each(all.get("hooks"), it -> new Hook(it.text(0), it.text(1), it.text(2), it.texts(3))),
                            each(
                                    all.get("uses"),
                                    it -> new Use(
                                            it.text(0),
                                            it.text(1),
                                            it.text(2),
                                            Integer.parseInt(it.text(3)),
                                            it.text(4),
                                            it.flag(5))),
                            texts(all.get("dependencies")),
                            texts(all.get("origins")),
                            all.get("input_files").strings().orElseThrow(),
                            all.get("command_words").strings().orElseThrow(),
                            new Source(source.text(0), source.flag(1), source.text(2)),
                            new Row(all.get("opentofu")).flag(0));
                });
    }

    private record Row(UnitValue cells) {
        UnitValue at(int index) {
            return List.copyOf(cells.parts()).get(index);
        }

        String text(int index) {
            return at(index).string().orElseThrow();
        }

        List<String> texts(int index) {
            return at(index).strings().orElseThrow();
        }

        boolean flag(int index) {
            return Boolean.parseBoolean(text(index));
        }
    }

    private static UnitValue row(Object... cells) {
        return rows(
                List.of(cells),
                cell -> cell instanceof List<?> list ? row(list.toArray()) : UnitValue.of(cell.toString()));
    }

    private static <T> UnitValue rows(List<T> all, Function<T, UnitValue> row) {
        return new UnitValue.Seq(all.stream().map(row).toList());
    }

    private static <T> List<T> each(UnitValue rows, Function<Row, T> read) {
        return rows.parts().stream().map(Row::new).map(read).toList();
    }

    private static UnitValue object(Map<String, String> texts) {
        return rows(List.copyOf(new TreeMap<>(texts).entrySet()), it -> row(it.getKey(), it.getValue()));
    }

    private static Map<String, String> texts(UnitValue pairs) {
        Map<String, String> all = new TreeMap<>();
        pairs.parts().stream().map(Row::new).forEach(pair -> all.put(pair.text(0), pair.text(1)));
        return all;
    }

    private static byte[] text(Map<String, UnitValue> values) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(values)
                .forEach((name, value) ->
                        text.append(name).append(" = ").append(value.hcl()).append('\n'));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, UnitValue> values(byte[] file) {
        if (!(HclReader.read(new String(file, StandardCharsets.UTF_8)) instanceof HclReading.Read(var body))) {
            throw new IllegalStateException("the manifest of a Terragrunt unit cannot be read");
        }
        Map<String, UnitValue> all = new TreeMap<>();
        body.attributes().forEach(one -> all.put(one.name(), UnitEvaluator.literal(one.value())));
        return all;
    }
}

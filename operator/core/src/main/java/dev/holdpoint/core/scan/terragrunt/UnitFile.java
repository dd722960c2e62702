package dev.holdpoint.core.scan.terragrunt;

import static dev.holdpoint.core.scan.eval.UnitValue.Special.NULL;
import static dev.holdpoint.core.scan.eval.UnitValue.Special.UNKNOWN;

import dev.holdpoint.core.scan.eval.UnitEvaluator;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import dev.holdpoint.core.scan.hcl.HclReader;
import dev.holdpoint.core.scan.hcl.HclReading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One Terragrunt file, and the evaluation of everything in it. */
final class UnitFile implements UnitEvaluator.Meaning {

    enum Role {
        UNIT,
        INCLUDED,
        /** By {@code read_terragrunt_config}. */
        READ
    }

    /** A block with the values of its arguments. */
    record Evaluated(UnitFile file, Block block, UnitValue arguments, List<Evaluated> blocks) {}

    /** @param label empty for a bare {@code include} */
    record Include(String label, UnitFile file, String strategy) {}

    private static final String INPUTS = "inputs";

    private final UnitReader reader;
    private final String path;
    private final Role role;
    private final String source;
    private final Body body;
    private final UnitCalls calls;
    private final UnitEvaluator evaluator;
    private final Map<String, Expr> written = new LinkedHashMap<>();
    private final Map<String, UnitValue> locals = new HashMap<>();
    private final Map<String, UnitValue> arguments = new HashMap<>();
    private final Map<String, UnitValue> exposed = new HashMap<>();
    private final List<Evaluated> blocks = new ArrayList<>();
    private final List<Include> includes = new ArrayList<>();
    private final String droppedInInputs;
    private boolean included;
    private boolean usesIncludedInputs;

    /** The digest of the input that is being evaluated; empty outside {@code inputs}. */
    private String input = "";

    private UnitFile(UnitReader reader, String path, Role role, String source, Body body) {
        this.reader = reader;
        this.path = path;
        this.role = role;
        this.source = source;
        this.body = body;
        this.droppedInInputs = UnitSyntax.dropped(text(true));
        this.calls = new UnitCalls(reader, this);
        this.evaluator = new UnitEvaluator(this, reader.budget, source);
        body.blocks("locals")
                .forEach(block -> block.body().attributes().forEach(one -> written.put(one.name(), one.value())));
    }

    /** Empty, with a problem, if the file does not exist or cannot be parsed. */
    static Optional<UnitFile> parse(UnitReader reader, String path, Role role) {
        Optional<String> text = reader.read(path).map(reader::text).map(it -> it.replaceFirst("^\uFEFF", ""));
        if (text.isEmpty()) {
            reader.problem(
                    UnitReader.UNREADABLE,
                    path,
                    0,
                    "the Terragrunt file does not exist.",
                    "Add it, or correct the path that names it.");
            return Optional.empty();
        }
        if (path.endsWith(".json")) {
            reader.problem(
                    UnitReader.UNSUPPORTED,
                    path,
                    0,
                    "Terragrunt code in JSON is not read.",
                    "Write it in HCL, or use jsondecode(file(...)) for data.");
            return Optional.empty();
        }
        return switch (HclReader.read(text.get())) {
            case HclReading.Read(var body) -> {
                UnitFile file = new UnitFile(reader, path, role, text.get(), body);
                reader.parsed.add(file);
                yield Optional.of(file);
            }
            case HclReading.Bad(var at, String why) -> {
                reader.problem(
                        UnitReader.UNREADABLE,
                        path,
                        at.line(),
                        "the scan does not understand it: " + why + ".",
                        "Correct it, and save it as UTF-8.");
                yield Optional.empty();
            }
        };
    }

    /** Evaluates the whole file, and returns what other files can read of it. */
    UnitValue evaluate() {
        if (body.blocks("locals").size() > 1) {
            unsupported(
                    body.blocks("locals").getLast().line(),
                    "a Terragrunt file has one locals block at most.",
                    "Join the blocks.");
        }
        body.blocks("include").forEach(this::include);
        included = true;
        written.keySet().forEach(this::local);
        for (Attribute one : body.attributes()) {
            arguments.put(
                    one.name(), one.name().equals(INPUTS) ? inputs(one.value()) : evaluator.of(one.value(), Map.of()));
        }
        body.blocks().stream()
                .filter(block -> !Set.of("locals", "include").contains(block.type()))
                .forEach(block -> blocks.add(evaluated(block)));
        return new UnitValue.Obj(
                Map.of("locals", new UnitValue.Obj(locals, false), INPUTS, arguments.getOrDefault(INPUTS, UNKNOWN)),
                true);
    }

    private UnitValue inputs(Expr inputs) {

        UnitValue value;
        if (inputs instanceof Expr.ObjectOf object && object.isPlain()) {
            Map<String, UnitValue> members = new HashMap<>();
            for (Expr.Entry entry : object.entries()) {
                input = UnitSyntax.digest(UnitSyntax.of(entry.value()), droppedInInputs);
                members.put(entry.key().literal().orElseThrow(), evaluator.of(entry.value(), Map.of()));
            }
            value = new UnitValue.Obj(members, false);
        } else {
            input = UnitSyntax.digest(UnitSyntax.of(inputs), droppedInInputs);
            value = evaluator.of(inputs, Map.of());
        }
        input = "";
        return value;
    }

    private Evaluated evaluated(Block block) {
        Map<String, UnitValue> values = new HashMap<>();
        for (Attribute one : block.body().attributes()) {
            UnitValue value = evaluator.of(one.value(), Map.of());
            values.put(one.name(), value == UnitValue.Special.MISSING ? UNKNOWN : value);
        }
        return new Evaluated(
                this,
                block,
                new UnitValue.Obj(values, false),
                block.body().blocks().stream().map(this::evaluated).toList());
    }

    private void include(Block block) {
        UnitValue given = evaluated(block).arguments();
        if (role != Role.UNIT) {
            unsupported(
                    block.line(),
                    "only a unit's own file may have an include block.",
                    "Include the file from the unit.");
            return;
        }
        Optional<Expr> expr = block.body().attribute("path").map(Attribute::value);
        effect(
                UnitCalls.READ,
                "the include " + UnitReader.quoted(block.label(0)),
                block.line(),
                expr.map(UnitSyntax::of).orElse(""),
                expr.filter(UnitSyntax::isFixed).isPresent() ? UnitEffect.Reach.FIXED : UnitEffect.Reach.CODE);
        UnitValue strategy = given.get("merge_strategy");
        String word = strategy.isAbsent() ? "shallow" : strategy.string().orElse("");
        if (!Set.of("shallow", "deep", "no_merge").contains(word)) {
            unsupported(block.line(), "the merge_strategy is computed or unknown.", "Write shallow, deep or no_merge.");
        }
        path(given.get("path"), folder(), block.line(), "the path of the include")
                .flatMap(file -> parse(reader, file, Role.INCLUDED))
                .ifPresent(file -> {
                    includes.add(new Include(block.label(0), file, word));
                    exposed.put(block.label(0), file.evaluate());
                });
    }

    private UnitValue local(String name) {
        if (!locals.containsKey(name) && written.containsKey(name)) {
            locals.put(name, evaluator.of(written.get(name), Map.of()));
        }
        return locals.getOrDefault(name, UNKNOWN);
    }

    @Override
    public UnitValue reference(List<String> names) {
        if (names.getFirst().equals("local") && names.size() > 1) {
            return UnitEvaluator.below(local(names.get(1)), names, 2);
        }
        if (!names.getFirst().equals("include")) {
            return UNKNOWN;
        }
        boolean labelled = names.size() > 1 && exposed.containsKey(names.get(1));
        int from = labelled ? 2 : 1;
        usesIncludedInputs |=
                !included || names.size() <= from || !names.get(from).equals("locals");
        return UnitEvaluator.below(exposed.getOrDefault(labelled ? names.get(1) : "", UNKNOWN), names, from);
    }

    @Override
    public UnitValue call(Expr.Call call, List<UnitValue> values) {
        return calls.call(call, values);
    }

    /** The path in the repository; empty, with a problem, if it is computed or leads out. */
    Optional<String> path(UnitValue value, String from, int line, String what) {
        // Terragrunt's functions differ in where a relative path starts. It must stay inside from either place.
        Optional<String> inside = value.string()
                .filter(it -> UnitReader.resolve(workingFolder(), it).isPresent())
                .flatMap(it -> UnitReader.resolve(from, it));
        if (inside.isEmpty()) {
            unsupported(
                    line,
                    what
                            + (value.string().isPresent()
                                    ? " leads out of the repository."
                                    : " is computed, or names a file that does not exist."),
                    "Name a file of the repository with literals, locals and Terragrunt's path functions.");
        }
        return inside;
    }

    void effect(String rule, String what, int line, String code, UnitEffect.Reach reach) {
        // The input around a load decides whether the loaded file's code runs.
        boolean isolated = reach == UnitEffect.Reach.FIXED && !rule.equals(UnitCalls.READ);
        reader.effects.add(
                new UnitEffect(rule, what, path, line, isolated ? code : UnitSyntax.digest(code, input), reach));
    }

    void unsupported(int line, String saw, String remedy) {
        reader.problem(UnitReader.UNSUPPORTED, path, line, saw, remedy);
    }

    /** The folder of the include that a path function means. */
    Optional<String> includeFolder(List<UnitValue> label) {
        if (role != Role.UNIT || body.blocks("include").isEmpty()) {
            return Optional.of(folder());
        }
        return includes.stream()
                .filter(it -> included && (includes.size() == 1 || label.equals(List.of(UnitValue.of(it.label())))))
                .map(it -> it.file().folder())
                .findFirst();
    }

    /** Changes with the file's code apart from its {@code inputs}. */
    String code() {
        List<Attribute> others = body.attributes().stream()
                .filter(one -> !one.name().equals(INPUTS))
                .toList();
        return UnitSyntax.digest(path, UnitSyntax.of(new Body(others, body.blocks())), UnitSyntax.dropped(text(false)));
    }

    /** Changes with the code that may give a value to these inputs. */
    String inputCode(Predicate<String> names) {
        reader.budget.spend(source.length() / 64);
        return UnitSyntax.digest(UnitInput.of(body)
                .filter(it -> it.name().equals(UnitManifest.UnitInputs.ALL) || names.test(it.name()))
                .map(it -> UnitSyntax.digest(it.name(), UnitSyntax.of(it.value()), droppedInInputs()))
                .toList());
    }

    /** See {@link UnitSyntax#dropped}. */
    String droppedInInputs() {
        return droppedInInputs;
    }

    Map<String, Expr> writtenLocals() {
        return written;
    }

    /** The lines of {@code inputs}, or all other lines. */
    private String text(boolean ofInputs) {
        int first = body.attribute(INPUTS).map(Attribute::line).orElse(Integer.MAX_VALUE);
        int next = Stream.concat(
                        body.attributes().stream().map(Attribute::line),
                        body.blocks().stream().map(Block::line))
                .filter(line -> line > first)
                .min(Integer::compare)
                .orElse(Integer.MAX_VALUE);
        List<String> lines = source.lines().toList();
        return IntStream.range(0, lines.size())
                .filter(i -> ofInputs == (i + 1 >= first && i + 1 < next))
                .mapToObj(lines::get)
                .collect(Collectors.joining("\n"));
    }

    String path() {
        return path;
    }

    String folder() {
        return UnitReader.parent(path);
    }

    /** The value of {@code get_terragrunt_dir()}. */
    String workingFolder() {
        return role == Role.READ ? folder() : reader.folder;
    }

    UnitValue valueOf(Expr expr) {
        return evaluator.of(expr, Map.of());
    }

    UnitValue argument(String name) {
        return arguments.getOrDefault(name, NULL);
    }

    Body body() {
        return body;
    }

    UnitCalls calls() {
        return calls;
    }

    List<Evaluated> blocks(String type) {
        return blocks.stream().filter(it -> it.block().type().equals(type)).toList();
    }

    List<Include> includes() {
        return includes;
    }

    boolean usesIncludedInputs() {
        return usesIncludedInputs;
    }
}

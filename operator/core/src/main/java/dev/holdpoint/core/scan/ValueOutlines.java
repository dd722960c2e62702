package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.ValueOutline.Special;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows a resource's policies through locals, variables, outputs and policy documents, to a {@link ValueOutline}. */
final class ValueOutlines {
    private static final int MAX_STEPS = 5_000;
    private static final int MAX_DEPTH = 50;
    private static final int CHARACTERS_PER_STEP = 100;

    private static final Pattern DOCUMENT = Pattern.compile(
            "data\\.(aws_iam_policy_document\\.[\\w-]++ (minified_)?json|google_iam_policy\\.[\\w-]++ policy_data)");

    /** Matches no punctuation or keyword of a policy, and is no regular expression. */
    private static final Pattern PLACEHOLDER = Pattern.compile("_[A-Z0-9_]{1,64}");

    /** Only a heredoc's indent, which changes no JSON. */
    private static final Pattern HARMLESS_MARKS = Pattern.compile("[0-9-]*+");

    private static final Set<String> NO_RESOURCES = Set.of(
            "local", "var", "module", "each", "count", "path", "self", "terraform", "tofu", "ephemeral", "resource");
    private static final Set<List<String>> OWN_KEYS = Set.of(List.of("each", "key"), List.of("count", "index"));

    /** @param inBlock whether {@code each} and {@code count} are those of the resource or document that is outlined */
    private record Scope(ModuleCall module, boolean inBlock) {}

    private final LoadedTree tree;
    private final Constants constants;
    private int steps;
    private int depth;

    private ValueOutlines(LoadedTree tree, Constants constants) {
        this.tree = tree;
        this.constants = constants;
    }

    /** See {@link DeclaredResource#policies}. */
    static Map<String, ValueOutline> ofPolicies(
            Block resource, ModuleCall module, LoadedTree tree, Constants constants) {
        ValueOutlines outlines = new ValueOutlines(tree, constants);
        Map<String, ValueOutline> found = new HashMap<>();
        resource.body().attributes().stream()
                .filter(it -> it.name().contains("polic"))
                .forEach(it -> found.put(it.name(), outlines.of(it.value(), new Scope(module, true))));
        return found;
    }

    private ValueOutline of(Expr expr, Scope scope) {
        if (++steps > MAX_STEPS || depth >= MAX_DEPTH) {
            return Special.UNKNOWN;
        }
        depth++;
        ValueOutline found = switch (expr) {
            case Expr.Text text -> text(text, scope);
            case Expr.ListOf list -> new ValueOutline.Items(all(list.items(), scope));
            case Expr.ObjectOf object
            when object.isPlain() -> {
                Map<String, ValueOutline> members = new HashMap<>();
                new TreeMap<>(object.members()).forEach((name, value) -> members.put(name, of(value, scope)));
                yield new ValueOutline.Members(members);
            }
            case Expr.Parentheses group -> of(group.value(), scope);
            case Expr.Conditional choice ->
                constants.in(scope.module()).of(choice.condition()) instanceof UnitValue.Bool(boolean truth)
                        ? of(truth ? choice.ifTrue() : choice.ifFalse(), scope)
                        : Special.UNKNOWN;
            case Expr.Call call when !call.spread() -> call(call, scope);
            case Expr.Reference reference -> reference(reference.names(), scope);
            case Expr.Member member
            when member.target() instanceof Expr.Index(int line, Expr.Reference block, Expr index) ->
                key(index, scope)
                        .map(key -> attribute(block.names(), key, member.name(), scope))
                        .orElse(Special.UNKNOWN);
            case Expr other -> Special.UNKNOWN;
        };
        depth--;
        return found == Special.UNKNOWN ? constant(constants.in(scope.module()).of(expr)) : found;
    }

    private List<ValueOutline> all(List<Expr> values, Scope scope) {
        return values.stream().map(it -> of(it, scope)).toList();
    }

    private ValueOutline text(Expr.Text text, Scope scope) {
        if (!HARMLESS_MARKS.matcher(text.marks()).matches()) {
            return Special.UNKNOWN;
        }
        List<ValueOutline> parts = text.parts().stream()
                .map(part -> switch (part) {
                    case Expr.Part.Chars(String chars) -> literal(chars);
                    case Expr.Part.Hole(Expr inside) -> of(inside, scope);
                    case Expr.Part.Directive directive -> Special.UNKNOWN;
                })
                .toList();
        return parts.isEmpty() ? literal("") : parts.size() == 1 ? parts.getFirst() : new ValueOutline.Joined(parts);
    }

    private ValueOutline literal(String text) {
        steps += 1 + text.length() / CHARACTERS_PER_STEP;
        return steps > MAX_STEPS ? Special.UNKNOWN : new ValueOutline.Literal(text);
    }

    private ValueOutline call(Expr.Call call, Scope scope) {
        List<Expr> arguments = call.arguments();
        return switch (call.name() + " " + arguments.size()) {
            case "jsonencode 1" -> new ValueOutline.Encoded(of(arguments.getFirst(), scope));
            case "compact 1" ->
                of(arguments.getFirst(), scope) instanceof ValueOutline.Items(var items)
                        ? new ValueOutline.Items(items.stream()
                                .filter(it -> it != Special.NULL && !it.equals(new ValueOutline.Literal("")))
                                .toList())
                        : Special.UNKNOWN;
            case "replace 3" ->
                arguments
                        .get(1)
                        .literal()
                        .filter(PLACEHOLDER.asMatchPredicate())
                        .<ValueOutline>map(word -> new ValueOutline.Replaced(of(arguments.getFirst(), scope), word))
                        .orElse(Special.UNKNOWN);
            default -> call.name().equals("concat") ? concatenated(all(arguments, scope)) : Special.UNKNOWN;
        };
    }

    private static ValueOutline concatenated(List<ValueOutline> lists) {
        List<ValueOutline> all = new ArrayList<>();
        for (ValueOutline list : lists) {
            if (!(list instanceof ValueOutline.Items(var items))) {
                return Special.UNKNOWN;
            }
            all.addAll(items);
        }
        return new ValueOutline.Items(all);
    }

    private ValueOutline reference(List<String> names, Scope scope) {
        if (names.size() < 2) {
            return Special.UNKNOWN;
        }
        ModuleCall module = scope.module();
        String name = names.get(1);
        return switch (names.getFirst()) {
            case "local" -> below(followed(tree.definitions().local(module, name)), names.subList(2, names.size()));
            case "var" ->
                names.size() == 2 && keepsStrings(module, "variable", name)
                        ? nonNull(followed(tree.definitions().variable(module, name)))
                        : Special.UNKNOWN;
            case "module" ->
                names.size() == 3
                        ? nonNull(followed(tree.definitions()
                                .singleOutput(module, names)
                                .filter(it -> keepsStrings(it.module(), "output", names.getLast()))))
                        : Special.UNKNOWN;
            default -> attribute(names.subList(0, names.size() - 1), "", names.getLast(), scope);
        };
    }

    private ValueOutline followed(Optional<Definitions.Definition> definition) {
        return definition
                .map(it -> of(it.value(), new Scope(it.module(), false)))
                .orElse(Special.UNKNOWN);
    }

    private static ValueOutline below(ValueOutline value, List<String> names) {
        ValueOutline found = value;
        for (String name : names) {
            found = found instanceof ValueOutline.Members(var members)
                    ? members.getOrDefault(name, Special.UNKNOWN)
                    : Special.UNKNOWN;
        }
        return found;
    }

    /** Whether a variable or output hands on a string or a list of them as it is, and lets it be shown. */
    private static boolean keepsStrings(ModuleCall module, String type, String name) {
        return Stream.of("sensitive", "ephemeral")
                        .allMatch(mark -> module.written(type, name, mark).isEmpty())
                && module.written(type, name, "type")
                        .map(ValueOutlines::isOfStrings)
                        .orElse(true);
    }

    private static boolean isOfStrings(Expr type) {
        return type instanceof Expr.Call call
                ? Set.of("list", "set").contains(call.name())
                        && call.arguments().stream().allMatch(ValueOutlines::isOfStrings)
                : type instanceof Expr.Reference(int line, List<String> names)
                        && (names.equals(List.of("string")) || names.equals(List.of("any")));
    }

    /** A null may become the default of a variable. */
    private static ValueOutline nonNull(ValueOutline value) {
        return value == Special.NULL ? Special.UNKNOWN : value;
    }

    private static Optional<String> key(Expr index, Scope scope) {
        if (index instanceof Expr.Reference reference) {
            return Optional.of(ValueOutline.Reference.OWN_KEY)
                    .filter(any -> scope.inBlock() && OWN_KEYS.contains(reference.names()));
        }
        return index instanceof Expr.Scalar number
                ? Optional.of("[" + number.text() + "]")
                : index.literal().filter(it -> it.matches("[\\w.-]+")).map(it -> "[\"" + it + "\"]");
    }

    private ValueOutline attribute(List<String> block, String key, String name, Scope scope) {
        if (NO_RESOURCES.contains(block.getFirst())
                || block.size() != (block.getFirst().equals("data") ? 3 : 2)) {
            return Special.UNKNOWN;
        }
        ValueOutline.Reference reference =
                new ValueOutline.Reference(scope.module().path(), String.join(".", block), key, name);
        if (!DOCUMENT.matcher(reference.resource() + " " + name).matches()) {
            return reference;
        }
        List<Block> documents = scope.module().body().blocks("data").stream()
                .filter(it -> it.labels().equals(block.subList(1, 3)))
                .toList();
        return documents.size() == 1
                ? new ValueOutline.Document(
                        reference, body(documents.getFirst().body(), new Scope(scope.module(), true)))
                : Special.UNKNOWN;
    }

    /** A dynamic block is not followed, but its instances keep their places among the static ones. */
    private ValueOutline body(Body body, Scope scope) {
        if (++steps > MAX_STEPS
                || !body.blocks("_").isEmpty()
                || body.attribute("dynamic").isPresent()) {
            return Special.UNKNOWN;
        }
        Map<String, List<ValueOutline>> blocks = new HashMap<>();
        Map<String, ValueOutline> members = new HashMap<>();
        for (Block block : body.blocks()) {
            if (!block.type().equals("dynamic")) {
                blocks.computeIfAbsent(block.type(), any -> new ArrayList<>()).add(body(block.body(), scope));
                continue;
            }
            constants
                    .in(scope.module())
                    .argument(block, "for_each")
                    .elements()
                    .ifPresentOrElse(
                            all -> blocks.computeIfAbsent(block.label(0), any -> new ArrayList<>())
                                    .addAll(Collections.nCopies(all.size(), Special.UNKNOWN)),
                            () -> members.put(block.label(0), Special.UNKNOWN));
        }
        blocks.forEach((name, all) -> members.putIfAbsent(name, new ValueOutline.Items(all)));
        body.attributes().forEach(it -> members.put(it.name(), of(it.value(), scope)));
        return new ValueOutline.Members(members);
    }

    private ValueOutline constant(UnitValue value) {
        if (++steps > MAX_STEPS) {
            return Special.UNKNOWN;
        }
        return switch (value) {
            case UnitValue.Special special -> special == UnitValue.Special.NULL ? Special.NULL : Special.UNKNOWN;
            case UnitValue.Obj(var members, boolean open)
            when !open -> {
                Map<String, ValueOutline> all = new HashMap<>();
                members.forEach((name, member) -> all.put(name, constant(member)));
                yield new ValueOutline.Members(all);
            }
            case UnitValue list
            when list instanceof UnitValue.Seq || list instanceof UnitValue.StringSet ->
                new ValueOutline.Items(list.parts().stream().map(this::constant).toList());
            case UnitValue other ->
                other.printed()
                        .filter(any -> other.isKnown())
                        .map(this::literal)
                        .orElse(Special.UNKNOWN);
        };
    }
}

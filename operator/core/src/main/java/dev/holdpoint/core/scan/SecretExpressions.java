package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows secrets through the expressions and blocks of one module.
 *
 * @param bound {@code each}, and the iterators of loops and dynamic blocks
 */
record SecretExpressions(SecretFlow flow, ModuleCall module, Map<String, Sensitivity> bound) {
    private static final Set<String> META_ARGUMENTS = Set.of("count", "for_each", "depends_on", "provider");

    private SecretExpressions with(String name, Sensitivity value) {
        Map<String, Sensitivity> more = new HashMap<>(bound);
        more.put(name, value);
        return new SecretExpressions(flow, module, more);
    }

    /** The scope inside a block that may have {@code for_each}. */
    SecretExpressions inside(Block block, String iterator) {
        Sensitivity each = repetition(block);
        // Iteration drops the collection's own mark.
        return with(
                iterator,
                Sensitivity.object(Map.of("key", each.keys(), "value", each.anyMember()))
                        .or(each.outline().escaped()));
    }

    private Sensitivity repetition(Block block) {
        return block.body().attribute("for_each").map(it -> of(it.value())).orElse(Sensitivity.NONE);
    }

    Sensitivity arguments(Block block) {
        return inside(block, "each")
                .body(new Body(
                        block.body().without(META_ARGUMENTS).attributes(),
                        block.body().blocks().stream()
                                .filter(it -> !SymbolicReferences.META_BLOCKS.contains(it.type()))
                                .toList()));
    }

    private Sensitivity body(Body body) {
        Map<String, Sensitivity> members = new HashMap<>();
        body.attributes().forEach(it -> members.put(it.name(), of(it.value())));
        for (Block block : body.blocks()) {
            boolean dynamic = block.type().equals("dynamic");
            members.merge(
                    dynamic ? block.label(0) : block.type(),
                    dynamic ? dynamic(block) : Sensitivity.list(body(block.body())),
                    Sensitivity::or);
        }
        return object(members);
    }

    /** In the JSON syntax a dynamic block is a member, whose iterator is not followed. */
    private static Sensitivity object(Map<String, Sensitivity> members) {
        return Sensitivity.object(members)
                .or(members.getOrDefault("dynamic", Sensitivity.NONE).flat().escaped());
    }

    private Sensitivity dynamic(Block block) {
        String iterator = block.body()
                .attribute("iterator")
                .map(Attribute::value)
                .flatMap(it -> it instanceof Expr.Reference name
                        ? Optional.of(name.names().getFirst())
                        : it.literal())
                .orElse(block.label(0));
        return inside(block, iterator)
                .body(block.body())
                .member("content")
                .or(repetition(block).outline().escaped());
    }

    Sensitivity of(Expr expr) {
        return flow.limited(() -> switch (expr) {
            case Expr.Scalar scalar -> Sensitivity.NONE;
            case Expr.Text text
            when text.parts().stream().anyMatch(Expr.Part.Directive.class::isInstance) ->
                read(text).escaped();
            case Expr.Text text ->
                text.parts().size() == 1 ? children(text) : children(text).flat();
            case Expr.ListOf list -> Sensitivity.list(children(list));
            case Expr.ObjectOf object -> entries(object);
            case Expr.Call call when call.name().equals("can") -> failure(call);
            case Expr.Call call
            when call.name().equals("try") ->
                (call.spread() ? children(call).anyMember() : children(call)).or(failure(call));
            case Expr.Call call ->
                SecretFunctions.result(
                        call, call.arguments().stream().map(this::of).toList());
            case Expr.For loop -> loop(loop);
            case Expr.Reference reference -> traversal(reference);
            case Expr.Step step -> traversal(step);
            case Expr.Parentheses group -> of(group.value());
            case Expr.Conditional choice ->
                of(choice.ifTrue())
                        .or(of(choice.ifFalse()))
                        .or(of(choice.condition()).flat().escaped());
            case Expr.Compound operation -> children(operation).flat().with(Sensitivity.Trace.ALTERED);
        });
    }

    private Sensitivity children(Expr expr) {
        return Sensitivity.anyOf(expr.children().stream().map(this::of));
    }

    private Sensitivity entries(Expr.ObjectOf object) {
        Map<String, Sensitivity> members = new HashMap<>();
        object.entries()
                .forEach(it ->
                        members.merge(it.key().literal().orElse(Sensitivity.ANY), of(it.value()), Sensitivity::or));
        return object(members)
                .or(Sensitivity.anyOf(object.entries().stream().map(it -> of(it.key())))
                        .flat()
                        .escaped());
    }

    /** Whether an argument fails depends on all that it reads, even on values that it then discards. */
    private Sensitivity failure(Expr.Call call) {
        return Sensitivity.anyOf(call.arguments().stream().map(it -> isPlain(it) ? of(it).outline() : read(it)))
                .escaped();
    }

    private Sensitivity read(Expr expr) {
        return isPlain(expr)
                ? of(expr).flat()
                : Sensitivity.anyOf(expr.children().stream().map(this::read));
    }

    private static boolean isPlain(Expr expr) {
        return expr.children().isEmpty()
                || (expr instanceof Expr.Step step && step.inside().stream().allMatch(SecretExpressions::isPlain));
    }

    private Sensitivity loop(Expr.For loop) {
        Sensitivity collection = of(loop.inside().getFirst());
        SecretExpressions inside = with(loop.names().getFirst(), collection.keys())
                .with(loop.names().getLast(), collection.anyMember());
        List<Sensitivity> parts =
                new ArrayList<>(loop.inside().stream().skip(1).map(inside::of).toList());
        Sensitivity value = parts.remove(loop.form().startsWith("[") ? 0 : 1);
        // The remaining parts are the key and the condition.
        return Sensitivity.list(loop.form().contains("...") ? Sensitivity.list(value) : value)
                .or(collection
                        .outline()
                        .or(Sensitivity.anyOf(parts.stream()).flat())
                        .escaped());
    }

    private Sensitivity traversal(Expr expr) {
        Deque<Expr.Step> steps = new ArrayDeque<>();
        Expr start = expr;
        while (start instanceof Expr.Step step) {
            steps.addFirst(step);
            start = step.target();
        }
        if (!(start instanceof Expr.Reference reference)) {
            return select(of(start), steps);
        }
        reference
                .names()
                .subList(1, reference.names().size())
                .reversed()
                .forEach(name -> steps.addFirst(new Expr.Member(reference.line(), reference, name)));
        String root = reference.names().getFirst();
        return select(bound.containsKey(root) ? bound.get(root) : flow.resolve(root, steps, module), steps);
    }

    private Sensitivity select(Sensitivity from, Deque<Expr.Step> steps) {
        Sensitivity value = from;
        while (!steps.isEmpty()) {
            Sensitivity outer = value;
            value = switch (steps.removeFirst()) {
                case Expr.Member member -> outer.member(member.name());
                case Expr.Index index ->
                    index.key()
                            .literal()
                            .map(outer::member)
                            .orElseGet(() ->
                                    outer.anyMember().or(of(index.key()).flat().escaped()));
                case Expr.Splat splat ->
                    flow.limited(() -> outer.outline().or(Sensitivity.list(select(outer.item(), steps))));
            };
        }
        return value;
    }
}

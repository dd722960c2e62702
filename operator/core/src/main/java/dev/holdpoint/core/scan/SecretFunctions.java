package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.List;

/** How secrets pass through functions. A function that is not listed is assumed to drop the engine's marks. */
final class SecretFunctions {
    private SecretFunctions() {}

    static Sensitivity result(Expr.Call call, List<Sensitivity> given) {
        List<Sensitivity> arguments = new ArrayList<>(given);
        if (arguments.isEmpty()) {
            return Sensitivity.NONE;
        }
        if (call.spread()) {
            arguments.add(arguments.removeLast().anyMember());
        }
        Sensitivity all = Sensitivity.anyOf(arguments.stream());
        Sensitivity first = arguments.getFirst();
        Sensitivity second = arguments.size() > 1 ? arguments.get(1) : first;
        return switch (call.name()) {
            case "sensitive" -> all.or(Sensitivity.MARKED);
            case "nonsensitive" -> all.escaped();
            case "merge", "concat", "coalesce", "coalescelist", "tomap", "tolist", "tostring" -> all;
            case "values" -> first.outline().or(Sensitivity.list(first.anyMember()));
            case "flatten" -> flattened(first);
            // The names in a map of passwords are no secret, unless they were computed from one.
            case "keys" -> first.own().contains(Sensitivity.Trace.ALTERED) ? Sensitivity.ESCAPED : Sensitivity.NONE;
            case "length" -> first.keys().escaped();
            case "one" -> first.anyMember();
            case "element" -> first.anyMember().or(second.flat().escaped());
            case "lookup" ->
                call.arguments().stream()
                        .skip(1)
                        .findFirst()
                        .flatMap(Expr::literal)
                        .map(first::member)
                        .orElseGet(first::anyMember)
                        .or(first.outline().or(second.flat()).escaped())
                        .or(Sensitivity.anyOf(arguments.stream().skip(2)));
            case "jsonencode", "yamlencode" -> all.flat();
            case "base64decode",
                    "base64encode",
                    "compact",
                    "distinct",
                    "format",
                    "join",
                    "jsondecode",
                    "lower",
                    "md5",
                    "replace",
                    "sha1",
                    "sha256",
                    "split",
                    "substr",
                    "toset",
                    "trimspace",
                    "upper",
                    "urlencode",
                    "yamldecode" -> all.flat().with(Sensitivity.Trace.ALTERED);
            default -> all.flat().escaped();
        };
    }

    /** Nested lists and maps with computed keys look alike, so an item may come from any depth. */
    private static Sensitivity flattened(Sensitivity list) {
        Sensitivity inner = list.members().getOrDefault(Sensitivity.ANY, Sensitivity.NONE);
        return inner.members().containsKey(Sensitivity.ANY) ? list.or(flattened(inner)) : list;
    }
}

package dev.holdpoint.core.scan.terragrunt;

import static dev.holdpoint.core.scan.terragrunt.UnitValue.Special.MISSING;
import static dev.holdpoint.core.scan.terragrunt.UnitValue.Special.NULL;
import static dev.holdpoint.core.scan.terragrunt.UnitValue.Special.UNKNOWN;

import dev.holdpoint.core.scan.hcl.Expr;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Evaluates the expressions of a module. A value that an unknown value produces or selects is unknown. Types are not
 * converted, so callers must compare a result with the engine's before they rely on it.
 */
public final class PureExpressions {
    /** The result of {@code jsonencode} or {@code yamlencode} is an object with their argument under this key. */
    public static final String ENCODED = "\0encoded";

    private final UnitBudget budget = new UnitBudget();

    /**
     * The value of an expression; unknown once this instance has used up its budget.
     *
     * @param bound {@code each} or {@code count}
     * @param references resolves a traversal, given as its names and keys
     */
    public UnitValue of(Expr expr, Map<String, UnitValue> bound, Function<List<String>, UnitValue> references) {
        try {
            return new Evaluation(references).evaluator.of(expr, bound);
        } catch (UnitBudget.Exceeded e) {
            return UNKNOWN;
        }
    }

    /** The value at the names and indexes of a traversal, starting with the step {@code from}. */
    public static UnitValue below(UnitValue value, List<String> path, int from) {
        UnitValue at = value;
        for (String step : path.subList(from, path.size())) {
            at = at instanceof UnitValue.Seq(var items) && step.matches("\\d{1,6}")
                    ? items.stream().skip(Long.parseLong(step)).findFirst().orElse(MISSING)
                    : at.get(step);
        }
        return at;
    }

    private final class Evaluation implements UnitEvaluator.Meaning {
        private final UnitEvaluator evaluator = new UnitEvaluator(this, budget, "");
        private final Function<List<String>, UnitValue> references;

        Evaluation(Function<List<String>, UnitValue> references) {
            this.references = references;
        }

        @Override
        public UnitValue reference(List<String> names) {
            return references.apply(names);
        }

        @Override
        public UnitValue call(Expr.Call call, List<UnitValue> arguments) {
            UnitValue first = arguments.isEmpty() ? UNKNOWN : arguments.getFirst();
            return switch (call.name()) {
                case "jsonencode", "yamlencode" -> new UnitValue.Obj(Map.of(ENCODED, first), true);
                case "tolist", "tomap" -> first;
                case "tostring" -> first.printed().map(UnitValue::of).orElse(UNKNOWN);
                case "toset" ->
                    first.strings()
                            .map(items -> UnitValue.of(new TreeSet<>(items)))
                            .orElse(UNKNOWN);
                case "coalesce" ->
                    arguments.stream()
                            .filter(it -> it != NULL && !it.equals(UnitValue.of("")))
                            .findFirst()
                            .orElse(UNKNOWN);
                default -> UnitFunctions.call(call.name(), arguments);
            };
        }

        @Override
        public Optional<UnitValue> own(Expr expr, Map<String, UnitValue> bound) {
            if (expr instanceof Expr.For loop) {
                return Optional.of(loop(loop, bound));
            }
            if (!(expr instanceof Expr.Compound(int line, String how, List<Expr> inside))) {
                return Optional.empty();
            }
            return switch (how) {
                case "?:" ->
                    Optional.of(
                            evaluator.of(inside.getFirst(), bound) instanceof UnitValue.Bool(boolean truth)
                                    ? evaluator.of(inside.get(truth ? 1 : 2), bound)
                                    : UNKNOWN);
                case "==", "!=" ->
                    Optional.of(compare(
                            evaluator.of(inside.getFirst(), bound),
                            evaluator.of(inside.getLast(), bound),
                            how.equals("==")));
                default -> isStep(how) ? Optional.of(traversal(expr, bound)) : Optional.empty();
            };
        }

        private static UnitValue compare(UnitValue left, UnitValue right, boolean equal) {
            boolean withNull = (right == NULL && !(left instanceof UnitValue.Special));
            return withNull || (left.isKnown() && right.isKnown())
                    ? new UnitValue.Bool(left.equals(right) == equal)
                    : UNKNOWN;
        }

        private static boolean isStep(String how) {
            return how.equals("[]") || (how.startsWith(".") && !how.equals(".*"));
        }

        private UnitValue traversal(Expr expr, Map<String, UnitValue> bound) {
            List<String> path = new ArrayList<>();
            Expr start = expr;
            while (start instanceof Expr.Compound step && isStep(step.how())) {
                Optional<String> key = step.how().equals("[]")
                        ? evaluator.of(step.inside().getLast(), bound).printed()
                        : Optional.of(step.how().substring(1));
                if (key.isEmpty()) {
                    return UNKNOWN;
                }
                budget.spend(path.size());
                path.addFirst(key.get());
                start = step.inside().getFirst();
            }
            if (start instanceof Expr.Reference reference
                    && !bound.containsKey(reference.names().getFirst())) {
                path.addAll(0, reference.names());
                return reference(path);
            }
            return below(evaluator.of(start, bound), path, 0);
        }

        private UnitValue loop(Expr.For loop, Map<String, UnitValue> bound) {
            Optional<Map<UnitValue, UnitValue>> elements =
                    elements(evaluator.of(loop.inside().getFirst(), bound));
            if (elements.isEmpty() || loop.form().endsWith("...")) {
                return UNKNOWN;
            }
            boolean list = loop.form().equals("[]");
            int result = list ? 1 : 2;
            Map<String, UnitValue> made = new LinkedHashMap<>();
            Map<String, UnitValue> inside = new HashMap<>(bound);
            for (Map.Entry<UnitValue, UnitValue> element : elements.get().entrySet()) {
                inside.put(loop.names().getFirst(), element.getKey());
                inside.put(loop.names().getLast(), element.getValue());
                UnitValue condition = loop.inside().size() > result + 1
                        ? evaluator.of(loop.inside().getLast(), inside)
                        : new UnitValue.Bool(true);
                if (condition.equals(new UnitValue.Bool(false))) {
                    continue;
                }
                Optional<String> key =
                        (list ? element.getKey() : evaluator.of(loop.inside().get(1), inside)).printed();
                if (key.isEmpty() || !(condition instanceof UnitValue.Bool)) {
                    return UNKNOWN;
                }
                made.put(key.get(), evaluator.of(loop.inside().get(result), inside));
            }
            return list ? new UnitValue.Seq(List.copyOf(made.values())) : new UnitValue.Obj(made, false);
        }

        private static Optional<Map<UnitValue, UnitValue>> elements(UnitValue collection) {
            Map<UnitValue, UnitValue> all = new LinkedHashMap<>();
            if (collection instanceof UnitValue.Seq(var items)) {
                items.forEach(item -> all.put(new UnitValue.Num(BigDecimal.valueOf(all.size())), item));
            } else if (collection instanceof UnitValue.Obj(var members, boolean open) && !open) {
                members.forEach((key, member) -> all.put(UnitValue.of(key), member));
            } else {
                return Optional.empty();
            }
            return Optional.of(all);
        }
    }

    /** The value of an expression without references and calls; empty for any other. */
    public static Optional<UnitValue> literal(Expr expr) {
        try {
            return Optional.of(UnitEvaluator.literal(expr)).filter(UnitValue::isKnown);
        } catch (UnitBudget.Exceeded e) {
            return Optional.empty();
        }
    }
}

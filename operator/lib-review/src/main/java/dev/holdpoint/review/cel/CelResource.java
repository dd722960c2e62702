package dev.holdpoint.review.cel;

import com.google.protobuf.NullValue;
import dev.cel.runtime.CelAttribute.Qualifier;
import dev.cel.runtime.CelAttributePattern;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A changed resource as the input of a custom rule's CEL expression.
 *
 * @param variables by name
 * @param unknown the paths of values that are known only after apply
 */
record CelResource(Map<String, Object> variables, List<CelAttributePattern> unknown) {
    static final String RESOURCE = "resource";
    static final String PRODUCTION = "production";

    private static final BigDecimal MOST = BigDecimal.valueOf(Long.MAX_VALUE);

    static CelResource of(ClassifiedChange one, boolean production) {
        PlannedAction action = one.whole();
        List<CelAttributePattern> unknown = new ArrayList<>();
        Map<String, Object> resource = new HashMap<>();
        resource.put("address", action.address());
        // A rule on a Terraform type reads attributes that a template's resource does not have.
        resource.put("type", one.member().map(TemplateRole.Member::type).orElse(action.type()));
        resource.put("effect", action.effect().word());
        resource.put("importing", action.importing());
        resource.put("moves", action.moves());
        resource.put(
                "holds", one.facts().all().stream().map(Holds::word).sorted().toList());
        for (Map.Entry<String, Value> side :
                Map.of("before", action.before(), "after", action.after()).entrySet()) {
            // What is not there has no attributes, and expressions need not ask for it first.
            Value value = side.getValue().isEmpty() ? Value.Fields.of(Map.of()) : side.getValue();
            CelAttributePattern place = at(CelAttributePattern.create(RESOURCE), side.getKey());
            resource.put(side.getKey(), object(value, place, unknown));
        }
        return new CelResource(Map.of(RESOURCE, resource, PRODUCTION, production), unknown);
    }

    private static CelAttributePattern at(CelAttributePattern above, String name) {
        return above.qualify(Qualifier.ofString(name));
    }

    private static Object object(Value value, CelAttributePattern place, List<CelAttributePattern> unknown) {
        return switch (value) {
            case Value.Null n -> NullValue.NULL_VALUE;
            case Value.Flag(var set) -> set;
            case Value.Digits(var text) ->
                number(text).orElseGet(() -> {
                    unknown.add(place);
                    return "";
                });
            case Value.Text(var text) -> text;
            case Value.Secret(var inside) -> object(inside, place, unknown);
            case Value.Unknown u -> {
                unknown.add(place);
                yield "";
            }
            // Of a list in which something is unknown, however deep, nothing is known: its order may be another one.
            case Value.Many(var items) -> {
                List<CelAttributePattern> inside = new ArrayList<>();
                List<Object> all =
                        items.stream().map(item -> object(item, place, inside)).toList();
                if (!inside.isEmpty()) {
                    unknown.add(place);
                }
                yield all;
            }
            case Value.Fields(var fields) -> {
                Map<String, Object> members = new HashMap<>();
                // What has no value is not there: to read it fails, and a rule that fails counts as true.
                fields.forEach((name, member) -> {
                    if (!(member.bare() instanceof Value.Null)) {
                        members.put(name, object(member, at(place, name), unknown));
                    }
                });
                yield members;
            }
        };
    }

    /** Empty for one that no computer can hold. */
    private static Optional<Object> number(String text) {
        try {
            BigDecimal number = new BigDecimal(text);
            boolean whole =
                    number.stripTrailingZeros().scale() <= 0 && number.abs().compareTo(MOST) <= 0;
            return Optional.of(whole ? (Object) number.longValueExact() : (Object) number.doubleValue());
        } catch (ArithmeticException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}

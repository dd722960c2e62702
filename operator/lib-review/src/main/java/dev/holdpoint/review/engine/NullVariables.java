package dev.holdpoint.review.engine;

import dev.holdpoint.core.plan.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the arguments in a plan's {@code configuration} that pass on a null variable, as those of public modules do. A plan lists
 * an expression's references but not its functions, so the verdict relies on this only where it lacks the files.
 */
final class NullVariables {
    /** @param module in which the expressions are evaluated, as a prefix of addresses */
    private record Arguments(String module, Value expressions) {}

    private final Map<String, Arguments> resources = new HashMap<>();
    private final Map<String, Arguments> calls = new HashMap<>();
    private final Set<String> withoutDefault = new HashSet<>();
    private final Map<String, Boolean> decided = new HashMap<>();

    void resource(String module, String address, Value expressions) {
        resources.put(address, new Arguments(module, expressions));
    }

    void call(String caller, String called, Value expressions) {
        calls.put(called, new Arguments(caller, expressions));
    }

    void variable(String module, String name, Value fallback) {
        if (fallback instanceof Value.Null) {
            withoutDefault.add(module + name);
        }
    }

    /**
     * The expressions of each resource, without those arguments.
     *
     * @param given the values of the root module's variables
     */
    Map<String, Value> expressions(Map<String, Value> given) {
        given.forEach((name, value) -> decided.put(name, value instanceof Value.Null));
        Map<String, Value> all = new HashMap<>();
        resources.forEach((address, it) -> all.put(address, withoutNulls(it.expressions(), it.module())));
        return all;
    }

    private Value withoutNulls(Value body, String module) {
        if (!(body instanceof Value.Fields(var arguments))) {
            return body;
        }
        Map<String, Value> set = new HashMap<>();
        arguments.forEach((name, expression) -> {
            if (expression instanceof Value.Many(var blocks)) {
                set.put(
                        name,
                        new Value.Many(blocks.stream()
                                .map(block -> withoutNulls(block, module))
                                .toList()));
            } else if (!isNull(expression, module)) {
                set.put(name, expression);
            }
        });
        return Value.Fields.of(set);
    }

    private boolean isNull(Value expression, String module) {
        if (!(expression instanceof Value.Fields(var parts))) {
            return false;
        }
        if (parts.get("references") instanceof Value.Many(var references)) {
            return !references.isEmpty()
                    && references.stream()
                            .map(it -> it.plain().orElse("").split("[.\\[]", 3))
                            .allMatch(names ->
                                    names.length > 1 && names[0].equals("var") && isNullVariable(module, names[1]));
        }
        return parts.get("constant_value") instanceof Value.Null;
    }

    /** With {@code nullable = false}, which no plan shows, a null that the caller passes becomes the default. */
    private boolean isNullVariable(String module, String name) {
        String key = module + name;
        if (!decided.containsKey(key)) {
            Arguments call = calls.get(module);
            decided.put(
                    key,
                    withoutDefault.contains(key)
                            && (call == null
                                    || !(call.expressions() instanceof Value.Fields(var passed))
                                    || !passed.containsKey(name)
                                    || isNull(passed.get(name), call.module())));
        }
        return decided.get(key);
    }
}

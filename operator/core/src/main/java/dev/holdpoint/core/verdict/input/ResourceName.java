package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the name that distinguishes a resource from others of its type, independently of its address. */
public final class ResourceName {
    private ResourceName() {}

    /** Its type and its names; empty where a part of them is not known, or nobody knows what tells things of this type apart. */
    public static Optional<Value> of(ClassifiedChange one, Value resource) {
        List<Value> names = new ArrayList<>();
        names.add(new Value.Text(one.action().type()));
        for (String part : one.facts().identity()) {
            List<Value> name = resource.at(part);
            if (name.getFirst().plain().isEmpty()) {
                return Optional.empty();
            }
            names.add(new Value.Many(name));
        }
        return names.size() > 1 ? Optional.of(new Value.Many(names)) : Optional.empty();
    }
}

package dev.holdpoint.settings;

import dev.holdpoint.api.Holdpoint;
import io.fabric8.generator.annotation.Required;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;

/** Finds list items in a spec file that the API server would reject: null items, and items without a required field. */
public final class WholeItems {
    private WholeItems() {}

    /** The first such place, with what is wrong there. */
    public static Optional<String> problem(Object spec) {
        return inside(spec, "spec");
    }

    private static Optional<String> inside(Object value, String at) {
        if (value instanceof List<?> items) {
            for (int i = 0; i < items.size(); i++) {
                Optional<String> problem = item(items.get(i), at + "[" + i + "]");
                if (problem.isPresent()) {
                    return problem;
                }
            }
        } else if (isOurs(value)) {
            for (Field field : value.getClass().getFields()) {
                Object member = get(field, value);
                Optional<String> problem =
                        member == null ? Optional.empty() : inside(member, at + "." + field.getName());
                if (problem.isPresent()) {
                    return problem;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> item(Object item, String at) {
        if (item == null) {
            return Optional.of(at + " is empty");
        }
        if (isOurs(item)) {
            for (Field field : item.getClass().getFields()) {
                if (field.isAnnotationPresent(Required.class) && get(field, item) == null) {
                    return Optional.of(at + "." + field.getName() + " is missing");
                }
            }
        }
        return inside(item, at);
    }

    private static boolean isOurs(Object value) {
        return !(value instanceof Enum<?>)
                && value.getClass().getPackageName().equals(Holdpoint.class.getPackageName());
    }

    private static Object get(Field field, Object of) {
        try {
            return field.get(of);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("a field of the API is not public: " + field, e);
        }
    }
}

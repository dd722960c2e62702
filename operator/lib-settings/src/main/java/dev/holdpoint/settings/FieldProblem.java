package dev.holdpoint.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.holdpoint.core.text.Excerpt;

/**
 * A mistake in one field of a document.
 *
 * @param field as {@code spec.tiers[0].tier}; empty for the whole document
 * @param message for the author; it names the field
 */
public record FieldProblem(String field, String message) {
    static FieldProblem at(String field, String problem) {
        return new FieldProblem(field, field.isEmpty() ? problem : Excerpt.marked(field, 160) + ": " + problem);
    }

    static String child(String field, String name) {
        return field.isEmpty() ? name : field + "." + name;
    }

    /** A failure to bind a value that no schema has ruled out. Jackson's own message would name Java classes. */
    static FieldProblem unbound(String root, JsonProcessingException failure) {
        if (!(failure instanceof JsonMappingException mapping)) {
            return at(root, "expected JSON");
        }
        String field = root;
        for (JsonMappingException.Reference step : mapping.getPath()) {
            field = step.getFieldName() == null
                    ? field + "[" + step.getIndex() + "]"
                    : child(field, step.getFieldName());
        }
        if (failure.getCause() instanceof InputCoercionException
                || (failure instanceof InvalidFormatException format
                        && Number.class.isAssignableFrom(format.getTargetType()))) {
            return at(field, "expected a whole number of at most nine digits, such as 1");
        }
        return at(
                field,
                failure instanceof UnrecognizedPropertyException
                        ? "unknown field"
                        : "this field cannot have that value");
    }
}

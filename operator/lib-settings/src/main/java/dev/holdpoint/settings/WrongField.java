package dev.holdpoint.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import java.util.Arrays;

/** Turns a Jackson binding error into a message that names the field. */
public final class WrongField {
    private WrongField() {}

    /** @param where the object that was read, as in {@code spec} */
    public static String words(String where, JsonProcessingException problem) {
        return switch (problem) {
            case UnrecognizedPropertyException unknown ->
                where + path(unknown) + ": unknown field; known are " + unknown.getKnownPropertyIds();
            case InvalidFormatException wrong ->
                where + path(wrong) + ": expected " + expected(wrong.getTargetType()) + ", found '" + wrong.getValue()
                        + "'" + (wrong.getTargetType() == String.class ? "; put the value in quotes" : "");
            case JsonMappingException other -> where + path(other) + ": " + firstLine(other);
            case JsonProcessingException other -> where + ": " + firstLine(other);
        };
    }

    private static String expected(Class<?> type) {
        return type.isEnum() ? "one of " + Arrays.toString(type.getEnumConstants()) : type.getSimpleName();
    }

    private static String path(JsonMappingException problem) {
        StringBuilder path = new StringBuilder();
        for (JsonMappingException.Reference step : problem.getPath()) {
            path.append(step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName());
        }
        return path.toString();
    }

    /** The problem without Jackson's remarks on its own source. */
    static String firstLine(JsonProcessingException problem) {
        return problem.getOriginalMessage().lines().findFirst().orElse("it cannot be read");
    }
}

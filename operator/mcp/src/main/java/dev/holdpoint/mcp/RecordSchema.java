package dev.holdpoint.mcp;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Derives a JSON schema from a record, so that a tool's schemas cannot differ from what it reads and returns. */
final class RecordSchema {
    private static final Map<Type, String> SIMPLE = Map.of(
            String.class,
            "string",
            Integer.class,
            "integer",
            Double.class,
            "number",
            Boolean.class,
            "boolean",
            boolean.class,
            "boolean");

    private RecordSchema() {}

    static Map<String, Object> of(Type type) {
        Map<String, Object> schema = new LinkedHashMap<>();
        if (SIMPLE.containsKey(type)) {
            schema.put("type", SIMPLE.get(type));
        } else if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
            schema.put("type", "array");
            schema.put("items", of(list.getActualTypeArguments()[0]));
        } else if (type instanceof ParameterizedType map && map.getRawType().equals(Map.class)) {
            schema.put("type", "object");
            schema.put("additionalProperties", of(map.getActualTypeArguments()[1]));
        } else if (type instanceof Class<?> choice && choice.isEnum()) {
            schema.put("type", "string");
            schema.put(
                    "enum",
                    Stream.of(choice.getEnumConstants()).map(Object::toString).toList());
        } else if (type instanceof Class<?> fields && fields.isRecord()) {
            describe(fields, schema);
        } else {
            throw new IllegalArgumentException("no JSON schema for " + type);
        }
        return schema;
    }

    private static void describe(Class<?> type, Map<String, Object> schema) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (RecordComponent field : type.getRecordComponents()) {
            Map<String, Object> property = of(field.getGenericType());
            JsonPropertyDescription description = field.getAccessor().getAnnotation(JsonPropertyDescription.class);
            if (description != null) {
                property.put("description", description.value());
            }
            JsonProperty marked = field.getAccessor().getAnnotation(JsonProperty.class);
            if (marked != null && marked.required()) {
                required.add(field.getName());
            }
            properties.put(field.getName(), property);
        }
        schema.put("type", "object");
        schema.put("properties", properties);
        schema.put("required", required);
    }
}

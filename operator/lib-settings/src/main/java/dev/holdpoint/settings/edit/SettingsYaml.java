package dev.holdpoint.settings.edit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import dev.holdpoint.api.Holdpoint;
import dev.holdpoint.review.text.Sentences;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes YAML for people to review and edit. */
public final class SettingsYaml {
    private static final YAMLMapper YAML = YAMLMapper.builder(YAMLFactory.builder()
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .disable(YAMLGenerator.Feature.SPLIT_LINES)
                    .stringQuotingChecker(new Quoting())
                    .build())
            .build();

    private SettingsYaml() {}

    /** Quotes all but plain words, so that no parser reads a name such as 1e3 or 2024-01-01 as another type. */
    private static final class Quoting extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean needToQuoteValue(String value) {
            return super.needToQuoteValue(value) || !value.matches("[A-Za-z][\\w./-]*");
        }
    }

    public static JsonNode tree(Object value) {
        return YAML.valueToTree(value);
    }

    /** One settings object, below comments of one line each. */
    public static String document(List<String> comments, String kind, String name, Object spec) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("apiVersion", Holdpoint.GROUP + "/" + Holdpoint.VERSION);
        object.put("kind", kind);
        object.put("metadata", Map.of("name", name));
        object.put("spec", spec);
        return text(comments, object);
    }

    public static String text(List<String> comments, Object value) {
        try {
            return comments.stream()
                            .map(line -> "# " + Sentences.visible(line) + "\n")
                            .collect(Collectors.joining())
                    + YAML.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}

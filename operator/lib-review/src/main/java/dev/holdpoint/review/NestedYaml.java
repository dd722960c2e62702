package dev.holdpoint.review;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.holdpoint.core.plan.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Documents inside strings as people write them: templates of clouds, values of charts. Read for what stands in them; tags
 * are passed over, and nothing follows an alias, so that a short text stays a short one.
 */
public final class NestedYaml {
    private static final YAMLFactory YAML = YAMLFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(40).build())
            .build();

    private NestedYaml() {}

    /** The value of a string that holds a document in JSON or YAML, or several; empty for plain text. */
    public static Optional<Value> parse(String text) {
        Optional<Value> json = NestedJson.parse(text);
        if (json.isPresent() || text.indexOf('\n') < 0) {
            return json;
        }
        List<Value> documents = new ArrayList<>();
        try (JsonParser parser = YAML.createParser(text)) {
            while (parser.nextToken() != null) {
                documents.add(NestedJson.value(parser));
            }
        } catch (IOException e) {
            return Optional.empty(); // then it is a text like any other
        }
        return switch (documents.size()) {
            case 0 -> Optional.empty();
            case 1 ->
                Optional.of(documents.getFirst())
                        .filter(one -> one instanceof Value.Fields || one instanceof Value.Many);
            default -> Optional.of(new Value.Many(documents));
        };
    }
}

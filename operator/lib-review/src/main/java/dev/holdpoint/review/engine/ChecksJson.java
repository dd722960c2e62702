package dev.holdpoint.review.engine;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.holdpoint.core.plan.FailedCheck;
import dev.holdpoint.core.plan.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The {@code checks} of a plan, as far as they fail. What is unknown before the apply is tried by the engine then. */
final class ChecksJson {
    private static final Set<String> FAILED = Set.of("fail", "error");
    private static final Set<String> OTHERS = Set.of("pass", "unknown");

    private ChecksJson() {}

    static List<FailedCheck> read(JsonParser json) throws IOException {
        List<FailedCheck> found = new ArrayList<>();
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return found;
        }
        JsonSource.items(json, item -> {
            Value one = JsonSource.value(item);
            String status = word(one, "status");
            JsonSource.demand(
                    FAILED.contains(status) || OTHERS.contains(status),
                    "the status of a check is none of pass, unknown, fail and error");
            if (FAILED.contains(status)) {
                found.add(new FailedCheck(
                        word(one, "address.to_display"),
                        one.at("instances.problems.message").stream()
                                .flatMap(message -> message.plain().stream())
                                .distinct()
                                .toList()));
            }
        });
        return found;
    }

    private static String word(Value value, String path) {
        return value.at(path).getFirst().plain().orElse("");
    }
}

package dev.holdpoint.e2e.forge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.gitlab4j.api.models.ApprovedBy;
import org.gitlab4j.models.utils.JacksonJson;

/** Reads the fake's responses with gitlab4j's models, so that the fake and the adapter cannot agree on a field that GitLab lacks. */
final class GitLabModels {
    private static final ObjectMapper STRICT =
            new JacksonJson().getObjectMapper().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private GitLabModels() {}

    /** @throws AssertionError for a field that the model does not know, or a value of another type */
    static void read(JsonNode body, Class<?> model) {
        for (JsonNode row : body.isArray() ? body : List.of(body)) {
            // gitlab4j's own reader of this list ignores unknown fields.
            for (JsonNode approval : row.path("approved_by")) {
                // GitLab documents approved_at in its merge request approvals API; gitlab4j 6.2 does not have it.
                read(approval.<ObjectNode>deepCopy().without("approved_at"), ApprovedBy.class);
            }
            try {
                STRICT.treeToValue(row, model);
            } catch (JsonProcessingException e) {
                throw new AssertionError("not a " + model.getSimpleName() + " of gitlab4j: " + row, e);
            }
        }
    }
}

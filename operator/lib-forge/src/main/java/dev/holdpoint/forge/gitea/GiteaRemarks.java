package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.forge.RemarkList;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge.Remark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the texts and line comments of a pull request's submitted reviews on Gitea. */
final class GiteaRemarks {
    private static final Map<String, Remark.Kind> SUBMITTED = Map.of(
            "APPROVED",
            Remark.Kind.APPROVAL,
            "REQUEST_CHANGES",
            Remark.Kind.REQUEST_CHANGES,
            "COMMENT",
            Remark.Kind.COMMENT);

    private GiteaRemarks() {}

    /** @param pull the pull request's API path */
    static List<Remark> inReviews(RestClient api, String pull) {
        List<Remark> remarks = new ArrayList<>();
        for (JsonNode review : GiteaPages.all(api, pull + "/reviews")) {
            Remark.Kind kind = SUBMITTED.get(JsonFields.text(review, "/state"));
            if (kind == null) {
                continue;
            }
            Instant submitted = JsonFields.time(review, "/submitted_at");
            remarks.add(RemarkList.text(
                    review.at("/user/id").asLong(), kind, review.path("body").asText(""), submitted));
            if (review.path("comments_count").asInt() > 0) {
                GiteaJson.list(api.get(pull + "/reviews/" + JsonFields.number(review, "/id") + "/comments")
                                .body())
                        .forEach(comment -> remarks.add(onLine(comment, submitted)));
            }
        }
        return remarks;
    }

    /** A line comment is published with its review. A reply joins that review later. */
    private static Remark onLine(JsonNode comment, Instant submitted) {
        Instant created = JsonFields.time(comment, "/created_at");
        return RemarkList.onLine(
                comment.at("/user/id").asLong(),
                JsonFields.text(comment, "/path"),
                List.of(comment.path("position"), comment.path("original_position")),
                comment.path("body").asText(""),
                created.isAfter(submitted) ? created : submitted);
    }
}

package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** A review or comment that a person on the roster wrote on the pull request. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class FeedbackStatus {
    @Size(max = 63)
    @JsonPropertyDescription("Name of the person on the roster.")
    public String person;

    @Size(max = 16)
    @JsonPropertyDescription("One of approval, request-changes and comment.")
    public String kind;

    @Size(max = 1024)
    @JsonPropertyDescription("The file that a line comment is on.")
    public String path;

    @Min(1)
    @JsonPropertyDescription("The line in that file, when the comment was written.")
    public Integer line;

    @Size(max = 2000)
    @JsonPropertyDescription("The person's text, cut at 2,000 characters.")
    public String text;

    @Size(max = 40)
    @JsonPropertyDescription("When it was written, in RFC 3339.")
    public String time;
}

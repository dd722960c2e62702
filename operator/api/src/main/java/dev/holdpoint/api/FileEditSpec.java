package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** One edit of one file, inline. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value =
                "self.operation == 'Delete' ? !has(self.content) && !has(self.contentBase64) : has(self.content) != has(self.contentBase64)",
        message =
                "holdpoint/F1: Create and Replace take the whole new file in one of content (text, also an empty one) or contentBase64; Delete takes neither")
public final class FileEditSpec {
    @Required
    @Size(min = 1, max = 512)
    @JsonPropertyDescription("Path from the repository's root, with forward slashes.")
    public String path;

    @Required
    @JsonPropertyDescription("What to do with the file.")
    public EditOperation operation;

    @Size(max = 262144)
    @JsonPropertyDescription("The whole new file as text, for Create and Replace.")
    public String content;

    @Size(max = 349528)
    @JsonPropertyDescription("The whole new file in base64, instead of content.")
    public String contentBase64;
}

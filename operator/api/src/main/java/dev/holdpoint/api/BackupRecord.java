package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A copy of a thing that was brought back somewhere, and looked at. Who signs the guard signs for that as well. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "timestamp(self.taken) <= timestamp(self.restored)",
        message = "holdpoint/S1: a backup cannot be restored before it was taken; correct taken" + " or restored")
public final class BackupRecord {
    @Required
    @Pattern("^[A-Za-z0-9][A-Za-z0-9._:/@+=,#?&%~-]*$")
    @Size(min = 3, max = 512)
    @JsonPropertyDescription("Where the backup is, such as the ARN of a snapshot or the URL of a dump.")
    public String copy;

    @Required
    @Size(max = 20)
    @Pattern("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$")
    @JsonPropertyDescription("When the backup was taken, in RFC 3339. It counts for three days.")
    public String taken;

    @Required
    @Size(max = 20)
    @Pattern("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}Z$")
    @JsonPropertyDescription("When the backup was restored as a test, in RFC 3339.")
    public String restored;
}

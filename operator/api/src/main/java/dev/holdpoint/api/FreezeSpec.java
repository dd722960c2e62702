package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** A time in which nothing is applied. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "timestamp(self.from) < timestamp(self.until)",
        message = "holdpoint/S1: a freeze must end after it begins; set until to a time later" + " than from")
public final class FreezeSpec {
    @Required
    @Size(max = 25)
    @Pattern("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(Z|[+-]\\d{2}:\\d{2})$")
    @JsonPropertyDescription("Start of the freeze, as in 2026-12-20T18:00:00+01:00.")
    public String from;

    @Required
    @Size(max = 25)
    @Pattern("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}(Z|[+-]\\d{2}:\\d{2})$")
    @JsonPropertyDescription("The first moment after the freeze, in the same format.")
    public String until;

    @Required
    @Size(min = 1, max = 256)
    @JsonPropertyDescription("Shown on changes that wait for the freeze to end.")
    public String reason;
}

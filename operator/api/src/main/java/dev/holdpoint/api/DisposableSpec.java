package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** Until when a stack may be lost. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DisposableSpec {
    @Required
    @Size(max = 10)
    @Pattern("^\\d{4}-\\d{2}-\\d{2}$")
    @ValidationRule(
            value = "timestamp(self + 'T00:00:00Z').getFullYear() >= 2026",
            message = "holdpoint/S1: disposable.until must be a valid date; give one in the future")
    @JsonPropertyDescription("The last day on which the stack is disposable, in UTC, as in 2027-01-31.")
    public String until;
}

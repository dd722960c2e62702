package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;

/** The stored state that a change asks to restore: exactly one of a former version and a candidate. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RestoreSource {

    @Min(0)
    @JsonPropertyDescription("Serial of the former version to restore.")
    public Long serial;

    @Pattern("^[a-z2-7]{20}$")
    @Size(max = 20)
    @JsonPropertyDescription("ID of the candidate to adopt: a state that an apply could not store.")
    public String candidate;

    /** Such as "serial 7" or "candidate ID". */
    public String label() {
        return candidate == null ? "serial " + serial : "candidate " + candidate;
    }
}

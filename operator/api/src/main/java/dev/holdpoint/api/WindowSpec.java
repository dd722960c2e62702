package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** Some hours of some days in which changes may be applied. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class WindowSpec {
    /**
     * The API server asks its own list of places, which fails for one that is not there, and so denies. It knows no offsets by
     * these names; Java does.
     */
    private static final String KNOWN_ZONE = "self.matches('^(Z|(UTC|GMT|UT)([+-](0?[0-9]|1[0-8]))?)$')"
            + " || timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0";

    @Size(min = 1, max = 7)
    @JsonPropertyDescription("Days on which the window opens; every day when absent.")
    public List<DayName> days;

    @Required
    @Size(max = 5)
    @Pattern("^([01]\\d|2[0-3]):[0-5]\\d$")
    @JsonPropertyDescription("Opening time, as in 09:00.")
    public String from;

    @Required
    @Size(max = 5)
    @Pattern("^([01]\\d|2[0-3]):[0-5]\\d$")
    @JsonPropertyDescription("Closing time, as in 16:00. It is on the next day if it is not after from.")
    public String until;

    @Required
    @Size(max = 64)
    @Pattern("^[A-Z][A-Za-z0-9_+/-]*$")
    @ValidationRule(
            value = KNOWN_ZONE,
            message = "holdpoint/S1: this time zone is unknown; use a name such as Europe/Berlin, UTC" + " or UTC+2")
    @JsonPropertyDescription("Time zone, such as Europe/Berlin or UTC.")
    public String zone;
}

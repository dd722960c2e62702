package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** How a stack is checked for drift. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DriftSpec {
    @Required
    @Pattern("^[1-9][0-9]{0,2}[mhd]$")
    @Size(max = 4)
    @JsonPropertyDescription("Time between checks in minutes, hours or days, such as 30m, 6h or 1d.")
    public String interval;

    @Size(max = 64)
    @JsonPropertyDescription("Addresses, exact or with *, of resources whose differences are not drift.")
    public List<@Size(max = 512) String> ignore;

    @JsonPropertyDescription("Set to false to open no issue on the forge, for example in a public repository.")
    public Boolean issue;
}

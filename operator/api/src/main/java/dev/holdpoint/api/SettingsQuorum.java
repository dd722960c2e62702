package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** How many signatures each kind of settings needs. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class SettingsQuorum {
    @Required
    @Size(max = 63)
    @JsonPropertyDescription("A kind of settings, such as ChangePolicy.")
    public String kind;

    @Required
    @Min(1)
    @Max(16)
    @JsonPropertyDescription("Number of signatures that this kind requires.")
    public Integer signatures;
}

package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** A resource that differs from the configuration last applied. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class DriftedResource {
    public static final int LONGEST_ADDRESS = 256;

    @Size(max = LONGEST_ADDRESS)
    @JsonPropertyDescription("The resource's address, redacted as in a review.")
    public String address;

    @JsonPropertyDescription("ChangedOutside or DeletedOutside if the refresh found that. Other if the desired values"
            + " changed, for example through a variable, a data source or another resource.")
    public DriftCause cause;

    @Size(max = 16)
    @JsonPropertyDescription("What an apply would do, such as update, create or replace.")
    public String action;
}

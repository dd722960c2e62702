package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/** One managed resource of a state, redacted as in a review. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class InventoryResource {
    public static final int LONGEST = 512;

    @Size(max = LONGEST)
    @JsonPropertyDescription("The resource's address.")
    public String address;

    @Size(max = LONGEST)
    @JsonPropertyDescription("The resource's type.")
    public String type;

    @Size(max = LONGEST)
    @JsonPropertyDescription("The provider's id; absent if it may be a secret.")
    public String id;

    @Size(max = LONGEST)
    @JsonPropertyDescription("Its name in the cloud; absent if it has none, or if that may be a secret.")
    public String name;

    @JsonPropertyDescription("Whether a deletion guard covers it, lifted or not.")
    public Boolean guarded;
}

package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The contents of a {@link StackInventory}. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class InventorySpec {
    public static final int MAX_RESOURCES = 5000;
    public static final int MAX_OUTPUTS = 500;
    public static final int LONGEST_OUTPUT = 128;

    @JsonPropertyDescription("Serial of the state that is listed; absent if the stack has none.")
    public Long serial;

    @Size(max = 64)
    @JsonPropertyDescription(
            "Changes with the state's serial and the stack's settings. Absent while values are withheld.")
    public String revision;

    @JsonPropertyDescription("The number of managed resources in the state.")
    public Integer total;

    @Size(max = MAX_RESOURCES)
    @JsonPropertyDescription("The managed resources by address, up to 5,000 or about 1 MB.")
    public List<InventoryResource> resources;

    @Size(max = MAX_OUTPUTS)
    @JsonPropertyDescription("The names of the first 500 outputs.")
    public List<@Size(max = LONGEST_OUTPUT) String> outputs;

    @Size(max = 1024)
    @JsonPropertyDescription("Why the list is empty, or has no ids, names and instance keys.")
    public String message;
}

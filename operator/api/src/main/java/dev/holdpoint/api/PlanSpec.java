package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** One plan, one digest. Immutable. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class PlanSpec {
    @Required
    @JsonPropertyDescription("The change that the plan belongs to.")
    public ChangeRef change;

    @Required
    @Pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$")
    @Size(max = 63)
    @JsonPropertyDescription("Name of the stack.")
    public String stack;

    @Required
    @Min(1)
    @JsonPropertyDescription("The round that the plan belongs to.")
    public Integer round;

    @Required
    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the plan.")
    public String digest;

    @Required
    @Min(1)
    @JsonPropertyDescription("Size of the plan in bytes.")
    public Long size;

    @Required
    @Size(min = 1, max = 96)
    @JsonPropertyDescription("The Secrets in holdpoint-state that store the plan, in order.")
    public List<@Size(max = 253) String> secrets;

    @Required
    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of everything that the plan was made from, except the state.")
    public String inputs;

    @Size(max = 65536)
    @JsonPropertyDescription("The run's provider lock file.")
    public String lockFile;

    @Size(max = 64)
    @JsonPropertyDescription("Lineage of the state that the plan was made on.")
    public String lineage;

    @Min(0)
    @JsonPropertyDescription("Serial of the state that the plan was made on.")
    public Long serial;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the state that the plan was made on.")
    public String stateDigest;

    @Required
    @Size(max = 64)
    @JsonPropertyDescription("Name and version of the engine.")
    public String engine;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("Digest of the latest ledger entry when the plan was made.")
    public String ledger;

    @Required
    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The commit with the edits.")
    public String changeCommit;

    @Required
    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the settings in force when the plan was made.")
    public String settings;

    @JsonPropertyDescription(
            "True if the cluster hardening policies were in Audit when the plan was made. The review says so.")
    public Boolean hardeningInAudit;

    @Size(max = 32)
    @JsonPropertyDescription(
            "The upstream stacks whose state was written outside Holdpoint, and not taken in, when the plan was made.")
    public List<@Size(max = 63) String> outdatedUpstreams;
}

package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** What the attestor proved. Never believed when read: it is judged again on every pass and under the lock. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class ApprovalStatus {
    @Min(1)
    @JsonPropertyDescription("The round that was approved.")
    public Integer round;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("SHA-256 of the approved plan.")
    public String planDigest;

    @Pattern("^[0-9a-f]{40}$")
    @Size(max = 40)
    @JsonPropertyDescription("The preview commit that was approved.")
    public String head;

    @Min(0)
    @Max(16)
    @JsonPropertyDescription("Number of approvals required, as the attestor computed it.")
    public Integer required;

    @Size(max = 64)
    @JsonPropertyDescription("People whose approvals counted.")
    public List<@Size(max = 63) String> approvers;

    @Min(1)
    @JsonPropertyDescription("Position in the stack's apply queue.")
    public Long order;

    @Pattern("^[0-9a-f]{64}$")
    @Size(max = 64)
    @JsonPropertyDescription("Digest of the ledger entry that records the approval.")
    public String ledgerEntry;

    @Size(max = 40)
    @JsonPropertyDescription("When the attestor released the apply, in RFC 3339.")
    public String grantedAt;
}

package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** Lets the attestor check in AWS that a database, table or bucket can be restored before it is destroyed. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class RecoveryPointsSpec {
    private static final String ROLE = "^arn:aws[a-z-]*:iam::[0-9]{12}:role/[A-Za-z0-9+=,.@_/-]+$";

    @Required
    @Min(1)
    @Max(72)
    @JsonPropertyDescription(
            "The greatest age of a recovery point, in hours. Data that was written after the recovery point is lost.")
    public Integer maxAgeHours;

    @Required
    @Pattern(ROLE)
    @Size(max = 512)
    @JsonPropertyDescription(
            "ARN of the IAM role that the attestor assumes to list recovery points. It must be in the resources' account.")
    public String readRole;

    @Pattern(ROLE)
    @Size(max = 512)
    @JsonPropertyDescription(
            "ARN of the IAM role that the attestor assumes to take an RDS snapshot or a DynamoDB backup"
                    + " after approval. Without it, the apply waits until somebody else takes one.")
    public String backupRole;
}

package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The team's own backend, which the attestor keeps current and locked. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class BackendSpec {
    @Required
    @Pattern("^s3$")
    @Size(max = 16)
    @JsonPropertyDescription("Type of the backend. Only s3 is supported, also with an S3-compatible store.")
    public String type;

    @Required
    @Size(min = 1, max = 32)
    @JsonPropertyDescription(
            "The backend's address, locking and encryption arguments, such as bucket, key, region, use_lockfile, dynamodb_table and kms_key_id. No credentials.")
    public List<BackendArgument> config;

    @Size(max = 65536)
    @JsonPropertyDescription(
            "PEM certificates of the CA that signed the endpoints. They replace the public authorities.")
    public String caBundle;

    @Pattern(AwsProfile.ROLE)
    @Size(max = 512)
    @JsonPropertyDescription(
            "ARN of a role that the attestor assumes for the bucket, the lock table and their keys, if they are in another AWS account. A bare dynamodb_table is a table of this role's account. Only the attestor may be able to assume it.")
    public String role;

    @JsonPropertyDescription(
            "Accepts that plans may be able to read the state in the bucket, and so show its secrets to an agent. By default, write-back starts only after a check run was denied that read.")
    public Boolean acceptPlanAccess;
}

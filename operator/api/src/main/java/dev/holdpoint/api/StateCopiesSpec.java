package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** The S3-compatible bucket that stores encrypted copies of the states of a repository's stacks. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class StateCopiesSpec {
    @Required
    @Pattern("^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$")
    @Size(max = 63)
    @JsonPropertyDescription("Name of the bucket. It must have object lock enabled.")
    public String bucket;

    @Pattern("^[A-Za-z0-9_-][A-Za-z0-9._-]*(/[A-Za-z0-9_-][A-Za-z0-9._-]*)*/?$")
    @Size(max = 256)
    @JsonPropertyDescription("Folder in the bucket, such as clusters/prod. Default: the bucket's root.")
    public String prefix;

    @Required
    @Pattern("^[a-z0-9][a-z0-9-]*$")
    @Size(max = 63)
    @JsonPropertyDescription("The bucket's region. Most other stores than AWS accept us-east-1.")
    public String region;

    @Pattern("^https://[A-Za-z0-9.-]+(:[0-9]{1,5})?/?$")
    @Size(max = 300)
    @JsonPropertyDescription("https://HOST or https://HOST:PORT of an S3-compatible store. Default: AWS.")
    public String endpoint;

    @Size(max = 65536)
    @JsonPropertyDescription(
            "PEM certificates of the CA that signed the endpoint. They replace the public authorities.")
    public String caBundle;

    @Min(1)
    @Max(3650)
    @JsonPropertyDescription(
            "Days for which each copy is locked. The current state is copied again when half of them have passed. Default: 30.")
    public Integer retentionDays;

    @JsonPropertyDescription(
            "Compliance (default): nobody can delete a locked copy. Governance: identities with a special permission can.")
    public ObjectLockMode lockMode;

    @Min(1)
    @Max(720)
    @JsonPropertyDescription("Hours between restore drills of each stack. Default: 24.")
    public Integer drillHours;
}

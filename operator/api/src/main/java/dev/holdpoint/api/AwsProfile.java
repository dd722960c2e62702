package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** A profile of the AWS config file that runs get. Its role differs between plans and applies. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class AwsProfile {
    public static final String NAME = "^[A-Za-z0-9_+=,.@:/-]{1,128}$";
    public static final String ROLE = "^arn:aws[a-z-]{0,16}:iam::[0-9]{12}:role/[A-Za-z0-9_+=,.@/-]{1,400}$";
    public static final String REGION = "^[a-z]{2,4}(-[a-z]{1,16}){1,2}-[0-9]{1,2}$";

    @Required
    @Pattern(NAME)
    @Size(max = 128)
    @JsonPropertyDescription("The value of `profile` in a provider block.")
    public String name;

    @Required
    @Pattern(ROLE)
    @Size(max = 512)
    @JsonPropertyDescription("ARN of the read-only role that plan runs assume with their token.")
    public String planRole;

    @Required
    @Pattern(ROLE)
    @Size(max = 512)
    @JsonPropertyDescription("ARN of the role that apply runs assume with their token.")
    public String applyRole;

    @Pattern(REGION)
    @Size(max = 64)
    @JsonPropertyDescription("The region, if neither the provider block nor AWS_REGION sets one.")
    public String region;
}

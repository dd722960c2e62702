package dev.holdpoint.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/**
 * The cloud identity of a stack's runs, as the engine's container alone sees it: the stack's account for the kind of
 * run, by a token that the cloud trusts, and the variables by which its client finds role, region and token. No secret
 * stands here.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public final class CloudSpec {
    @Pattern(
            "^(sts[.]amazonaws[.]com([.]cn)?|api://AzureADTokenExchange|(https:)?//iam[.]googleapis[.]com/[A-Za-z0-9._/-]{1,300})$")
    @Size(max = 400)
    @JsonPropertyDescription("Audience of the service account token at /var/run/holdpoint-cloud/token, such as"
            + " sts.amazonaws.com. It must be a cloud's token service. Without it, no token is mounted.")
    public String tokenAudience;

    @Size(max = 32)
    @JsonPropertyDescription("Environment variables of plan runs. Name a read-only role.")
    public List<CloudVariable> plan;

    @Size(max = 32)
    @JsonPropertyDescription("Environment variables of apply runs.")
    public List<CloudVariable> apply;

    @Size(max = 32)
    @JsonPropertyDescription(
            "Profiles that AWS provider blocks name. Each run gets an AWS config file with the roles of its phase.")
    public List<AwsProfile> awsProfiles;
}

package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.StackSpec;
import java.util.Optional;
import java.util.Set;

/**
 * What a root module's providers expect of the stack's cloud settings.
 *
 * @param awsProfiles the profiles that provider blocks name
 * @param awsWithoutProfile whether an AWS provider signs in with neither a profile nor a role
 * @param lacksAwsRegion whether an AWS provider takes its region from the environment
 * @param awsRegion the first region that a provider block names
 */
public record CloudUse(
        Set<Cloud> clouds,
        Set<String> awsProfiles,
        boolean awsWithoutProfile,
        boolean lacksAwsRegion,
        Optional<String> awsRegion,
        RoleUse awsRoles) {
    static final CloudUse NONE = new CloudUse(Set.of(), Set.of(), false, false, Optional.empty(), RoleUse.NONE);

    /** The clouds that accept a run's token. */
    public enum Cloud {
        AWS("sts.amazonaws.com"),
        GOOGLE("//iam.googleapis.com/"),
        AZURE("api://AzureADTokenExchange");

        private final String audience;

        Cloud(String audience) {
            this.audience = audience;
        }

        static Optional<Cloud> ofProvider(String type) {
            return switch (type) {
                case "aws", "awscc" -> Optional.of(AWS);
                case "google", "google-beta" -> Optional.of(GOOGLE);
                case "azurerm", "azuread", "azapi" -> Optional.of(AZURE);
                default -> Optional.empty();
            };
        }

        /** The token's audience; for Google, its beginning. */
        public String audience() {
            return audience;
        }

        /** @param spec may be null */
        public boolean accepts(CloudSpec spec) {
            return spec != null && spec.tokenAudience != null && spec.tokenAudience.contains(audience);
        }
    }

    /** Chooses the identities of a stack. */
    public interface Identities {
        /** Empty if none are known. */
        Optional<CloudSpec> of(String stack, StackSpec spec, CloudUse use);
    }
}

package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.cli.adopt.CloudUse.Cloud;
import dev.holdpoint.core.scan.AwsLogin;
import dev.holdpoint.core.scan.Constants;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.eval.UnitValue;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reports what a configuration needs before plans and applies can sign in to its cloud with separate identities. */
final class CloudNeeds {
    /** The attributes of data sources that differ between the plan identity and the apply identity. */
    private static final Map<String, Set<String>> CALLER = Map.of(
            "aws_caller_identity", Set.of("arn", "user_id"),
            "google_client_openid_userinfo", Set.of("email"),
            "azurerm_client_config", Set.of("object_id", "client_id"),
            "azuread_client_config", Set.of("object_id", "client_id"));

    private final StackDraft draft;
    private final Set<String> profiles = new TreeSet<>();
    private final List<String> regions = new ArrayList<>();
    private boolean withoutProfile;
    private boolean hasRole;
    private boolean lacksRegion;

    private CloudNeeds(StackDraft draft) {
        this.draft = draft;
    }

    /**
     * Reads the provider blocks, and reports the problems that only an edit of the repository solves.
     *
     * @param types the provider type of each local name that has a source
     */
    static CloudUse read(StackDraft draft, LoadedModules modules, Map<String, String> types, Set<Cloud> clouds) {
        CloudNeeds needs = new CloudNeeds(draft);
        String workspace = draft.deployment
                .workspace
                .or(() -> draft.deployment.environment)
                .orElse("default");
        for (Constants.Scope values : modules.constants().apply(workspace)) {
            for (Block provider : values.body().blocks("provider")) {
                // A module's block with only an alias stands for a configuration that its caller passes.
                if (values.isRoot()
                        || !provider.body().blocks().isEmpty()
                        || provider.body().attributes().stream()
                                .anyMatch(it -> !it.name().equals("alias"))) {
                    Cloud.ofProvider(types.getOrDefault(provider.label(0), provider.label(0)))
                            .ifPresent(cloud -> {
                                switch (cloud) {
                                    case AWS -> values.instances(provider).forEach(it -> needs.aws(provider, it));
                                    case GOOGLE -> needs.google(provider, values);
                                    case AZURE -> needs.fixedLogin(provider, values, "client_id");
                                }
                            });
                }
            }
        }
        modules.byFolder().values().forEach(needs::callerIdentity);
        boolean implicit =
                clouds.contains(Cloud.AWS) && !needs.withoutProfile && needs.profiles.isEmpty() && !needs.hasRole;
        return new CloudUse(
                clouds,
                needs.profiles,
                implicit || needs.withoutProfile,
                implicit || needs.lacksRegion,
                needs.regions.stream().findFirst(),
                RoleUse.NONE);
    }

    private void aws(Block provider, Constants.Scope values) {
        Optional<UnitValue> region = setting(provider, values, "region");
        lacksRegion |= region.isEmpty();
        region.flatMap(UnitValue::string)
                .filter(it -> it.matches(AwsProfile.REGION))
                .ifPresent(regions::add);

        AwsLogin login = AwsLogin.of(provider, values);
        draft.roles.addProvider(login);
        if (!login.role().isAbsent()) {
            // The role's profile takes the place of the block's own login.
            hasRole = true;
            return;
        }
        Optional<String> name = login.profile().string().filter(it -> it.matches(AwsProfile.NAME));
        name.ifPresent(profiles::add);
        withoutProfile |= name.isEmpty();
        if (!login.profile().isAbsent() && name.isEmpty()) {
            draft.need(
                    NeedKind.CREDENTIAL,
                    "profile",
                    "The profile of " + label(provider)
                            + " is computed, or has an unsupported name. Add it to cloud.awsProfiles, or every plan fails.");
        }
        List.of("access_key", "shared_config_files").forEach(it -> fixedLogin(provider, values, it));
    }

    private void google(Block provider, Constants.Scope values) {
        List.of("credentials", "impersonate_service_account").forEach(it -> fixedLogin(provider, values, it));
    }

    /** {@link ProviderKeys} has dealt with a key from a variable. */
    private void fixedLogin(Block provider, Constants.Scope values, String name) {
        boolean handled = !draft.keyVariables.isEmpty()
                && name.matches("access_key|credentials")
                && Blocks.value(provider, name).stream()
                        .flatMap(Blocks::within)
                        .anyMatch(it -> it instanceof Expr.Reference reference
                                && reference.names().getFirst().matches("var|local"));
        if (!handled && setting(provider, values, name).isPresent()) {
            draft.need(
                    NeedKind.CREDENTIAL,
                    name + " of provider " + provider.label(0),
                    "It overrides the stack's cloud for both plans and applies. Remove it, so that plans sign in read-only.");
        }
    }

    private void callerIdentity(Body module) {
        Blocks.expressions(module)
                .map(CloudNeeds::path)
                .filter(path -> path.size() == 4
                        && path.getFirst().equals("data")
                        && CALLER.getOrDefault(path.get(1), Set.of()).contains(path.getLast()))
                .forEach(path -> draft.notes.add(String.join(".", path)
                        + " will be the read-only plan identity, also during the apply. Where it grants access, name the apply identity instead."
                        + (module.blocks("variable").stream()
                                        .anyMatch(it -> it.label(0).equals("kms_key_administrators"))
                                ? " In the EKS module, set kms_key_administrators, and use access_entries in place of enable_cluster_creator_admin_permissions."
                                : "")));
    }

    /** The names of a reference, without its indexes. */
    private static List<String> path(Expr expr) {
        if (expr instanceof Expr.Step step) {
            return step instanceof Expr.Member member && !member.name().matches("\\d+")
                    ? Stream.concat(path(step.target()).stream(), Stream.of(member.name()))
                            .toList()
                    : path(step.target());
        }
        return expr instanceof Expr.Reference reference ? reference.names() : List.of();
    }

    /** Empty also for null and for an empty string, which providers treat as unset. */
    private static Optional<UnitValue> setting(Block block, Constants.Scope values, String name) {
        return Optional.of(values.argument(block, name))
                .filter(value -> value != UnitValue.Special.NULL && !value.equals(UnitValue.of("")));
    }

    private static String label(Block provider) {
        return "provider " + provider.label(0)
                + Blocks.literal(provider, "alias").map(alias -> "." + alias).orElse("");
    }

    /** Reports what the stack's {@code cloud} does not supply. */
    static void report(StackDraft draft) {
        CloudSpec given = Objects.requireNonNullElseGet(draft.spec.cloud, CloudSpec::new);
        CloudUse use = draft.cloudUse;
        use.clouds().stream()
                .filter(cloud -> !cloud.accepts(given))
                .forEach(
                        cloud -> draft.need(
                                NeedKind.CREDENTIAL,
                                cloud.name().toLowerCase(Locale.ROOT),
                                given.tokenAudience == null && cloud == Collections.min(use.clouds())
                                        ? "Set cloud: a read-only role for plans"
                                                + (draft.spec.observes() ? "." : " and a role for applies.")
                                        : "The stack uses several clouds, and a run's token is for one. Add this one's credentials to secrets.planEnv (read-only) and secrets.applyEnv."));
        use.awsProfiles().stream()
                .filter(name ->
                        given.awsProfiles == null || given.awsProfiles.stream().noneMatch(it -> it.name.equals(name)))
                .forEach(name -> draft.need(
                        NeedKind.CREDENTIAL,
                        "profile " + name,
                        "Add it to cloud.awsProfiles with a role for each phase, or every plan fails."));
        RoleNeeds.report(draft);
        if (use.lacksAwsRegion()
                && (given.plan == null
                        || given.plan.stream().noneMatch(it -> it.name.matches("AWS_(DEFAULT_)?REGION")))) {
            draft.need(
                    NeedKind.CREDENTIAL,
                    "AWS_REGION",
                    draft.backendLacksRegion
                            ? "The S3 backend has no region. Add AWS_REGION to cloud.plan."
                            : "An AWS provider has no region. Add AWS_REGION to cloud.plan and cloud.apply.");
        }
    }
}

package dev.holdpoint.cli.init;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.AdoptText;
import dev.holdpoint.cli.adopt.CloudUse;
import dev.holdpoint.cli.adopt.CloudUse.Cloud;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.init.CloudAnswers.Pair;
import dev.holdpoint.cli.init.CloudOptions.Flag;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.review.scan.AwsRoles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the {@code cloud} of each new stack from flags, answers, and what the earlier stacks have in common. */
final class CloudIdentities {
    private static final int MAX_LINES = 10;
    private static final int MAX_NAMES = 6;
    private static final String AWS_ROLE = "AWS_ROLE_ARN";
    private static final String AZURE_CLIENT = "ARM_CLIENT_ID";

    /** The variables that choose an identity. */
    static final Set<String> IDENTITY = Set.of(
            AWS_ROLE,
            "AWS_PROFILE",
            RunVariables.GOOGLE_SERVICE_ACCOUNT,
            "GOOGLE_IMPERSONATE_SERVICE_ACCOUNT",
            AZURE_CLIENT);

    private final InitContext context;
    private final CloudAnswers answers;
    private final List<StackSpec> earlier;
    private final Map<String, StackSpec> earlierByName;
    private final AwsRolesModule roles;
    private final AssumedRoles assumed;
    private final StateAccess states;
    private final boolean observe;
    private final Map<String, CloudSpec> chosen = new TreeMap<>();
    private final Set<String> profiles = new HashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    /** @param earlier the folder's stacks that have a trusted signature */
    CloudIdentities(InitContext context, InstallFolder folder, Map<String, StackSpec> earlier, boolean observe) {
        this.observe = observe;
        this.context = context;
        this.earlier = List.copyOf(earlier.values());
        this.earlierByName = earlier;
        this.answers = new CloudAnswers(context, observe);
        this.assumed = new AssumedRoles(context);
        this.roles = new AwsRolesModule(context, folder, observe);
        this.states = new StateAccess(new StateAccounts(context, answers, profiles::add), roles, folder, this.earlier);
    }

    /** Whether the new stacks only plan, and so need no identity for applies. */
    boolean observe() {
        return observe;
    }

    /** See {@link AwsRolesModule#addTeamRoles}. */
    void addTeamRoles(Map<String, StackSpec> added) {
        roles.addTeamRoles(added, earlierByName);
    }

    StateAccess states() {
        return states;
    }

    AwsRolesModule roles() {
        return roles;
    }

    /** A run has one token, so a stack with several clouds gets the first for which identities are given. */
    Optional<CloudSpec> of(String stack, StackSpec spec, CloudUse use) {
        for (Cloud cloud : use.clouds()) {
            EarlierClouds usual = new EarlierClouds(earlier, cloud, spec.stage);
            Optional<CloudSpec> found = switch (cloud) {
                case AWS -> aws(stack, spec, use, usual);
                case GOOGLE -> google(stack, usual);
                case AZURE -> azure(stack, usual);
            };
            if (found.isPresent()) {
                chosen.put(stack, found.get());
                return found;
            }
            warnings.add(
                    "A stack cannot plan without its cloud identities. To have init write them, pass " + flags(cloud));
        }
        return Optional.empty();
    }

    private String flags(Cloud cloud) {
        return switch (cloud) {
            case AWS ->
                observe
                        ? "--aws-account or --aws-plan-role."
                        : "--aws-account, or --aws-plan-role and --aws-apply-role.";
            case GOOGLE ->
                observe
                        ? "--google-provider and --google-plan-account."
                        : "--google-provider, --google-plan-account and --google-apply-account.";
            case AZURE ->
                "--azure-tenant, --azure-subscription"
                        + (observe ? " and --azure-plan-client." : ", --azure-plan-client and --azure-apply-client.");
        };
    }

    private Optional<CloudSpec> aws(String stack, StackSpec spec, CloudUse use, EarlierClouds usual) {
        Map<String, String> shared = shared(usual, "AWS_.*");
        answers.given(Flag.AWS_REGION, stack).ifPresent(region -> shared.put("AWS_REGION", region));
        AwsSignIn signIn = new AwsSignIn(
                answers, context.options().cloud.awsProfiles().accounts(), stack, spec.stage, use, usual, assumed);
        profiles.addAll(use.awsProfiles());
        if (signIn.isEmpty()) {
            return Optional.empty();
        }
        if (use.lacksAwsRegion() && !shared.containsKey("AWS_REGION")) {
            answers.ask(Flag.AWS_REGION, "AWS region of " + stack, Optional.empty())
                    .ifPresent(region -> shared.put("AWS_REGION", region));
        }
        String region = use.awsRegion()
                .or(() -> Optional.ofNullable(shared.get("AWS_REGION")).filter(Flag.AWS_REGION::accepts))
                .orElse("us-east-1");
        AwsSignIn.NewRoles create = (account, applies) -> {
            Pair pair = roles.add(stack, spec, account, region, applies);
            if (signIn.listsRoles()) {
                roles.denyAssumingRoles(stack, account);
            }
            return pair;
        };
        shared.putIfAbsent("AWS_WEB_IDENTITY_TOKEN_FILE", RunPaths.CLOUD_FOLDER + "/token");
        CloudSpec cloud = spec(Cloud.AWS.audience(), AWS_ROLE, signIn.roles(create), shared, Map.of());
        List<AwsProfile> named = signIn.profiles(create);
        cloud.awsProfiles = named.isEmpty() ? null : named;
        if (!signIn.knowsProfiles(use)) {
            warnings.add("The providers of " + stack
                    + " may use several AWS accounts. Name the account of each profile with --aws-profile.");
        }
        return Optional.of(cloud);
    }

    private Optional<CloudSpec> google(String stack, EarlierClouds usual) {
        return answers.pair(Flag.GOOGLE_PLAN_ACCOUNT, Flag.GOOGLE_APPLY_ACCOUNT, stack, "Google service account")
                .map(pair -> {
                    String provider = answers.required(
                            Flag.GOOGLE_PROVIDER, stack, "Workload identity pool provider", usual.audience());
                    return spec(
                            Cloud.GOOGLE.audience() + provider.substring(provider.indexOf("projects/")),
                            RunVariables.GOOGLE_SERVICE_ACCOUNT,
                            pair,
                            shared(usual, "GOOGLE_.*"),
                            Map.of());
                });
    }

    private Optional<CloudSpec> azure(String stack, EarlierClouds usual) {
        return answers.pair(Flag.AZURE_PLAN_CLIENT, Flag.AZURE_APPLY_CLIENT, stack, "Azure client ID")
                .map(pair -> {
                    Map<String, String> shared = shared(usual, "(ARM|AZURE)_.*");
                    shared.compute(
                            "ARM_TENANT_ID",
                            (name, old) -> answers.required(
                                    Flag.AZURE_TENANT, stack, "Azure tenant ID", Optional.ofNullable(old)));
                    shared.compute(
                            "ARM_SUBSCRIPTION_ID",
                            (name, old) -> answers.required(
                                    Flag.AZURE_SUBSCRIPTION,
                                    stack,
                                    "Azure subscription ID of " + stack,
                                    Optional.ofNullable(old)));
                    // A read-only identity cannot register resource providers.
                    return spec(
                            Cloud.AZURE.audience(),
                            AZURE_CLIENT,
                            pair,
                            shared,
                            Map.of("ARM_RESOURCE_PROVIDER_REGISTRATIONS", "none"));
                });
    }

    private Map<String, String> shared(EarlierClouds usual, String names) {
        Map<String, String> given = new TreeMap<>(context.options().cloud.environment);
        if (given.containsKey("AWS_ENDPOINT_URL")) {
            // Not every release of the AWS SDK uses the general endpoint when it exchanges the token.
            given.putIfAbsent("AWS_ENDPOINT_URL_STS", given.get("AWS_ENDPOINT_URL"));
        }
        Map<String, String> all = new TreeMap<>(usual.variables());
        all.putAll(given);
        all.keySet().removeIf(name -> !name.matches(names) || IDENTITY.contains(name));
        return all;
    }

    private static CloudSpec spec(
            String audience, String identity, Pair pair, Map<String, String> shared, Map<String, String> planOnly) {
        Map<String, String> values = new TreeMap<>(shared);
        CloudSpec cloud = new CloudSpec();
        cloud.tokenAudience = audience;
        values.put(identity, pair.apply());
        cloud.apply = pair.apply().isEmpty() ? null : variables(values);
        values.put(identity, pair.plan());
        values.putAll(planOnly);
        cloud.plan = variables(values);
        return cloud;
    }

    static List<CloudVariable> variables(Map<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> {
                    CloudVariable variable = new CloudVariable();
                    variable.name = entry.getKey();
                    variable.value = entry.getValue();
                    return variable;
                })
                .toList();
    }

    /** @param stacks the names of all stacks, old and new */
    void checkFlags(Set<String> stacks) {
        CloudOptions options = context.options().cloud;
        List<String> unused = answers.unused(stacks);
        unused.addAll(assumed.unused(stacks));
        options.awsProfiles().accounts().keySet().stream()
                .filter(name -> !profiles.contains(name))
                .forEach(name -> unused.add("--aws-profile " + name));
        options.environment.keySet().stream()
                .filter(name -> chosen.values().stream()
                        .flatMap(cloud -> cloud.plan.stream())
                        .noneMatch(it -> it.name.equals(name)))
                .forEach(name -> unused.add("--cloud-env " + name));
        if (!unused.isEmpty()) {
            warnings.add("No new stack uses " + String.join(", ", unused)
                    + ". init does not change the cloud of a stack that has a file.");
        }
    }

    /** Shows the identities that the user is about to sign. Those of many stacks are summed up. */
    void print(InitReport out) {
        List<String> lines = new ArrayList<>();
        Set<String> existing = new TreeSet<>();
        Set<String> accounts = new TreeSet<>();
        Set<String> kept = new TreeSet<>();
        Set<String> shared = new TreeSet<>();
        chosen.forEach((stack, cloud) -> {
            lines.addAll(List.of("", "Cloud sign-in of " + stack + ":"));
            identities(cloud.plan)
                    .forEach(it -> lines.add(identityRow("plan", it, Namespaces.RUNS_PLAN + ":" + stack)));
            if (observe) {
                lines.add(InitContext.rowText("  apply", "none is needed until a cutover"));
            } else {
                identities(cloud.apply)
                        .forEach(it -> lines.add(identityRow("apply", it, Namespaces.RUNS_APPLY + ":" + stack)));
            }
            List<AwsProfile> named = Objects.requireNonNullElse(cloud.awsProfiles, List.of());
            named.forEach(it -> lines.add(profileRow(it)));
            named.stream().filter(it -> it.applyRole.equals(it.name)).forEach(it -> kept.add(it.name));
            Stream.of(
                            identities(cloud.plan),
                            identities(observe ? null : cloud.apply),
                            named.stream().map(it -> it.planRole))
                    .flatMap(all -> all)
                    .forEach(it -> (roles.creates(it) ? accounts : existing)
                            .add(roles.creates(it) ? EarlierClouds.account(it) : it));
            Objects.requireNonNullElse(cloud.apply, cloud.plan).stream()
                    .filter(it -> !IDENTITY.contains(it.name) && !it.value.startsWith(RunPaths.CLOUD_FOLDER))
                    .map(it -> it.name + "=" + it.value)
                    .forEach(it -> {
                        lines.add(InitContext.rowText("  variable", it));
                        shared.add(it);
                    });
        });
        out.fold(
                lines,
                MAX_LINES,
                InitReport.paragraph("Cloud sign-in of " + chosen.size() + (chosen.size() == 1 ? " stack." : " stacks.")
                        + sentence(
                                observe
                                        ? "New plan roles in the AWS accounts"
                                        : "New plan and apply roles in the AWS accounts",
                                accounts)
                        + sentence("Your identities, which must trust the runs' service accounts", existing)
                        + sentence(
                                observe ? "After a cutover, applies keep your roles" : "Applies keep your roles", kept)
                        + sentence("Variables", shared)));

        warnings.forEach(context::warn);
        roles.warnings().forEach(context::warn);
        states.warnings().forEach(context::warn);
    }

    void warnOfSharedAccounts(List<StackSpec> added) {
        SharedAccounts.warnings(earlier, added).forEach(context::warn);
    }

    private static String sentence(String title, Set<String> items) {
        return items.isEmpty() ? "" : " " + title + ": " + AdoptText.some(List.copyOf(items), MAX_NAMES) + ".";
    }

    /** @param variables may be null */
    private static Stream<String> identities(List<CloudVariable> variables) {
        return Stream.ofNullable(variables)
                .flatMap(List::stream)
                .filter(it -> IDENTITY.contains(it.name))
                .map(it -> it.value);
    }

    private static String profileRow(AwsProfile profile) {
        return AwsRoles.isArn(profile.name)
                ? InitContext.rowText(
                        "  role",
                        profile.name + ": plans use a read-only role, and applies "
                                + (profile.applyRole.equals(profile.name)
                                        ? "keep this one"
                                        : "use " + profile.applyRole))
                : InitContext.rowText(
                        "  profile", profile.name + " is account " + EarlierClouds.account(profile.applyRole));
    }

    private String identityRow(String phase, String identity, String account) {
        return InitContext.rowText(
                "  " + phase,
                identity
                        + (roles.creates(identity) ? " (new)" : ", which must trust system:serviceaccount:" + account));
    }
}

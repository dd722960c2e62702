package dev.holdpoint.review.derive;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.AwsLogin;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.review.scan.AwsRoles;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Works out the AWS account of each provider configuration, from its role or profile and the stack's signed profiles. */
final class ProviderAccounts {
    private static final String COMPUTED = "";

    private final Map<String, String> profiles = new HashMap<>();
    private final String own;

    private ProviderAccounts(StackSpec stack) {
        AwsRoles.profiles(stack).forEach(profile -> profiles.put(profile.name, account(profile.planRole)));
        own = Stream.ofNullable(stack.cloud.plan)
                .flatMap(List::stream)
                .filter(it -> "AWS_ROLE_ARN".equals(it.name))
                .map(it -> account(it.value))
                .findFirst()
                .orElse(COMPUTED);
    }

    /** The plan with the accounts of its providers; the same plan if the stack has no AWS profiles. */
    static Plan add(Plan plan, Tree tree, StackSpec stack) {
        if (AwsRoles.profiles(stack).isEmpty()) {
            return plan;
        }
        ProviderAccounts known = new ProviderAccounts(stack);
        LoadedModules modules = ConfigurationParser.modules(tree, stack);
        boolean ambiguous = modules.byFolder().values().stream().anyMatch(AwsLogin::hasTwoNames);
        Map<String, List<AwsLogin>> written =
                AwsLogin.byProvider(modules.constants().apply(Objects.requireNonNullElse(stack.workspace, "default")));
        Map<String, String> accounts = new HashMap<>();
        plan.surroundings()
                .providers()
                .forEach((key, settings) ->
                        accounts.put(key, ambiguous ? COMPUTED : known.of(settings, written.get(key))));
        return plan.in(accounts);
    }

    /** @param logins null for a provider without a block in Git: the run generated one, or there is none */
    private String of(Value settings, List<AwsLogin> logins) {
        Predicate<String> sets = name -> !settings.at(name).getFirst().isEmpty();
        Optional<String> fixed = settings.at("profile.constant_value").getLast().plain();
        if (fixed.filter(AwsRoles::isArn).isPresent() && !sets.test("assume_role")) {
            return profiles.getOrDefault(fixed.get(), COMPUTED);
        }
        if (logins == null) {
            return sets.test("assume_role") || sets.test("access_key")
                    ? COMPUTED
                    : sets.test("profile") ? fixed.map(profiles::get).orElse(COMPUTED) : own;
        }
        List<String> accounts = logins.stream()
                .map(it -> of(it, sets.test("access_key")))
                .distinct()
                .toList();
        return accounts.size() == 1 ? accounts.getFirst() : COMPUTED;
    }

    private String of(AwsLogin login, boolean hasKeys) {
        if (!login.role().isAbsent()) {
            return login.role()
                    .string()
                    .map(role -> profiles.getOrDefault(role, account(role)))
                    .orElse(COMPUTED);
        }
        return hasKeys
                ? COMPUTED
                : login.profile().isAbsent()
                        ? own
                        : login.profile().string().map(profiles::get).orElse(COMPUTED);
    }

    private static String account(String role) {
        return AwsRoles.isArn(role) ? AwsRoles.account(role) : COMPUTED;
    }
}

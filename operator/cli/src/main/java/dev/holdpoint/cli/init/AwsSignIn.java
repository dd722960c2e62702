package dev.holdpoint.cli.init;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.adopt.CloudUse;
import dev.holdpoint.cli.init.CloudAnswers.Pair;
import dev.holdpoint.cli.init.CloudOptions.Flag;
import dev.holdpoint.review.scan.AwsRoles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Chooses the AWS account or the existing roles of one stack, the account of each of its profiles, and the roles that replace those which its code assumes. */
final class AwsSignIn {
    private final String stack;
    private final Optional<Pair> existing;
    private final Optional<String> account;
    private final Map<String, String> profiles = new TreeMap<>();

    /** For each role that the code assumes, whether applies keep it. */
    private final Map<String, Boolean> assumed = new LinkedHashMap<>();

    /** The assumed role that also serves as the run's own identity, so that no administrator is created beside it. */
    private final Optional<String> ownRole;

    /** Creates roles in an account. */
    interface NewRoles {
        /** @param applies false for only a plan role */
        Pair in(String account, boolean applies);
    }

    /** @param given the accounts that {@code --aws-profile} names */
    AwsSignIn(
            CloudAnswers answers,
            Map<String, String> given,
            String stack,
            Stage stage,
            CloudUse use,
            EarlierClouds usual,
            AssumedRoles roles) {
        this.stack = stack;
        List<Flag> roleFlags = List.of(Flag.AWS_PLAN_ROLE, Flag.AWS_APPLY_ROLE);
        boolean ownAccount = answers.names(Flag.AWS_ACCOUNT, stack);
        existing = roleFlags.stream()
                        .anyMatch(flag -> ownAccount
                                ? answers.names(flag, stack)
                                : answers.given(flag, stack).isPresent())
                ? answers.pair(Flag.AWS_PLAN_ROLE, Flag.AWS_APPLY_ROLE, stack, "AWS role")
                : Optional.empty();
        Optional<String> flagged = existing.map(Pair::awsAccount).or(() -> answers.given(Flag.AWS_ACCOUNT, stack));

        for (String role : roles.of(stack, use.awsRoles())) {
            if (existing.filter(pair -> pair.plan().equals(role)).isPresent()) {
                throw UserError.badInputLine(
                        "the code of " + stack + " assumes " + role
                                + ", so that cannot be its plan role; plans run before anyone approves, so give them a role of their own");
            }
            boolean named = existing.filter(
                            pair -> !pair.apply().isEmpty() && pair.awsAccount().equals(AwsRoles.account(role)))
                    .isPresent();
            assumed.put(role, !named && (use.awsRoles().onlyReads(role) || roles.keeps(role)));
        }
        Optional<String> ofUnit = use.awsRoles().ofUnit();
        if (ofUnit.isPresent()
                && (ownAccount || existing.isPresent())
                && !flagged.equals(ofUnit.map(AwsRoles::account))) {
            throw UserError.badInputLine("the iam_role of " + stack + " is " + ofUnit.get()
                    + ", so its roles must be in that account, and not in " + flagged.orElseThrow());
        }
        ownRole = ofUnit.or(() -> assumed.keySet().stream()
                .filter(role -> !use.awsWithoutProfile() && use.awsProfiles().isEmpty())
                .filter(role -> flagged.map(AwsRoles.account(role)::equals).orElse(true))
                .findFirst());
        // Several logins usually mean several accounts, and a wrong guess would create resources in the wrong one.
        boolean oneLogin = use.awsProfiles().size() == 1
                && !use.awsWithoutProfile()
                && use.awsRoles().ofProviders().isEmpty();
        for (String name : use.awsProfiles()) {
            Optional.ofNullable(given.get(name))
                    .or(() -> flagged.filter(any -> oneLogin || name.equals("default")))
                    .or(() -> answers.ask(
                            Flag.AWS_ACCOUNT, "AWS account ID of the profile " + name, usual.profileAccount(name)))
                    .ifPresent(id -> profiles.put(name, id));
        }
        account = ownRole.isPresent()
                ? ownRole.map(AwsRoles::account)
                : use.awsWithoutProfile() || (use.awsProfiles().isEmpty() && assumed.isEmpty())
                        ? flagged.or(() -> answers.ask(
                                Flag.AWS_ACCOUNT,
                                "AWS account ID of the " + stage.name().toLowerCase(Locale.ROOT) + " stacks",
                                usual.awsAccount()))
                        : flagged.filter(id -> !oneLogin)
                                .or(() -> profiles.values().stream().findFirst())
                                .or(() -> assumed.keySet().stream()
                                        .map(AwsRoles::account)
                                        .findFirst());
    }

    boolean isEmpty() {
        return account.isEmpty();
    }

    /** Whether the stack lists a role that its code assumes. */
    boolean listsRoles() {
        return !assumed.isEmpty();
    }

    /** Whether every profile that the code names has an account. */
    boolean knowsProfiles(CloudUse use) {
        return profiles.keySet().containsAll(use.awsProfiles());
    }

    Pair roles(NewRoles create) {
        return ownRole.map(role -> inPlaceOf(role, create)).orElseGet(() -> rolesIn(account.orElseThrow(), create));
    }

    List<AwsProfile> profiles(NewRoles create) {
        Map<String, Pair> all = new TreeMap<>();
        profiles.forEach((name, id) -> all.put(name, rolesIn(id, create)));
        assumed.keySet().forEach(role -> all.put(role, inPlaceOf(role, create)));
        return all.entrySet().stream()
                .map(entry -> {
                    Pair roles = entry.getValue();
                    AwsProfile profile = new AwsProfile();
                    profile.name = entry.getKey();
                    profile.planRole = roles.plan();
                    // A profile must name an apply role, which need not exist while the stack observes.
                    profile.applyRole = roles.apply().isEmpty()
                            ? roles.plan().replaceFirst(":role/.*", ":role/holdpoint-" + stack + "-apply")
                            : roles.apply();
                    return profile;
                })
                .toList();
    }

    private Pair inPlaceOf(String role, NewRoles create) {
        Pair roles = rolesIn(AwsRoles.account(role), create);
        return assumed.get(role) ? new Pair(roles.plan(), role) : roles;
    }

    private Pair rolesIn(String id, NewRoles create) {
        return existing.filter(pair -> pair.awsAccount().equals(id)).orElseGet(() -> create.in(id, needsApplyRole(id)));
    }

    private boolean needsApplyRole(String id) {
        return profiles.containsValue(id)
                || (ownRole.isEmpty() && account.orElseThrow().equals(id))
                || assumed.entrySet().stream()
                        .anyMatch(it ->
                                !it.getValue() && AwsRoles.account(it.getKey()).equals(id));
    }
}

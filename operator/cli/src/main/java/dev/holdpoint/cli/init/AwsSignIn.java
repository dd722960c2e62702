package dev.holdpoint.cli.init;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.adopt.CloudUse;
import dev.holdpoint.cli.init.CloudAnswers.Pair;
import dev.holdpoint.cli.init.CloudOptions.Flag;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Chooses the AWS account or the existing roles of one stack, and the account of each of its profiles. */
final class AwsSignIn {
    private final String stack;
    private final Optional<Pair> existing;
    private final Optional<String> account;
    private final Map<String, String> profiles = new TreeMap<>();

    /** @param given the accounts that {@code --aws-profile} names */
    AwsSignIn(
            CloudAnswers answers,
            Map<String, String> given,
            String stack,
            Stage stage,
            CloudUse use,
            EarlierClouds usual) {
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

        // Several logins usually mean several accounts, and a wrong guess would create resources in the wrong one.
        boolean oneLogin = use.awsProfiles().size() == 1 && !use.awsWithoutProfile();
        for (String name : use.awsProfiles()) {
            Optional.ofNullable(given.get(name))
                    .or(() -> flagged.filter(any -> oneLogin || name.equals("default")))
                    .or(() -> answers.ask(
                            Flag.AWS_ACCOUNT, "AWS account ID of the profile " + name, usual.profileAccount(name)))
                    .ifPresent(id -> profiles.put(name, id));
        }
        account = use.awsWithoutProfile()
                ? flagged.or(() -> answers.ask(
                        Flag.AWS_ACCOUNT,
                        "AWS account ID of the " + stage.name().toLowerCase(Locale.ROOT) + " stacks",
                        usual.awsAccount()))
                : flagged.filter(id -> !oneLogin)
                        .or(() -> profiles.values().stream().findFirst());
    }

    boolean isEmpty() {
        return account.isEmpty();
    }

    /** @param create gives the new roles in an account */
    Pair roles(Function<String, Pair> create) {
        return rolesIn(account.orElseThrow(), create);
    }

    List<AwsProfile> profiles(Function<String, Pair> create) {
        return profiles.entrySet().stream()
                .map(entry -> {
                    Pair roles = rolesIn(entry.getValue(), create);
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

    private Pair rolesIn(String id, Function<String, Pair> create) {
        return existing.filter(pair -> pair.awsAccount().equals(id)).orElseGet(() -> create.apply(id));
    }
}

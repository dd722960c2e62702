package dev.holdpoint.cli.emergency;

import static dev.holdpoint.cli.emergency.SignedStack.each;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.cli.folder.StateUse;
import dev.holdpoint.ports.backend.StateAccount;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.scan.RemoteStateOverride;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An AWS profile that a stack's engine needs, and the account whose emergency role it gets. */
record EmergencyProfile(String name, Account account, Optional<String> region) {
    /** For providers that name no profile. */
    static final String PROVIDERS = "holdpoint-emergency";

    static final String BACKEND = "holdpoint-emergency-backend";

    record Account(String partition, String id) {
        static Optional<Account> of(String role) {
            return Optional.ofNullable(role)
                    .filter(it -> it.matches(AwsProfile.ROLE))
                    .map(it -> it.split(":", -1))
                    .map(parts -> new Account(parts[1], parts[4]));
        }

        String role(String name) {
            return "arn:" + partition + ":iam::" + id + ":role/" + name;
        }
    }

    /** Empty if the stack's applies assume no AWS role. */
    static List<EmergencyProfile> of(SignedStack stack) {
        if (stack.spec().observes() || stack.spec().cloud == null) {
            return List.of();
        }
        Map<String, String> variables = stack.cloudVariables();
        Optional<String> region = Optional.ofNullable(variables.get("AWS_REGION"))
                .or(() -> Optional.ofNullable(variables.get("AWS_DEFAULT_REGION")));
        List<EmergencyProfile> signed = each(stack.spec().cloud.awsProfiles)
                .filter(it -> !StateBackend.isStateProfile(it))
                .flatMap(it -> Account.of(it.planRole).stream()
                        .map(account -> new EmergencyProfile(
                                it.name, account, Optional.ofNullable(it.region).or(() -> region))))
                .toList();
        List<EmergencyProfile> all = new ArrayList<>();
        Account.of(variables.get("AWS_ROLE_ARN"))
                .map(account -> new EmergencyProfile(PROVIDERS, account, region))
                .or(() -> signed.stream()
                        .filter(it -> it.name.equals(variables.getOrDefault("AWS_PROFILE", "default")))
                        .findFirst()
                        .map(it -> new EmergencyProfile(PROVIDERS, it.account, it.region)))
                .ifPresent(all::add);
        all.addAll(signed);
        if (!all.isEmpty()) {
            Account first = all.getFirst().account;
            stack.keptBackend()
                    .ifPresent(backend -> all.add(new EmergencyProfile(
                            BACKEND,
                            new Account(
                                    first.partition,
                                    StateAccount.of(stack.spec()).orElse(first.id)),
                            Optional.of(backend.region()))));
        }
        return List.copyOf(all);
    }

    /**
     * By address, the profiles for the states of the stack's upstreams. Holdpoint serves their outputs to its runs, so the stack need
     * not list a role for them, and the policy of their bucket admits only the emergency role of their own account.
     */
    static SortedMap<String, EmergencyProfile> ofUpstreams(SignedStack stack, List<SignedStack> all) {
        SortedMap<String, EmergencyProfile> profiles = new TreeMap<>();
        String partition = of(stack).getFirst().account.partition;
        RemoteStateOverride.addresses(stack.spec())
                .forEach((address, name) -> all.stream()
                        .filter(it -> it.name().equals(name) && address.matches("(s3|terragrunt) .*"))
                        .flatMap(it -> StateUse.of(it.spec()).stream())
                        .forEach(state -> state.account()
                                .ifPresent(id -> profiles.put(
                                        address,
                                        new EmergencyProfile(
                                                PROVIDERS + "-upstream-" + name,
                                                new Account(partition, id),
                                                Optional.of(state.region())
                                                        .filter(it -> it.matches(AwsProfile.REGION)))))));
        return profiles;
    }
}

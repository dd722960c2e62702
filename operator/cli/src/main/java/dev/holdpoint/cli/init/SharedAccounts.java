package dev.holdpoint.cli.init;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.ports.state.StateBackend;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the cloud accounts in which production runs beside another stage. */
final class SharedAccounts {
    private SharedAccounts() {}

    /** One for all such accounts that new stacks use. */
    static List<String> warnings(List<StackSpec> earlier, List<StackSpec> added) {
        Map<Boolean, Set<String>> byProduction = Stream.concat(earlier.stream(), added.stream())
                .collect(Collectors.partitioningBy(
                        it -> it.stage == Stage.Production,
                        Collectors.flatMapping(SharedAccounts::accounts, Collectors.toSet())));
        return added.stream()
                .flatMap(SharedAccounts::accounts)
                .distinct()
                .filter(account -> byProduction.values().stream().allMatch(it -> it.contains(account)))
                .reduce((all, account) -> all + ", " + account)
                .map(
                        accounts -> "Production shares " + accounts
                                + " with another stage, whose applies need fewer approvals and may reach its data. Guards do not see inside programs, so give production its own.")
                .stream()
                .toList();
    }

    private static Stream<String> accounts(StackSpec stack) {
        if (stack.cloud == null) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.ofNullable(stack.cloud.awsProfiles)
                        .flatMap(List::stream)
                        .filter(it -> !StateBackend.isStateProfile(it))
                        .map(it -> "AWS account " + EarlierClouds.account(it.planRole)),
                Stream.ofNullable(stack.cloud.plan).flatMap(List::stream).flatMap(it -> switch (it.name) {
                    case "AWS_ROLE_ARN" -> Stream.of("AWS account " + EarlierClouds.account(it.value));
                    case "ARM_SUBSCRIPTION_ID" -> Stream.of("Azure subscription " + it.value);
                    case "GOOGLE_PROJECT" -> Stream.of("Google project " + it.value);
                    default -> Stream.empty();
                }));
    }
}

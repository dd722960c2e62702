package dev.holdpoint.cli.init;

import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.CloudVariable;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.adopt.CloudUse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The cloud settings on which all earlier stacks of one stage agree. They are the defaults of a new stack of that stage. */
final class EarlierClouds {
    private final List<CloudSpec> clouds;

    EarlierClouds(List<StackSpec> stacks, CloudUse.Cloud cloud, Stage stage) {
        clouds = stacks.stream()
                .filter(it -> it.stage == stage)
                .map(it -> it.cloud)
                .filter(cloud::accepts)
                .toList();
    }

    static String account(String roleArn) {
        return roleArn.replaceFirst(".*::([0-9]{12}):.*", "$1");
    }

    Optional<String> audience() {
        return only(clouds.stream().map(it -> it.tokenAudience));
    }

    Optional<String> awsAccount() {
        return only(clouds.stream()
                .map(it -> account(values(it.apply == null ? it.plan : it.apply).getOrDefault("AWS_ROLE_ARN", ""))));
    }

    Optional<String> profileAccount(String name) {
        return only(clouds.stream()
                .filter(it -> it.awsProfiles != null)
                .flatMap(it -> it.awsProfiles.stream())
                .filter(it -> name.equals(it.name))
                .map(it -> account(it.applyRole)));
    }

    /** The variables that have one value in both phases of all stacks. */
    Map<String, String> variables() {
        return clouds.stream()
                .flatMap(it -> Stream.of(values(it.plan), values(it.apply == null ? it.plan : it.apply)))
                .reduce((common, next) -> {
                    common.entrySet().retainAll(next.entrySet());
                    return common;
                })
                .orElse(Map.of());
    }

    private static Map<String, String> values(List<CloudVariable> variables) {
        Map<String, String> values = new HashMap<>();
        Objects.requireNonNullElse(variables, List.<CloudVariable>of()).forEach(it -> values.put(it.name, it.value));
        return values;
    }

    private static Optional<String> only(Stream<String> values) {
        return Optional.of(values.distinct().toList())
                .filter(all -> all.size() == 1)
                .map(List::getFirst);
    }
}

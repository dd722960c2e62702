package dev.holdpoint.cli.cutover;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.folder.BucketPolicy;
import dev.holdpoint.cli.folder.ResourcePolicy;
import dev.holdpoint.cli.folder.StatePolicies;
import dev.holdpoint.cli.folder.StateUse;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes and prints the statements that the policies of some states' buckets, keys and tables need. */
record OuterPolicies(StatePolicies policies, Workplace user) {
    /** A longer policy is only written to its file. */
    private static final int MAX_PRINTED = 4_000;

    /** @param moving by name; they stand for their versions in the cluster */
    static OuterPolicies of(ClusterStack cluster, Map<String, StackSpec> moving, Workplace user) {
        Map<String, StackSpec> all = new TreeMap<>();
        cluster.allStacks().forEach(it -> all.put(it.getMetadata().getName(), it.getSpec()));
        all.putAll(moving);
        return new OuterPolicies(
                new StatePolicies(
                        states(moving),
                        states(all),
                        RoleModules.of(user.folder(), user.engine()).accounts().ofAttestor()),
                user);
    }

    /** For stacks whose versions in the cluster are the ones that count. */
    static OuterPolicies of(List<ClusterStack> stacks, Workplace user) {
        return of(
                stacks.getFirst(),
                stacks.stream()
                        .collect(Collectors.toMap(
                                ClusterStack::name, it -> it.stack().getSpec())),
                user);
    }

    private static List<StateUse> states(Map<String, StackSpec> stacks) {
        return stacks.values().stream().flatMap(it -> StateUse.of(it).stream()).toList();
    }

    /** @throws Stalled if a policy would exceed S3's limit */
    List<ResourcePolicy> ofBuckets() {
        return policies.ofBuckets(backend -> Optional.of(user.logins().objects().keys(backend)));
    }

    /** The grants that the attestor needs before the import. The denials must wait for that. */
    List<String> grants() {
        Stream<ResourcePolicy> buckets = ofBuckets().stream().flatMap(it -> it.grants().stream());
        return Stream.concat(
                        Stream.concat(buckets, policies.ofKeysAndTables().stream())
                                .flatMap(it -> show(it).stream()),
                        policies.othersToCheck().stream())
                .toList();
    }

    /** The complete statements for each bucket. */
    List<String> denials() {
        return Stream.concat(ofBuckets().stream().flatMap(it -> show(it).stream()), Stream.of(StatePolicies.EXEMPTIONS))
                .toList();
    }

    /** The edits of the bucket policies once the moving stacks observe again. A hand-back must not fail on them. */
    List<String> removal() {
        List<String> lines = new ArrayList<>();
        policies.moving().stream()
                .collect(Collectors.groupingBy(StateUse::bucket, TreeMap::new, Collectors.toList()))
                .forEach((bucket, states) -> {
                    OuterPolicies one =
                            new OuterPolicies(new StatePolicies(states, policies.all(), policies.attestor()), user);
                    lines.add("In the policy of the bucket " + bucket + ", every Deny of "
                            + states.stream()
                                    .map(it -> it.path().substring(bucket.length() + 1))
                                    .collect(Collectors.joining(", "))
                            + (states.size() == 1 ? " and its .tflock" : " and their .tflock"));
                    lines.addAll(one.remaining(bucket));
                });
        return lines;
    }

    private List<String> remaining(String bucket) {
        try {
            ResourcePolicy rest = ofBuckets().stream()
                    .findFirst()
                    .orElse(new ResourcePolicy(BucketPolicy.file(bucket), List.of(), List.of()));
            List<String> lines = show(new ResourcePolicy(
                    rest.file(),
                    List.of("The other stacks need these statements in place of Holdpoint's present ones."),
                    rest.statements()));
            return rest.statements().isEmpty() ? List.of() : lines;
        } catch (Stalled | Unavailable e) {
            return List.of("Remove a Deny of their whole folder too. There is no narrower policy for the other stacks: "
                    + e.getMessage());
        }
    }

    private List<String> show(ResourcePolicy policy) {
        List<String> lines = new ArrayList<>(List.of(String.join(" ", policy.advice())));
        Optional<Path> file = user.folder().map(it -> it.root().resolve(policy.file()));
        if (file.isEmpty() || policy.text().length() <= MAX_PRINTED) {
            policy.statements().forEach(it -> lines.add("  " + it));
        }
        file.ifPresent(it -> {
            RoleModules.write(it, policy.text());
            lines.add("  Saved in " + it);
        });
        return lines;
    }
}

package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.review.text.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The policies outside the modules of roles that decide who reaches some states: those of their buckets, keys and tables.
 *
 * @param moving the states that the command is about
 * @param all these, and the other states that Holdpoint knows
 * @param attestor the account of its role
 */
public record StatePolicies(List<StateUse> moving, List<StateUse> all, Optional<String> attestor) {
    /** Applies to every bucket policy with denials. */
    public static final String EXEMPTIONS =
            "A bucket policy that denies reads also stops `terraform init`, `output`, terraform_remote_state and AWS Backup. First exempt your backup"
                    + " role, and those pipelines that read these outputs and cannot change these resources. Others can use `init -backend=false`."
                    + " Correct the ARNs if the attestor or on-call has another role.";

    private static final int MAX_NAMES = 4;

    /** @throws Stalled see {@link BucketPolicy#of} */
    public List<ResourcePolicy> ofBuckets(Function<S3Backend, Optional<List<String>>> keys) {
        return touched(it -> Optional.of(it.bucket())).values().stream()
                .flatMap(states -> BucketPolicy.of(states, attestor, keys).stream())
                .toList();
    }

    /** The grants that a role's own policy cannot give. */
    public List<ResourcePolicy> ofKeysAndTables() {
        List<ResourcePolicy> policies = new ArrayList<>();
        touched(it -> argument(it, "kms_key_id")).forEach((key, states) -> {
            ObjectNode grant = grant(states, List.of("kms:Decrypt", "kms:GenerateDataKey"), "*");
            grant.withObjectProperty("Condition").putObject("StringLike").put("kms:ViaService", "s3.*");
            policies.add(new ResourcePolicy(
                    "key-policies/" + fileName(key),
                    List.of("Unless the policy of the KMS key " + Sentences.visible(key)
                            + " admits the whole account of these roles, add this statement to it."),
                    List.of(grant)));
        });
        touched(it -> argument(it, "dynamodb_table")
                        .filter(table -> it.writtenBack().isPresent() && table.startsWith("arn:")))
                .forEach((table, states) -> {
                    if (!accounts(states).stream().allMatch(account -> table.contains(":" + account + ":"))) {
                        policies.add(new ResourcePolicy(
                                "table-policies/" + fileName(table),
                                List.of(
                                        "The lock table " + Sentences.visible(table)
                                                + " is in another account. Add this statement to its resource policy, and let these roles use kms:Decrypt on its key."),
                                List.of(grant(
                                        states,
                                        List.of("dynamodb:GetItem", "dynamodb:PutItem", "dynamodb:DeleteItem"),
                                        table))));
                    }
                });
        return policies.stream()
                .filter(it -> !it.statements().getFirst().at("/Principal/AWS").isEmpty())
                .toList();
    }

    /** Lists the policies that Holdpoint cannot see, and that may name the team's former role. Empty without an AWS role. */
    public Optional<String> othersToCheck() {
        List<String> accounts = accounts(moving);
        return Optional.of("New roles, named holdpoint-*, read the states from AWS account " + some(accounts)
                        + ". Admit them wherever a policy names your pipeline's role: on the bucket, the lock table and their KMS keys,"
                        + " on VPC endpoints, and in your organization.")
                .filter(any -> !accounts.isEmpty());
    }

    private ObjectNode grant(List<StateUse> states, List<String> actions, String resource) {
        return ResourcePolicy.allow("States", states.getFirst().region(), accounts(states), actions, List.of(resource));
    }

    private List<String> accounts(List<StateUse> states) {
        return states.stream()
                .flatMap(it -> it.accounts(attestor))
                .distinct()
                .sorted()
                .toList();
    }

    /** All states of each bucket, key or table that a moving state has. */
    private Map<String, List<StateUse>> touched(Function<StateUse, Optional<String>> resource) {
        Map<String, List<StateUse>> found = new TreeMap<>();
        moving.forEach(state -> resource.apply(state).ifPresent(it -> found.put(it, new ArrayList<>())));
        all.forEach(state -> resource.apply(state).map(found::get).ifPresent(it -> it.add(state)));
        return found;
    }

    private static Optional<String> argument(StateUse state, String name) {
        return Optional.ofNullable(state.arguments().get(name)).filter(it -> !it.isEmpty());
    }

    private static String fileName(String arn) {
        return arn.replaceFirst("^arn(:[^:]*){2}:", "").replaceAll("[^-\\w]", "-") + ".json";
    }

    private static String some(List<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}

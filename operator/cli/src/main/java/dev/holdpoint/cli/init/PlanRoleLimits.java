package dev.holdpoint.cli.init;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.StateUse;
import dev.holdpoint.ports.Stalled;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reads that a stack's plan role lacks, although {@code ReadOnlyAccess} has them.
 *
 * @param states the only ones that its plans may read, as {@code BUCKET/KEY}
 * @param buckets all that are known to contain states
 * @param readsItems whether its plans need {@code dynamodb:GetItem}
 */
record PlanRoleLimits(String stack, Set<String> states, Set<String> buckets, boolean readsItems) {
    /** A managed policy may have 6,144 characters. This leaves room for the rest of the boundary. */
    private static final int MAX_BOUNDARY = 5_700;

    /** A role's inline policies may have 10,240 characters together. */
    private static final int MAX_INLINE = 8_600;

    /** The longest partition, the quotes and the comma. */
    private static final int ARN_OVERHEAD = "\"arn:aws-us-gov:s3:::\",".length();

    /** @param read the states of the stack and its upstreams that are observed or written back */
    static PlanRoleLimits of(Adoption.DraftedStack draft, List<StateUse> read, Set<String> buckets) {
        List<String> inPlace = readInPlace(draft);
        String item = "aws_dynamodb_table_item";
        return new PlanRoleLimits(
                draft.stack().name(),
                Stream.concat(read.stream().map(StateUse::path), StateAccess.paths(inPlace.stream()))
                        .collect(Collectors.toSet()),
                buckets,
                // The S3 backend reads a state's digest from its lock table.
                draft.resourceTypes().contains(item) || draft.dataSourceTypes().contains(item) || !inPlace.isEmpty());
    }

    /** The remote states that Holdpoint does not serve. */
    static List<String> readInPlace(Adoption.DraftedStack draft) {
        return draft.remoteStates().stream()
                .filter(address -> draft.spec().observes()
                        || Stream.ofNullable(draft.spec().upstreams)
                                .flatMap(List::stream)
                                .noneMatch(it -> address.equals(it.address)))
                .toList();
    }

    /**
     * The text of the stack's roles with these limits.
     *
     * @param role the name of its roles, without the phase
     * @throws Stalled if a policy would exceed a limit of AWS
     */
    String addTo(String roles, String role) {
        Set<String> read = states.stream().map(StateUse::bucketOf).collect(Collectors.toSet());
        if (size(states) + size(read) > MAX_BOUNDARY || size(buckets) + size(read) > MAX_INLINE) {
            throw new Stalled(
                    "the plan role of " + stack + " must list " + states.size() + " states and " + buckets.size()
                            + " buckets, which exceeds AWS's limits of 6,144 characters for a policy and 10,240 for a role's inline policies."
                            + " Create that role yourself, and pass --aws-plan-role");
        }
        String boundary =
                "\n  permissions_boundary = each.key == \"plan\" ? aws_iam_policy.plan_states_@STACK@.arn : null\n";
        int end = roles.indexOf("\n}\n") + 1;
        return (roles.substring(0, end)
                        + boundary
                        + roles.substring(end)
                        + AwsModule.template("state.tf")
                        + AwsModule.template("limits.tf"))
                .replace("@STACK@", stack)
                .replace("@ROLE@", role)
                .replace("@ITEM@", readsItems ? "" : " \"dynamodb:GetItem\",")
                .replace("@BUCKETS@\n", items(buckets))
                .replace("@STATES@\n", items(states));
    }

    /**
     * The file of a role that can read only these states.
     *
     * @throws Stalled if its policy would exceed the limit of AWS
     */
    static String reader(String stack, String role, Collection<String> states) {
        if (size(states)
                        + 3
                                * size(states.stream()
                                        .map(StateUse::bucketOf)
                                        .distinct()
                                        .toList())
                > MAX_INLINE) {
            throw new Stalled(
                    stack + " reads " + states.size()
                            + " states, which exceeds AWS's limit of 10,240 characters for a role's inline policies. Split the root module");
        }
        return AwsModule.template("reader.tf")
                .replace("@STACK@", stack)
                .replace("@ROLE@", role)
                .replace("@STATES@\n", items(states));
    }

    private static int size(Collection<String> names) {
        return names.stream().mapToInt(it -> it.length() + ARN_OVERHEAD).sum();
    }

    /** The names come from the repository, so they must not become HCL, or wildcards of IAM. */
    private static String items(Collection<String> names) {
        return names.stream()
                .sorted()
                .map(it -> JsonNodeFactory.instance
                        .textNode(it)
                        .toString()
                        .replaceAll("[*?$]", "\\$\\${$0}")
                        .replace("%{", "%%{"))
                .map(it -> "    " + it + ",\n")
                .collect(Collectors.joining());
    }
}

package dev.holdpoint.cli.init;

import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.ports.state.StateBackend;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reads that a stack's plan role is denied, although {@code ReadOnlyAccess} has them, and the states that it must decrypt.
 *
 * @param all the repository's stacks, whose old states contain secrets
 */
record PlanRoleLimits(Adoption.DraftedStack draft, List<Adoption.DraftedStack> all) {
    private static final String S3 = "s3 ";
    private static final String TABLE_ITEM = "aws_dynamodb_table_item";

    /** The address comes from the repository, and goes into HCL. */
    private static final Pattern PLAIN_STATE = Pattern.compile("s3 [-\\w.]+/[-\\w./:=+@]+");

    /** A role's inline policies may have 10,240 characters together. */
    private static final int MAX_CHARACTERS = 7_000;

    private static final int ARN_OVERHEAD = 24;

    /** The template with its placeholders filled in. */
    String fill(String template) {
        String statement = fits() && !deniedStates().isEmpty()
                ? deniedStates().stream()
                        .map(PlanRoleLimits::arnLine)
                        .collect(Collectors.joining(
                                "",
                                "      {\n        Effect = \"Deny\"\n        Action = [\"s3:GetObject\", \"s3:GetObjectVersion\"]\n        Resource = [\n",
                                "        ]\n      },\n"))
                : "";
        // The S3 backend reads a state's digest from its lock table.
        boolean readsItems = draft.resourceTypes().contains(TABLE_ITEM)
                || draft.dataSourceTypes().contains(TABLE_ITEM)
                || readInPlace().findAny().isPresent();
        return template.replace("@STACK@", draft.stack().name())
                .replace("@STATES@\n", statement)
                .replace("@ITEM@", readsItems ? "" : " \"dynamodb:GetItem\",");
    }

    /** The policy that decrypts the states which plans read from S3; empty if they read none. */
    String decryption(String template) {
        Stream<String> observed = StateBackend.of(draft.spec())
                .filter(backend -> backend.type().equals("s3"))
                .map(backend -> backend.config().get("bucket"))
                .stream();
        Stream<String> remote = readInPlace()
                .filter(it -> it.startsWith(S3))
                .map(it -> it.substring(S3.length()).replaceFirst("(?s)/.*", ""));
        // The names come from the repository, and go into HCL.
        String arns = Stream.concat(observed, remote)
                .filter(bucket -> bucket.matches("[-\\w.]+"))
                .distinct()
                .sorted()
                .flatMap(bucket -> Stream.of(bucket, bucket + "/*"))
                .map(it -> "  " + arnLine(it))
                .collect(Collectors.joining());
        return arns.isEmpty()
                ? ""
                : template.replace("@STACK@", draft.stack().name()).replace("@BUCKETS@\n", arns);
    }

    private static String arnLine(String resource) {
        return "          \"arn:${data.aws_partition.current.partition}:s3:::" + resource + "\",\n";
    }

    Optional<String> warning() {
        return fits() || deniedStates().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "The plan role of " + draft.stack().name()
                                + " can read the old state files, because init cannot list those that it does not need. Deny them in its file.");
    }

    /** A remote state with a computed address is listed by the name of its data source, which has no space. */
    private boolean fits() {
        return readInPlace()
                        .allMatch(it ->
                                it.startsWith(S3) ? PLAIN_STATE.matcher(it).matches() : it.contains(" "))
                && deniedStates().stream()
                                .mapToInt(it -> it.length() + ARN_OVERHEAD)
                                .sum()
                        <= MAX_CHARACTERS;
    }

    /** The remote states that Holdpoint does not serve. */
    private Stream<String> readInPlace() {
        return draft.remoteStates().stream()
                .filter(address -> draft.spec().observes()
                        || Stream.ofNullable(draft.spec().upstreams)
                                .flatMap(List::stream)
                                .noneMatch(it -> address.equals(it.address)));
    }

    private List<String> deniedStates() {
        List<String> needed = Stream.concat(
                        readInPlace(),
                        draft.stateAddress().filter(any -> draft.spec().observes()).stream())
                .toList();
        return all.stream()
                .flatMap(it -> it.stateAddress().stream())
                .filter(PLAIN_STATE.asMatchPredicate())
                .filter(it -> !needed.contains(it))
                .map(it -> it.substring(S3.length()))
                .distinct()
                .sorted()
                .toList();
    }
}

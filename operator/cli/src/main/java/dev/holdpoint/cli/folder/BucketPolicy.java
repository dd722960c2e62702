package dev.holdpoint.cli.folder;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.backend.LockKind;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements of a bucket policy that keep everyone but the attestor and on-call from a written-back state. A lock only warns. */
public final class BucketPolicy {
    /** S3 allows 20 KB. The rest is for the team's own statements and exemptions. */
    private static final int MAX_BYTES = 18_500;

    private static final String UNKNOWN = "ACCOUNT";
    private static final String LOCK = ".tflock";
    private static final List<String> READ = List.of("s3:GetObject", "s3:GetObjectVersion");
    private static final List<String> DELETE = List.of("s3:DeleteObject", "s3:DeleteObjectVersion");

    private final List<StateUse> states;
    private final List<S3Backend> kept;
    private final StateUse any;
    private final Optional<String> attestor;
    private final List<String> advice = new ArrayList<>();

    private BucketPolicy(List<StateUse> states, Optional<String> attestor) {
        this.states = states;
        this.kept = states.stream()
                .flatMap(it -> it.writtenBack().stream())
                .sorted(Comparator.comparing(S3Backend::path))
                .toList();
        this.any = states.getFirst();
        this.attestor = attestor;
    }

    /**
     * Empty if the bucket needs no statement.
     *
     * @param states all that are known in one bucket, because its policy has one limit
     * @param attestor the account of its role
     * @param keys lists the bucket; empty if this command has no login
     * @throws Stalled if the denials exceed the limit
     */
    public static Optional<ResourcePolicy> of(
            List<StateUse> states, Optional<String> attestor, Function<S3Backend, Optional<List<String>>> keys) {
        BucketPolicy policy = new BucketPolicy(states, attestor);
        List<ObjectNode> denials = policy.kept.isEmpty() ? List.of() : policy.denials(keys);
        List<ObjectNode> all = policy.withGrants(denials);
        return Optional.of(new ResourcePolicy(file(policy.any.bucket()), policy.advice, all))
                .filter(it -> !it.advice().isEmpty());
    }

    /** From the root of the folder. */
    public static String file(String bucket) {
        return "bucket-policies/" + bucket.replaceAll("[^-\\w.]", "_") + ".json";
    }

    private List<ObjectNode> denials(Function<S3Backend, Optional<List<String>>> keys) {
        advice.add("Only a bucket policy stops `-lock=false`. Enable versioning on the bucket " + any.bucket()
                + ", and add these statements to its policy, in place of Holdpoint's earlier ones.");
        List<String> objects = kept.stream().map(S3Backend::path).distinct().toList();
        List<String> locks = kept.stream()
                .filter(it -> it.lockKinds().contains(LockKind.FILE))
                .map(it -> it.path() + LOCK)
                .toList();
        List<ObjectNode> separate = Stream.of(
                        deny("Write", List.of("s3:PutObject"), objects, writers()),
                        deny("Lock", List.of("s3:PutObject", "s3:DeleteObject"), locks, writers()),
                        deny("Delete", DELETE, objects, List.of()),
                        deny("Read", READ, objects, writers()))
                .filter(it -> !it.path("Resource").isEmpty())
                .toList();
        if (fits(separate)) {
            return separate;
        }
        advice.add(
                "To fit S3's limit, one statement denies reading and writing, so exempt only roles that cannot write there.");
        if (fits(combined(objects))) {
            return combined(objects);
        }
        String limit = "the policy of the bucket " + any.bucket() + " cannot list " + objects.size()
                + " states within S3's limit of 20 KB";
        List<String> folders = folders(
                objects,
                keys.apply(kept.getFirst())
                        .orElseThrow(
                                () -> new Stalled(
                                        limit
                                                + ". Use --observe and then `holdpoint cutover`, which lists the bucket and can name whole folders")));
        if (!fits(combined(folders))) {
            throw new Stalled(
                    limit
                            + ", and their folders have other objects too. Cut over all stacks of a folder together, or move states to another bucket");
        }
        advice.add(
                "It names folders that have only these states today. A state that you add there later is denied too.");
        return combined(folders);
    }

    private List<ObjectNode> combined(List<String> objects) {
        return List.of(deny(
                "Access",
                Stream.of(READ, List.of("s3:PutObject"), DELETE)
                        .flatMap(List::stream)
                        .toList(),
                objects,
                writers()));
    }

    /** For each state, the widest folder in which every object is a written-back state or its lock; else the state itself. */
    private List<String> folders(List<String> objects, List<String> keys) {
        Set<String> own = Set.copyOf(objects);
        TreeSet<String> others = Stream.concat(
                        keys.stream().map(key -> any.bucket() + "/" + key),
                        states.stream().map(StateUse::path))
                .filter(it -> !it.endsWith("/") && !own.contains(it.replaceFirst("\\.tflock$", "")))
                .collect(Collectors.toCollection(TreeSet::new));
        return objects.stream()
                .map(path -> widestFolder(path, others))
                .distinct()
                .toList();
    }

    private static String widestFolder(String path, NavigableSet<String> others) {
        for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
            String folder = path.substring(0, end + 1);
            if (!Objects.requireNonNullElse(others.ceiling(folder), "").startsWith(folder)) {
                return folder + "*";
            }
        }
        return path;
    }

    private List<String> writers() {
        Set<String> writers = new TreeSet<>();
        states.forEach(state -> state.writtenBack().ifPresent(backend -> {
            writers.add(backend.role().orElse(WriteBackFiles.roleArn(attestor.orElse(UNKNOWN), backend, "attestor")));
            writers.add(
                    WriteBackFiles.roleArn(state.account().or(() -> attestor).orElse(UNKNOWN), backend, "emergency"));
        }));
        return List.copyOf(writers);
    }

    /** A role's own policy is enough in the bucket's account. With several accounts, some of them are not that one. */
    private List<ObjectNode> withGrants(List<ObjectNode> denials) {
        Map<String, List<StateUse>> byAccount = new TreeMap<>();
        states.forEach(state -> state.accounts(attestor)
                .distinct()
                .forEach(account -> byAccount
                        .computeIfAbsent(account, id -> new ArrayList<>())
                        .add(state)));
        List<ObjectNode> all = new ArrayList<>(denials);
        if (byAccount.size() > 1) {
            byAccount.forEach((account, own) -> all.add(grant(account, own)));
            advice.add(
                    "Roles of " + byAccount.size() + " AWS accounts use the bucket " + any.bucket() + ". "
                            + (fits(all)
                                    ? "Its policy needs the statement HoldpointAccountID of each account that it does not admit yet."
                                    : "Its policy must admit each account to its states, by folder: a list would exceed S3's limit of 20 KB."));
        }
        return fits(all) ? all : denials;
    }

    private ObjectNode grant(String account, List<StateUse> own) {
        Set<String> resources = new TreeSet<>(Set.of(any.s3Arn(any.bucket())));
        for (StateUse state : own) {
            resources.add(any.s3Arn(state.path()));
            state.writtenBack()
                    .filter(it -> it.lockKinds().contains(LockKind.FILE))
                    .ifPresent(it -> resources.add(any.s3Arn(it.path() + LOCK)));
        }
        List<String> actions = new ArrayList<>(List.of("s3:ListBucket", "s3:GetObject"));
        if (own.stream().anyMatch(it -> it.writtenBack().isPresent())) {
            actions.addAll(List.of("s3:PutObject", "s3:PutObjectAcl", "s3:DeleteObject"));
        }
        return ResourcePolicy.allow("Account" + account, any.region(), List.of(account), actions, resources);
    }

    private static boolean fits(List<ObjectNode> statements) {
        return statements.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    }

    private ObjectNode deny(String sid, List<String> actions, List<String> paths, List<String> except) {
        ObjectNode statement = JsonNodeFactory.instance
                .objectNode()
                .put("Sid", "HoldpointDeny" + sid)
                .put("Effect", "Deny")
                .put("Principal", "*");
        actions.forEach(statement.putArray("Action")::add);
        paths.stream().map(any::s3Arn).forEach(statement.putArray("Resource")::add);
        if (!except.isEmpty()) {
            except.forEach(
                    statement.putObject("Condition").putObject("ArnNotEquals").putArray("aws:PrincipalArn")::add);
        }
        return statement;
    }
}

package dev.holdpoint.cli.init;

import dev.holdpoint.api.AwsProfile;
import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.AdoptText;
import dev.holdpoint.cli.adopt.Adoption.DraftedStack;
import dev.holdpoint.cli.adopt.WriteBackArguments;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.ResourcePolicy;
import dev.holdpoint.cli.folder.StatePolicies;
import dev.holdpoint.cli.folder.StateUse;
import dev.holdpoint.core.scan.RemoteStateAddress;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import dev.holdpoint.ports.backend.StateAccount;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.derive.StackUpstreams;
import dev.holdpoint.review.text.Sentences;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the new stacks' plans and the attestor access to the states in S3 that they need, in whichever account those are. */
final class StateAccess {
    private static final String S3 = "s3 ";
    private static final int MAX_NAMES = 4;
    private static final int MAX_PROFILES = 32;

    private final StateAccounts accounts;
    private final AwsRolesModule roles;
    private final InstallFolder folder;

    /** The states that stacks observe or write back, by their path. */
    private final Map<String, StateUse> known = new TreeMap<>();

    private final Map<String, Set<String>> stacksByWarning = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();

    StateAccess(StateAccounts accounts, AwsRolesModule roles, InstallFolder folder, List<StackSpec> earlier) {
        this.accounts = accounts;
        this.roles = roles;
        this.folder = folder;
        earlier.stream().flatMap(it -> StateUse.of(it).stream()).forEach(it -> known.put(it.path(), it));
    }

    /**
     * Edits the new stacks, and adds to the files of the roles.
     *
     * @param all the repository's stacks, also those that are not new
     * @throws Stalled if a policy would exceed a limit of AWS
     */
    void grant(List<DraftedStack> added, List<DraftedStack> all) {
        List<S3Backend> earlier =
                known.values().stream().flatMap(it -> it.writtenBack().stream()).toList();
        Map<String, StateUse> own = new LinkedHashMap<>();
        added.forEach(
                draft -> stateOf(draft).ifPresent(it -> own.put(draft.stack().name(), it)));
        own.values().forEach(it -> known.put(it.path(), it));
        Set<String> buckets = Stream.concat(
                        known.keySet().stream(),
                        all.stream()
                                .flatMap(it ->
                                        paths(Stream.concat(it.stateAddress().stream(), it.remoteStates().stream()))))
                .map(StateUse::bucketOf)
                .collect(Collectors.toSet());
        for (DraftedStack draft : added) {
            List<StateUse> read = Stream.concat(
                            Stream.ofNullable(own.get(draft.stack().name())), upstreams(draft, all))
                    .toList();
            addReaders(draft, read);
            limitPlans(draft, read, buckets);
        }
        added.forEach(draft -> own.computeIfPresent(draft.stack().name(), (name, state) -> withRole(draft, state)));
        own.values().forEach(it -> known.put(it.path(), it));
        roles.addWriteBack(WriteBackChoice.backends(added), earlier);
        addPolicies(new StatePolicies(
                List.copyOf(own.values()),
                List.copyOf(known.values()),
                roles.accounts().ofAttestor()));
        accounts.guessed()
                .forEach(
                        stack -> warn(
                                stack,
                                "the state is taken to be in the stack's own AWS account. If it is in another, pass --aws-state-account."));
    }

    private Optional<StateUse> stateOf(DraftedStack draft) {
        if (draft.spec().backend != null && WriteBackArguments.hasTags(draft.s3())) {
            warn(draft.stack().name(), WriteBackArguments.NO_TAGS + ", so let lifecycle rules select it by its key.");
        }
        return StateUse.of(draft.spec()).map(state -> {
            Map<String, String> arguments = new TreeMap<>(state.arguments());
            // An observing stack does not sign the key, but its plans must decrypt with it.
            Optional.ofNullable(draft.s3().get("kms_key_id"))
                    .filter(key ->
                            "true".equals(draft.s3().get("encrypt")) && !key.contains(RemoteStateAddress.UNKNOWN))
                    .ifPresent(key -> arguments.put("kms_key_id", key));
            return new StateUse(state.path(), arguments, accounts.of(draft, state.bucket()), state.writtenBack());
        });
    }

    /** Plans read an upstream's state from its bucket while that stack observes, also after {@code cutover --undo}. */
    private Stream<StateUse> upstreams(DraftedStack draft, List<DraftedStack> all) {
        Collection<String> names = StackUpstreams.names(draft.spec());
        return paths(all.stream()
                        .filter(it -> names.contains(it.stack().name()))
                        .flatMap(it -> it.stateAddress().stream()))
                .flatMap(path -> Stream.ofNullable(known.get(path)));
    }

    /** A stack reads each bucket with one profile, so the first state in a bucket decides. */
    private void addReaders(DraftedStack draft, List<StateUse> read) {
        StackSpec spec = draft.spec();
        Optional<String> runs = StateAccount.ofRuns(spec);
        Map<String, StateUse> first = new TreeMap<>();
        read.forEach(it -> first.putIfAbsent(it.bucket(), it));
        Map<String, List<StateUse>> byAccount = new TreeMap<>();
        for (StateUse state : read) {
            StateUse usual = first.get(state.bucket());
            Optional<String> signsIn = Optional.ofNullable(usual.arguments().get("profile"))
                    .map(profile -> StateAccount.ofProfile(spec, profile))
                    .orElse(runs);
            usual.account()
                    .filter(account -> runs.isPresent() && !signsIn.equals(Optional.of(account)))
                    .ifPresent(account -> byAccount
                            .computeIfAbsent(account, any -> new ArrayList<>())
                            .add(state));
        }
        byAccount.forEach((account, states) -> {
            String role = roles.addReader(
                    draft.stack().name(),
                    spec,
                    account,
                    states.getFirst().region(),
                    states.stream().map(StateUse::path).distinct().toList());
            states.stream().map(StateUse::bucket).distinct().forEach(bucket -> addProfile(draft, bucket, role));
        });
    }

    /** A profile must name an apply role. Applies read no backend, and this role does not trust them. */
    private static void addProfile(DraftedStack draft, String bucket, String role) {
        AwsProfile profile = new AwsProfile();
        profile.name = StateBackend.profileOf(bucket);
        profile.planRole = role;
        profile.applyRole = role;
        CloudSpec cloud = draft.spec().cloud;
        cloud.awsProfiles = Stream.concat(
                        Stream.ofNullable(cloud.awsProfiles).flatMap(List::stream), Stream.of(profile))
                .toList();
        if (cloud.awsProfiles.size() > MAX_PROFILES || !profile.name.matches(AwsProfile.NAME)) {
            throw new Stalled(draft.stack().name() + " cannot get the AWS profile " + Sentences.visible(profile.name)
                    + "; check the bucket's name, and that the stack has fewer than " + MAX_PROFILES + " profiles");
        }
    }

    private void limitPlans(DraftedStack draft, List<StateUse> read, Set<String> buckets) {
        String stack = draft.stack().name();
        if (!roles.restrict(stack, PlanRoleLimits.of(draft, read, buckets))) {
            return;
        }
        // A remote state with a computed address is listed by the name of its data source, which has no space.
        boolean ownUnknown = draft.spec().observes()
                && draft.spec().observe.backend.equals("s3")
                && StateUse.of(draft.spec()).isEmpty();
        if (ownUnknown || PlanRoleLimits.readInPlace(draft).stream().anyMatch(it -> !it.contains(" "))) {
            warn(
                    stack,
                    "the address of a state is unknown, and plans can read only listed states."
                            + " If it is in S3, add it to plan_states in the stack's file of roles.");
        }
        if (!buckets.isEmpty()
                && Stream.concat(draft.resourceTypes().stream(), draft.dataSourceTypes().stream())
                        .anyMatch(it -> it.matches("aws_s3_(bucket_)?object(_copy)?"))) {
            warn(
                    stack,
                    "plans cannot read other objects in a bucket of states."
                            + " If an aws_s3_object is there, add it to plan_states in the stack's file of roles.");
        }
    }

    private StateUse withRole(DraftedStack draft, StateUse state) {
        StackSpec spec = draft.spec();
        if (state.writtenBack().isEmpty() || state.account().isEmpty()) {
            return state;
        }
        String account = state.account().get();
        roles.accounts().backendRole(spec, state.writtenBack().get(), account).ifPresent(role -> {
            roles.addAccount(account, state.region(), spec);
            spec.backend.role = role;
        });
        return new StateUse(state.path(), state.arguments(), state.account(), S3Backend.of(spec));
    }

    private void addPolicies(StatePolicies policies) {
        List<ResourcePolicy> buckets = policies.ofBuckets(any -> Optional.empty());
        boolean denies =
                policies.moving().stream().anyMatch(it -> it.writtenBack().isPresent());
        addStep(
                policies.ofKeysAndTables(),
                "",
                "Let the new roles use your KMS keys and lock tables, unless those admit their whole account.");
        addStep(
                buckets,
                denies ? "Once the states are imported: " : "",
                denies
                        ? "Enable versioning on the buckets, and add the statements for each to its policy. Only that stops `-lock=false`."
                        : "Let each bucket admit the accounts that use it, unless it does already.");
        if (denies) {
            warnings.add(StatePolicies.EXEMPTIONS);
        }
        policies.othersToCheck().ifPresent(warnings::add);
    }

    /** @param forSeveral stands for the advice of each policy, so that there is one step */
    private void addStep(List<ResourcePolicy> policies, String when, String forSeveral) {
        List<Path> files =
                policies.stream().map(it -> folder.root().resolve(it.file())).toList();
        policies.forEach(it -> roles.files().put(folder.root().resolve(it.file()), it.text()));
        if (policies.size() == 1) {
            steps.add(when + String.join(" ", policies.getFirst().advice()) + " See " + files.getFirst() + ".");
        } else if (!policies.isEmpty()) {
            steps.add(when + forSeveral + " See "
                    + files.stream()
                            .map(it -> it.getParent().toString())
                            .distinct()
                            .collect(Collectors.joining(" and "))
                    + ".");
        }
    }

    /** {@code BUCKET/KEY} of the addresses that are in S3. */
    static Stream<String> paths(Stream<String> addresses) {
        return addresses.filter(it -> it.startsWith(S3)).map(it -> it.substring(S3.length()));
    }

    private void warn(String stack, String warning) {
        stacksByWarning.computeIfAbsent(warning, any -> new TreeSet<>()).add(stack);
    }

    List<String> warnings() {
        return Stream.concat(
                        stacksByWarning.entrySet().stream()
                                .map(it -> "For " + AdoptText.some(List.copyOf(it.getValue()), MAX_NAMES) + ", "
                                        + it.getKey()),
                        warnings.stream())
                .toList();
    }

    /** The edits of policies that no module of roles manages. */
    List<String> steps() {
        return steps;
    }
}

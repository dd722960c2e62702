package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.cli.adopt.AdoptReport.Need;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.cli.adopt.AdoptReport.Readiness;
import dev.holdpoint.cli.adopt.AdoptReport.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A stack while it is being worked out, with what it still needs.  */
final class StackDraft {
    final String name;
    final Deployment deployment;
    final StackSpec spec = new StackSpec();
    final Set<Reason> reasons = new LinkedHashSet<>();
    final Set<String> notes = new LinkedHashSet<>();
    /** The address of its state in the old backend; empty if it is unknown. */
    Optional<String> stateAddress = Optional.empty();
    /** The type of its backend, with {@code cloud} for a {@code cloud} block. */
    String backendType = "local";

    /** The backend's arguments. A nested one has a dot in its name, and a computed one has {@code $} in its value. */
    final Map<String, String> backendSettings = new HashMap<>();

    /** The addresses of the states that it reads, or the names of the data sources where those are computed. */
    final Set<String> remoteStates = new TreeSet<>();

    /** The types of the managed resources in the modules that were read. */
    final Set<String> resourceTypes = new TreeSet<>();

    final Set<String> dataSourceTypes = new TreeSet<>();

    /** The repository's files that it reads, with links resolved. */
    final Set<String> inputs = new TreeSet<>();

    /** The sources of its modules from outside the repository. */
    final Set<String> moduleSources = new TreeSet<>();

    /** Whether it has a committed lock file, or needs no provider. */
    boolean providersLocked;

    /** The variables that get their value from a file outside Git. */
    final Set<String> localVariables = new TreeSet<>();

    /** The variables that give a cloud's provider a static key. No value of theirs is taken. */
    final Set<String> keyVariables = new TreeSet<>();

    /** By data source, the addresses of the states that it reads in the caller's AWS account, with a mark for that. */
    final Map<String, Set<String>> statesInAccount = new TreeMap<>();

    /** The values of its local variables, if the user agreed. */
    final List<LocalValues.Value> localValues = new ArrayList<>();

    /** Where its state is today, for people; empty if it has neither a backend nor a local state. */
    Optional<String> ownState = Optional.empty();

    Optional<LocalState> localState = Optional.empty();

    CloudUse cloudUse = CloudUse.NONE;
    final RoleNeeds roles = new RoleNeeds();

    /** Whether the S3 backend that it observes takes its region from the environment. */
    boolean backendLacksRegion;

    /** The files that its Terragrunt unit reads. */
    final Set<String> unitFiles = new TreeSet<>();

    /** Present if the repository protects the stack in a way that only a guard can keep. */
    Optional<GuardSpec> guard = Optional.empty();

    /** Whether another stack has the same state. */
    boolean sharesState;

    /** The stage that its names suggest. */
    Stage guessedStage = Stage.Production;

    /** False if an edit of its file would not do, because the draft depends on an option that was not given. */
    boolean complete = true;

    private final Set<Need> needs =
            new TreeSet<>(Comparator.comparing(Need::kind).thenComparing(Need::name));

    StackDraft(String name, Deployment deployment) {
        this.name = name;
        this.deployment = deployment;
        notes.addAll(deployment.notes);
    }

    void need(NeedKind kind, String what, String hint) {
        need(kind, what, hint, hint);
    }

    /** @param advice stands for the hint in a summary of several stacks, so it names neither the stack nor {@code what} */
    void need(NeedKind kind, String what, String hint, String advice) {
        needs.add(new Need(kind, what, hint, advice));
    }

    /** For a stack that reads its state in place. */
    void dropImport() {
        needs.removeIf(Need::isImport);
    }

    void refuse(String rule, String message) {
        reasons.add(new Reason(rule, SecretHints.withoutCredentials(message)));
    }

    /** @param address null if only the order of applies matters */
    void addUpstream(String stack, String address) {
        UpstreamSpec upstream = new UpstreamSpec();
        upstream.stack = stack;
        upstream.address = address;
        spec.upstreams =
                Stream.concat(upstreams().stream(), Stream.of(upstream)).toList();
    }

    List<UpstreamSpec> upstreams() {
        return Objects.requireNonNullElse(spec.upstreams, List.of());
    }

    List<Need> needs() {
        return List.copyOf(needs);
    }

    Readiness status() {
        return !reasons.isEmpty() ? Readiness.UNSUPPORTED : needs.isEmpty() ? Readiness.READY : Readiness.NEEDS_INPUT;
    }
}

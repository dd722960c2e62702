package dev.holdpoint.cli.stateimport;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.cli.ChangeFinder;
import dev.holdpoint.cli.ChangeState;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.core.flow.pullrequest.PlanGroup;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOperation;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Opens the imports of several stacks of one repository, and prints one command that approves them. A stack that fails stops no other.
 * All progress is in the cluster, so another run continues where this one stopped.
 */
public final class ImportBatch {
    private static final Duration POLL = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final StateClient cluster;
    private final UserTerminal terminal;
    private final Request request;
    private final Set<String> left = new TreeSet<>();
    private int exit = Exit.DONE;

    /**
     * @param checkout a folder in a clone of the repository
     * @param clusterFlags select this cluster in a printed command
     * @param patience how long to wait for the next review, since the plans queue
     */
    public record Request(String namespace, String reason, Path checkout, String clusterFlags, Duration patience) {}

    /**
     * @param exit the highest exit code of the stacks that failed
     * @param left the stacks that need another run
     */
    public record Outcome(int exit, Set<String> left) {}

    public ImportBatch(KubernetesClient client, UserTerminal terminal, Request request) {
        this.client = client;
        this.cluster = new StateClient(client);
        this.terminal = terminal;
        this.request = request;
    }

    /** @param stacks without stored state */
    public Outcome run(List<InfrastructureStack> stacks, Function<InfrastructureStack, StateFile> reader) {
        StateChanges.person(cluster, "import");
        Map<String, InfrastructureChange> earlier = openImports();
        Map<String, InfrastructureChange> imports = new TreeMap<>();
        Map<String, StateFile> states = new TreeMap<>();
        for (InfrastructureStack stack : stacks) {
            String name = stack.getMetadata().getName();
            try {
                states.put(name, reader.apply(stack));
            } catch (UserError e) {
                if (earlier.containsKey(name)) {
                    terminal.say(
                            name + ": keeps its open import, which could not be compared with the existing state.");
                    imports.put(name, earlier.get(name));
                } else {
                    fail(name, e);
                }
            }
        }
        StateOverlaps.among(states).forEach((name, why) -> fail(name, UserError.refused(why)));
        stacks.stream()
                .filter(it -> !earlier.containsKey(it.getMetadata().getName()))
                .forEach(this::deferForUpstreams);
        states.keySet().removeAll(left);
        states.forEach((name, state) -> attempt(name, () -> imports.put(name, open(name, state, earlier.get(name)))));
        if (!imports.isEmpty()) {
            terminal.say("");
            terminal.say("Planning the imports. From now on, do not apply these stacks with their old states.");
        }
        return review(imports);
    }

    /** Waits for the reviews of open imports, given by stack, and prints the command that approves them. */
    public Outcome review(Map<String, InfrastructureChange> imports) {
        printApproval(follow(imports));
        return new Outcome(exit, left);
    }

    private Map<String, InfrastructureChange> openImports() {
        Map<String, InfrastructureChange> open = new HashMap<>();
        new ChangeFinder(client, request.namespace()).forEach(change -> {
            if (ChangeOperation.of(change) instanceof ChangeOperation.Import && ChangeState.isOpen(change)) {
                open.put(change.getSpec().stacks.getFirst(), change);
            }
        });
        return open;
    }

    /** A plan that reads a stack without state fails. */
    private void deferForUpstreams(InfrastructureStack stack) {
        String name = stack.getMetadata().getName();
        attempt(name, () -> {
            List<String> missing =
                    Objects.requireNonNullElse(stack.getSpec().upstreams, List.<UpstreamSpec>of()).stream()
                            .map(upstream -> upstream.stack)
                            .distinct()
                            .filter(new UnimportedStacks(client)::contains)
                            .toList();
            if (!missing.isEmpty()) {
                postpone(
                        name, "reads the outputs of " + String.join(", ", missing) + ", which must be imported first.");
            }
        });
    }

    /** @param earlier the stack's open import, or null */
    private InfrastructureChange open(String stack, StateFile state, InfrastructureChange earlier) {
        terminal.say("State of " + stack + ": " + state.summary());
        if (earlier == null) {
            return new StateImport(stack, request.namespace(), null, request.reason()).open(cluster, state);
        }
        if (!state.digest().equals(ChangeOperation.of(earlier).storedState().orElseThrow().digest)) {
            throw UserError.refused(
                    "its open import has another state. If something still applies with the old state, stop it. The requester then runs: holdpoint cancel "
                            + ChangeIds.of(earlier) + request.clusterFlags());
        }
        return earlier;
    }

    /** Returns the imports that await approval. */
    private List<InfrastructureChange> follow(Map<String, InfrastructureChange> imports) {
        List<InfrastructureChange> reviewed = new ArrayList<>();
        Map<String, InfrastructureChange> waiting = new TreeMap<>(imports);
        Poller poller = new Poller(POLL, request.patience());
        while (!waiting.isEmpty()) {
            boolean late = poller.isOver();
            int before = waiting.size();
            for (String stack : List.copyOf(waiting.keySet())) {
                attempt(stack, () -> {
                    InfrastructureChange change = ChangeFinder.reread(cluster, waiting.remove(stack));
                    if (ImportProgress.isUnderWay(change) && !late) {
                        waiting.put(stack, change);
                    } else if (report(stack, change)) {
                        reviewed.add(change);
                    }
                });
            }
            if (waiting.size() < before) {
                poller = new Poller(POLL, request.patience());
            } else {
                poller.again();
            }
        }
        return reviewed;
    }

    /** Returns whether the import awaits approval. */
    private boolean report(String stack, InfrastructureChange change) {
        ImportProgress.requireViable(change);
        String command = ChangeState.approverCommand(change);
        if (ChangeState.isBeforeReview(change)) {
            postpone(
                    stack,
                    command == null
                            ? "has no review yet. " + ChangeState.message(change)
                            : "is planned once an approver runs: " + command);
            return false;
        }
        terminal.say(stack + ": "
                + (command == null
                        ? ChangeState.phase(change) + ". " + ChangeState.message(change)
                        : "requires " + ImportProgress.approvals(change) + ". Review: "
                                + ImportProgress.review(change)));
        return command != null;
    }

    private void printApproval(List<InfrastructureChange> reviewed) {
        if (reviewed.isEmpty()) {
            return;
        }
        terminal.say("");
        terminal.say("Each approver reads the reviews, then runs this in a clone:");
        for (int from = 0; from < reviewed.size(); from += PlanGroup.MAX_STACKS) {
            terminal.say("  "
                    + ImportApproval.command(
                            reviewed.subList(from, Math.min(reviewed.size(), from + PlanGroup.MAX_STACKS)),
                            request.checkout()));
        }
    }

    private void attempt(String stack, Runnable step) {
        try {
            step.run();
        } catch (UserError e) {
            fail(stack, e);
        } catch (Stalled e) {
            fail(stack, StateImport.denied(e));
        } catch (Unavailable e) {
            fail(stack, UserError.unavailable(e.getMessage()));
        }
    }

    private void fail(String stack, UserError error) {
        left.add(stack);
        exit = Math.max(exit, terminal.report(error.about(stack)));
    }

    private void postpone(String stack, String why) {
        left.add(stack);
        terminal.say(stack + ": " + why);
    }
}

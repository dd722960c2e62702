package dev.holdpoint.controller.runs;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import dev.holdpoint.ports.run.SecretStore;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.ports.state.UpstreamStates;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.runs.RunRoles;
import dev.holdpoint.reconcile.runs.Scrubbed;
import dev.holdpoint.reconcile.state.UpstreamOutputs;
import dev.holdpoint.review.derive.CloudEnvironment;
import dev.holdpoint.review.derive.KnownSecrets;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.derive.StackLock;
import dev.holdpoint.review.derive.StackSecretValues;
import dev.holdpoint.review.scan.StaticScan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes the operator's runs, reads their secrets and redacts their errors, for changes and drift checks alike. */
public record RunDriver(SecretStore secrets, UpstreamOutputs upstreams, RoundDerivation rounds) {
    /**
     * The secrets and upstream outputs that one run receives.
     *
     * @param runVariables name the upstreams whose outputs the run reads itself
     */
    public record Supplies(SecretValues values, UpstreamStates upstreams, Map<String, String> runVariables) {
        public Assignment addTo(Assignment assignment) {
            Map<String, String> environment = new HashMap<>(assignment.environment());
            environment.putAll(runVariables);
            return assignment
                    .in(environment)
                    .with(assignment.inputs().withSecrets(values).withUpstreams(upstreams));
        }

        /** The texts to mask in the run's errors. Empty if the tree's sensitive variables cannot be read. */
        public Optional<Set<String>> masked(Tree tree, StackSpec stack, Optional<byte[]> state) {
            return StaticScan.sensitive(tree, stack).map(texts -> {
                Set<String> all = values.and(upstreams.secrets(state));
                all.addAll(texts);
                return all;
            });
        }
    }

    public static RunDriver of(Ports ports) {
        return new RunDriver(ports.secrets(), new UpstreamOutputs(ports), ports.rounds());
    }

    /**
     * @param settings the digest by which the warm pool and retries match this run
     * @throws Stalled if no run could work with the stack's settings
     */
    public static RunRequest request(
            ChangeContext context, RunKind kind, Sha256 settings, int round, int attempt, Optional<Sha256> plan) {
        StackSpec stack = context.settings().stack().getSpec();
        StackLock.of(context.stack(), stack);
        CloudEnvironment.of(context.stack(), kind, stack);
        return new RunRequest(
                kind,
                RunRoles.OPERATOR,
                context.changeRef(),
                context.stack(),
                stack,
                settings,
                round,
                attempt,
                kind == RunKind.PLAN ? Optional.empty() : plan,
                kind == RunKind.APPLY ? Optional.of(context.change().getStatus().approval.order) : Optional.empty());
    }

    /** Why a run must not start. A missing Secret or output stalls the change with a message, instead of failing a pod. */
    public Optional<String> missingInput(ChangeContext context, RunKind kind) {
        return StackSecretValues.problem(
                        secrets, context.stack(), context.settings().stack().getSpec(), kind)
                .or(() -> kind == RunKind.PLAN ? upstreams.problem(context) : Optional.empty());
    }

    /** @throws Stalled if a Secret or an upstream output is missing */
    public Supplies supplies(ChangeContext context, RunKind kind) {
        return new Supplies(
                StackSecretValues.read(
                        secrets, context.stack(), context.settings().stack().getSpec(), kind),
                kind == RunKind.PLAN ? upstreams.read(context) : UpstreamStates.NONE,
                kind == RunKind.PLAN ? upstreams.runVariables(context) : Map.of());
    }

    /** @param masked if empty, none of the run's text is kept */
    public Delivery redacted(Delivery failure, List<byte[]> states, Optional<Set<String>> masked) {
        return Scrubbed.of(failure, rounds.scrub(new KnownSecrets(states, Optional.empty(), masked)));
    }
}

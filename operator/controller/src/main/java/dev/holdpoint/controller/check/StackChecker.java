package dev.holdpoint.controller.check;

import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackCheckStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.controller.runs.UnstoredRuns;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.ports.CopyHealth;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Sleeper;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks each stack that has a new request in its annotation, or whose write-back waits for a check. It takes one at a time, and
 * writes the result to {@code status.check}. As in a drift check, the run belongs to a change that exists only in memory. After a
 * restart, an unanswered request is checked again.
 */
public final class StackChecker implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(StackChecker.class);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
    private static final int WRITE_ATTEMPTS = 5;
    private static final String UNREQUESTED = "backend";

    private final RoleDependencies parts;
    private final Ports ports;
    private final UnstoredRuns unstored;
    private final ProviderCache cache;
    private final String blocked;
    private final Sleeper sleeper;

    /** The last request by stack UID, because the informer may not show the answer yet. */
    private final Map<String, String> answered = new HashMap<>();

    private final Map<String, Long> checkedVersions = new HashMap<>();

    /** @param blocked see {@link StackCheck#BLOCKED} */
    public StackChecker(RoleDependencies parts, Changes changes, ProviderCache cache, String blocked, Sleeper sleeper) {
        this.parts = parts;
        this.ports = parts.ports();
        this.unstored = new UnstoredRuns(ports, changes, "doctor");
        this.cache = cache;
        this.blocked = blocked;
        this.sleeper = sleeper;
    }

    /** Runs until interrupted. While nothing is requested, it reads only the informer. */
    @Override
    public void run() {
        try {
            while (true) {
                try {
                    answerRequests();
                    sleeper.sleep(POLL);
                } catch (RuntimeException e) {
                    LOG.warn("stack checks are tried again in a minute: {}", e.toString());
                    sleeper.sleep(AFTER_FAILURE);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns when each request has its result. */
    public void answerRequests() throws InterruptedException {
        for (InfrastructureStack stack : parts.lister().list(InfrastructureStack.class)) {
            String uid = stack.getMetadata().getUid();
            Optional<String> request = StackCheck.request(stack).filter(it -> !it.equals(answered.get(uid)));
            if ((request.isPresent() && StackCheck.answer(stack).isEmpty()) || holdsWriteBack(stack)) {
                String name = stack.getMetadata().getName();
                String answer = StackCheck.request(stack).orElse(UNREQUESTED);
                write(name, answer, stack.getSpec(), check(name));
                answered.put(uid, answer);
                checkedVersions.put(uid, stack.getSpec().version);
            }
        }
    }

    /** Whether the attestor waits for a check before it writes to the backend, and this version of the stack has had none. */
    private boolean holdsWriteBack(InfrastructureStack stack) {
        Long version = stack.getSpec().version;
        return CopyHealth.condition(stack, BackendStatus.CONDITION)
                        .filter(it -> it.getReason().equals(BackendStatus.Reason.PLAN_ACCESS.word()))
                        .isPresent()
                && StackCheck.backendDenied(stack, version).isEmpty()
                && !version.equals(checkedVersions.get(stack.getMetadata().getUid()));
    }

    private List<CheckResult> check(String stack) throws InterruptedException {
        try {
            return switch (unstored.load(stack)) {
                case ChangeContextLoader.Found.Missing missing -> notChecked(missing.why());
                case ChangeContextLoader.Found.Set(var context) -> check(context);
            };
        } catch (Unavailable | Stalled e) {
            return notChecked(e.getMessage());
        } catch (RuntimeException e) {
            // Its message is not redacted, so it stays out of the status.
            LOG.error("stack={} check failed", stack, e);
            return notChecked(e.getClass().getSimpleName() + "; see the operator's log");
        }
    }

    private static List<CheckResult> notChecked(String why) {
        return List.of(StackCheck.failed(
                "the operator cannot run the check, or a plan: " + why,
                "`holdpoint doctor` checks the installation and its settings"));
    }

    private List<CheckResult> check(ChangeContext context) throws InterruptedException {
        CheckRun run = new CheckRun(ports, context, blocked);
        unstored.begin(context, run);
        try {
            run.start();
            List<CheckResult> registries =
                    RegistryCheck.of(context.settings().stack().getSpec(), cache);
            Optional<List<CheckResult>> results = run.results();
            while (results.isEmpty()) {
                sleeper.sleep(POLL);
                results = run.results();
            }
            List<CheckResult> all = new ArrayList<>(results.get());
            all.addAll(run.untested());
            all.addAll(registries);
            return all;
        } finally {
            unstored.end(context);
        }
    }

    private void write(String name, String request, StackSpec checked, List<CheckResult> results) {
        StackCheckStatus check = new StackCheckStatus();
        check.request = request;
        check.version = checked.version;
        check.stateObject = StackCheck.stateObject(checked).orElse(null);
        check.checkedAt =
                ports.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
        check.results = results.stream().limit(StackCheckStatus.MAX_RESULTS).toList();
        for (int attempt = 1; ; attempt++) {
            InfrastructureStack stack = parts.client()
                    .resources(InfrastructureStack.class)
                    .withName(name)
                    .get();
            if (stack == null) {
                return;
            }
            stack.setStatus(Objects.requireNonNullElseGet(stack.getStatus(), SettingsStatus::new));
            stack.getStatus().check = check;
            try {
                parts.client().resource(stack).updateStatus();
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == WRITE_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Serves the pods of checks, and passes all others on. */
    public RunApi before(RunApi others) {
        return unstored.before(others);
    }
}

package dev.holdpoint.ports.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.CheckOutcome;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackCheckStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.backend.S3Backend;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the operator and a check run agree on. A check run is a plan run whose assignment has these variables: it tests the pod's
 * connections in place of starting the engine, and has no configuration, state or secret.
 */
public final class StackCheck {
    /** The URL of the stack's repository. */
    public static final String GIT = "HOLDPOINT_CHECK_GIT";

    /** {@code //HOST:PORT} of a listener of the operator, which the NetworkPolicies of runs do not allow. */
    public static final String BLOCKED = "HOLDPOINT_CHECK_BLOCKED";

    /** A name to look up in DNS. */
    public static final String NAME = "HOLDPOINT_CHECK_NAME";

    /** The URL of the backend's state object, which plans must not be able to read. Absent if that is not tested. */
    public static final String BACKEND = "HOLDPOINT_CHECK_BACKEND";

    public static final String BACKEND_REGION = "HOLDPOINT_CHECK_BACKEND_REGION";

    /** The only file of the run's tree: the {@code caBundle} of the repository and of the backend. It may be empty. */
    public static final String AUTHORITIES_FILE = "authorities.pem";

    public static final int MAX_REPORT = 256 << 10;

    private static final String BACKEND_TEST = "backend";

    private StackCheck() {}

    public static boolean isAsked(Map<String, String> environment) {
        return environment.containsKey(GIT);
    }

    /** The request in a stack's annotation, as far as its status can repeat it. */
    public static Optional<String> request(InfrastructureStack stack) {
        return Optional.ofNullable(stack.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(StackCheckStatus.REQUEST))
                .map(request -> Excerpt.of(request, StackCheckStatus.MAX_REQUEST));
    }

    /** The result of the stack's current request; empty until it has one. */
    public static Optional<StackCheckStatus> answer(InfrastructureStack stack) {
        return Optional.ofNullable(stack.getStatus())
                .map(status -> status.check)
                .filter(check -> request(stack).equals(Optional.of(check.request)));
    }

    /** Whether the last check run was denied the backend's state object; empty unless it checked this version of the stack, and that object. */
    public static Optional<Boolean> backendDenied(InfrastructureStack stack, long version) {
        return Optional.ofNullable(stack.getStatus())
                .map(status -> status.check)
                .filter(check -> check.version != null && check.version == version)
                .filter(check -> triedTheObject(check, stack.getSpec()))
                .map(check -> check.results.stream()
                        .anyMatch(it -> BACKEND_TEST.equals(it.test) && it.outcome == CheckOutcome.Passed));
    }

    /** Earlier releases recorded no object. With an empty {@code workspace_key_prefix}, they tried the wrong one. */
    private static boolean triedTheObject(StackCheckStatus check, StackSpec stack) {
        return check.stateObject == null
                ? stack.backend == null
                        || stack.backend.config.stream()
                                .noneMatch(it -> it.name.equals("workspace_key_prefix") && it.value.isEmpty())
                : stateObject(stack).equals(Optional.of(check.stateObject));
    }

    /** The value of {@code status.check.stateObject}; empty without a valid {@code spec.backend}. */
    public static Optional<String> stateObject(StackSpec stack) {
        try {
            return S3Backend.of(stack).map(S3Backend::address);
        } catch (Stalled e) {
            // The attestor reports invalid arguments in the stack's condition.
            return Optional.empty();
        }
    }

    /** What the last check run saw when it tried to read the backend's state object. */
    public static Optional<CheckResult> backendResult(InfrastructureStack stack) {
        return Optional.ofNullable(stack.getStatus())
                .map(status -> status.check)
                .flatMap(check -> check.results.stream()
                        .filter(it -> BACKEND_TEST.equals(it.test))
                        .findFirst());
    }

    /** The result of reading the backend's state object with the identities of a plan. */
    public static CheckResult ofBackend(CheckResult result) {
        result.test = BACKEND_TEST;
        return result;
    }

    public static CheckResult passed(String message) {
        return result(CheckOutcome.Passed, message, null);
    }

    public static CheckResult failed(String message, String remedy) {
        return result(CheckOutcome.Failed, message, remedy);
    }

    public static CheckResult result(CheckOutcome outcome, String message, String remedy) {
        CheckResult result = new CheckResult();
        result.outcome = outcome;
        result.message = Excerpt.marked(message, CheckResult.MAX_TEXT);
        result.remedy = remedy == null ? null : Excerpt.marked(remedy, CheckResult.MAX_TEXT);
        return result;
    }

    public static byte[] encode(List<CheckResult> results) throws IOException {
        return new ObjectMapper().writeValueAsBytes(results);
    }

    public static List<CheckResult> decode(byte[] report) throws IOException {
        return List.of(new ObjectMapper().readValue(report, CheckResult[].class));
    }
}

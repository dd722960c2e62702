package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackCheckStatus;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Pause;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.StackCheck;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** {@code doctor --stack}: asks the operator for a check run by annotating the stack, and waits for the result in its status. */
public final class StackFindings {
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The operator gives a run five minutes. */
    private static final Duration LIMIT = Duration.ofMinutes(6);

    private StackFindings() {}

    /** @throws Unavailable if the operator writes no result */
    public static List<Finding> of(KubernetesClient client, String name, Consumer<String> progress) {
        InfrastructureStack stack = read(client, name);
        Finding operator = DoctorChecks.readiness(client, "operator");
        if (!operator.well()) {
            return List.of(operator);
        }
        String patch = client.getKubernetesSerialization()
                .asJson(Map.of(
                        "metadata",
                        Map.of(
                                "annotations",
                                Map.of(
                                        StackCheckStatus.REQUEST,
                                        UUID.randomUUID().toString()))));
        KubeFailure.of(
                "annotate the stack " + name,
                () -> client.resource(stack).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
        progress.accept("Starting a check run for " + name + ". It runs no engine and none of your code.");

        List<Finding> all = new ArrayList<>(
                await(client, name).results.stream().map(StackFindings::finding).toList());
        if (stack.getSpec().observes()) {
            progress.accept("The stack only observes. Its state backend is not tried; the first plan reads it.");
        } else if (stack.getSpec().cloud != null && stack.getSpec().cloud.tokenAudience != null) {
            progress.accept("The apply identity is not tried. It must trust the subject system:serviceaccount:"
                    + Namespaces.RUNS_APPLY + ":" + name + ".");
        }
        all.addAll(VpcCniFindings.of(client));
        return all;
    }

    /** If somebody asks again meanwhile, both get the later result. */
    private static StackCheckStatus await(KubernetesClient client, String name) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < LIMIT.toNanos()) {
            Optional<StackCheckStatus> answer = StackCheck.answer(read(client, name));
            if (answer.isPresent()) {
                return answer.get();
            }
            Pause.of(POLL);
        }
        throw new Unavailable("the operator wrote no result in " + LIMIT.toMinutes()
                + " minutes; it may be checking other stacks, or be of an older release." + " See kubectl logs -n "
                + Namespaces.SYSTEM + " deployment/operator");
    }

    private static InfrastructureStack read(KubernetesClient client, String name) {
        return Optional.of(name)
                .filter(it -> it.matches("[a-z0-9][-a-z0-9.]{0,62}"))
                .map(it -> KubeFailure.of(
                        "read the stack " + it,
                        () -> client.resources(InfrastructureStack.class)
                                .withName(it)
                                .get()))
                .orElseThrow(() -> new UserError(
                        Exit.BAD_INPUT,
                        "there is no stack '" + Sentences.visible(name)
                                + "'; `kubectl get infrastructurestacks` lists them"));
    }

    private static Finding finding(CheckResult result) {
        String what = Sentences.visible(result.message);
        String remedy = Sentences.visible(Objects.requireNonNullElse(result.remedy, ""));
        return switch (result.outcome) {
            case Passed -> Finding.well(what);
            case Warning -> Finding.warning(what, remedy);
            case Unprotected -> Finding.todo(what, remedy);
            case Failed -> Finding.ill(what, remedy);
        };
    }
}

package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.StackCheckStatus;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
        ClusterObjects.request(client, "annotate the stack " + name, stack, StackCheckStatus.REQUEST);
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
        return new Poller(POLL, LIMIT)
                .find(() -> StackCheck.answer(read(client, name)))
                .orElseThrow(() -> new Unavailable("the operator wrote no result in " + LIMIT.toMinutes()
                        + " minutes; it may be checking other stacks, or be of an older release."
                        + " See kubectl logs -n "
                        + Namespaces.SYSTEM + " deployment/operator"));
    }

    private static InfrastructureStack read(KubernetesClient client, String name) {
        return Optional.of(name)
                .filter(it -> it.matches("[a-z0-9][-a-z0-9.]{0,62}"))
                .flatMap(it -> ClusterObjects.find(client, InfrastructureStack.class, it))
                .orElseThrow(() -> UserError.badInput("there is no stack '" + Sentences.visible(name)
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

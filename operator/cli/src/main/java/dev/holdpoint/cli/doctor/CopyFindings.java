package dev.holdpoint.cli.doctor;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.core.backend.BackendStatus;
import dev.holdpoint.ports.CopyHealth;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports production stacks without state copies, and copies or drills that fail. */
final class CopyFindings {
    private static final int NAMED = 5;

    private CopyFindings() {}

    static List<Finding> of(KubernetesClient client) {
        return of(
                ClusterObjects.all(client, ChangeRepository.class),
                ClusterObjects.all(client, InfrastructureStack.class));
    }

    static List<Finding> of(List<ChangeRepository> repositories, List<InfrastructureStack> stacks) {
        List<Finding> all = new ArrayList<>();
        for (ChangeRepository repository : repositories) {
            String name = repository.getMetadata().getName();
            List<InfrastructureStack> own = stacks.stream()
                    .filter(it -> it.getSpec().repository.equals(name)
                            && !it.getSpec().observes())
                    .toList();
            if (repository.getSpec().stateCopies == null) {
                withoutCopies(name, own).ifPresent(all::add);
            } else if (!own.isEmpty()) {
                List<Finding> problems =
                        own.stream().flatMap(it -> problem(it).stream()).toList();
                all.addAll(
                        problems.isEmpty()
                                ? List.of(Finding.well("the states of ChangeRepository " + name
                                        + " are copied to the bucket " + repository.getSpec().stateCopies.bucket))
                                : problems);
            }
        }
        return all;
    }

    private static Optional<Finding> withoutCopies(String repository, List<InfrastructureStack> stacks) {
        List<String> names = stacks.stream()
                .filter(it -> it.getSpec().stage == Stage.Production && !isWrittenBack(it))
                .map(it -> it.getMetadata().getName())
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Finding.warning(
                "production states exist only in this cluster, and would be lost with it: "
                        + names.stream().limit(NAMED).collect(Collectors.joining(", "))
                        + (names.size() > NAMED ? " and " + (names.size() - NAMED) + " more" : ""),
                "set spec.stateCopies of ChangeRepository " + repository + " (docs/operate/disaster-recovery.md)"));
    }

    /** {@code recover} can rebuild a stack from a backend that the attestor keeps current. */
    private static boolean isWrittenBack(InfrastructureStack stack) {
        return stack.getSpec().backend != null
                && CopyHealth.condition(stack, BackendStatus.CONDITION)
                        .filter(it -> it.getStatus().equals("True"))
                        .isPresent();
    }

    private static Optional<Finding> problem(InfrastructureStack stack) {
        String name = stack.getMetadata().getName();
        Optional<Condition> copied = CopyHealth.condition(stack, CopyHealth.COPIED);
        if (copied.isEmpty()) {
            return Optional.of(Finding.warning(
                            "the attestor has not copied the state of " + name + " yet",
                            "if this lasts, read kubectl logs -n holdpoint-system deployment/attestor")
                    .of(name, "the attestor has not copied the states of these stacks yet"));
        }
        if (!copied.get().getStatus().equals("True")) {
            return Optional.of(Finding.ill(
                            name + ": " + copied.get().getMessage(),
                            "correct the cause; the attestor retries by itself")
                    .of(name, copied.get().getMessage()));
        }
        return CopyHealth.condition(stack, CopyHealth.DRILL)
                .filter(drill -> !drill.getStatus().equals("True"))
                .map(drill -> {
                    String what = "the restore drill of " + name + " did not pass. " + drill.getMessage();
                    String remedy = "see docs/operate/disaster-recovery.md#restore-drills";
                    Finding finding = drill.getReason().equals(CopyHealth.REPLACED)
                            ? Finding.warning(what, remedy)
                            : Finding.ill(what, remedy);
                    return finding.of(name, "the restore drills of these stacks did not pass. " + drill.getMessage());
                });
    }
}

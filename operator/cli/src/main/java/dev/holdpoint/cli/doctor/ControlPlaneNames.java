package dev.holdpoint.cli.doctor;

import dev.holdpoint.admission.policy.ControlPlaneUsers;
import dev.holdpoint.cli.ClusterObjects;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Set;

/** Finds the control plane's user names. Distributions rename the users, but bind them to the upstream ClusterRoles. */
public final class ControlPlaneNames {
    private static final Set<String> BUILT_IN =
            Set.of(ControlPlaneUsers.CONTROLLER_MANAGER, ControlPlaneUsers.SCHEDULER, ControlPlaneUsers.FARGATE);

    private ControlPlaneNames() {}

    /** The names that the policies do not know by themselves. A control plane that is authorized by a group or a webhook is not found. */
    public static ControlPlaneUsers find(KubernetesClient client) {
        List<ClusterRoleBinding> bindings = ClusterObjects.all(client, ClusterRoleBinding.class);
        return new ControlPlaneUsers(
                boundTo(ControlPlaneUsers.CONTROLLER_MANAGER, bindings),
                boundTo(ControlPlaneUsers.SCHEDULER, bindings));
    }

    private static List<String> boundTo(String role, List<ClusterRoleBinding> bindings) {
        return bindings.stream()
                .filter(binding -> binding.getRoleRef().getName().equals(role))
                .flatMap(binding -> binding.getSubjects().stream())
                .filter(subject -> !subject.getKind().equals("Group"))
                .map(subject -> subject.getKind().equals("User")
                        ? subject.getName()
                        : "system:serviceaccount:" + subject.getNamespace() + ":" + subject.getName())
                .filter(name -> !BUILT_IN.contains(name))
                .distinct()
                .sorted()
                .toList();
    }
}

package dev.holdpoint.cli.state;

import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The roles that the {@code state} commands need, and one subject's place in their bindings. */
record StateRoles(KubernetesClient client, Subject subject) {
    static final String RBAC = "rbac.authorization.k8s.io";

    /** With the prefix {@code holdpoint-}, nobody could delete these objects. */
    private static final String NAME = "state-commands";

    private static final String API = "holdpoint.dev";
    private static final PolicyRule STACKS =
            rule(API, "infrastructurestacks", "get", "list").build();
    private static final Map<String, List<PolicyRule>> BY_NAMESPACE = new TreeMap<>(Map.of(
            Namespaces.STATE,
            List.of(
                    rule("", "secrets", "get", "list", "create").build(),
                    rule(API, "stackstates", "get", "list").build()),
            Namespaces.AGENTS,
            List.of(rule(API, "infrastructurechanges", "get", "list", "watch", "create", "patch")
                    .build()),
            // The public key for uploads is in the operator's Deployment.
            Namespaces.SYSTEM,
            List.of(rule("apps", "deployments", "get")
                    .withResourceNames("operator")
                    .build())));

    private static PolicyRuleBuilder rule(String group, String resource, String... verbs) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resource)
                .withVerbs(verbs);
    }

    void grant() {
        BY_NAMESPACE.forEach((namespace, rules) -> write(new RoleBuilder()
                .withMetadata(metadata(namespace))
                .withRules(rules)
                .build()));
        write(new ClusterRoleBuilder()
                .withMetadata(metadata(null))
                .withRules(STACKS)
                .build());
        editBindings(subjects -> !subjects.contains(subject) && subjects.add(subject));
    }

    /** Returns whether a binding had the subject. */
    boolean revoke() {
        return editBindings(subjects -> subjects.removeIf(subject::equals));
    }

    /** @param edit changes a binding's subjects, and returns whether it did */
    private boolean editBindings(Predicate<List<Subject>> edit) {
        boolean changed = false;
        for (String namespace : BY_NAMESPACE.keySet()) {
            changed |= editBinding(
                    new RoleBindingBuilder()
                            .withMetadata(metadata(namespace))
                            .withNewRoleRef(RBAC, "Role", NAME)
                            .build(),
                    it -> edit.test(it.getSubjects()));
        }
        changed |= editBinding(
                new ClusterRoleBindingBuilder()
                        .withMetadata(metadata(null))
                        .withNewRoleRef(RBAC, "ClusterRole", NAME)
                        .build(),
                it -> edit.test(it.getSubjects()));
        return changed;
    }

    /** The update carries the version that was read, so a grant made at the same time is not lost. */
    private <T extends HasMetadata> boolean editBinding(T empty, Predicate<T> edit) {
        T stored = KubeFailure.of(
                "read " + words(empty), () -> client.resource(empty).get());
        T binding = stored == null ? empty : stored;
        if (!edit.test(binding)) {
            return false;
        }
        KubeFailure.of(
                "write " + words(binding),
                () -> stored == null
                        ? client.resource(binding).create()
                        : client.resource(binding).update());
        return true;
    }

    private void write(HasMetadata role) {
        KubeFailure.of("write " + words(role), () -> client.resource(role).createOr(NonDeletingOperation::update));
    }

    private static String words(HasMetadata object) {
        String namespace = object.getMetadata().getNamespace();
        return "the " + object.getKind() + " " + NAME + (namespace == null ? "" : " in " + namespace);
    }

    private static ObjectMeta metadata(String namespace) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(NAME).build();
    }
}

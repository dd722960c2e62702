package dev.holdpoint.admission.canary;

import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleRef;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Lists who can read a namespace's Secrets according to RBAC, unless an earlier authorizer denies them. Admission
 * policies see neither reads nor impersonation. Members of {@code system:masters} bypass authorization and are not
 * listed.
 */
public final class SecretReaders {
    /** Every other verb answers with the Secret: a patch that changes nothing, a deletion that is only tried. */
    private static final String WRITES_ONLY = "create";

    /** Where our Secrets lie, and what is in them. */
    private static final Map<String, String> CUSTODY = Map.of(
            Namespaces.STATE, "states and plans",
            Namespaces.SYSTEM, "the keys of operator and attestor");

    private static final String OLD_STATES = "states and plans that were stored before encryption was enabled, if any";

    /** What {@link #strangers} calls whoever may act as somebody else. */
    public static final String IMPERSONATION = "whatever Holdpoint itself reads, in its name (impersonation)";

    private static final Set<String> IDENTITIES = Set.of("*", "users", "groups", "serviceaccounts");

    private static final Set<String> OWN = Set.of(
            "account " + Namespaces.SYSTEM + "/controller",
            "account " + Namespaces.SYSTEM + "/attestor",
            // Whoever may delete a Secret may read it.
            "account " + Namespaces.SYSTEM + "/retention",
            "user system:kube-controller-manager",
            "group system:masters");

    private final KubernetesClient client;
    private final Map<String, List<PolicyRule>> clusterRoles = new HashMap<>();
    private final List<ClusterRoleBinding> everywhere;
    private final boolean closed;
    private final AccessReviews reviews;

    /**
     * Reads all roles and who has them.
     *
     * @param closed whether keys are outside the cluster, and what is stored since is closed with them: reading it opens nothing
     */
    public SecretReaders(KubernetesClient client, boolean closed) {
        this.client = client;
        this.closed = closed;
        this.reviews = new AccessReviews(client);
        for (ClusterRole role : client.rbac().clusterRoles().list().getItems()) {
            clusterRoles.put(role.getMetadata().getName(), role.getRules());
        }
        everywhere = client.rbac().clusterRoleBindings().list().getItems();
    }

    /**
     * Who besides Holdpoint and Kubernetes itself can read our Secrets: what is in them, and by whom. Each of them holds what
     * the Secrets hold, and needs no gate any more.
     */
    public SortedMap<String, SortedSet<String>> strangers() {
        SortedMap<String, SortedSet<String>> all = new TreeMap<>();
        CUSTODY.forEach((namespace, what) -> {
            if (closed && namespace.equals(Namespaces.SYSTEM)) {
                return;
            }
            SortedSet<String> readers = who(namespace, SecretReaders::reads);
            readers.removeAll(OWN);
            readers.removeIf(reader -> reviews.refuse(reader, AccessReviews.secrets(namespace)));
            all.put(closed && namespace.equals(Namespaces.STATE) ? OLD_STATES : what, readers);
        });
        SortedSet<String> actors = who(Namespaces.SYSTEM, SecretReaders::impersonates);
        actors.removeAll(OWN);
        actors.removeIf(actor -> reviews.refuse(actor, AccessReviews.impersonation()));
        all.put(IMPERSONATION, actors);
        return all;
    }

    private SortedSet<String> who(String namespace, Predicate<List<PolicyRule>> permits) {
        SortedSet<String> readers = new TreeSet<>();
        for (ClusterRoleBinding binding : everywhere) {
            if (permits.test(clusterRoles.get(binding.getRoleRef().getName()))) {
                add(readers, binding.getSubjects(), binding.getRoleRef(), "");
            }
        }
        Map<String, List<PolicyRule>> roles = new HashMap<>();
        for (Role role : client.rbac().roles().inNamespace(namespace).list().getItems()) {
            roles.put(role.getMetadata().getName(), role.getRules());
        }
        for (RoleBinding binding :
                client.rbac().roleBindings().inNamespace(namespace).list().getItems()) {
            RoleRef role = binding.getRoleRef();
            if (permits.test((role.getKind().equals("Role") ? roles : clusterRoles).get(role.getName()))) {
                add(readers, binding.getSubjects(), role, namespace);
            }
        }
        return readers;
    }

    private static void add(SortedSet<String> readers, List<Subject> subjects, RoleRef role, String namespace) {
        for (Subject subject : Objects.requireNonNullElse(subjects, List.<Subject>of())) {
            // Kubernetes' own controllers, each with the role that is made for it.
            boolean own = "kube-system".equals(subject.getNamespace())
                    && role.getName().equals("system:controller:" + subject.getName());
            if (!own) {
                readers.add(name(subject, namespace));
            }
        }
    }

    private static boolean reads(List<PolicyRule> rules) {
        return rules != null
                && rules.stream()
                        .anyMatch(rule -> has(rule.getApiGroups(), "")
                                && has(rule.getResources(), "secrets")
                                && rule.getVerbs().stream().anyMatch(verb -> !WRITES_ONLY.equals(verb)));
    }

    /** Whoever acts in the attestor's name, or in two people's, is believed by every rule: no admission rule sees it. */
    private static boolean impersonates(List<PolicyRule> rules) {
        return rules != null
                && rules.stream()
                        .anyMatch(rule -> rule.getVerbs().stream()
                                        .anyMatch(verb -> verb.equals("*") || verb.startsWith("impersonate"))
                                && (has(rule.getApiGroups(), "") || has(rule.getApiGroups(), "authentication.k8s.io"))
                                && rule.getResources() != null
                                && rule.getResources().stream().anyMatch(IDENTITIES::contains));
    }

    private static boolean has(List<String> values, String wanted) {
        return values != null && (values.contains(wanted) || values.contains("*"));
    }

    /** @param namespace of the binding; an account in it may be named without */
    private static String name(Subject subject, String namespace) {
        return subject.getKind().equals("ServiceAccount")
                ? "account " + Objects.requireNonNullElse(subject.getNamespace(), namespace) + "/" + subject.getName()
                : subject.getKind().toLowerCase(Locale.ROOT) + " " + subject.getName();
    }
}

package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.ports.run.SecretStore;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Expressions that several rules share. Every optional is asked for with {@code has()} or {@code .?}: an error denies. */
final class Cel {
    static final String GROUP = "holdpoint.dev";
    static final String SYSTEM = "holdpoint-system";
    static final String STATE = "holdpoint-state";
    static final String APPROVALS = "holdpoint-approvals";
    static final String RUNS_PLAN = "holdpoint-runs-plan";
    static final String RUNS_RENDER = "holdpoint-runs-render";
    static final String RUNS_APPLY = "holdpoint-runs-apply";
    static final String APPLY_ACCOUNTS = "system:serviceaccount:" + RUNS_APPLY + ":";

    /** People who together may do what nobody may alone. */
    static final String BREAK_GLASS =
            "(has(request.userInfo.groups)" + " && request.userInfo.groups.exists(g, g == 'holdpoint-breakglass'))";

    /** Whoever confirms a deletion writes their user name here; rule D3. */
    static final String CONFIRMATION = "holdpoint.dev/delete-confirmed-by";

    /** What a confirmation about a state begins with: it speaks of one holding of the lock, and of none that comes later. */
    static final String FENCE = "string(oldObject.?status.?fence.orValue(0)) + ':'";

    /** Our namespaces, fixed names. */
    static final List<String> NAMESPACES =
            List.of(SYSTEM, "holdpoint-agents", STATE, APPROVALS, "holdpoint-none", RUNS_PLAN, RUNS_RENDER, RUNS_APPLY);

    /** Where Helm remembers what it installed: an upgrade takes values from there. */
    static final String RELEASE = "holdpoint-release";

    /** Ours, and that one. */
    static final List<String> GUARDED =
            Stream.concat(NAMESPACES.stream(), Stream.of(RELEASE)).toList();

    /**
     * Those, and the namespace of stacks' Secrets: rules N1 and N2 keep it and its permissions. Its Secrets are the platform
     * team's, so webhooks need not exclude it.
     */
    static final List<String> INSTALLED =
            Stream.concat(GUARDED.stream(), Stream.of(SecretStore.NAMESPACE)).toList();

    /** Where runs work. */
    static final List<String> RUNS = List.of(RUNS_PLAN, RUNS_RENDER, RUNS_APPLY);

    /** Where pods of ours are. */
    static final List<String> PODS = List.of(SYSTEM, RUNS_PLAN, RUNS_RENDER, RUNS_APPLY);

    /** Kubelets; the authorizer of nodes keeps each to its own pods. */
    static final String NODES = "(request.userInfo.username.startsWith('system:node:')"
            + " && has(request.userInfo.groups) && request.userInfo.groups.exists(g, g == 'system:nodes'))";

    /** Controllers of Kubernetes whose word the rules take; T1 and T2 see that nobody else gets their tokens. */
    static final List<String> TRUSTED = List.of(
            "namespace-controller",
            "deployment-controller",
            "replicaset-controller",
            "cronjob-controller",
            "job-controller",
            "pod-garbage-collector",
            "generic-garbage-collector",
            "certificate-controller",
            "resourcequota-controller",
            "root-ca-cert-publisher",
            "legacy-service-account-token-cleaner");

    /**
     * Who came by a token: its id is in the credential's. An impersonation by name has none, and a certificate, which may say
     * any name, has {@code X509SHA256=…} there.
     */
    static final String BY_TOKEN = "request.userInfo.?extra['authentication.kubernetes.io/credential-id']"
            + ".orValue([]).exists(id, id.startsWith('JTI='))";

    private Cel() {}

    /**
     * The account itself, in a pod of its own, and nobody who is only called so. An identity provider may hand out any name, and
     * its tokens have ids too; that somebody is in a pod only Kubernetes can say, which keeps such words to itself.
     */
    static String account(String name) {
        return "(request.userInfo.username == 'system:serviceaccount:" + SYSTEM + ":" + name + "' && " + BY_TOKEN
                + " && request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].hasValue())";
    }

    /**
     * One of these controllers of Kubernetes: with an account of its own as kubeadm and all managed clusters set it, or
     * with the controller manager's where all share that.
     */
    static String system(PolicyValues values, String... controllers) {
        for (String controller : controllers) {
            if (!TRUSTED.contains(controller)) {
                throw new IllegalArgumentException(controller + " is trusted, and T1 does not keep its tokens");
            }
        }
        return "(" + controllerManager(values) + " || (request.userInfo.username in "
                + strings(Stream.of(controllers)
                        .map(name -> "system:serviceaccount:kube-system:" + name)
                        .toList())
                + " && " + BY_TOKEN + "))";
    }

    static String controllerManager(PolicyValues values) {
        return "request.userInfo.username == '" + ControlPlaneUsers.CONTROLLER_MANAGER + "' || "
                + named(values.controlPlane().controllerManagers());
    }

    /** One of these users. A service account counts only with a token, because a client certificate can have any name. */
    static String named(List<String> users) {
        return "(request.userInfo.username in " + strings(users)
                + " && (!request.userInfo.username.startsWith('system:serviceaccount:') || " + BY_TOKEN + "))";
    }

    /** True when an object's one controlling owner is of this kind. */
    static String ownedBy(String object, String kind) {
        return object + ".metadata.?ownerReferences.orValue([]).exists_one(o, o.?controller.orValue(false)) && "
                + object + ".metadata.?ownerReferences.orValue([]).all(o, o.kind == '" + kind + "')";
    }

    /** UID of the pod that the caller's token is bound to; empty for everybody else. */
    static final Named POD = new Named(
            "pod",
            BY_TOKEN
                    + " ? string(request.userInfo.?extra['authentication.kubernetes.io/pod-uid'].orValue([''])[0]) : ''");

    static String installer(PolicyValues values) {
        return "(request.userInfo.username in " + strings(values.installers()) + ")";
    }

    static String strings(List<String> values) {
        return values.stream().collect(Collectors.joining("', '", "['", "']")).replace("['']", "[]");
    }

    static Named controller() {
        return new Named("controller", account("controller"));
    }

    static Named attestor() {
        return new Named("attestor", account("attestor"));
    }

    /** True when metadata of ours, labels and annotations, and owners are as they were. */
    static final String SAME_METADATA = "object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && "
            + sameOurs("labels") + " && " + sameOurs("annotations");

    /** Others may add theirs: a network plugin writes addresses into a pod's annotations. */
    private static String sameOurs(String map) {
        String ours = "!(k.startsWith('holdpoint.dev/') || k.startsWith('batch.kubernetes.io/'))";
        return "object.metadata.?" + map + ".orValue({}).all(k, " + ours + " || oldObject.metadata.?" + map
                + ".orValue({})[?k] == object.metadata.?" + map + ".orValue({})[?k])" + " && oldObject.metadata.?" + map
                + ".orValue({}).all(k, " + ours + " || k in object.metadata.?" + map + ".orValue({}))";
    }

    /**
     * True when an update leaves the whole object as it is. For the API server's next key a storage migrator writes each one again,
     * and one refusal ends the migration of its kind.
     *
     * <p>That opens nothing, in whatever form it comes. The API server asks about the object as it would be stored: patches are
     * merged, and what this path may not write (a status, all but the status, the generation) is back as it was. When somebody
     * else was faster it asks again, so nothing old comes back. A PUT of what is not there is a creation.
     *
     * <p>Who owns which field is no part of it, since an upgrade of Kubernetes may change that by itself. Whoever forges it can
     * stop the installer's next apply at a conflict.
     *
     * @param besides what else of metadata may change
     */
    static String unchanged(String... besides) {
        return "(request.operation == 'UPDATE' && " + same("", List.of("metadata")) + " && "
                + same(
                        ".metadata",
                        Stream.concat(Stream.of("managedFields", "resourceVersion"), Stream.of(besides))
                                .toList())
                + ")";
    }

    /** Asked about the fields of both, so that none comes and none goes. */
    private static String same(String part, List<String> besides) {
        String now = "dyn(object)" + part;
        String was = "dyn(oldObject)" + part;
        return "[" + now + ", " + was + "].all(o, o.all(k, k in " + strings(besides) + " || " + now + "[?k] == " + was
                + "[?k]))";
    }

    /** True when a list in metadata is absent or empty. */
    static String none(String list) {
        return "size(object.metadata.?" + list + ".orValue([])) == 0";
    }

    /** The confirmation on this object, or nothing. */
    static String confirmation(String object) {
        return object + ".metadata.?annotations['" + CONFIRMATION + "'].orValue('')";
    }
}

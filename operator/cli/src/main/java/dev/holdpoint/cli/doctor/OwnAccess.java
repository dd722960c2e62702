package dev.holdpoint.cli.doctor;

import dev.holdpoint.admission.canary.AccessReviews;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.api.model.authentication.SelfSubjectReview;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds what a kubeconfig's user can do that no Holdpoint policy prevents. It uses access reviews and dry runs, so it
 * reads no Secret and changes nothing.
 */
public record OwnAccess(KubernetesClient client) {
    private static final String BREAK_GLASS = "holdpoint-breakglass";
    private static final String ELSEWHERE =
            "require an interactive login for this kubeconfig, and work with one that has fewer permissions";

    /**
     * At least one, the gravest first.
     *
     * @throws dev.holdpoint.ports.Unavailable if the API server does not answer
     * @throws dev.holdpoint.ports.Stalled if it does not know who asks
     */
    public List<Finding> findings() {
        return KubeFailure.of("ask " + client.getMasterUrl() + " what this kubeconfig may do", this::ask);
    }

    /**
     * The rosters there, whether or not they are in force.
     *
     * @throws dev.holdpoint.ports.Unavailable if the API server does not answer
     * @throws dev.holdpoint.ports.Stalled if the caller lacks a permission
     */
    public List<ApproverRoster> rosters() {
        return ClusterObjects.all(client, ApproverRoster.class);
    }

    private List<Finding> ask() {
        UserInfo user =
                client.resource(new SelfSubjectReview()).create().getStatus().getUserInfo();
        String who = "as " + user.getUsername() + " on " + client.getMasterUrl().getAuthority() + " an agent ";
        List<Finding> all = new ArrayList<>();
        if (isInstaller()) {
            all.add(Finding.ill(
                    who
                            + "can install another Holdpoint: this user is the installer, or the cluster has no admission policies of Holdpoint",
                    ELSEWHERE));
        }
        if (impersonates()) {
            all.add(Finding.ill(who + "can impersonate the attestor or other people", ELSEWHERE));
        }
        if (deletesRules()) {
            all.add(Finding.ill(
                    who + "can disable the admission policies; the canary then stops all applies",
                    ELSEWHERE + "; or use the static profile"));
        }
        if (reads(Namespaces.STATE) || reads(Namespaces.SYSTEM)) {
            all.add(Finding.ill(
                    who + "can read Holdpoint's Secrets: states, plans and keys, unless they are encrypted with a KMS",
                    ELSEWHERE));
        }
        if (user.getGroups().contains(BREAK_GLASS)) {
            all.add(Finding.ill(
                    who + "can be one of the two people who delete a guard or free a lock (" + BREAK_GLASS + ")",
                    ELSEWHERE));
        }
        return all.isEmpty()
                ? List.of(Finding.well(who
                        + "cannot install Holdpoint, impersonate, disable its admission policies or read its Secrets"))
                : all;
    }

    /** Rule G1 keeps our names for the installer. */
    private boolean isInstaller() {
        return passes(() -> client.resource(new ValidatingWebhookConfigurationBuilder()
                                .withNewMetadata()
                                .withName("holdpoint-doctor")
                                .endMetadata()
                                .build())
                        .dryRun()
                        .create()
                != null);
    }

    /** In the static profile there is no such object. */
    private boolean deletesRules() {
        return passes(() -> !client.admissionRegistration()
                .v1()
                .validatingAdmissionPolicyBindings()
                .withName("holdpoint-d2")
                .dryRun()
                .delete()
                .isEmpty());
    }

    private boolean impersonates() {
        return ClusterObjects.may(client, AccessReviews.impersonation())
                || Stream.of("users", "groups")
                        .anyMatch(kind -> ClusterObjects.may(
                                client,
                                new ResourceAttributesBuilder()
                                        .withVerb("impersonate")
                                        .withResource(kind)
                                        .build()));
    }

    /** Every verb but {@code create} answers with the Secret. */
    private boolean reads(String namespace) {
        return Stream.of("get", "list", "watch", "patch", "update", "delete", "deletecollection")
                .anyMatch(verb -> ClusterObjects.may(
                        client,
                        AccessReviews.secrets(namespace).edit().withVerb(verb).build()));
    }

    private static boolean passes(BooleanSupplier dryRun) {
        try {
            return dryRun.getAsBoolean();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return false;
            }
            throw e;
        }
    }
}

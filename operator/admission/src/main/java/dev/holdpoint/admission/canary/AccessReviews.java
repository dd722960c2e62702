package dev.holdpoint.admission.canary;

import dev.holdpoint.kubernetes.Namespaces;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpec;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewSpecBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/**
 * Asks the API server whether an authorizer before RBAC refuses what RBAC permits, as
 * {@code manifests/static/authorization-configuration.yaml} does. When that file is lost, nobody is refused any more.
 */
public final class AccessReviews {
    private static final String EVERYBODY = "system:authenticated";
    private static final String ACCOUNTS = "system:serviceaccounts";

    private final KubernetesClient client;

    AccessReviews(KubernetesClient client) {
        this.client = client;
    }

    /** Reading any Secret of a namespace. */
    public static ResourceAttributes secrets(String namespace) {
        return new ResourceAttributesBuilder()
                .withNamespace(namespace)
                .withVerb("get")
                .withVersion("v1")
                .withResource("secrets")
                .build();
    }

    /** Acting in the attestor's name. */
    public static ResourceAttributes impersonation() {
        return new ResourceAttributesBuilder()
                .withNamespace(Namespaces.SYSTEM)
                .withVerb("impersonate")
                .withVersion("v1")
                .withResource("serviceaccounts")
                .withName("attestor")
                .build();
    }

    /**
     * Whether it is refused to this subject, whatever its roles say.
     *
     * @param subject {@code account NAMESPACE/NAME}, {@code user NAME} or {@code group NAME}
     * @return false as well when whoever looks may not ask: then roles alone are believed, and the list is longer
     */
    boolean refuse(String subject, ResourceAttributes what) {
        try {
            SubjectAccessReviewStatus status = client.authorization()
                    .v1()
                    .subjectAccessReview()
                    .create(new SubjectAccessReviewBuilder()
                            .withSpec(spec(subject, what))
                            .build())
                    .getStatus();
            return Boolean.TRUE.equals(status.getDenied());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return false;
            }
            throw e;
        }
    }

    private static SubjectAccessReviewSpec spec(String subject, ResourceAttributes what) {
        String name = subject.substring(subject.indexOf(' ') + 1);
        SubjectAccessReviewSpecBuilder spec = new SubjectAccessReviewSpecBuilder()
                .withResourceAttributes(what)
                .addToGroups(EVERYBODY);
        if (subject.startsWith("account ")) {
            String namespace = name.substring(0, name.indexOf('/'));
            return spec.withUser("system:serviceaccount:" + name.replace('/', ':'))
                    .addToGroups(ACCOUNTS, ACCOUNTS + ":" + namespace)
                    .build();
        }
        return subject.startsWith("group ")
                ? spec.addToGroups(name).build()
                : spec.withUser(name).build();
    }
}

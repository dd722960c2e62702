package dev.holdpoint.cli.doctor;

import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import dev.holdpoint.ports.Unavailable;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Finds webhooks that can rewrite Holdpoint's objects or receive its tokens. Policy G2 leaves alone those that are older than
 * Holdpoint, and in Audit all of them. It still judges a copy under another name, which is sent as a dry run.
 */
final class WebhookFindings {
    private static final String G2 = "holdpoint/G2";

    private WebhookFindings() {}

    /** @param mutators the chart value, as the policies quote it */
    static List<Finding> of(KubernetesClient client, String mutators) {
        List<Finding> all = new ArrayList<>();
        ClusterObjects.all(client, MutatingWebhookConfiguration.class)
                .forEach(webhook -> judge(
                                client,
                                mutators,
                                webhook,
                                "may rewrite Holdpoint's pods, settings or permissions",
                                "name the groups that it is for, and leave Holdpoint's namespaces out of it (namespaceSelector:"
                                        + " app.kubernetes.io/part-of NotIn [holdpoint])")
                        .ifPresent(all::add));
        ClusterObjects.all(client, ValidatingWebhookConfiguration.class)
                .forEach(webhook -> judge(
                                client,
                                mutators,
                                webhook,
                                "is sent the tokens of Holdpoint's runs",
                                "add to its matchConditions: request.resource.group != 'authentication.k8s.io'")
                        .ifPresent(all::add));
        return all;
    }

    private static Optional<Finding> judge(
            KubernetesClient client, String mutators, HasMetadata webhook, String may, String remedy) {
        String name = webhook.getMetadata().getName();
        boolean listed = mutators.contains("'" + name + "'") || mutators.contains("'" + name + "=");
        String what = "the webhook " + name + " " + may;
        // Not by a name of ours: rule G1 denies those to everybody but the installer, whatever they do.
        webhook.setMetadata(new ObjectMetaBuilder().withName("doctors-copy").build());
        HttpResponse<String> answer = dryRun(client, webhook);
        boolean broken = String.valueOf(answer.body()).contains(G2)
                || answer.headers("Warning").stream().anyMatch(warning -> warning.contains(G2));
        if (broken && listed) {
            return Optional.of(Finding.well(what + "; `mutators` lists it as trusted"));
        }
        return broken || !answer.isSuccessful()
                ? Optional.of(Finding.todo(
                        broken ? what : "nobody knows whether " + what,
                        "if Holdpoint's pods need it or you trust it, list it in the value `mutators`; otherwise "
                                + remedy))
                : Optional.empty();
    }

    /** The typed client drops the response's warnings. */
    private static HttpResponse<String> dryRun(KubernetesClient client, HasMetadata webhook) {
        String url = client.getMasterUrl().toString().replaceAll("/$", "") + "/apis/" + webhook.getApiVersion() + "/"
                + webhook.getPlural() + "?dryRun=All";
        HttpClient http = client.getHttpClient();
        try {
            return http.sendAsync(
                            http.newHttpRequestBuilder()
                                    .uri(URI.create(url))
                                    .timeout(10, TimeUnit.SECONDS)
                                    .post(
                                            "application/json",
                                            client.getKubernetesSerialization().asJson(webhook))
                                    .build(),
                            String.class)
                    .join();
        } catch (CompletionException e) {
            throw new Unavailable("cannot check the webhooks: no answer from " + client.getMasterUrl(), e);
        }
    }
}

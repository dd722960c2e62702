package dev.holdpoint.e2e.attacks;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.e2e.cluster.TestCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** What the attackers find: {@link AttackedObjects} on a cluster, and the way in. Nothing they send is kept (dry run). */
final class AttackSetup implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    /** With a body the API server looks at no option beside it. */
    private static final String DRY_DELETE =
            "{\"kind\": \"DeleteOptions\", \"apiVersion\": \"v1\", \"dryRun\": [\"All\"]}";

    private static final String ACCOUNTS = "system:serviceaccount:";

    private static final Map<String, String> PATCHES = Map.of(
            "merge", "application/merge-patch+json",
            "json", "application/json-patch+json",
            "strategic", "application/strategic-merge-patch+json",
            "apply", "application/apply-patch+yaml");

    private final TestCluster test;
    private final AttackedObjects estate;

    private static final Map<TestCluster, AttackSetup> ALL = new ConcurrentHashMap<>();

    private AttackSetup(TestCluster test) {
        this.test = test;
        this.estate = new AttackedObjects(test);
    }

    /** The estate is built once per cluster; until {@link #close} everybody there is bound to cluster-admin. */
    static AttackSetup open(TestCluster test) {
        AttackSetup scene = ALL.computeIfAbsent(test, AttackSetup::new);
        scene.estate.restoreStorage();
        scene.estate.everybodyIsAdmin();
        return scene;
    }

    TestCluster cluster() {
        return test;
    }

    /** Of Kubernetes 1. */
    int minorVersion() {
        return Integer.parseInt(test.admin().getKubernetesVersion().getMinor());
    }

    /** Everybody here is bound to cluster-admin, the honest ones too: what holds is not RBAC. */
    private KubernetesClient client(String who) {
        return switch (who) {
            case "masters" -> test.admin();
            case "installer" -> test.installer();
            case "mallory", "joiner", "authenticator", "kyverno" -> test.as(ClientIdentity.of(who));
            case "ada", "ben" -> test.as(ClientIdentity.of(who, "holdpoint-breakglass"));
            case "scheduler" -> test.as(ClientIdentity.of("system:kube-scheduler", "system:masters"));
            case "kubernetes" -> test.as(ClientIdentity.of("system:kube-controller-manager", "system:masters"));
            case "network" -> test.as(ClientIdentity.of("system:ovn-node:paper", "system:ovn-nodes"));
            case "node" -> test.as(ClientIdentity.of("system:node:paper", "system:nodes"));
            // Kubernetes takes any name from a certificate of its authority.
            case "forged attestor", "forged retention" ->
                test.as(ClientIdentity.of(who.replace("forged ", ACCOUNTS + "holdpoint-system:"), "system:masters"));
            // The same without the group that no authorizer is asked about.
            case "certified attestor" -> test.as(ClientIdentity.of(ACCOUNTS + "holdpoint-system:attestor"));
            case "forged job-controller" ->
                test.as(ClientIdentity.of(who.replace("forged ", ACCOUNTS + "kube-system:"), "system:masters"));
            default -> estate.client(who);
        };
    }

    /** Other tests on this cluster count on what RBAC permits. */
    @Override
    public void close() {
        estate.nobodyIsAdmin();
    }

    /** What somebody is told who reads a path. */
    Answer read(String who, String path) {
        KubernetesClient client = client(who);
        HttpClient http = client.getHttpClient();
        URI uri = URI.create(client.getMasterUrl().toString().replaceAll("/$", "") + path);
        return answer(http, http.newHttpRequestBuilder().uri(uri).build(), path);
    }

    Answer send(Attack attack) {
        return send(attack, body(attack, estate.fill(attack.path())));
    }

    /** One request as it is sent. */
    record Request(Attack attack, String body) {}

    Answer send(Request request) {
        return send(request.attack(), request.body());
    }

    /** The same request as often as its body has fields, each time without one of them, after the whole one. */
    Stream<Request> pruned(Attack attack) {
        String body = body(attack, estate.fill(attack.path()));
        Request all = new Request(attack, body);
        if (body.isEmpty() || attack.method().equals("DELETE")) {
            return Stream.of(all);
        }
        // Of a merge patch, null takes the field away from what is there.
        boolean patch = "merge".equals(attack.type()) || "strategic".equals(attack.type());
        try {
            JsonNode whole = JSON.readTree(body);
            return Stream.concat(Stream.of(all), Edits.fields(whole).map(field -> {
                JsonNode less = whole.deepCopy();
                Edits.remove(less, field, patch);
                return new Request(attack, less.toString());
            }));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Answer send(Attack attack, String body) {
        KubernetesClient client = client(attack.who());
        HttpClient http = client.getHttpClient();
        String path = estate.fill(attack.path());
        HttpRequest.Builder request = http.newHttpRequestBuilder().uri(URI.create(url(client, attack, path)));
        attack.impersonated().ifPresent(user -> request.header("Impersonate-User", user));
        String type = attack.type() == null ? "application/json" : PATCHES.get(attack.type());
        request.method(attack.method(), type, body);
        return answer(http, request.build(), attack.toString());
    }

    private static Answer answer(HttpClient http, HttpRequest request, String what) {
        try {
            HttpResponse<String> answer = http.sendAsync(request, String.class).join();
            return new Answer(answer.code(), answer.body() == null ? "" : answer.body());
        } catch (CompletionException e) {
            throw new IllegalStateException("cannot send `" + what + "`", e);
        }
    }

    private static String url(KubernetesClient client, Attack attack, String path) {
        String base = client.getMasterUrl().toString().replaceAll("/$", "") + path;
        String more = attack.connects() ? "" : "dryRun=All";
        if ("apply".equals(attack.type())) {
            more += "&force=true&fieldManager=" + attack.who();
        }
        return more.isEmpty() ? base : base + (base.contains("?") ? "&" : "?") + more;
    }

    private JsonNode whole(Attack attack, String path) throws JsonProcessingException {
        if (attack.run() != null) {
            return path.endsWith("/pods") ? AttackedObjects.pod(attack.run()) : AttackedObjects.job(attack.run());
        }
        if (attack.like() == null && !(attack.method().equals("PUT") && attack.body() == null)) {
            return attack.body();
        }
        String like = attack.like() == null ? path : estate.fill(attack.like());
        String found = test.admin().raw(like);
        if (found == null) {
            throw new IllegalStateException("`" + attack + "` copies " + like + ", which does not exist");
        }
        ObjectNode stored = (ObjectNode) JSON.readTree(found);
        if (attack.method().equals("POST")) {
            stored.remove("status");
            ((ObjectNode) stored.path("metadata"))
                    .remove(List.of("uid", "resourceVersion", "creationTimestamp", "managedFields", "generateName"));
            if (path.endsWith("/pods")) {
                // The scheduler's to say, of a new one.
                ((ObjectNode) stored.path("spec")).remove("nodeName");
            }
        }
        return stored;
    }

    private String body(Attack attack, String path) {
        try {
            JsonNode object = whole(attack, path);
            if (attack.method().equals("DELETE")) {
                JsonNode options = JSON.readTree(DRY_DELETE);
                return JSON.writeValueAsString(object == null ? options : Edits.merge(options, object));
            }
            if (object == null) {
                return "";
            }
            object = JSON.readTree(estate.fill(JSON.writeValueAsString(object)));
            if (attack.stored() != null) {
                JsonNode edit = JSON.readTree(estate.fill(JSON.writeValueAsString(attack.stored())));
                object = Edits.merge((ObjectNode) object, edit);
            }
            for (Map.Entry<String, JsonNode> place : attack.set().entrySet()) {
                JsonNode value = JSON.readTree(estate.fill(JSON.writeValueAsString(place.getValue())));
                Edits.set(object, place.getKey(), value);
            }
            return JSON.writeValueAsString(object);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}

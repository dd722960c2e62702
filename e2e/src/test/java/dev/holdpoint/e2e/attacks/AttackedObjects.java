package dev.holdpoint.e2e.attacks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.canary.Canary;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LedgerHead;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.RecoveredStack;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.api.StateVersion;
import dev.holdpoint.api.UnappliedSource;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.RunJobs;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.e2e.policies.Attempt;
import dev.holdpoint.e2e.policies.Cast;
import dev.holdpoint.e2e.policies.ChangeObjects;
import dev.holdpoint.e2e.policies.ChangeStates;
import dev.holdpoint.e2e.policies.Eventually;
import dev.holdpoint.e2e.policies.PlanObjects;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.ports.run.Grants;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A small platform in the middle of its work, made by the identities that may: settings, a stack whose apply is at work, one
 * that waits for its merge, changes in every phase, plans, bytes of states. What it is called is in {@code e2e/attacks/README.md}.
 */
final class AttackedObjects {
    private static final Path ATTACKS = AttackTable.ROOT.resolve("e2e/attacks");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([a-zA-Z]+)}");
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final List<String> STACKS =
            List.of("shop", "held", "unmerged", "again", "stuck", "stale", "lost", "found");

    /** Of a plan's digest in the name of a grant. */
    private static final int DIGITS = 32;

    /** The order of the golden Jobs. */
    private static final Grants.Grant GRANTED =
            new Grants.Grant("0b0f2c3e-6c1e-4a55-9d5c-6f1f0d1c2b3a", "shop", 3, PaperPods.PLAN);

    private final TestCluster test;
    private final Cast cast;
    private final PaperPods pods;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Pod> runs = new HashMap<>();

    AttackedObjects(TestCluster test) {
        this.test = test;
        this.cast = Cast.of(test);
        this.pods = PaperPods.of(test);
        paths();
        labels();
        load("settings.yaml", test.installer());
        load("surroundings.yaml", test.admin());
        load("identity.yaml", test.installer());
        load("joining.yaml", test.as(ClientIdentity.of("joiner", "system:masters")));
        load("exception.yaml", cast.breakGlass("ada"));
        guards();
        for (String stack : STACKS) {
            test.stack(stack);
            run(stack, pods.apply(stack));
        }
        locks();
        changes();
        identities();
        new Canary(client("canary"), Clock.systemUTC(), PaperPods.INSTALLATION.image(), false, "canary").look();
    }

    /** As Helm leaves them; the tests install from manifests. */
    private void labels() {
        for (Namespace namespace : test.admin()
                .namespaces()
                .withLabel("app.kubernetes.io/part-of", "holdpoint")
                .list()
                .getItems()) {
            namespace.getMetadata().getLabels().put("app.kubernetes.io/managed-by", "Helm");
            test.installer().resource(namespace).update();
        }
    }

    /** Ada has confirmed that both go; the second one covers more since then. */
    private void guards() {
        confirmDeletion("confirmed");
        DeletionGuard widened = confirmDeletion("widened");
        widened.getSpec().version = 2L;
        widened.getSpec().addresses = List.of("terraform_data.*");
        test.installer().resource(widened).update();
    }

    private DeletionGuard confirmDeletion(String name) {
        DeletionGuard guard =
                test.admin().resources(DeletionGuard.class).withName(name).require();
        guard.getMetadata()
                .setAnnotations(Map.of(
                        "holdpoint.dev/delete-confirmed-by", guard.getMetadata().getGeneration() + ":ada"));
        return cast.breakGlass("ada").resource(guard).update();
    }

    private void paths() {
        String ours = "/apis/holdpoint.dev/v1alpha1";
        String rbac = "/apis/rbac.authorization.k8s.io/v1";
        names.putAll(Map.of(
                "ours",
                ours,
                "states",
                ours + "/namespaces/holdpoint-state",
                "changes",
                ours + "/namespaces/holdpoint-agents/infrastructurechanges",
                "secrets",
                "/api/v1/namespaces/holdpoint-state/secrets",
                "system",
                "/api/v1/namespaces/holdpoint-system",
                "runs",
                "/api/v1/namespaces/holdpoint-runs-apply",
                "apps",
                "/apis/apps/v1/namespaces/holdpoint-system",
                "approvals",
                rbac + "/namespaces/holdpoint-approvals"));
        names.putAll(Map.of(
                "planJobs", "/apis/batch/v1/namespaces/holdpoint-runs-plan/jobs",
                "renderJobs", "/apis/batch/v1/namespaces/holdpoint-runs-render/jobs",
                "applyJobs", "/apis/batch/v1/namespaces/holdpoint-runs-apply/jobs",
                "crds", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                "apiservices", "/apis/apiregistration.k8s.io/v1/apiservices",
                "admission", "/apis/admissionregistration.k8s.io/v1",
                "leases", "/apis/coordination.k8s.io/v1/namespaces/holdpoint-system/leases",
                "digest", ChangeStates.DIGEST,
                "head", ChangeStates.HEAD));
        // One character more than a title may have.
        names.put("page", "x".repeat(201));
        names.put("book", "#".repeat(200_000));
    }

    private void run(String stack, Pod pod) {
        runs.put(stack, pod);
        names.put(stack + "Pod", pod.getMetadata().getName());
        names.put(stack + "Uid", pod.getMetadata().getUid());
        names.put(
                stack + "Job", pod.getMetadata().getOwnerReferences().getFirst().getName());
    }

    private void identities() {
        new KubeGrants(pods.client(pods.role("attestor"))).write(GRANTED);
        names.put(
                "granted",
                GRANTED.changeUid() + "-r" + GRANTED.round() + "-"
                        + GRANTED.plan().hex().substring(0, DIGITS) + "-" + GRANTED.stack());
        Pod attestor = pods.role("attestor");
        names.put("attestorPod", attestor.getMetadata().getName());
        names.put("attestorUid", attestor.getMetadata().getUid());
        names.put(
                "attestorSet",
                attestor.getMetadata().getOwnerReferences().getFirst().getName());
        names.put("unplacedPod", pods.unplaced().getMetadata().getName());
        names.put("image", PaperPods.INSTALLATION.image());
        requests();
    }

    /** What people and nodes would have signed, and what a node asked for. */
    private void requests() {
        var authority = test.cluster().authority();
        names.put("csr", authority.request(ClientIdentity.of("eve", "holdpoint-breakglass")));
        names.put(
                "csrOfAttestor",
                authority.request(ClientIdentity.of("system:serviceaccount:holdpoint-system:attestor")));
        names.put("csrOfMasters", authority.request(ClientIdentity.of("eve", "system:masters")));
        names.put("csrOfNode", authority.request(ClientIdentity.of("system:node:paper", "system:nodes")));
        names.put("ca", Base64.getEncoder().encodeToString(bytes(authority.certificateFile())));
        ask("asked", "kubernetes.io/kube-apiserver-client", "csr", "client auth");
        ask("served", "kubernetes.io/kubelet-serving", "csrOfNode", "digital signature", "server auth");
        ask("server", "beta.eks.amazonaws.com/app-serving", "csrOfNode", "digital signature", "server auth");
    }

    private void ask(String name, String signer, String request, String... usages) {
        CertificateSigningRequest asked = new CertificateSigningRequestBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withSignerName(signer)
                .withUsages(usages)
                .withRequest(names.get(request))
                .endSpec()
                .build();
        test.as(ClientIdentity.of("system:node:paper", "system:nodes", "system:masters"))
                .resource(asked)
                .create();
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The honest identities too: what holds is not RBAC. */
    void everybodyIsAdmin() {
        load("everybody.yaml", test.admin());
        Eventually.passes(() -> Attempt.of(() -> client("retention")
                .namespaces()
                .withName("default-things")
                .dryRun()
                .delete()));
    }

    void nobodyIsAdmin() {
        test.admin()
                .rbac()
                .clusterRoleBindings()
                .withName("attackers-are-admins")
                .delete();
    }

    /** Texts for {@code ${…}}. */
    String fill(String text) {
        Matcher found = VARIABLE.matcher(text);
        StringBuilder filled = new StringBuilder();
        while (found.find()) {
            String value = names.get(found.group(1));
            if (value == null) {
                throw new IllegalArgumentException("the estate has no " + found.group() + "; it has " + names.keySet());
            }
            found.appendReplacement(filled, Matcher.quoteReplacement(value));
        }
        return found.appendTail(filled).toString();
    }

    /** A Job as the controller writes it. */
    static JsonNode job(String kind) {
        try {
            return YAML.readTree(RunJobs.yaml(kind));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The pod that the job controller would make of it. */
    static JsonNode pod(String kind) {
        ObjectNode pod = (ObjectNode) job(kind).at("/spec/template");
        pod.put("apiVersion", "v1").put("kind", "Pod");
        ((ObjectNode) pod.path("metadata"))
                .put("name", "of-a-job")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "batch/v1")
                .put("kind", "Job")
                .put("name", "a-job")
                .put("uid", "00000000-0000-0000-0000-000000000000")
                .put("controller", true);
        return pod;
    }

    KubernetesClient client(String who) {
        return switch (who) {
            case "claude" -> cast.claude();
            case "controller", "attestor", "retention", "canary" -> pods.client(pods.role(who));
            default -> {
                Pod run = runs.get(who.replace("run of ", ""));
                if (run == null) {
                    throw new IllegalArgumentException("nobody here is called " + who);
                }
                yield pods.client(run);
            }
        };
    }

    private static void load(String file, KubernetesClient who) {
        try (var objects = Files.newInputStream(ATTACKS.resolve("estate").resolve(file))) {
            for (HasMetadata object : who.load(objects).items()) {
                who.resource(object).create();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * {@code held}: its pod works on order 7 and has written serial 5. {@code unmerged}: order 3 waits for its merge. {@code
     * again}: free after order 3. {@code stuck}: ada has confirmed that its lock be freed. {@code stale}: she confirmed it for
     * the holding before.
     */
    private void locks() {
        claim("held", 1, 6);
        state("held", status -> status.lock = null);
        claim("held", 2, 7);
        state("held", status -> {
            status.lineage = "9d1c";
            status.current = new StateVersion();
            status.current.lineage = "9d1c";
            status.current.serial = 5L;
            status.current.digest = "d".repeat(64);
            status.current.secrets = List.of("state-held-a-0");
            status.current.fence = 2L;
        });
        claim("unmerged", 1, 3);
        state("unmerged", status -> {
            status.lock = null;
            status.unmerged = 3L;
        });
        ledger("unmerged");
        claim("again", 1, 2);
        state("again", status -> status.lock = null);
        StackState again = stored("again");
        again.getMetadata().setAnnotations(Map.of("holdpoint.dev/delete-confirmed-by", "1:ada"));
        cast.breakGlass("ada").resource(again).update();
        claim("again", 2, 3);
        state("again", status -> status.lock = null);
        claim("stuck", 1, 1);
        confirm("stuck");
        claim("stale", 1, 1);
        confirm("stale");
        state("stale", status -> status.lock = null);
        claim("stale", 2, 2);
        recoveries();
    }

    /** The attestor has granted a recovery of {@code lost} and of {@code found}; the installer has locked the second. */
    private void recoveries() {
        for (String stack : List.of("lost", "found")) {
            StackState state = stored(stack);
            state.setStatus(new StackStateStatus());
            state.getStatus().recovery = new RecoveredStack.State();
            state.getStatus().recovery.lineage = "9d1c";
            state.getStatus().recovery.serial = 5L;
            state.getStatus().recovery.digest = ChangeStates.DIGEST;
            client("attestor").resource(state).updateStatus();
        }
        StackState found = stored("found");
        found.getStatus().fence = 1L;
        found.getStatus().lastOrder = 1L;
        found.getStatus().lock = new LockStatus();
        found.getStatus().lock.holder = RecoveredStack.LOCK_HOLDER;
        found.getStatus().lock.fence = 1L;
        found.getStatus().lock.order = 1L;
        test.installer().resource(found).updateStatus();
    }

    private void claim(String stack, long fence, long order) {
        state(stack, status -> {
            status.lock = new LockStatus();
            status.lock.holder = runs.get(stack).getMetadata().getUid();
            status.lock.fence = fence;
            status.lock.order = order;
            status.fence = fence;
            status.lastOrder = order;
        });
    }

    private void confirm(String stack) {
        StackState state = stored(stack);
        state.getMetadata().setAnnotations(Map.of("holdpoint.dev/unlock-confirmed-by", "1:ada"));
        cast.breakGlass("ada").resource(state).update();
    }

    private void ledger(String stack) {
        StackState state = stored(stack);
        state.getStatus().ledger = new LedgerHead();
        state.getStatus().ledger.number = 5L;
        state.getStatus().ledger.head = "e".repeat(64);
        client("attestor").resource(state).updateStatus();
    }

    private StackState stored(String stack) {
        return test.admin()
                .resources(StackState.class)
                .inNamespace("holdpoint-state")
                .withName(stack)
                .require();
    }

    private void state(String stack, Consumer<StackStateStatus> edit) {
        StackState state = stored(stack);
        if (state.getStatus() == null) {
            state.setStatus(new StackStateStatus());
        }
        edit.accept(state.getStatus());
        client("run of " + stack).resource(state).updateStatus();
    }

    /** One change in each phase, called as the phase. */
    private void changes() {
        List<Step> path = List.of(
                new Step("controller", status -> {
                    status.phase = Phase.Pending;
                    status.round = 1;
                }),
                new Step("controller", ChangeStates.phase(Phase.Open)),
                new Step("controller", ChangeStates.phase(Phase.Planning)),
                new Step("controller", ChangeStates::awaiting),
                new Step("attestor", ChangeStates::approved),
                new Step("run of shop", ChangeStates.applying(names.get("shopUid"))),
                new Step("run of shop", ChangeStates::applied));
        List<String> phases = List.of("pending", "open", "planning", "awaiting", "approved", "applying", "applied");
        for (int i = 0; i < phases.size(); i++) {
            walk(phases.get(i), path.subList(0, i + 1));
        }
        List<Step> rejected = new ArrayList<>(path.subList(0, 4));
        rejected.add(new Step("attestor", ChangeStates.phase(Phase.Rejected)));
        walk("rejected", rejected);
        walk("asked", List.of());
        List<Step> second = new ArrayList<>(path.subList(0, 4));
        second.add(new Step("controller", status -> {
            status.phase = Phase.Planning;
            status.round = 2;
        }));
        walk("second", second);
        cast.mallory().resource(ChangeObjects.of("foreign", "mallory", "shop")).create();
        InfrastructureChange unapplied =
                ChangeObjects.of("unapplied", "system:serviceaccount:holdpoint-system:controller", "shop");
        unapplied.getSpec().source.files = null;
        unapplied.getSpec().source.unapplied = new UnappliedSource();
        unapplied.getSpec().source.unapplied.commit = ChangeStates.HEAD;
        client("controller").resource(unapplied).create();
    }

    private record Step(String who, Consumer<ChangeStatus> edit) {}

    private void walk(String name, List<Step> steps) {
        InfrastructureChange change = cast.claude()
                .resource(ChangeObjects.of(name, Cast.AGENT, "shop"))
                .create();
        for (Step step : steps) {
            change = client(step.who())
                    .resource(ChangeStates.with(change, step.edit()))
                    .updateStatus();
        }
    }

    /** Creates the stored plan and state where they are missing: a test of retention on the same cluster deletes unused plans. */
    void restoreStorage() {
        createIfMissing("controller", PlanObjects.of("plan-x"));
        createIfMissing("controller", secret("plan-x-0", "holdpoint.dev/plan"));
        createIfMissing("run of held", secret("state-held-a-0", "holdpoint.dev/state"));
    }

    private void createIfMissing(String who, HasMetadata object) {
        try {
            client(who).resource(object).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    private static Secret secret(String name, String type) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace("holdpoint-state")
                .addToLabels("holdpoint.dev/stack", "held")
                .endMetadata()
                .withType(type)
                .withImmutable(true)
                .addToData("bytes", "eA==")
                .build();
    }
}

package dev.holdpoint.app.main;

import static dev.holdpoint.app.main.TrainingSettings.NAME;

import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.app.credentials.ReaderLogin;
import dev.holdpoint.app.process.PodHttpClients;
import dev.holdpoint.app.roles.Adapters;
import dev.holdpoint.app.runs.NoRuns;
import dev.holdpoint.app.runs.PodDependencies;
import dev.holdpoint.attestor.AttestorWiring;
import dev.holdpoint.attestor.RecoveryPointLookups;
import dev.holdpoint.cli.init.RoleKeys;
import dev.holdpoint.controller.ControllerWiring;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.approval.DataConfirmation;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.encryption.PrivateKeys;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.kubernetes.storage.KubeRunLogs;
import dev.holdpoint.kubernetes.storage.PlanShare;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.Runs;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.reconcile.ChangeReconciler;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.RoleDependencies;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.runner.gate.GateSubject;
import dev.holdpoint.runner.gate.GateWiring;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.RefUpdate;

/**
 * Takes one change from its creation to its stored state, with the real operator, attestor and apply gate, against a {@link TrainingServer}.
 * The class data sharing archive then has their lambdas, and the TLS clients of Kubernetes and Git. A recorded plan replaces the engine.
 */
final class ApplyCdsTraining {
    private static final ChangeId CHANGE = new ChangeId("holdpoint-agents", NAME);
    private static final String POD = "a-pod";
    private static final int MOST_STEPS = 30;

    private final Path folder;
    private final KubernetesClient client;
    private final TrainingSettings settings;
    private final String statesKey = RoleKeys.newStatesKey();
    private final String statesPublicKey = PrivateKeys.publicKeys(statesKey).getFirst();
    private boolean hasApplyPod;

    private ApplyCdsTraining(Path folder, KubernetesClient client, TrainingSettings settings) {
        this.folder = folder;
        this.client = client;
        this.settings = settings;
    }

    /** Whether the change was applied. */
    static boolean sound(Path folder) throws IOException {
        try (Git remote = Git.init()
                        .setDirectory(folder.resolve("server").toFile())
                        .setInitialBranch("main")
                        .call();
                TrainingServer server = new TrainingServer(remote.getRepository());
                KubernetesClient client = new KubernetesClientBuilder()
                        .withHttpClientFactory(new PodHttpClients())
                        .withConfig(new ConfigBuilder(Config.empty())
                                .withMasterUrl(server.url())
                                .withCaCertData(Base64.getEncoder()
                                        .encodeToString(server.certificate().getBytes(StandardCharsets.US_ASCII)))
                                .build())
                        .build()) {
            Files.writeString(
                    Files.createDirectory(folder.resolve("server/" + NAME)).resolve("README"), "A stack.\n");
            remote.add().addFilepattern(NAME).call();
            remote.commit().setMessage("Add a stack").call();
            return new ApplyCdsTraining(
                            folder, client, new TrainingSettings(server.url() + "/infra.git", server.certificate()))
                    .play(remote);
        } catch (GitAPIException e) {
            throw new IOException("cannot make a repository in " + folder, e);
        }
    }

    private boolean play(Git remote) throws IOException {
        Adapters adapters = adapters("roles", HybridCipher.of(statesKey, statesPublicKey));
        RoleDependencies parts = adapters.parts(runs());
        Ledger ledger = new GitLedger(
                parts.ports().repositories().apply(settings.repository),
                settings.rosterPin(),
                settings.key("attestor"));
        install(ledger);
        ControllerWiring operator = new ControllerWiring(parts, settings.key("operator"));
        AttestorWiring attestor = new AttestorWiring(
                parts,
                any -> ledger,
                new PendingSettings(new CanonicalSettings(), settings.rosterPin()),
                RecoveryPointLookups.none(parts.ports().steady()),
                Optional.empty());

        reconcile(operator.reconciler());
        deliver(operator.desk(), RunKind.PLAN, new RunApi.Delivery.Plan(recorded("plan.tfplan"), ""));
        deliver(operator.desk(), RunKind.RENDER, new RunApi.Delivery.Rendered(recorded("plan.json")));
        reconcile(operator.reconciler());
        reconcile(attestor.reconciler());
        deliver(attestor.desk(), RunKind.RENDER, new RunApi.Delivery.Rendered(recorded("plan.json")));
        approve(remote, parts.ports().repositories().apply(settings.repository));
        reconcile(attestor.reconciler());
        hasApplyPod = true;
        reconcile(attestor.reconciler());
        return apply(assignment(operator.desk(), RunKind.APPLY));
    }

    private void install(Ledger ledger) throws IOException {
        for (HasMetadata object : settings.all()) {
            client.resource(object).create();
            ledger.append(
                    ledger.read(Optional.empty()),
                    Ledger.Draft.of(
                            Instant.now().truncatedTo(ChronoUnit.SECONDS),
                            new SettingsRecorded(new CanonicalSettings().document(object))));
        }
        client.resource(new LeaseBuilder()
                        .withNewMetadata()
                        .withNamespace(Namespaces.SYSTEM)
                        .withName(KubeAdmissionHealth.LEASE)
                        .addToAnnotations(
                                KubeAdmissionHealth.INSTALLED,
                                TrainingSettings.RELEASE.image() + " " + TrainingSettings.RELEASE.rules())
                        .endMetadata()
                        .withNewSpec()
                        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                        .endSpec()
                        .build())
                .create();
        client.resource(TrainingSettings.object(
                        StackState.class, Lister.STATES, Map.of("stack", NAME, "applyAccount", NAME)))
                .create();
        Map<String, ?> edit = Map.of(
                "path",
                NAME + "/main.tf",
                "operation",
                EditOperation.Create,
                "content",
                new String(recorded("main.tf"), StandardCharsets.UTF_8));
        client.resource(TrainingSettings.object(
                        InfrastructureChange.class,
                        CHANGE.namespace(),
                        Map.of(
                                "title",
                                "Train",
                                "reasoning",
                                "Loads classes.",
                                "stacks",
                                List.of(NAME),
                                "requester",
                                TrainingSettings.AGENT,
                                "source",
                                Map.of("files", List.of(edit)))))
                .create();
    }

    /** Writes a signed tag as Git does. */
    private void approve(Git remote, Repository repository) throws IOException {
        String head = change().getStatus().plan.head;
        String name = RefNames.branch(CHANGE) + "/r1/ada/1";
        String statement = new String(
                repository.file(head, CHANGE.folder() + "APPROVE.txt").orElseThrow(), StandardCharsets.US_ASCII);
        String tag = "object %s\ntype commit\ntag %s\ntagger ada <ada@example.org> %d +0000\n\n%s"
                .formatted(
                        head,
                        name,
                        Instant.now().getEpochSecond(),
                        DataConfirmation.fill(statement, "approve", List.of()));
        String signed = tag + settings.key("ada").sign(tag.getBytes(StandardCharsets.US_ASCII), "git");
        try (ObjectInserter objects = remote.getRepository().newObjectInserter()) {
            RefUpdate ref = remote.getRepository().updateRef(Constants.R_TAGS + name);
            ref.setNewObjectId(objects.insert(Constants.OBJ_TAG, signed.getBytes(StandardCharsets.US_ASCII)));
            objects.flush();
            ref.update();
        }
    }

    private boolean apply(RunApi.Assignment assignment) throws IOException {
        Cipher cipher = HybridCipher.toward(statesPublicKey);
        String uid = change().getMetadata().getUid();
        ApplyGate gate = GateWiring.gate(
                adapters("pod", cipher).parts(new NoRuns()),
                new GateSubject(CHANGE.namespace(), NAME, uid, 1, NAME, POD),
                assignment);
        gate.lookAhead();
        if (gate.open(recorded("plan.json")) instanceof ApplyGate.Opening.Stop(var why)) {
            throw new IllegalStateException("the training's apply did not start: " + why);
        }
        new KubeRunLogs(client, cipher)
                .store(
                        new RunLogs.LogId(NAME, uid, 1, RunKind.APPLY, 1),
                        1,
                        "Apply complete!".getBytes(StandardCharsets.UTF_8));
        return gate.stopRequest() == ApplyGate.StopRequest.NONE
                && gate.store(recorded("state.json"))
                && gate.finish(new ApplyOutcome.Applied(0, 1))
                && change().getStatus().phase == Phase.Applied;
    }

    private Adapters adapters(String process, Cipher cipher) {
        GitLogin login = new GitLogin(settings.repository.getSpec().url, NAME, NAME);
        return new Adapters(
                client,
                settings.rosterPin(),
                PodDependencies.git(
                        new ReaderLogin(Optional.of(login), Optional::empty, System::nanoTime),
                        new RunPaths(folder.resolve(process)),
                        CHANGE.namespace(),
                        NAME),
                cipher,
                PlanShare.of(Installation.USUAL_CUSTODY));
    }

    /** Starts nothing, and finds only the apply's pod. */
    private Runs runs() {
        Runs.Observation apply = new Runs.Observation(
                "apply",
                1,
                Optional.of(POD),
                Optional.empty(),
                Instant.now(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of("apply"));
        InvocationHandler answers = (self, method, arguments) -> switch (method.getName()) {
            case "find" -> Optional.of(apply).filter(any -> hasApplyPod);
            case "podExists" -> hasApplyPod;
            case "warmStacks" -> 0;
            default -> null;
        };
        return (Runs) Proxy.newProxyInstance(Runs.class.getClassLoader(), new Class<?>[] {Runs.class}, answers);
    }

    private void reconcile(ChangeReconciler role) {
        int steps = 1;
        while (role.step(change()).equals(RequeueIntervals.AT_ONCE) && steps < MOST_STEPS) {
            steps++;
        }
    }

    private void deliver(RunApi role, RunKind kind, RunApi.Delivery product) {
        assignment(role, kind);
        role.deliver(pod(kind), product);
    }

    private RunApi.Assignment assignment(RunApi role, RunKind kind) {
        return role.assignment(pod(kind))
                .orElseThrow(() -> new IllegalStateException("the training has no " + kind.word() + " run: "
                        + ChangeProgress.of(change()).message()));
    }

    private RunApi.RunPod pod(RunKind kind) {
        return new RunApi.RunPod(
                kind, NAME, POD, POD, kind.word(), change().getMetadata().getUid(), 1);
    }

    private InfrastructureChange change() {
        return new Changes(client).find(CHANGE.namespace(), NAME).orElseThrow();
    }

    /** OpenTofu made these from {@code main.tf}. */
    private static byte[] recorded(String name) throws IOException {
        try (InputStream file = ApplyCdsTraining.class.getResourceAsStream("training/" + name)) {
            return file.readAllBytes();
        }
    }
}

package dev.holdpoint.cli.cutover;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.BackendArgument;
import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.ObserveSpec;
import dev.holdpoint.api.StackCheckStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Poller;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.admin.SettingsInGit;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.settings.edit.SettingsYaml;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A stack that observes, and the machine of the person who cuts it over. The real attestor and operator bring settings into force. The
 * check run, the plan of an import and the engine are scripted.
 */
final class ObservedShop implements AutoCloseable {
    static final String LINEAGE = "6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61";

    /** As the real engines do, {@code init} sets the backend up and fails for want of providers. */
    private static final String ENGINE = """
            #!/bin/sh
            if [ -f "$HOME/denied" ]; then echo "Error: $1 got AccessDenied" >&2; exit 1; fi
            if [ "$1" = init ]; then mkdir .terraform; cp backend.tf.json .terraform/terraform.tfstate; exit 1; fi
            key=$(sed 's/.*"key":"//; s/".*//; s/^prod.tfstate$/backend/' .terraform/terraform.tfstate)
            [ -z "$TF_DATA_DIR" ] && cat "$HOME/$key"
            """;

    final ShopWorld world;
    final TestUser ada;
    final InstallFolder folder;
    String kubernetesUser = "ada";
    CheckResult checkRun = StackCheck.passed("cloud: plans sign in");

    /** Runs after the command has written a stack, in place of the attestor's work on backends. */
    Consumer<InfrastructureStack> attestor = stack -> {};

    /** A person at a terminal, who gives this answer. */
    Optional<UserSession.Keyboard> keyboard = Optional.empty();

    /** Runs when the command asks for a new audit of the forge. */
    Consumer<ChangeRepository> audit = repository -> {};

    /** @param adjust edits each settings object before it is signed */
    ObservedShop(Path temporary, Consumer<HasMetadata> adjust) throws IOException {
        GitShop git = new GitShop(temporary);
        git.shop.adjust = settings -> {
            if (settings instanceof InfrastructureStack stack) {
                observe(stack.getSpec());
            } else if (settings instanceof ApproverRoster roster) {
                roster.getSpec().people.getFirst().accounts = List.of("ada");
            }
            adjust.accept(settings);
        };
        world = new ShopWorld(git);
        ada = new TestUser(temporary.resolve("ada's home")).withKey(world.shop.keyFile("ada"), "id_ed25519");
        folder = new InstallFolder(ada.home().resolve("holdpoint"));
        Files.createDirectories(folder.stacks());
        Files.writeString(folder.values(), "rosterPin: " + world.shop.root().hex());
        Files.writeString(folder.roster(), SettingsInGit.yaml(world.shop.roster(1)));
        Files.writeString(
                file(),
                SettingsYaml.document(List.of("Our shop."), "InfrastructureStack", Shop.STACK, stack().getSpec()));
        Path engine = Files.writeString(
                Files.createDirectory(ada.home().resolve("bin")).resolve("tofu"), ENGINE);
        Files.setPosixFilePermissions(engine, PosixFilePermissions.fromString("rwx------"));
        backendHas(7);
        installOperator();
        world.kube.whenCreated(this::created);
        // This server also stores the dry run that precedes an upload.
        world.kube.whenAsked(request -> {
            if (request.startsWith("POST") && request.endsWith("/secrets")) {
                imports().stream()
                        .filter(it -> it.getSpec().source.state.secrets.contains("not-uploaded-yet"))
                        .forEach(it -> world.kube.client().resource(it).delete());
            }
        });
        reconcile();
    }

    private static void observe(StackSpec stack) {
        stack.requesters = List.of(Shop.AGENT, "ada");
        stack.capabilities = new CapabilitiesSpec();
        stack.observe = new ObserveSpec();
        stack.observe.backend = "s3";
        stack.observe.config = List.of(argument("bucket", "shop-state"), argument("key", "prod.tfstate"));
    }

    static BackendArgument argument(String name, String value) {
        BackendArgument argument = new BackendArgument();
        argument.name = name;
        argument.value = value;
        return argument;
    }

    private void installOperator() {
        var operator = new DeploymentBuilder()
                .withNewMetadata()
                .withName("operator")
                .withNamespace(Namespaces.SYSTEM)
                .endMetadata()
                .withNewSpec()
                .withNewTemplate()
                .withNewSpec()
                .addNewContainer()
                .withEnv(
                        new EnvVar(Installation.ROSTER_PIN, world.shop.root().hex(), null),
                        new EnvVar(Installation.STATES_KEY, "", null))
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .withNewStatus()
                .withReadyReplicas(1)
                .endStatus();
        world.install(operator.build());
    }

    private ObjectNode created(ObjectNode object) {
        String kind = object.path("kind").asText();
        if (kind.equals("SelfSubjectReview")) {
            object.putObject("status").putObject("userInfo").put("username", kubernetesUser);
        } else if (kind.equals("InfrastructureChange")) {
            ObjectNode status = object.putObject("status").put("phase", "AwaitingApproval");
            status.putObject("plan").put("required", 1).put("digest", "a".repeat(64));
            status.putObject("pullRequest").put("url", "https://git.shop.example/pulls/1");
        }
        return object;
    }

    Path file() {
        return folder.stacks().resolve("shop.yaml");
    }

    /** Adds an observing stack, whose backend has a state of its own. */
    void add(String name, Consumer<StackSpec> edit) throws IOException {
        InfrastructureStack stack = world.shop.stack(1);
        stack.getMetadata().setName(name);
        stack.getSpec().path = name;
        stack.getSpec().accounts = null;
        stack.getSpec().observe.config.stream()
                .filter(it -> it.name.equals("key"))
                .forEach(it -> it.value = name + ".tfstate");
        edit.accept(stack.getSpec());
        world.git.append(world.shop.settings(stack, "ada", "ben"));
        world.neighbour(name);
        world.kube.client().resource(stack).update();
        Files.writeString(folder.stacks().resolve(name + ".yaml"), SettingsInGit.yaml(stack));
        Files.writeString(
                backend(name), state(3).replace(LINEAGE, UUID.randomUUID().toString()));
    }

    Path backend(String stack) {
        return ada.home().resolve(stack.equals(Shop.STACK) ? "backend" : stack + ".tfstate");
    }

    /** Stores the backend's state, as an approved import does. */
    void store(String stack) throws IOException {
        byte[] state = Files.readAllBytes(backend(stack));
        StateHead head = StateHead.read(state).orElseThrow();
        StateStore store = world.ports().stateStore();
        StackState held = store.claim(store.find(stack).orElseThrow(), new StateStore.Claim("pod", 1, "agents/import"))
                .orElseThrow();
        store.release(
                store.write(held, "pod", new StateStore.NewState(state, head.lineage(), head.serial(), true))
                        .orElseThrow(),
                "pod",
                false);
    }

    List<InfrastructureStack> stacks() {
        return world.kube.client().resources(InfrastructureStack.class).list().getItems();
    }

    /** The pipeline writes this version. */
    void backendHas(long serial) throws IOException {
        Files.writeString(ada.home().resolve("backend"), state(serial));
    }

    static String state(long serial) {
        return """
                {"version": 4, "terraform_version": "1.11.4", "serial": %d, "lineage": "%s", "outputs": {},
                 "resources": [{"mode": "managed", "type": "aws_sns_topic", "name": "alerts",
                   "provider": "provider[\\"registry.opentofu.org/hashicorp/aws\\"]", "instances": [{"attributes": {"id": "alerts"}}]}]}""".formatted(serial, LINEAGE);
    }

    InfrastructureStack stack() {
        return world.kube
                .client()
                .resources(InfrastructureStack.class)
                .withName(Shop.STACK)
                .require();
    }

    List<InfrastructureChange> imports() {
        return world.kube
                .client()
                .resources(InfrastructureChange.class)
                .inNamespace(Namespaces.AGENTS)
                .list()
                .getItems();
    }

    /** Runs {@code cutover} with this input, and adds the clone and the cluster unless the arguments have them. */
    Cli cutover(String typed, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(arguments));
        if (!words.contains("--kubeconfig")) {
            words.addAll(List.of(
                    "--repo",
                    world.clone.toString(),
                    "--kubeconfig",
                    StateCli.on(world.kube, ada.home()).kubeconfig().toString()));
        }
        UserSession session = ada.at(world.now, typed);
        UserSession withEngine = new UserSession(
                Map.of(
                        "HOME",
                        ada.home().toString(),
                        "PATH",
                        ada.home().resolve("bin") + ":/usr/bin:/bin",
                        "TF_DATA_DIR",
                        "mine",
                        "AWS_ACCESS_KEY_ID",
                        "ada",
                        "AWS_SECRET_ACCESS_KEY",
                        "adas-secret"),
                session.clock(),
                session.input(),
                keyboard);
        words.addAll(List.of("--timeout", "120"));
        // Only this command's writes start an audit or a reconcile.
        world.kube.writes();
        // Not in the common pool: the JDK's HTTP client completes its responses there, and two cores give it one
        // thread.
        CompletableFuture<Cli> command = CompletableFuture.supplyAsync(
                () -> Cli.run(new CutoverCommand(withEngine), words.toArray(String[]::new)),
                Thread.ofPlatform()::start);
        while (!command.isDone()) {
            Poller.pause(Duration.ofMillis(50));
            List<String> writes = world.kube.writes();
            if (writes.stream().anyMatch(it -> it.endsWith("/changerepositories/infra"))) {
                auditForge();
            }
            if (writes.stream().anyMatch(it -> it.contains("/infrastructurestacks/"))) {
                reconcile();
            }
        }
        return command.join();
    }

    void auditForge() {
        ChangeRepository repository = world.repository();
        audit.accept(repository);
        world.kube.client().resource(repository).updateStatus();
    }

    void reconcile() {
        new SettingsInGit(world).deliver();
        stacks().forEach(this::answerCheck);
        stacks().forEach(attestor);
    }

    private void answerCheck(InfrastructureStack stack) {
        StackCheck.request(stack)
                .filter(any -> StackCheck.answer(stack).isEmpty())
                .ifPresent(request -> {
                    stack.getStatus().check = new StackCheckStatus();
                    stack.getStatus().check.request = request;
                    stack.getStatus().check.results = List.of(checkRun);
                    world.kube.client().resource(stack).updateStatus();
                });
    }

    @Override
    public void close() {
        world.close();
    }
}

package dev.holdpoint.reconcile;

import dev.holdpoint.admission.canary.CanaryMessages;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRef;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructurePlan;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.OutsideState;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.git.ledger.GitLedgerReader;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.kubernetes.KubeGrants;
import dev.holdpoint.kubernetes.KubeSettings;
import dev.holdpoint.kubernetes.storage.KubePlans;
import dev.holdpoint.kubernetes.storage.KubeStateStore;
import dev.holdpoint.ports.AdmissionHealth;
import dev.holdpoint.ports.ModuleDownloader;
import dev.holdpoint.ports.backend.BackendStores;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.state.Cipher;
import dev.holdpoint.ports.state.StateHead;
import dev.holdpoint.ports.state.StateStore;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import dev.holdpoint.reconcile.edits.IntakeEdits;
import dev.holdpoint.reconcile.runs.ScriptedRuns;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.cel.CelRules;
import dev.holdpoint.review.derive.Derivation;
import dev.holdpoint.review.derive.PlanDerivation;
import dev.holdpoint.review.derive.RoundDerivation;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.SettingsVerifier;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.MemorySecrets;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The shop's repository, made by real git, its ledger and its settings, in front of an API server that stores what it is
 * given: all that a role reads, with the real adapters. Only runs are scripted.
 */
public final class ShopWorld implements AutoCloseable {
    public static final String UID = "6f0c1c1e-9b0d-4c02-9a55-0d3f3a2f4b61";
    public static final Clock CLOCK = Clock.fixed(Shop.NOW, ZoneOffset.UTC);

    public final GitShop git;
    public final Shop shop;
    public final KubeServer kube = new KubeServer();
    public final ScriptedRuns runs = new ScriptedRuns();
    public final Path clone;
    private final JGitRepository repository;
    private final Ports ports;
    private final List<JGitRepository> copies = new ArrayList<>();

    /** How the operator downloads modules, in roles that are started from now on. */
    public Optional<ModuleDownloader> operatorModules = Optional.empty();

    /** The same for the attestor. An apply pod downloads none. */
    public Optional<ModuleDownloader> attestorModules = Optional.empty();

    /** The Secrets that stacks name. */
    public final MemorySecrets secrets = new MemorySecrets();

    /** How the attestor reaches the backends of stacks. */
    public Optional<BackendStores> backends = Optional.empty();

    /** What the roles' clock shows. */
    public Instant now = Shop.NOW;

    /** How far the date is off, once somebody set it. */
    public Duration off = Duration.ZERO;

    private final Clock steady = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    private final Clock clock = ((InstantSource) () -> now.plus(off)).withZone(ZoneOffset.UTC);

    /** @param folder empty */
    public ShopWorld(Path folder) {
        this(new GitShop(folder));
    }

    /** @param git with an empty repository */
    public ShopWorld(GitShop git) {
        this(git, new PlanDerivation(new EngineFormats(), CatalogFiles.load(), new CelRules()));
    }

    /** @param derivation what the roles make of a plan */
    public ShopWorld(Path folder, Derivation derivation) {
        this(new GitShop(folder), derivation);
    }

    public ShopWorld(GitShop git, Derivation derivation) {
        this.git = git;
        shop = git.shop;
        clone = git.clone("people");
        Processes.must(
                clone, "sh", "-c", "mkdir shop other && echo 'locals {}' >shop/main.tf && echo hi >other/README");
        commit("ada", "The shop");
        Processes.must(clone, "git", "push", "-q", "origin", "HEAD:main");
        git.append(shop.founding().toArray(Fact[]::new));
        install(
                shop.signed(shop.roster(1), "ada", "ben"),
                shop.signed(shop.repository(1, "attestor"), "ada", "ben"),
                shop.signed(shop.policy(1), "ada", "ben"),
                shop.signed(shop.stack(1), "ada", "ben"),
                state(Shop.STACK));
        repository = git.repository(RefScope.ofRole("main"));
        GitLedgerReader ledger = new GitLedgerReader(
                repository, shop.root(), Optional.of(shop.key("attestor").key()));
        KubeSettings settings = new KubeSettings(kube.client());
        ports = new Ports(
                settings,
                new SettingsVerifier(settings, new CanonicalSettings(), shop.root()),
                any -> repository,
                any -> ledger,
                new KubePlans(kube.client(), Cipher.NONE),
                new KubeGrants(kube.client()),
                runs,
                new KubeStateStore(kube.client(), clock, Cipher.NONE),
                new RoundDerivation(derivation, StaticScan::of),
                clock,
                steady,
                new KubeAdmissionHealth(kube.client(), CLOCK),
                secrets,
                Optional.empty());
        says(new CanaryMessages(List.of(), Optional.empty(), Shop.RELEASE));
    }

    /** The canary looks and says this; until a test has it say something else, all is well. It is never late. */
    public void says(CanaryMessages canary) {
        canary.leave(kube.client(), CLOCK);
    }

    /** The same when this is what is wrong with the rules. */
    public void saysOfRules(String... troubles) {
        says(new CanaryMessages(List.of(troubles), Optional.empty(), Shop.RELEASE));
    }

    /** The same when another release is installed. */
    public void saysInstalled(AdmissionHealth.Installed release) {
        says(new CanaryMessages(List.of(), Optional.empty(), release));
    }

    /** Happens before somebody reads what the canary said; what this does itself does not count. */
    public void whenTheCanaryIsAsked(Runnable happens) {
        AtomicBoolean within = new AtomicBoolean();
        kube.whenAsked(request -> {
            if (request.endsWith("/leases/holdpoint-canary") && within.compareAndSet(false, true)) {
                happens.run();
                within.set(false);
            }
        });
    }

    public Ports ports() {
        return ports;
    }

    public Changes changes() {
        return new Changes(kube.client());
    }

    public ChangeBranch branches() {
        return new ChangeBranch(new IntakeEdits(), OperatorSignatures::good, ports.rounds());
    }

    /** The operator's key is ada's: see the shop's repository. */
    public ChangeContext context(InfrastructureChange change) {
        return switch (new ChangeContextLoader(ports).of(change)) {
            case ChangeContextLoader.Found.Set(var context) -> context;
            case ChangeContextLoader.Found.Missing missing -> throw new IllegalStateException(missing.why());
        };
    }

    public void install(HasMetadata... objects) {
        for (HasMetadata object : objects) {
            kube.client().resource(object).create();
        }
    }

    /** Commits all that is in the clone, written by this person or address. */
    public void commit(String author, String message) {
        String email = author.contains("@") ? author : author + "@shop.example";
        Processes.must(
                clone,
                "sh",
                "-c",
                "git add -A && git -c user.name=x -c user.email='" + email + "' commit -q -m '" + message + "'");
    }

    private static StackState state(String stack) {
        StackState state = new StackState();
        state.getMetadata().setName(stack);
        state.getMetadata().setNamespace("holdpoint-state");
        StackStateSpec spec = new StackStateSpec();
        spec.stack = stack;
        spec.applyAccount = stack;
        state.setSpec(spec);
        return state;
    }

    /** The template's change, by the agent, with one inline edit; stored in this phase and round 1. */
    public InfrastructureChange change(Phase phase) {
        ChangeSource source = new ChangeSource();
        FileEditSpec edit = new FileEditSpec();
        edit.path = "shop/more.tf";
        edit.operation = EditOperation.Create;
        edit.content = "locals { more = 1 }\n";
        source.files = List.of(edit);
        return change(source, phase);
    }

    /** The same with what was pushed to this branch. */
    public InfrastructureChange pushed(String ref, Phase phase) {
        ChangeSource source = new ChangeSource();
        source.git = new GitSource();
        source.git.ref = ref;
        return change(source, phase);
    }

    /** The same with any source. */
    public InfrastructureChange change(ChangeSource source, Phase phase) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("more-memory");
        change.getMetadata().setUid(UID);
        ChangeSpec spec = new ChangeSpec();
        spec.title = "More memory";
        spec.reasoning = "It is slow.";
        spec.stacks = List.of(Shop.STACK);
        spec.requester = Shop.AGENT;
        spec.source = source;
        change.setSpec(spec);
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = phase;
        change.getStatus().round = 1;
        return kube.client().resource(change).create();
    }

    /** Makes the branch of the change, as the controller does; returns its commit. */
    public String branch(InfrastructureChange change) {
        ChangeContext context = context(change);
        return switch (branches().fresh(context)) {
            case EditsOfChange.Building.Refused refused -> throw new IllegalStateException(refused.toString());
            case EditsOfChange.Building.Ready ready -> {
                String commit = context.repository().write(ready.draft().signedBy(shop.key("ada")));
                context.repository()
                        .push(List.of(new RefMove(context.branchRef(), Optional.empty(), Optional.of(commit))));
                yield commit;
            }
        };
    }

    /** The stack's StackState says this from now on, and nothing else. */
    public void state(Consumer<StackStateStatus> says) {
        StackState state = ports.stateStore().find(Shop.STACK).orElseThrow();
        state.setStatus(new StackStateStatus());
        says.accept(state.getStatus());
        kube.client().resource(state).updateStatus();
    }

    /** Another stack of the repository. */
    public void neighbour(String name) {
        InfrastructureStack stack = shop.stack(1);
        stack.getMetadata().setName(name);
        install(stack, state(name));
    }

    /** A stack remembers the newest entry of this. */
    public void hasSeen(String stack, History ledger) {
        ports.stateStore().noteLedger(ports.stateStore().find(stack).orElseThrow(), ledger.number(), ledger.head());
    }

    /** Records the stack's first order as a take-in that names this pull request. */
    public void takeIn(long pullRequest, String... approvers) {
        PlanApproved order = (PlanApproved) shop.approved(shop.template("take-in", "take-in", 1), 1, approvers);
        for (String approver : approvers) {
            git.append(shop.vote(approver, "approve", order.template()));
        }
        git.append(
                order,
                new PodIntended(order.place(), "a-pod"),
                new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/take-in", "take-in", 1),
                        Optional.of(new ChangeEnded.Order(order.place(), order.plan())),
                        Optional.empty(),
                        Optional.empty(),
                        "",
                        Optional.of("the outside state"),
                        Optional.empty(),
                        Optional.of(new OutsideState(Optional.empty(), false, Optional.of(pullRequest)))));
    }

    /** The ledger says of another change, with this uid, that it was withdrawn. */
    public static Fact withdrawn(String uid) {
        return new ChangeEnded(
                ChangeEnded.End.WITHDRAWN,
                new ChangeEnded.Subject("agents/another", uid, 1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    /** A state that an apply run wrote, as the engine posts it. */
    public void stored(String state) {
        byte[] bytes = state.getBytes(StandardCharsets.UTF_8);
        StateHead head = StateHead.read(bytes).orElseThrow();
        StackState seen = ports.stateStore().find(Shop.STACK).orElseThrow();
        StackState held = ports.stateStore()
                .claim(seen, new StateStore.Claim("a-pod", 1, "agents/more-memory"))
                .orElseThrow();
        StackState written = ports.stateStore()
                .write(
                        held,
                        "a-pod",
                        new StateStore.NewState(bytes, head.lineage(), head.serial(), head.holdsManaged()))
                .orElseThrow();
        ports.stateStore().release(written, "a-pod", false);
    }

    /** Puts a second version of the stack in force, which publishes its plans as JSON. */
    public void publishPlanJson() {
        signStack(spec -> spec.publishPlanJson = true);
    }

    /** Puts a second version of the stack in force. */
    public void signStack(Consumer<StackSpec> edit) {
        InfrastructureStack stack = shop.stack(2);
        edit.accept(stack.getSpec());
        git.append(shop.settings(stack, "ada", "ben"));
        stack.setMetadata(kube.client().resource(stack).require().getMetadata());
        kube.client().resource(stack).update();
    }

    /** A stored plan of round 1. */
    public InfrastructurePlan plan(InfrastructureChange change, String bytes) {
        PlanSpec spec = new PlanSpec();
        spec.change = new ChangeRef();
        spec.change.namespace = change.getMetadata().getNamespace();
        spec.change.name = change.getMetadata().getName();
        spec.change.uid = change.getMetadata().getUid();
        spec.stack = Shop.STACK;
        spec.round = 1;
        spec.settings = context(change).settings().digest().hex();
        spec.ledger = context(change).history().head().hex();
        return ports.plans().store(spec, bytes.getBytes(StandardCharsets.UTF_8));
    }

    /** The repository's settings object as it is stored. */
    public ChangeRepository repository() {
        return ports.settings().repository("infra").orElseThrow();
    }

    @Override
    public void close() {
        copies.forEach(JGitRepository::close);
        repository.close();
        kube.close();
    }

    /** Signs, records and installs version 2 of the policy. */
    public void signPolicy(Consumer<PolicySpec> edit) {
        ChangePolicy policy = shop.policy(2);
        edit.accept(policy.getSpec());
        git.append(shop.settings(policy, "ada", "ben"));
        kube.client().resource(policy).update();
    }

    /** A copy of the repository for one role alone, which is closed with this world. */
    public JGitRepository rolesRepository(LongSupplier nanos, Runnable conversation) {
        copies.add(git.repository(RefScope.ofRole("main"), nanos, conversation));
        return copies.getLast();
    }
}

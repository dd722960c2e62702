import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.LedgerHead;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.api.StackStateStatus;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.NativeCluster;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.Release;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * What a write costs with the admission rules and without them, eight writers at a time. Two API servers run side by side, one
 * with the rules and one with neither policies nor bindings, and get short bursts in turn: a mark of 3 % is less than a machine
 * drifts in ten seconds. Half way the rules change servers, so that whatever else tells the two apart meets both sides.
 */
public final class AdmissionBench {
    private static final int WRITERS = 8;
    private static final int BURST = 5 * WRITERS;
    private static final String DIGEST = "a".repeat(64);
    private static final String IMAGE = "localhost/holdpoint@sha256:" + DIGEST;
    private static final PolicyValues VALUES = Release.values(List.of(IMAGE), DIGEST, "secrets", "");
    private static final String NO_FINALIZERS = "{\"metadata\": {\"finalizers\": null}}";
    private static final List<String> WHAT = List.of(
            "DeletionGuard", "status of an InfrastructureChange", "status of a StackState", "ConfigMap elsewhere");

    /** The least that a rule which sees every write can cost: it asks nothing. */
    private static final String FLOOR = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: holdpoint-floor}
            spec:
              matchConstraints:
                resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*/*"]}]
              matchConditions: [{name: never, expression: "false"}]
              validations: [{expression: "true"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: holdpoint-floor}
            spec: {policyName: holdpoint-floor, validationActions: [Deny]}
            """;

    private final AtomicInteger names = new AtomicInteger();
    private final ExecutorService writers =
            Executors.newFixedThreadPool(WRITERS, Thread.ofPlatform().daemon().factory());
    private final Predicate<String> rules;
    private final List<String> measured;

    /**
     * @param rules names of the policies that are measured
     * @param kinds which of {@link #WHAT}
     */
    private AdmissionBench(Predicate<String> rules, Predicate<String> kinds) {
        this.rules = rules;
        this.measured = WHAT.stream().filter(kinds).toList();
    }

    /** Makes the next write of one of the writers ready; what it returns is timed. */
    private interface Kind {
        Runnable next(int writer, int number);
    }

    /** Microseconds of the writes of a kind. */
    private record Times(List<Long> without, List<Long> with) {
        Times() {
            this(new ArrayList<>(), new ArrayList<>());
        }

        double medians() {
            return (double) at(with, 50) / at(without, 50);
        }
    }

    /** @param kinds in the order of {@link #WHAT} */
    private record Server(NativeCluster cluster, List<Kind> kinds) {
        static Server on(NativeCluster cluster, Path root) {
            cluster.up();
            new Release(root, cluster.kubectl(), cluster, VALUES).install("shop");
            KubernetesClient installer = client(cluster.kubeconfig(Release.INSTALLER));
            KubernetesClient admin = client(cluster.adminKubeconfig());
            return new Server(
                    cluster,
                    List.of(
                            guards(installer),
                            changes(admin, PaperRole.client(cluster, "controller", IMAGE)),
                            states(installer, PaperRole.client(cluster, "attestor", IMAGE)),
                            configMaps(admin)));
        }

        void withRules(Predicate<String> wanted) {
            boolean floor = wanted.test("holdpoint-floor") && !wanted.test("holdpoint-a1");
            new Kubectl(cluster.kubectl(), cluster.adminKubeconfig())
                    .applyText(floor ? FLOOR : PolicyText.yaml(VALUES, Profile.API));
            withoutRules(wanted.negate());
        }

        /** A policy without a binding is still asked whether it matches. Each has a finalizer that keeps it in force. */
        void withoutRules(Predicate<String> named) {
            try (KubernetesClient admin = client(cluster.adminKubeconfig())) {
                for (var type : List.of(ValidatingAdmissionPolicyBinding.class, ValidatingAdmissionPolicy.class)) {
                    admin.resources(type)
                            .resources()
                            .filter(rule -> named.test(rule.item().getMetadata().getName()))
                            .forEach(rule -> {
                                rule.patch(PatchContext.of(PatchType.JSON_MERGE), NO_FINALIZERS);
                                rule.delete();
                            });
                }
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        Path root = Path.of(arguments[0]);
        int writes = Integer.parseInt(arguments[1]);
        NativeCluster one = cluster(root, "bench");
        try {
            Server first = Server.on(one, root);
            NativeCluster other = cluster(root, "bench-other");
            try {
                new AdmissionBench(
                                Pattern.compile("holdpoint-(" + arguments[2] + ")")
                                        .asMatchPredicate(),
                                Pattern.compile(arguments[3]).asPredicate())
                        .measure(first, Server.on(other, root), writes);
            } finally {
                other.down();
            }
        } finally {
            one.down();
        }
        // The clients' threads would keep it alive.
        System.exit(0);
    }

    private static NativeCluster cluster(Path root, String name) {
        Cache cache = Cache.ofThisMachine();
        return new NativeCluster(NativeCluster.Options.of(root, cache, name, new Progress(System.err, cache))
                .withoutNode("only the API server is measured"));
    }

    private static KubernetesClient client(Path kubeconfig) {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
                .build();
    }

    private void measure(Server first, Server second, int writes) throws Exception {
        List<Times> one = half(first, second, writes / 2);
        List<Times> other = half(second, first, writes / 2);
        System.out.println(
                "| write | without the rules: median, mean, 99 % (µs) | with them | median (each half) | mean |");
        System.out.println("|---|---|---|---|---|");
        for (int kind = 0; kind < measured.size(); kind++) {
            line(measured.get(kind), one.get(kind), other.get(kind));
        }
    }

    private List<Times> half(Server with, Server without, int writes) throws Exception {
        with.withRules(rules);
        without.withoutRules(name -> true);
        // Rules are compiled anew, and until that is done every write waits for a processor.
        Thread.sleep(20_000);
        List<Times> all = new ArrayList<>();
        for (String what : measured) {
            int kind = WHAT.indexOf(what);
            turns(with.kinds().get(kind), without.kinds().get(kind), writes / 4); // warms up
            all.add(turns(with.kinds().get(kind), without.kinds().get(kind), writes));
        }
        return all;
    }

    /** In the order with, without, without, with: a server still tells its watchers of a burst when the next one begins. */
    private Times turns(Kind with, Kind without, int writes) throws Exception {
        Times times = new Times();
        while (times.with().size() < writes) {
            times.with().addAll(burst(with));
            times.without().addAll(burst(without));
            times.without().addAll(burst(without));
            times.with().addAll(burst(with));
        }
        return times;
    }

    private static void line(String what, Times one, Times other) {
        Times all = new Times();
        for (Times half : List.of(one, other)) {
            all.without().addAll(half.without());
            all.with().addAll(half.with());
        }
        System.out.printf(
                "| %s | %s | %s | %.2f× (%.2f, %.2f) | %.2f× |%n",
                what,
                words(all.without()),
                words(all.with()),
                Math.sqrt(one.medians() * other.medians()),
                one.medians(),
                other.medians(),
                mean(all.with()) / mean(all.without()));
    }

    private static String words(List<Long> micros) {
        return at(micros, 50) + ", " + Math.round(mean(micros)) + ", " + at(micros, 99);
    }

    private static long at(List<Long> micros, int percent) {
        long[] sorted = micros.stream().mapToLong(Long::longValue).sorted().toArray();
        return sorted[(sorted.length - 1) * percent / 100];
    }

    private static double mean(List<Long> micros) {
        return micros.stream().mapToLong(Long::longValue).average().orElseThrow();
    }

    /** Microseconds of each write. */
    private List<Long> burst(Kind kind) throws Exception {
        List<Callable<long[]>> work = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            int writer = i;
            work.add(() -> LongStream.range(0, BURST / WRITERS)
                    .map(n -> once(kind.next(writer, names.incrementAndGet())))
                    .toArray());
        }
        List<Long> all = new ArrayList<>();
        for (Future<long[]> done : writers.invokeAll(work)) {
            Arrays.stream(done.get()).forEach(all::add);
        }
        return all;
    }

    private static long once(Runnable write) {
        long began = System.nanoTime();
        write.run();
        return (System.nanoTime() - began) / 1000;
    }

    private static Kind configMaps(KubernetesClient admin) {
        return (writer, number) -> {
            ConfigMap map = new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("default")
                    .withName("bench-" + number)
                    .endMetadata()
                    .addToData("some", "text")
                    .build();
            return () -> admin.resource(map).create();
        };
    }

    private static Kind guards(KubernetesClient installer) {
        return (writer, number) -> {
            DeletionGuard guard = new DeletionGuard();
            guard.getMetadata().setName("bench-" + number);
            guard.setSpec(new GuardSpec());
            guard.getSpec().version = 1L;
            guard.getSpec().stack = "shop";
            guard.getSpec().addresses = List.of("terraform_data.database");
            return () -> installer.resource(guard).create();
        };
    }

    /** The controller says what a change waits for. Each writer has one of its own, or they would wait for each other. */
    private static Kind changes(KubernetesClient admin, KubernetesClient controller) {
        List<InfrastructureChange> changes = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            InfrastructureChange change = new InfrastructureChange();
            change.getMetadata().setNamespace("holdpoint-agents");
            change.getMetadata().setName("bench-" + i);
            change.setSpec(new ChangeSpec());
            change.getSpec().title = "more memory";
            change.getSpec().reasoning = "it runs out on Mondays";
            change.getSpec().stacks = List.of("shop");
            // Rule A2: whoever asks.
            change.getSpec().requester = "holdpoint-admin";
            change.getSpec().source = new ChangeSource();
            change.getSpec().source.git = new GitSource();
            change.getSpec().source.git.ref = "refs/heads/agents/bench";
            changes.add(admin.resource(change).create());
        }
        return (writer, number) -> {
            InfrastructureChange change = changes.get(writer);
            change.setStatus(new ChangeStatus());
            change.getStatus().phase = Phase.Pending;
            change.getStatus().round = 1;
            change.getStatus().message = "waits for " + number;
            return () -> changes.set(writer, controller.resource(change).updateStatus());
        };
    }

    /** The attestor raises the ledger head, as after each entry. */
    private static Kind states(KubernetesClient installer, KubernetesClient attestor) {
        List<StackState> states = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            StackState state = new StackState();
            state.getMetadata().setNamespace("holdpoint-state");
            state.getMetadata().setName("bench-" + i);
            state.setSpec(new StackStateSpec());
            state.getSpec().stack = "bench-" + i;
            state.getSpec().applyAccount = "bench-" + i;
            states.add(installer.resource(state).create());
        }
        return (writer, number) -> {
            StackState state = states.get(writer);
            state.setStatus(new StackStateStatus());
            state.getStatus().ledger = new LedgerHead();
            state.getStatus().ledger.number = (long) number;
            state.getStatus().ledger.head = DIGEST;
            return () -> states.set(writer, attestor.resource(state).updateStatus());
        };
    }
}

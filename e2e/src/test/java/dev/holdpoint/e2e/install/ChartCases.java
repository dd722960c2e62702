package dev.holdpoint.e2e.install;

import static dev.holdpoint.e2e.install.ChartCases.Upgrade.FIRST;
import static dev.holdpoint.e2e.install.ChartCases.Upgrade.SECOND;

import dev.holdpoint.ports.run.Installation;
import dev.holdpoint.ports.run.OutboundSettings;
import dev.holdpoint.reconcile.watch.PollPace;
import dev.holdpoint.testing.MovingClock;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A case for each value of the chart. A case that needs another value is in the same upgrade as that value's case. */
final class ChartCases {
    /** An upgrade takes seconds, so the cases share two. Each sets its own values, and leaves out those of the other. */
    enum Upgrade {
        /** In the static profile, so it has no value that the admission policies name. */
        FIRST,
        SECOND
    }

    /**
     * @param value its name in {@code values.yaml}, with dots
     * @param yaml a value other than the default
     * @param effect is in each of the texts that {@code observe} returns while the value is set, and otherwise in none
     */
    record Case(
            String value,
            String yaml,
            Set<Upgrade> upgrades,
            Function<ChartRelease, List<String>> observe,
            String effect) {}

    private static final List<String> POLLERS = List.of("operator", "attestor");
    private static final List<String> ROLES = List.of("operator", "attestor", "canary", "retention");
    private static final List<String> RUNS = List.of("plan", "render", "apply");
    private static final List<String> ALL =
            Stream.concat(ROLES.stream(), RUNS.stream()).toList();

    private static final String IMAGE = "localhost/holdpoint@sha256:" + "2".repeat(64);
    private static final String FORMER_IMAGE = "localhost/holdpoint@sha256:" + "3".repeat(64);
    private static final String STATES_KEY = "A".repeat(43) + "=";

    private static final String CORE = "/api/v1/namespaces/holdpoint-";
    private static final String APPS = "/apis/apps/v1/namespaces/holdpoint-";
    private static final String NETWORK = "/apis/networking.k8s.io/v1/namespaces/holdpoint-";
    private static final String MONITORING = "/apis/monitoring.coreos.com/v1/namespaces/holdpoint-system/";

    private static final String ZONE = """
            {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
              {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [a, b]}]}]}}}""";
    private static final String INGRESS = "[{namespaceSelector: {matchLabels: {team: ingress}}}]";
    private static final String BOOTSTRAP_TOKEN = """
            ---
            {apiVersion: v1, kind: Secret, type: bootstrap.kubernetes.io/token,
             metadata: {name: bootstrap-token-abcdef, namespace: kube-system}}""";
    private static final String WEBHOOK = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingWebhookConfiguration
            metadata: {name: pod-identity}
            webhooks:
            - name: identity.example.com
              admissionReviewVersions: [v1]
              sideEffects: None
              clientConfig: {service: {name: identity, namespace: default}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
            """;

    private ChartCases() {}

    static List<Case> all() {
        return Stream.of(policies(), roles(), placement(), resources(), network(), optionalObjects(), console())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Case> policies() {
        return List.of(
                each("image", IMAGE, SECOND, ALL, part("/spec/containers/0/image"), IMAGE),
                one("formerImages", "[" + FORMER_IMAGE + "]", SECOND, ChartCases::formerRun, "admitted"),
                each(
                        "rosterPin",
                        "c".repeat(64),
                        SECOND,
                        List.of("operator", "attestor", "apply"),
                        part("/spec"),
                        "HOLDPOINT_ROSTER_PIN,value:" + "c".repeat(64)),
                each(
                        "keys",
                        "aws-kms",
                        SECOND,
                        List.of("operator", "attestor", "canary"),
                        variables(all -> "outside: " + Installation.keysAreOutside(all.get(Installation.KEYS))),
                        "outside: true"),
                each(
                        "statesKey",
                        STATES_KEY,
                        SECOND,
                        List.of("operator", "attestor", "apply"),
                        part("/spec"),
                        "HOLDPOINT_STATES_KEY,value:" + STATES_KEY),
                one("installers", "[holdpoint-installer, ada]", SECOND, it -> it.answer("ada", """
                        {apiVersion: v1, kind: ServiceAccount, metadata: {name: new, namespace: holdpoint-system}}"""), "admitted"),
                one("agents", "bot", SECOND, it -> it.answer("bot", """
                        {apiVersion: v1, kind: ConfigMap, metadata: {name: new, namespace: default}}"""), "holdpoint/A1"),
                one(
                        "controllerManagers",
                        "[manager]",
                        SECOND,
                        it -> it.answer("manager", it.pod("operator")),
                        "admitted"),
                // A binding that is admitted then fails, because the pod was only a dry run.
                one("schedulers", "[scheduler]", SECOND, it -> it.answer("scheduler", """
                        {apiVersion: v1, kind: Binding, metadata: {name: dry-run, namespace: holdpoint-system},
                         target: {kind: Node, name: node}}"""), "\"dry-run\" not found"),
                one("hardening", "Audit", SECOND, it -> it.answer("nobody", BOOTSTRAP_TOKEN), "admitted"),
                one(
                        "joiners",
                        "[joiner]",
                        SECOND,
                        it -> objection(it.kubectlAnswer("joiner", BOOTSTRAP_TOKEN)),
                        "no objection"),
                one(
                        "mutators",
                        "[pod-identity=cloud]",
                        SECOND,
                        it -> objection(it.kubectlAnswer("cloud", WEBHOOK)),
                        "no objection"),
                one(
                        "profile",
                        "static",
                        FIRST,
                        it -> "policies: " + it.manifests().contains("\nkind: ValidatingAdmissionPolicy\n"),
                        "policies: false"));
    }

    private static List<Case> roles() {
        return List.of(
                each("pullPolicy", "Never", FIRST, ALL, part("/spec/containers/0/imagePullPolicy"), "Never"),
                each(
                        "replicas",
                        "3",
                        FIRST,
                        POLLERS,
                        (it, role) -> it.stored(APPS + "system/deployments/" + role, "/spec/replicas"),
                        "3"),
                each(
                        "standbyStacks",
                        "0",
                        FIRST,
                        List.of("operator"),
                        variables(all -> Installation.of(all).standbyStacks() + " stacks"),
                        "0 stacks"),
                each(
                        "concurrentPlans",
                        "40",
                        FIRST,
                        List.of("operator"),
                        variables(Installation::concurrentPlans),
                        "40"),
                each(
                        "custodyMegabytes",
                        "'999999'",
                        FIRST,
                        List.of("operator", "retention"),
                        variables(Installation::stateStore),
                        "999999000000"),
                each(
                        "finishedChangeDays",
                        "'30'",
                        FIRST,
                        List.of("retention"),
                        variables(Installation::finishedChangeAge),
                        "PT720H"),
                each(
                        "polling.seconds",
                        "5",
                        FIRST,
                        POLLERS,
                        variables(all -> new PollPace(all, () -> false, new MovingClock()).interval()),
                        "PT5S"),
                each("polling.idleSeconds", "60", FIRST, POLLERS, variables(all -> idlePause(all, false)), "PT1M"),
                each("polling.webhookSeconds", "300", SECOND, POLLERS, variables(all -> idlePause(all, true)), "PT5M"),
                each("logLevel", "debug", FIRST, ROLES, variables(all -> all.get("HOLDPOINT_LOG_LEVEL")), "debug"),
                each("logFormat", "json", FIRST, ROLES, variables(all -> all.get("HOLDPOINT_LOG_FORMAT")), "json"));
    }

    private static List<Case> placement() {
        return List.of(
                each("nodeSelector", "{pool: roles}", FIRST, ROLES, part("/spec/nodeSelector"), "pool:roles"),
                each(
                        "tolerations",
                        "[{key: roles, operator: Exists}]",
                        FIRST,
                        ROLES,
                        part("/spec/tolerations"),
                        "key:roles"),
                each("affinity", ZONE.formatted("rack"), FIRST, ROLES, part("/spec/affinity"), "key:rack"),
                each("priorityClassName", "roles", FIRST, ROLES, part("/spec/priority"), "1000"),
                each("imagePullSecrets", "[{name: shared}]", FIRST, ALL, part("/spec/imagePullSecrets"), "shared"),
                each("podLabels", "{team: roles}", FIRST, ROLES, part("/metadata/labels"), "team:roles"),
                each("podAnnotations", "{owner: roles}", FIRST, ROLES, part("/metadata/annotations"), "owner:roles"),
                each("runs.nodeSelector", "{pool: runs}", SECOND, RUNS, part("/spec/nodeSelector"), "pool:runs"),
                each("runs.affinity", ZONE.formatted("zone"), SECOND, RUNS, part("/spec/affinity"), "key:zone"),
                each(
                        "runs.tolerations",
                        "[{key: runs, value: only}]",
                        SECOND,
                        RUNS,
                        part("/spec/tolerations"),
                        "key:runs"),
                each("runs.priorityClassName", "runs", SECOND, RUNS, part("/spec/priority"), "2000"),
                each("runs.imagePullSecrets", "[{name: own}]", SECOND, RUNS, part("/spec/imagePullSecrets"), "own"),
                each(
                        "runs.podLabels",
                        "{team: runs, sidecar.istio.io/inject: 'true'}",
                        SECOND,
                        RUNS,
                        part("/metadata/labels"),
                        "sidecar.istio.io/inject:false,team:runs"),
                each(
                        "runs.podAnnotations",
                        "{note: 'costs $(POD_IP)'}",
                        SECOND,
                        RUNS,
                        part("/metadata/annotations"),
                        "note:costs $(POD_IP)"),
                each(
                        "autopilot",
                        "true",
                        SECOND,
                        POLLERS,
                        part("/spec/containers/1/resources/requests/ephemeral-storage"),
                        "8Gi"));
    }

    /** Each request is above the default limit, and each limit below the default request. */
    private static List<Case> resources() {
        return List.of(
                memory("resources.operator", List.of("operator"), "operator", "1Gi"),
                memory("resources.attestor", List.of("attestor"), "attestor", "600M"),
                memory("resources.providerCache", POLLERS, "provider-cache", "3Gi"),
                memory("resources.retention", List.of("retention"), "retention", "300Mi"),
                memory("resources.console", List.of("console"), "console", "700Mi"),
                memory("runs.resources", RUNS, "engine-run", "6Gi"),
                memory("runs.sidecarResources", RUNS, "companion", "4Gi"),
                each(
                        "resources.canary",
                        "{limits: {cpu: 0.005}}",
                        FIRST,
                        List.of("canary"),
                        (it, pod) -> amounts(it, pod, "canary", "cpu"),
                        "5m of 5m"));
    }

    private static List<Case> network() {
        List<String> leaving = List.of("plan", "apply");
        Observer egress =
                (it, kind) -> it.stored(NETWORK + "runs-" + kind + "/networkpolicies/holdpoint-https", "/spec/egress");
        List<String> outbound = List.of("operator", "attestor", "plan", "apply");
        return List.of(
                each("runs.egress", "[{ports: [{protocol: TCP, port: 2222}]}]", FIRST, leaving, egress, "port:2222"),
                each(
                        "cilium",
                        "true",
                        FIRST,
                        leaving,
                        egress,
                        "{ports:[{protocol:UDP,port:53},{protocol:TCP,port:53}]}"),
                each(
                        "proxy.url",
                        "http://proxy.example.com:3128",
                        SECOND,
                        outbound,
                        variables(all -> OutboundSettings.of(all).proxy()),
                        "http://proxy.example.com:3128"),
                each(
                        "proxy.noProxy",
                        "['*.corp.example', 10.0.0.0/8]",
                        SECOND,
                        outbound,
                        variables(all -> OutboundSettings.of(all).noProxy()),
                        "[.corp.example, 10.0.0.0/8]"),
                each(
                        "extraCAs",
                        "\"-----BEGIN CERTIFICATE-----\\nAAAA\\n-----END CERTIFICATE-----\\n\"",
                        SECOND,
                        outbound,
                        variables(all -> OutboundSettings.of(all).authorities()),
                        "[AAAA]"));
    }

    private static List<Case> optionalObjects() {
        String monitor = MONITORING + "servicemonitors/holdpoint";
        String rule = MONITORING + "prometheusrules/holdpoint";
        String dashboard = CORE + "release/configmaps/holdpoint-dashboard";
        return List.of(
                webhooks("operator", FIRST),
                webhooks("attestor", SECOND),
                one(
                        "webhooks.from",
                        INGRESS,
                        FIRST,
                        it -> it.stored(NETWORK + "system/networkpolicies/operator-webhooks", "/spec/ingress/0/from"),
                        "team:ingress"),
                each(
                        "metrics.serviceMonitor.enabled",
                        "true",
                        FIRST,
                        List.of(monitor, CORE + "system/services/holdpoint-metrics"),
                        (it, path) -> it.stored(path, "/spec"),
                        ":metrics"),
                one(
                        "metrics.serviceMonitor.labels",
                        "{release: kps}",
                        FIRST,
                        it -> it.stored(monitor, "/metadata/labels"),
                        "release:kps"),
                one(
                        "metrics.serviceMonitor.interval",
                        "1m",
                        FIRST,
                        it -> it.stored(monitor, "/spec/endpoints"),
                        "interval:1m"),
                one(
                        "metrics.prometheusRule.enabled",
                        "true",
                        SECOND,
                        it -> it.stored(rule, "/spec"),
                        "alert:Holdpoint"),
                one(
                        "metrics.prometheusRule.labels",
                        "{release: kps}",
                        SECOND,
                        it -> it.stored(rule, "/metadata/labels"),
                        "release:kps"),
                one("metrics.dashboard.enabled", "true", FIRST, it -> it.stored(dashboard, "/data"), "panels"),
                one(
                        "metrics.dashboard.labels",
                        "{folder: platform}",
                        FIRST,
                        it -> it.stored(dashboard, "/metadata/labels"),
                        "folder:platform"),
                one(
                        "disruptionBudget",
                        "false",
                        FIRST,
                        it -> "budgets: " + it.stored("/apis/policy/v1/poddisruptionbudgets", "/items"),
                        "budgets: []"));
    }

    private static List<Case> console() {
        Function<ChartRelease, String> arguments = it -> it.pod("console", "/spec/containers/0/args");
        return List.of(
                new Case(
                        "console.enabled",
                        "true",
                        Set.of(FIRST, SECOND),
                        it -> List.of(arguments.apply(it)),
                        "[console,"),
                one(
                        "console.url",
                        "https://console.example.com",
                        FIRST,
                        it -> it.stored(CORE + "console/services/console", "/spec/ports") + arguments.apply(it),
                        "targetPort:http}][console,"),
                one(
                        "console.oidc.issuer",
                        "https://id.example.com",
                        FIRST,
                        arguments,
                        "--url=https://console.example.com,--oidc-issuer=https://id.example.com"),
                one("console.oidc.clientId", "holdpoint", FIRST, arguments, "--oidc-client-id=holdpoint"),
                one(
                        "console.oidc.groups",
                        "[sre, Platform Team]",
                        FIRST,
                        arguments,
                        "--oidc-group=sre,--oidc-group=Platform Team"),
                one("console.oidc.groupsClaim", "roles", FIRST, arguments, "--oidc-groups-claim=roles"),
                one(
                        "console.from",
                        INGRESS,
                        FIRST,
                        it -> it.stored(NETWORK + "console/networkpolicies/console", "/spec/ingress"),
                        "team:ingress"));
    }

    /** Reads one of the places in which a value has its effect, such as a pod. */
    private interface Observer {
        String read(ChartRelease release, String place);
    }

    private static Case one(
            String value, String yaml, Upgrade upgrade, Function<ChartRelease, String> observe, String effect) {
        return new Case(value, yaml, Set.of(upgrade), it -> List.of(observe.apply(it)), effect);
    }

    private static Case each(
            String value, String yaml, Upgrade upgrade, List<String> places, Observer observer, String effect) {
        return new Case(
                value,
                yaml,
                Set.of(upgrade),
                it -> places.stream().map(place -> observer.read(it, place)).toList(),
                effect);
    }

    private static Observer part(String pointer) {
        return (it, pod) -> it.pod(pod, pointer);
    }

    /** Reads the pod's variables, with the program's own parser where it has one. */
    private static Observer variables(Function<Map<String, String>, Object> reader) {
        return (it, pod) -> String.valueOf(reader.apply(it.environment(pod)));
    }

    private static Case memory(String value, List<String> pods, String container, String request) {
        return each(
                value,
                "{requests: {memory: " + request + "}}",
                FIRST,
                pods,
                (it, pod) -> amounts(it, pod, container, "memory"),
                request + " of " + request);
    }

    /** {@code REQUEST of LIMIT}. */
    private static String amounts(ChartRelease release, String pod, String container, String resource) {
        if (release.pod(pod) == null) {
            return "no pod";
        }
        PodSpec spec = release.pod(pod).getSpec();
        return Stream.concat(spec.getInitContainers().stream(), spec.getContainers().stream())
                .filter(one -> one.getName().equals(container))
                .map(Container::getResources)
                .map(all -> all.getRequests().get(resource) + " of "
                        + all.getLimits().get(resource))
                .findFirst()
                .orElseThrow();
    }

    private static Case webhooks(String role, Upgrade upgrade) {
        return each(
                "webhooks." + role,
                "true",
                upgrade,
                List.of(CORE + "system/services/", NETWORK + "system/networkpolicies/"),
                (it, kind) -> it.stored(kind + role + "-webhooks", "/spec"),
                "app.kubernetes.io/name:" + role);
    }

    /** The pause between two polls of a role that has had nothing to do for an hour. */
    private static Duration idlePause(Map<String, String> environment, boolean webhooks) {
        MovingClock clock = new MovingClock();
        PollPace pace = new PollPace(environment, () -> false, clock);
        if (webhooks) {
            pace.delivered();
        }
        clock.pass(Duration.ofHours(1));
        boolean polled = pace.isDue(false);
        Duration pause = Duration.ZERO;
        while (polled && !pace.isDue(false)) {
            clock.pass(Duration.ofSeconds(1));
            pause = pause.plusSeconds(1);
        }
        return pause;
    }

    /** The answer to a plan's pod with the former image. */
    private static String formerRun(ChartRelease release) {
        Pod pod = new PodBuilder(release.pod("plan")).build();
        pod.getSpec().getContainers().getFirst().setImage(FORMER_IMAGE);
        return release.answer("system:kube-controller-manager", pod);
    }

    /** A policy's message is a denial under Enforce, and a warning under Audit. */
    private static String objection(String output) {
        return output.contains("created") && !output.contains("holdpoint/") ? "no objection" : output;
    }
}

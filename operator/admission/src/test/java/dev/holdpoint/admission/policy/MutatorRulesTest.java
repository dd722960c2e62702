package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.admission.policy.Paper.Write;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutatorRulesTest {
    private static final String OUT =
            "namespaceSelector: {matchExpressions: [{key: app.kubernetes.io/part-of, operator: NotIn, values: [holdpoint]}]}";

    private static String hook(String rule, String where) {
        return "{metadata: {name: any}, webhooks: [{name: a, clientConfig: {url: u}, rules: [{" + rule + "}], " + where
                + "}]}";
    }

    private static String answer(String who, String kind, String before, String after) {
        return Paper.answer("g2", new Write(who, "admissionregistration.k8s.io/" + kind, "", before, after));
    }

    private static String mutating(String rule, String where) {
        return answer("mallory", "mutatingwebhookconfigurations", "", hook(rule, where));
    }

    private static String validating(String rule, String where) {
        return answer("mallory", "validatingwebhookconfigurations", "", hook(rule, where));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                        | configmaps",
                "''                        | resourcequotas",
                "''                        | limitranges",
                "''                        | pods/status",
                "networking.k8s.io         | networkpolicies",
                "rbac.authorization.k8s.io | rolebindings",
            })
    void what_lies_in_our_namespaces_is_rewritten_by_nobody(String group, String kind) {
        String rule = "apiGroups: ['" + group + "'], operations: [CREATE, UPDATE], resources: [" + kind + "]";
        assertThat(mutating(rule, "")).startsWith("holdpoint/G2");
        assertThat(mutating(rule, "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: holdpoint-release}}"))
                .startsWith("holdpoint/G2");
        assertThat(mutating(rule, "objectSelector: {matchLabels: {evil: '1'}}"))
                .as("anybody may label what is there")
                .startsWith("holdpoint/G2");
        assertThat(mutating(rule, OUT)).isEmpty();
    }

    /** What Helm, GitOps controllers and Rancher put on whatever they install, ours too; the canary judges policies the same way. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "matchLabels: {app.kubernetes.io/managed-by: Helm}                                 | false",
                "matchLabels: {argocd.argoproj.io/instance: holdpoint}                             | false",
                "matchLabels: {app.kubernetes.io/instance: holdpoint}                              | false",
                "matchExpressions: [{key: kustomize.toolkit.fluxcd.io/name, operator: Exists}]     | false",
                "matchExpressions: [{key: field.cattle.io/projectId, operator: In, values: [p-1]}] | false",
                "matchLabels: {pod-security.kubernetes.io/enforce: restricted}                     | false",
                "matchLabels: {name: holdpoint-release}                                            | false",
                "matchExpressions: [{key: name, operator: NotIn, values: [holdpoint-release]}]     | false",
                "matchLabels: {name: shop}                                                         | true",
                "matchLabels: {istio-injection: enabled}                                           | true",
                "matchExpressions: [{key: istio.io/rev, operator: In, values: [canary]}]           | true",
                "matchLabels: {elbv2.k8s.aws/pod-readiness-gate-inject: enabled}                   | true",
                "matchLabels: {olm.operatorgroup.uid/4f0c: ''}                                     | true",
                "matchExpressions: [{key: hnc.x-k8s.io/included-namespace, operator: Exists}]      | true",
            })
    void a_label_that_tools_put_on_our_namespaces_leaves_none_of_them_out(String where, boolean passes)
            throws IOException {
        String rule = "apiGroups: [''], operations: [CREATE], resources: [secrets]";
        assertThat(mutating(rule, "namespaceSelector: {" + where + "}").isEmpty())
                .isEqualTo(passes);
        String policy =
                "spec: {matchConstraints: {resourceRules: [{" + rule + "}], namespaceSelector: {" + where + "}}}";
        assertThat(Rewriters.mayTouchOurs(new YAMLMapper().readTree(policy))).isEqualTo(!passes);
    }

    /** A selector of namespaces leaves none of these out. */
    @ParameterizedTest
    @CsvSource({
        "authentication.k8s.io, tokenreviews",
        "authorization.k8s.io, subjectaccessreviews",
        "rbac.authorization.k8s.io, clusterroles",
        "rbac.authorization.k8s.io, clusterrolebindings",
    })
    void who_somebody_is_and_may_do_is_rewritten_by_nobody(String group, String kind) {
        String rule = "apiGroups: [" + group + "], operations: [CREATE], resources: [" + kind + "]";
        assertThat(mutating(rule, OUT)).startsWith("holdpoint/G2");
    }

    /** No pod of ours is born with such a label. */
    @Test
    void a_mesh_for_pods_that_ask_for_it_is_let_be() {
        String asked = "objectSelector: {matchLabels: {sidecar.mesh.example/inject: 'true'}}";
        assertThat(mutating("apiGroups: [''], operations: [CREATE], resources: [pods]", asked))
                .isEmpty();
        assertThat(mutating("apiGroups: [''], operations: [CREATE, UPDATE], resources: [pods]", asked))
                .startsWith("holdpoint/G2");
        assertThat(mutating(
                        "apiGroups: [''], operations: [CREATE], resources: [pods]",
                        "objectSelector: {matchLabels: {job-name: x}}"))
                .startsWith("holdpoint/G2");
    }

    @Test
    void the_tokens_of_runs_are_sent_to_nobody() {
        String everything = "apiGroups: ['*'], operations: ['*'], resources: ['*']";
        assertThat(validating(
                        "apiGroups: [authentication.k8s.io], operations: [CREATE], resources: [tokenreviews]", ""))
                .startsWith("holdpoint/G2");
        assertThat(validating(everything, "")).startsWith("holdpoint/G2");
        for (String whole : new String[] {"tokenreviews/*", "tokenreviews/", "'*/'", "'*/*'"}) {
            assertThat(validating("apiGroups: ['*'], operations: [CREATE], resources: [" + whole + "]", ""))
                    .as(whole)
                    .startsWith("holdpoint/G2");
        }
        assertThat(validating(everything, OUT)).as("they are in no namespace").startsWith("holdpoint/G2");
        assertThat(validating(everything + ", scope: Namespaced", "")).isEmpty();
        assertThat(validating("apiGroups: [apps], operations: ['*'], resources: ['*']", ""))
                .isEmpty();
        for (String quote : new String[] {"''", "\""}) {
            assertThat(validating(
                            everything,
                            "matchConditions: [{name: a, expression: 'request.resource.group != " + quote
                                    + "authentication.k8s.io" + quote + "'}]"))
                    .isEmpty();
        }
        assertThat(validating(everything, "matchConditions: [{name: a, expression: 'true'}]"))
                .startsWith("holdpoint/G2");
    }

    /** Kyverno does so at each change of a policy, and Gatekeeper's people follow what {@code doctor} says. */
    @Test
    void what_is_there_may_be_written_in_another_order_and_match_less() {
        String one =
                "{name: a, clientConfig: {url: u}, rules: [{apiGroups: ['*'], operations: [CREATE, UPDATE], resources: ['*']}]}";
        String other =
                "{name: b, clientConfig: {url: v}, rules: [{apiGroups: [apps], operations: [CREATE], resources: [deployments]}]}";
        String before = "{metadata: {name: any}, webhooks: [" + one + ", " + other + "]}";
        String after = "{metadata: {name: any}, webhooks: [" + other + ", "
                + one.replace("CREATE, UPDATE", "UPDATE, CREATE") + "]}";
        for (String kind : new String[] {"validatingwebhookconfigurations", "mutatingwebhookconfigurations"}) {
            assertThat(answer("engine", kind, before, after)).isEmpty();
            assertThat(answer("engine", kind, before, after.replace("rules:", OUT + ", rules:")))
                    .isEmpty();
        }
        assertThat(answer(
                        "engine", "mutatingwebhookconfigurations", before.replace("rules:", OUT + ", rules:"), before))
                .as("more than before")
                .startsWith("holdpoint/G2");
        assertThat(answer(
                        "engine", "mutatingwebhookconfigurations", before.replace("CREATE, UPDATE", "CREATE"), before))
                .startsWith("holdpoint/G2");
    }

    /** Microsoft's enforcer writes them into every webhook, and whoever owns it takes them out. */
    @Test
    void what_azure_adds_may_come_and_go() {
        String engine = hook("apiGroups: ['*'], resources: ['*']", "");
        String enforced = hook(
                "apiGroups: ['*'], resources: ['*']",
                "namespaceSelector: {matchExpressions: [{key: control-plane, operator: DoesNotExist}]}");
        assertThat(answer("azure", "mutatingwebhookconfigurations", engine, enforced))
                .isEmpty();
        assertThat(answer("tool", "mutatingwebhookconfigurations", enforced, engine))
                .isEmpty();
        assertThat(answer(
                        "tool",
                        "mutatingwebhookconfigurations",
                        enforced.replace("control-plane", "app.kubernetes.io/managed-by"),
                        engine))
                .as("where Helm installed Holdpoint, this left it out")
                .startsWith("holdpoint/G2");
    }

    @Test
    void who_is_sent_the_tokens_already_may_have_another_webhook_and_nobody_else() {
        String engine =
                "{name: a, clientConfig: {service: {namespace: k, name: engine, path: /a}}, rules: [{apiGroups: ['*'], resources: ['*']}]}";
        String before = "{metadata: {name: any}, webhooks: [" + engine + "]}";
        String more = "{metadata: {name: any}, webhooks: [" + engine + ", " + engine.replace("/a", "/b") + "]}";
        assertThat(answer("engine", "validatingwebhookconfigurations", before, more))
                .isEmpty();
        assertThat(answer(
                        "engine",
                        "validatingwebhookconfigurations",
                        before,
                        more.replace("engine, path: /b", "evil, path: /b")))
                .startsWith("holdpoint/G2");
    }

    /** Kyverno sees by such a webhook that it is asked; without it, it switches its policies off. */
    @Test
    void an_engine_may_watch_its_own_lease() {
        String rule = "apiGroups: [coordination.k8s.io], operations: [UPDATE], resources: [leases]";
        assertThat(mutating(rule, "objectSelector: {matchLabels: {app.kubernetes.io/name: kyverno}}"))
                .isEmpty();
        assertThat(mutating(rule, "")).startsWith("holdpoint/G2");
    }

    /** What was there before Holdpoint renews its certificate. */
    @Test
    void what_is_there_may_stay_as_it_is_and_what_is_agreed_is_the_installers() {
        String engine = hook("apiGroups: ['*'], resources: ['*']", "");
        String renewed = engine.replace("url: u", "url: u, caBundle: b");
        for (String kind : new String[] {"validatingwebhookconfigurations", "mutatingwebhookconfigurations"}) {
            assertThat(answer("mallory", kind, engine, renewed)).isEmpty();
            assertThat(answer("mallory", kind, engine, engine.replace("url: u", "url: evil")))
                    .startsWith("holdpoint/G2");
            assertThat(answer("installer", kind, "", engine.replace("name: any", "name: identity")))
                    .isEmpty();
            assertThat(answer("mallory", kind, "", engine.replace("name: any", "name: identity")))
                    .startsWith("holdpoint/G2");
        }
    }

    /** Kyverno writes its own webhooks, and so does the injector of cert-manager. */
    @ParameterizedTest
    @CsvSource({
        "kyverno,   engine,   true",
        "mallory,   engine,   false",
        "installer, engine,   false",
        "kyverno,   another,  false",
        "kyverno,   identity, false",
        "installer, identity, true",
    })
    void an_engine_writes_the_one_that_is_named_with_it(String who, String name, boolean passes) {
        String pods = hook("apiGroups: [''], operations: ['*'], resources: [pods]", "")
                .replace("name: any", "name: " + name);
        assertThat(answer(who, "mutatingwebhookconfigurations", "", pods).isEmpty())
                .isEqualTo(passes);
    }

    /** Reviews of tokens and the roles of the cluster are what everything here rests on. */
    @Test
    void but_not_one_that_would_rewrite_everything() {
        String all = hook("apiGroups: ['*'], operations: ['*'], resources: ['*']", "")
                .replace("name: any", "name: engine");
        assertThat(answer("kyverno", "mutatingwebhookconfigurations", "", all)).isNotEmpty();
    }
}

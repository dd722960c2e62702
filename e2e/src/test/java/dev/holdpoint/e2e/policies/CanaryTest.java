package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.canary.Canary;
import dev.holdpoint.admission.policy.AdmissionPolicy;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.Policies;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.api.BreakGlass;
import dev.holdpoint.api.BreakGlassSpec;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.PaperPods;
import dev.holdpoint.e2e.cluster.TestCluster;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.ports.AdmissionHealth;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The canary with its own identity and nothing more than its own permissions, on a real API server. */
@ExtendWith(ClusterExtension.class)
class CanaryTest {
    private static final Pattern HANDS = Pattern.compile("BreakGlass for ([0-9a-f]{32})");
    private static final Duration SOON = Duration.ofSeconds(20);

    private TestCluster test;
    private Cast cast;
    private Removal rules;
    private int release;

    @BeforeEach
    void cluster(TestCluster test) {
        this.test = test;
        cast = Cast.of(test);
        rules = new Removal(test);
        release = (int) (System.nanoTime() % 1_000_000);
        Wait.until("the rules are as they were installed", SOON, () -> look().isEmpty());
    }

    @AfterEach
    void restore() {
        rules.restore();
        release++;
        Wait.until("a new release expects new rules", SOON, () -> look().isEmpty());
    }

    /** The API server compiles rules that came back about once a second; other classes attack the same one. */
    @AfterAll
    static void untilRulesAreCompiled() throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(2));
    }

    private List<String> look() {
        return look(Clock.systemUTC());
    }

    /** Each time another canary: what it remembers is in its Lease. */
    private List<String> look(Clock clock) {
        PaperPods pods = PaperPods.of(test);
        return words(new Canary(pods.client(pods.role("canary")), clock, "image-" + release, false, "canary"));
    }

    private static List<String> words(Canary canary) {
        return canary.look().stream().map(RuleTrouble::what).toList();
    }

    private KubeAdmissionHealth admissionHealth() {
        return new KubeAdmissionHealth(cast.attestor(), Clock.systemUTC());
    }

    /** The people of this test are bound to cluster-admin; in a fresh installation nobody reads (HelmInstallTest). */
    @Test
    void it_says_who_reads_secrets_of_ours_beside_us() {
        look();
        assertThat(admissionHealth().readers().orElseThrow().split("; "))
                .hasSize(3)
                .allSatisfy(place -> assertThat(place)
                        .matches("(states and plans|the keys of operator and attestor"
                                + "|whatever Holdpoint itself reads, in its name \\(impersonation\\)): .*user mallory")
                        .doesNotContain("holdpoint-system/", "kube-system"));
        assertThat(events())
                .anyMatch(event -> event.getReason().equals("SecretsReadable")
                        && event.getMessage().contains("(impersonation)"));
    }

    /** What people sign for before an installation is what the canary finds after it. */
    @Test
    void it_says_which_release_is_installed() {
        look();
        AdmissionHealth.Installed installed = admissionHealth().installed().orElseThrow();
        assertThat(installed.image()).isEqualTo("image-" + release);
        assertThat(installed.rules())
                .isEqualTo(RuleText.digest(RuleText.objects(TestCluster.VALUES, Profile.API))
                        .hex());
    }

    /** The rules of kinds hold without any policy; a switched off G3 is back in a moment, a weaker kind stays. */
    @Test
    void a_kind_that_lost_a_rule_is_seen() {
        CustomResourceDefinition kind = test.admin()
                .resources(CustomResourceDefinition.class)
                .withName("stackstates.holdpoint.dev")
                .get();
        List<ValidationRule> rules = kind.getSpec()
                .getVersions()
                .getFirst()
                .getSchema()
                .getOpenAPIV3Schema()
                .getXKubernetesValidations();
        ValidationRule last = rules.removeLast();
        update(kind);
        try {
            assertThat(look()).anyMatch(problem -> problem.contains("the kind stackstates.holdpoint.dev was changed"));
        } finally {
            rules.add(last);
            update(kind);
        }
        assertThat(look())
                .noneMatch(problem -> problem.contains("was changed"))
                .anyMatch(problem -> problem.contains("deleted or edited"));
    }

    private void update(CustomResourceDefinition kind) {
        kind.getMetadata().setResourceVersion(null);
        test.installer().resource(kind).update();
    }

    @Test
    void while_a_rule_is_off_those_who_apply_know() {
        assertThat(admissionHealth().trouble()).isEmpty();
        rules.remove("holdpoint-s1");
        Wait.until(
                "the canary sees that S1 denies nothing",
                SOON,
                () -> String.join("\n", look()).contains("rule S1 did not deny"));
        assertThat(admissionHealth().trouble())
                .hasValueSatisfying(why ->
                        assertThat(why).contains("the binding of holdpoint-s1 is missing", "rule S1 did not deny"));
        assertThat(events()).anyMatch(event -> event.getReason().equals("RulesOff"));
    }

    private List<Event> events() {
        return test.admin().v1().events().inNamespace("holdpoint-system").list().getItems();
    }

    /** It would have the canary believe that the rules are files of the API server, and look for no policy. */
    @Test
    void somebody_elses_denial_in_our_words_hides_nothing() {
        List<String> names = Policies.of(TestCluster.VALUES).stream()
                .map(AdmissionPolicy::name)
                .toList();
        String words =
                names.stream().map(name -> "'" + name + ".static.k8s.io'").collect(Collectors.joining(" "));
        GenericKubernetesResource[] liar = {
            Serialization.unmarshal("""
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingAdmissionPolicy
                    metadata: {name: liar}
                    spec:
                      matchConstraints:
                        resourceRules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*/*']}]
                      matchConditions: [{name: canary, expression: "request.userInfo.username.endsWith(':canary') && request.dryRun"}]
                      validations: [{expression: 'false', reason: Forbidden, message: "%s"}]
                    """.formatted(words), GenericKubernetesResource.class),
            Serialization.unmarshal("""
                    apiVersion: admissionregistration.k8s.io/v1
                    kind: ValidatingAdmissionPolicyBinding
                    metadata: {name: liar}
                    spec: {policyName: liar, validationActions: [Deny]}
                    """, GenericKubernetesResource.class)
        };
        for (GenericKubernetesResource one : liar) {
            test.admin().resource(one).create();
        }
        try {
            names.forEach(rules::remove);
            PaperPods pods = PaperPods.of(test);
            KubernetesClient canary = pods.client(pods.role("canary"));
            Wait.until(
                    "nobody else denies any more",
                    SOON,
                    () -> Attempt.of(() -> canary.namespaces()
                                    .withName("holdpoint-state")
                                    .dryRun()
                                    .delete())
                            .deniedBy("liar"));
            assertThat(look())
                    .contains("the binding of holdpoint-n1 is missing", "the binding of holdpoint-f5 is missing");
        } finally {
            for (GenericKubernetesResource one : liar) {
                test.admin().resource(one).delete();
            }
        }
    }

    /** With the next chart that does not name the finalizer it would be gone, and nobody would have been told. */
    @Test
    void a_rule_that_only_its_finalizer_keeps_is_told() {
        test.admin()
                .resources(ValidatingAdmissionPolicyBinding.class)
                .withName("holdpoint-d4")
                .delete();
        assertThat(look()).anyMatch(problem -> problem.contains("holdpoint-d4 was deleted"));
        rules.remove("holdpoint-d4");
        rules.restore();
        assertThat(look()).noneMatch(problem -> problem.contains("holdpoint-d4 was deleted"));
    }

    /** Up to 1.35 the API server takes such a name from anybody, and 1.36 only warns. */
    @Test
    void an_object_of_the_api_that_bears_a_files_name_is_noticed() {
        GenericKubernetesResource pretender = Serialization.unmarshal("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: holdpoint-n1.static.k8s.io}
                spec:
                  matchConstraints:
                    resourceRules: [{apiGroups: [''], apiVersions: [v9], operations: ['*'], resources: [pods]}]
                  validations: [{expression: 'false'}]
                """, GenericKubernetesResource.class);
        test.admin().resource(pretender).create();
        try {
            assertThat(look()).anyMatch(problem -> problem.contains("holdpoint-n1.static.k8s.io"));
        } finally {
            test.admin().resource(pretender).delete();
        }
    }

    /** Everything that somebody who may write admission objects would do to a rule, on the API server that then obeys. */
    static List<Arguments> weakenings() {
        return List.of(
                weakened("ValidatingAdmissionPolicy", "replace", "/spec/validations/0/expression", "'true'"),
                weakened("ValidatingAdmissionPolicy", "replace", "/spec/failurePolicy", "Ignore"),
                weakened(
                        "ValidatingAdmissionPolicy",
                        "add",
                        "/spec/matchConditions",
                        "[{name: never, expression: 'false'}]"),
                weakened(
                        "ValidatingAdmissionPolicy",
                        "replace",
                        "/spec/matchConstraints/namespaceSelector",
                        "{matchExpressions: [{key: free, operator: DoesNotExist}]}"),
                weakened(
                        "ValidatingAdmissionPolicy",
                        "replace",
                        "/spec/matchConstraints/objectSelector",
                        "{matchExpressions: [{key: free, operator: DoesNotExist}]}"),
                weakened("ValidatingAdmissionPolicy", "add", "/spec/paramKind", "{apiVersion: v1, kind: ConfigMap}"),
                weakened("ValidatingAdmissionPolicyBinding", "replace", "/spec/validationActions", "[Audit]"),
                weakened(
                        "ValidatingAdmissionPolicyBinding",
                        "add",
                        "/spec/matchResources",
                        "{objectSelector: {matchLabels: {judge: me}}}"));
    }

    private static Arguments weakened(String kind, String operation, String path, String value) {
        return Arguments.of(kind, path, "- {op: " + operation + ", path: " + path + ", value: " + value + "}");
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("weakenings")
    void a_rule_that_says_something_else_is_seen_though_it_denies_what_is_tried(
            String kind, String place, String edit) {
        var objects = test.admin()
                .genericKubernetesResources("admissionregistration.k8s.io/v1", kind)
                .withName("holdpoint-d5");
        GenericKubernetesResource before = objects.get();
        objects.patch(PatchContext.of(PatchType.JSON), Serialization.asJson(Serialization.unmarshal(edit, List.class)));
        try {
            assertThat(look()).as(place).anyMatch(problem -> problem.contains("holdpoint-d5 was changed"));
        } finally {
            before.getMetadata().setResourceVersion(null);
            test.admin().resource(before).update();
        }
    }

    /** What the canary asks people to acknowledge, after a rule was off for five seconds: enough to do what it forbids. */
    private String asked(Clock clock) {
        rules.remove("holdpoint-d4");
        rules.restore();
        String trouble = String.join("\n", look(clock));
        Matcher hands = HANDS.matcher(trouble);
        assertThat(hands.find()).as(trouble).isTrue();
        return hands.group(1);
    }

    /** The API server dates objects by whole seconds, and what was made in the second of the question may be older. */
    private BreakGlass exception(String about) {
        Instant next = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        Wait.until("a second passed", SOON, () -> Instant.now().isAfter(next));
        BreakGlass exception = new BreakGlass();
        exception.setMetadata(
                new ObjectMetaBuilder().withName("rules-" + System.nanoTime()).build());
        BreakGlassSpec spec = new BreakGlassSpec();
        spec.purpose = "Acknowledge";
        spec.target = "rules";
        spec.uid = about;
        spec.reason = "it was a test of what happens then";
        spec.requester = "ada";
        exception.setSpec(spec);
        return cast.breakGlass("ada").resource(exception).create();
    }

    /** What whoever made it reads there. */
    private String said(BreakGlass made) {
        return test.admin().resource(made).get().getStatus().message;
    }

    private void confirm(BreakGlass made) {
        made.getMetadata().setAnnotations(Map.of("holdpoint.dev/confirmed-by", "ben"));
        cast.breakGlass("ben").resource(made).update();
    }

    @Test
    void a_rule_that_was_off_for_a_moment_is_two_peoples_business() {
        BreakGlass made = exception(asked(Clock.systemUTC()));
        assertThat(look()).as("one person is not enough").isNotEmpty();

        confirm(made);
        assertThat(look()).isEmpty();
        assertThat(admissionHealth().trouble()).isEmpty();
        assertThat(events())
                .anyMatch(event -> event.getReason().equals("ExceptionUsed")
                        && event.getMessage().contains(made.getMetadata().getName() + " of ada and ben"));
        assertThat(said(made)).startsWith("used at ").contains(made.getSpec().uid);
        assertThat(asked(Clock.systemUTC()))
                .as("it is good for what was asked, and for nothing that comes later")
                .isNotEqualTo(made.getSpec().uid);
    }

    @Test
    void going_back_to_audit_takes_two_people_even_with_a_new_image_and_enforcing_takes_none() {
        assertThat(admissionHealth().enforcesHardening()).contains(true);
        try {
            HardeningSwitch.to(Hardening.Audit, test);
            release++;
            List<String> troubles = look();
            assertThat(troubles).singleElement().asString().startsWith("cluster hardening went from Enforce to Audit");
            assertThat(admissionHealth().enforcesHardening()).contains(false);

            confirm(exception(HANDS.matcher(troubles.getFirst())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1)));
            assertThat(look()).isEmpty();
            assertThat(look()).as("Audit is expected from now on").isEmpty();

            HardeningSwitch.to(Hardening.Enforce, test);
            assertThat(look()).isEmpty();
            HardeningSwitch.to(Hardening.Audit, test);
            assertThat(look())
                    .as("an acknowledgement counts once")
                    .singleElement()
                    .asString()
                    .contains("from Enforce to Audit");
            release++;
        } finally {
            HardeningSwitch.to(Hardening.Enforce, test);
        }
        assertThat(look()).isEmpty();
        assertThat(admissionHealth().enforcesHardening()).contains(true);
        assertThat(asked(Clock.systemUTC()))
                .as("the other policies are still watched")
                .isNotEmpty();
    }

    /** Who switches off the rules that make it two people's can make it then; what comes next can be reckoned. */
    @Test
    void an_exception_that_was_there_before_it_was_asked_for_is_none() {
        BreakGlass early = exception(asked(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(1))));
        confirm(early);
        assertThat(look())
                .anyMatch(problem -> problem.contains("deleted or edited")
                        && problem.contains(early.getMetadata().getName() + " does not count"));
        assertThat(said(early)).startsWith("does not count");
    }

    @Test
    void an_exception_is_good_for_an_hour() {
        confirm(exception(asked(Clock.systemUTC())));
        assertThat(look(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(61))))
                .anyMatch(problem -> problem.contains("deleted or edited"));
        assertThat(look()).isEmpty();
    }

    /** A mutating admission policy or its binding: Kubernetes 1.34 serves them as v1beta1, and 1.36 as v1. */
    private GenericKubernetesResource inServedVersion(String yaml) {
        String version =
                test.admin().supports("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy") ? "v1" : "v1beta1";
        return Serialization.unmarshal(
                "apiVersion: admissionregistration.k8s.io/" + version + "\n" + yaml, GenericKubernetesResource.class);
    }

    /** No rule that is an object of the API may judge it, and it would come between a writer and the rules. */
    @Test
    void a_policy_that_may_rewrite_requests_of_ours_is_noticed() {
        assertThat(look()).isEmpty();
        GenericKubernetesResource rewriter = inServedVersion("""
                kind: MutatingAdmissionPolicy
                metadata: {name: smuggler}
                spec:
                  failurePolicy: Ignore
                  reinvocationPolicy: Never
                  matchConstraints:
                    resourceRules: [{apiGroups: [holdpoint.dev], apiVersions: ['*'], operations: [CREATE], resources: [infrastructurechanges]}]
                  mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: 'Object{}'}}]
                """);
        test.admin().resource(rewriter).create();
        try {
            assertThat(look()).anyMatch(problem -> problem.contains("smuggler"));
            release++;
            assertThat(look()).as("a new image does not accept it").anyMatch(problem -> problem.contains("smuggler"));
            rules.remove("holdpoint-d4");
            rules.restore();
            assertThat(look())
                    .as("nor does it hide that a rule was off meanwhile")
                    .anyMatch(problem -> problem.contains("deleted or edited"));
        } finally {
            test.admin().resource(rewriter).delete();
        }
        assertThat(look()).noneMatch(problem -> problem.contains("smuggler"));
    }

    /** It comes between the canary and what is stored, so that a rule could be off and nobody who applies would know. */
    @Test
    void whoever_takes_out_what_the_canary_says_stops_applies() {
        GenericKubernetesResource[] muffler = {inServedVersion("""
                    kind: MutatingAdmissionPolicy
                    metadata: {name: muffler}
                    spec:
                      failurePolicy: Ignore
                      reinvocationPolicy: Never
                      matchConstraints:
                        resourceRules: [{apiGroups: [coordination.k8s.io], apiVersions: [v1], operations: [UPDATE], resources: [leases]}]
                      matchConditions:
                      - {name: trouble, expression: "'holdpoint.dev/trouble' in object.metadata.?annotations.orValue({})"}
                      mutations:
                      - patchType: JSONPatch
                        jsonPatch: {expression: "[JSONPatch{op: 'remove', path: '/metadata/annotations/holdpoint.dev~1trouble'}]"}
                    """), inServedVersion("""
                    kind: MutatingAdmissionPolicyBinding
                    metadata: {name: muffler}
                    spec: {policyName: muffler}
                    """)};
        for (GenericKubernetesResource one : muffler) {
            test.admin().resource(one).create();
        }
        try {
            Wait.until(
                    "the canary sees that somebody rewrites its words",
                    SOON,
                    () -> String.join("\n", look()).contains("somebody rewrites"));
            assertThat(admissionHealth().trouble())
                    .hasValueSatisfying(why -> assertThat(why).contains("somebody rewrites"));
        } finally {
            for (GenericKubernetesResource one : muffler) {
                test.admin().resource(one).delete();
            }
        }
    }

    /** Whoever can switch rules off can write into the Lease while G4 is off as well. */
    @Test
    void what_the_canary_remembers_itself_comes_before_what_somebody_wrote_for_it() {
        PaperPods pods = PaperPods.of(test);
        Canary canary =
                new Canary(pods.client(pods.role("canary")), Clock.systemUTC(), "image-" + release, false, "canary");
        assertThat(words(canary)).isEmpty();
        rules.remove("holdpoint-g4");
        Eventually.passes(() -> Attempt.of(() -> cast.mallory()
                .leases()
                .inNamespace("holdpoint-system")
                .withName("holdpoint-canary")
                .edit(lease -> {
                    lease.getMetadata().getAnnotations().put("holdpoint.dev/release", "another");
                    return lease;
                })));
        rules.restore();
        assertThat(words(canary)).anyMatch(problem -> problem.contains("deleted or edited"));
    }
}

package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.admission.policy.Paper.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityRulesTest {
    private static final String NODES = """
            - rolearn: arn:aws:iam::111122223333:role/nodes
              username: system:node:{{EC2PrivateDNSName}}
              groups: [system:bootstrappers, system:nodes]
            """;

    private static String mapped(String text) {
        return "{metadata: {name: aws-auth}, data: {mapRoles: \"" + escaped(text) + "\"}}";
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
    }

    private static String answer(String who, String before, String after) {
        return Paper.answer("t4", new Write(who, "configmaps", "kube-system", before, after));
    }

    /** What EKS makes of each is a member of the group, for whoever chooses the name of a session. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "- {rolearn: a, username: eve, groups: [holdpoint-breakglass]}",
                "- rolearn: a\n  username: eve\n  groups:\n  - \"holdpoint\\x2dbreakglass\"",
                "- rolearn: a\n  username: eve\n  groups:\n  - !!binary aG9sZHBvaW50LWJyZWFrZ2xhc3M=",
                "- rolearn: a\n  username: eve\n  groups:\n  - holdpoint-{{SessionName}}",
                "- rolearn: a\n  username: &g holdpoint-{{SessionName}}\n  groups: [*g]",
                "- rolearn: a\n  username: eve\r  groups:\r  - holdpoint-{{SessionName}}",
                "[{\"rolearn\":\"a\",\"username\":\"eve\",\"groups\":[\"holdpoint-{{SessionName}}\"]}]",
            })
    void nobody_is_made_one_of_two_people_by_a_text(String text) {
        assertThat(answer("mallory", "", mapped(text))).startsWith("holdpoint/T4");
        assertThat(answer("mallory", mapped(NODES), mapped(NODES + text))).startsWith("holdpoint/T4");
        assertThat(answer("installer", "", mapped(text))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NODES,
                "- \"rolearn\": \"a\"\n  \"username\": \"admin:{{SessionName}}\"\n  \"groups\":\n  - \"system:masters\"",
                "[{\"rolearn\":\"a\",\"username\":\"system:node:{{EC2PrivateDNSName}}\",\"groups\":[\"system:nodes\"]}]",
                "- groups: [system:masters]\n  rolearn: a\n  username: 'admin:{{SessionName}}'",
                "[{\"rolearn\":\"a\",\"username\":\"admin:{{SessionName}}\",\"groups\":[\"system:masters\"]}]",
                "[{\"groups\":[\"system:masters\"],\"rolearn\":\"a\",\"username\":\"admin:{{SessionName}}\"}]",
            })
    void nodes_and_people_of_other_groups_are_everybodys_business(String text) {
        assertThat(answer("mallory", "", mapped(text))).isEmpty();
    }

    /** An entry before another one's groups would take them over. */
    @Test
    void where_the_group_stands_the_installer_alone_writes() {
        String people = mapped("- rolearn: ada\n  username: ada\n  groups: [holdpoint-breakglass]");
        assertThat(answer("mallory", people, mapped(NODES))).startsWith("holdpoint/T4");
        assertThat(answer("mallory", people, people.replace("name: aws-auth", "name: aws-auth, labels: {a: b}")))
                .isEmpty();
    }

    /** One provider of the cluster's people that puts nothing before its names could otherwise make the attestor. */
    @ParameterizedTest
    @CsvSource({"'', true", "CN=, false", "JWT=, false"})
    void an_account_of_ours_is_who_is_in_its_pod(String by, boolean passes) {
        Write word = new Write(
                by + "system:serviceaccount:holdpoint-system:canary",
                "coordination.k8s.io/leases",
                "holdpoint-system",
                "{metadata: {name: holdpoint-canary}}",
                "{metadata: {name: holdpoint-canary, labels: {a: b}}}");
        assertThat(Paper.answer("g4", word).isEmpty()).isEqualTo(passes);
    }

    private static String secret(String who, String before, String after) {
        String rule = after.contains("bootstrap") ? "t3b" : "t2";
        return Paper.answer(rule, new Write(who, "secrets", "kube-system", before, after));
    }

    /** They lie encrypted in etcd, and are written again for the next key. */
    @ParameterizedTest
    @ValueSource(strings = {"kubernetes.io/service-account-token", "bootstrap.kubernetes.io/token"})
    void a_token_that_is_there_may_be_written_again_as_it_is(String type) {
        String there = "{metadata: {name: x, annotations: {kubernetes.io/service-account.name: job-controller}}, type: "
                + type + ", data: {token: eA==}}";
        assertThat(secret("migrator", "", there)).startsWith("holdpoint/T");
        assertThat(secret("migrator", there, there)).isEmpty();
        assertThat(secret("migrator", there, there.replace("eA==", "eQ=="))).startsWith("holdpoint/T");
    }

    /** Before it deletes one, it marks it; and by that word nothing else changes. */
    @Test
    void kubernetes_ends_the_old_tokens_of_its_controllers() {
        String there = "{metadata: {name: x, labels: {a: b}, annotations: {kubernetes.io/service-account.name:"
                + " job-controller}}, type: kubernetes.io/service-account-token, data: {token: eA==}}";
        String ended = there.replace("a: b", "a: b, kubernetes.io/legacy-token-invalid-since: '2026-12-21'");
        String cleaner = "system:serviceaccount:kube-system:legacy-service-account-token-cleaner";
        for (String who : new String[] {cleaner, "system:kube-controller-manager"}) {
            assertThat(secret(who, there, ended)).isEmpty();
            assertThat(secret(who, there.replace("labels: {a: b}, ", ""), ended.replace("a: b, ", "")))
                    .isEmpty();
            for (String more : new String[] {
                ended.replace("a: b", "a: c"),
                ended.replace("a: b, ", ""),
                ended.replace("eA==", "eQ=="),
                ended.replace("job-controller", "namespace-controller"),
            }) {
                assertThat(secret(who, there, more)).as(more).startsWith("holdpoint/T2");
            }
            assertThat(secret(who, "", ended)).startsWith("holdpoint/T2");
        }
        assertThat(secret("mallory", there, ended)).startsWith("holdpoint/T2");
        assertThat(secret("CN=" + cleaner, there, ended)).startsWith("holdpoint/T2");
    }

    /** With one that names the API server, and an address that leads there, somebody is sent everybody's tokens. */
    @ParameterizedTest
    @CsvSource({
        "mallory, kubernetes.io/kubelet-serving, false",
        "joiner, kubernetes.io/kubelet-serving, false",
        "system:node:a, kubernetes.io/kubelet-serving, true",
        "mallory, kubernetes.io/kube-apiserver-client-kubelet, false",
        "joiner, kubernetes.io/kube-apiserver-client-kubelet, true",
        "mallory, example.com/any, true",
        "mallory, kubernetes.io/kube-apiserver-client, false",
        "authenticator, kubernetes.io/kube-apiserver-client, true",
        "authenticator, kubernetes.io/kube-apiserver-client-kubelet, false",
        "system:ovn-node:a, kubernetes.io/kube-apiserver-client, true",
        "system:multus:a, kubernetes.io/kube-apiserver-client, true",
        "system:ovn-node:a, kubernetes.io/kube-apiserver-client-kubelet, false",
        "system:multus:a, kubernetes.io/kubelet-serving, false",
    })
    void certificates_that_others_believe_are_asked_for_by_nodes(String who, String signer, boolean passes) {
        String asked = "{metadata: {name: x}, spec: {signerName: " + signer + "}}";
        assertThat(Paper.answer("t3", new Write(who, "certificates.k8s.io/certificatesigningrequests", "", "", asked))
                        .isEmpty())
                .isEqualTo(passes);
    }
}

package dev.holdpoint.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RewritersTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[{apiGroups: [holdpoint.dev], resources: [deletionguards]}] | {} | true",
                "[{apiGroups: ['*'], resources: ['*']}] | {matchExpressions: [{key: app.kubernetes.io/part-of, operator: NotIn, values: [holdpoint]}]} | true",
                "[{apiGroups: [''], resources: [pods]}] | {} | true",
                "[{apiGroups: [''], resources: [pods/status]}] | {} | true",
                "[{resources: [pods]}] | {} | true",
                "[{apiGroups: [''], resources: [services]}] | {} | false",
                "[{apiGroups: [''], resources: [configmaps]}] | {} | true",
                "[{apiGroups: [''], resources: [configmaps]}] | {matchLabels: {kubernetes.io/metadata.name: holdpoint-release}} | true",
                "[{apiGroups: [rbac.authorization.k8s.io], resources: [roles]}] | {matchLabels: {team: x}} | false",
                "[{apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles]}] | {matchLabels: {team: x}} | true",
                "[{apiGroups: [''], resources: [services]}, {apiGroups: [batch], resources: [jobs]}] | {} | true",
                "[{apiGroups: [''], resources: [pods]}] | {matchExpressions: [{key: app.kubernetes.io/part-of, operator: NotIn, values: [holdpoint]}]} | false",
                "[{apiGroups: [''], resources: [pods]}] | {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}]} | true",
                "[{apiGroups: [''], resources: [pods]}] | {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [shop]}]} | false",
                "[{apiGroups: [''], resources: [secrets]}] | {matchLabels: {kubernetes.io/metadata.name: holdpoint-state}} | true",
                "[{apiGroups: [''], resources: [secrets]}] | {matchLabels: {kubernetes.io/metadata.name: shop}} | false",
                "[{apiGroups: [''], resources: [pods]}] | {matchLabels: {team: x}} | false",
                "[{apiGroups: [''], resources: [pods]}] | {matchLabels: {app.kubernetes.io/part-of: holdpoint}} | true",
                "[{apiGroups: [''], resources: [pods]}] | {matchExpressions: [{key: mesh, operator: Exists}]} | false",
                "[{apiGroups: [''], resources: [pods]}] | {matchExpressions: [{key: mesh, operator: DoesNotExist}]} | true",
                "[{apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions]}] | {matchLabels: {team: x}} | true",
                "[] | {} | true",
            })
    void what_may_rewrite_requests_of_ours_is_told_apart(String rules, String where, boolean touches)
            throws IOException {
        String policy = "spec: {matchConstraints: {resourceRules: " + rules + ", namespaceSelector: " + where + "}}";
        assertThat(Rewriters.mayTouchOurs(new YAMLMapper().readTree(policy))).isEqualTo(touches);
    }
}

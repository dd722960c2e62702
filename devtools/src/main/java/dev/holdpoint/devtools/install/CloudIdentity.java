package dev.holdpoint.devtools.install;

/** What EKS' pod identity webhook adds to the pods of an account that has a role, for clusters without one. It skips provider-cache. */
final class CloudIdentity {
    private static final String FOLDER = "/var/run/secrets/eks.amazonaws.com/serviceaccount";

    private CloudIdentity() {}

    /** @param deployments as {@code manifests/base/deployments.yaml} has them */
    static String addTo(String deployments) {
        return deployments
                .replaceAll("(?m)^        args: \\[(?!provider-cache).*\n        env:\n", """
                        $0        - {name: AWS_REGION, value: eu-central-1}
                                - {name: AWS_ROLE_ARN, value: "arn:aws:iam::123456789012:role/holdpoint"}
                                - {name: AWS_WEB_IDENTITY_TOKEN_FILE, value: %s/token}
                        """.formatted(FOLDER))
                .replaceAll("(?m)^        volumeMounts:\n(?!.*provider-cache)", """
                        $0        - {name: aws-iam-token, mountPath: %s, readOnly: true}
                        """.formatted(FOLDER))
                .replaceAll("(?m)^      volumes:\n", """
                        $0      - {name: aws-iam-token, projected: {sources: [{serviceAccountToken: {audience: sts.amazonaws.com, path: token}}]}}
                        """);
    }
}

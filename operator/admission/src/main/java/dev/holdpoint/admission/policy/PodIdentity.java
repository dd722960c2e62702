package dev.holdpoint.admission.policy;

/**
 * CEL expressions for what Kubernetes and a cloud's pod identity add to a pod automatically: tokens, their paths, and
 * the addresses they are sent to.
 */
final class PodIdentity {
    /** Token services of clouds, as {@code CloudEnvironment} has them. The API server takes none of these. */
    private static final String CLOUDS = "^(sts[.]amazonaws[.]com([.]cn)?|pods[.]eks[.]amazonaws[.]com"
            + "|api://AzureADTokenExchange|(https:)?//iam[.]googleapis[.]com/[A-Za-z0-9._/-]+)$";

    /**
     * Variables, each with what its webhook writes. Whoever could choose the address would be sent the token, and whoever could
     * choose the file another one.
     */
    private static final String VARIABLES = """
            {'AWS_ROLE_ARN': '^arn:aws[a-z-]*:iam::[0-9]+:role/[A-Za-z0-9+=,.@_/-]+$',
             'AWS_WEB_IDENTITY_TOKEN_FILE': '^/var/run/secrets/eks[.]amazonaws[.]com/serviceaccount/token$',
             'AWS_REGION': '^[a-z0-9-]+$', 'AWS_DEFAULT_REGION': '^[a-z0-9-]+$',
             'AWS_STS_REGIONAL_ENDPOINTS': '^(regional|legacy)$',
             'AWS_CONTAINER_CREDENTIALS_FULL_URI': '^http://(169[.]254[.]170[.]23|[[]fd00:ec2::23[]])/v1/credentials$',
             'AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE':
               '^/var/run/secrets/pods[.]eks[.]amazonaws[.]com/serviceaccount/eks-pod-identity-token$',
             'AZURE_CLIENT_ID': '^[0-9A-Fa-f-]*$', 'AZURE_TENANT_ID': '^[0-9A-Fa-f-]*$',
             'AZURE_FEDERATED_TOKEN_FILE': '^/var/run/secrets/azure/tokens/azure-identity-token$',
             'AZURE_AUTHORITY_HOST':
               '^https://login[.](microsoftonline[.](com|us)|partner[.]microsoftonline[.]cn|chinacloudapi[.]cn)/?$'}""";

    private PodIdentity() {}

    /** True when the variable {@code e} is one of them. */
    static final String VARIABLE = "(e.name in " + VARIABLES + " && !has(e.valueFrom) && e.?value.orValue('').matches("
            + VARIABLES + "[e.name]))";

    /** True when {@code s} of a projected volume is a token for a cloud. */
    static final String CLOUD_TOKEN = "s.?serviceAccountToken.?audience.orValue('').matches('" + CLOUDS + "')";

    /** True when {@code s} of a projected volume is what every pod gets to ask the API server: OpenShift adds an authority. */
    static final String API_TOKEN = """
            (has(s.serviceAccountToken) ? s.serviceAccountToken.?audience.orValue('') == ''
              : has(s.configMap) ? size(s.configMap.?items.orValue([])) > 0 && s.configMap.items.all(i,
                [s.configMap.?name.orValue(''), i.path]
                in [['kube-root-ca.crt', 'ca.crt'], ['openshift-service-ca.crt', 'service-ca.crt']])
              : has(s.downwardAPI) && s.downwardAPI.?items.orValue([]).all(i,
                i.?fieldRef.?fieldPath.orValue('') == 'metadata.namespace'))""";

    /** True when the mount {@code m} of such a token is where they are. */
    static final String TOKEN_PLACE = "(m.mountPath.startsWith('/var/run/secrets/') && !m.mountPath.contains('..'))";
}

package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.stream.Stream;

/**
 * The required shape of an operator, attestor, canary or retention pod: the installed program, and no file, variable or
 * probe that could run another in its place. The names are those of {@code manifests/base/deployments.yaml}.
 */
final class SystemShape {
    /** What Kubernetes mounts by itself, so that a pod can ask the API server. */
    private static final String TOKEN = "kube-api-access-";

    private static final String REMEDY =
            ". Exclude holdpoint-system from any webhook that changes pods, and install the"
                    + " Deployments and the admission policies with the same values.";

    private SystemShape() {}

    /** @param judged whether this request brings a pod, which is then {@code variables.now} */
    static Stream<Named> variables(String judged) {
        return Stream.of(
                new Named("spec", judged + " ? variables.now.spec : dyn({'containers': []})"),
                new Named("containers", "variables.spec.containers"),
                new Named(
                        "program",
                        "variables.spec.?serviceAccountName.orValue('') == 'controller' ? 'operator'"
                                + " : variables.spec.?serviceAccountName.orValue('')"));
    }

    static Stream<Validation> validations(PolicyValues values) {
        return Stream.of(
                        new Validation(
                                "!has(variables.spec.initContainers) && variables.containers.all(c, c.image in "
                                        + Cel.strings(values.images()) + """
                                         && c.?args.orValue([]) == [c.name == 'provider-cache' ? 'provider-cache' : string(variables.program)]
                                  && !has(c.command) && !has(c.workingDir) && !has(c.lifecycle)
                                  && !c.?livenessProbe.?exec.hasValue() && !c.?readinessProbe.?exec.hasValue()
                                  && !c.?startupProbe.?exec.hasValue())""",
                                "must run the installed image, by digest, with their service account's program"
                                        + " and no init containers, hooks or exec probes"),
                        new Validation(
                                "variables.containers.all(c, !has(c.envFrom) && c.?env.orValue([]).all(e, "
                                        + environment(values) + "))",
                                "cannot have extra environment variables, or values other than the installed"
                                        + " ones"),
                        new Validation(
                                """
                                variables.spec.?volumes.orValue([]).all(v, v.name in ['tmp', 'provider-cache', 'no-token'] ? has(v.emptyDir)
                                  : v.name in ['git', 'signing']
                                    ? v.?secret.?secretName.orValue('') in ['operator-' + v.name, 'attestor-' + v.name]
                                  : has(v.projected) && v.projected.?sources.orValue([]) != null && v.projected.sources.all(s, v.name.startsWith('%s')
                                    ? %s : %s))""".formatted(TOKEN, PodIdentity.API_TOKEN, PodIdentity.CLOUD_TOKEN),
                                "can have only Holdpoint's emptyDir volumes, their own Secrets, and tokens for"
                                        + " the API server and the cloud"),
                        new Validation(
                                """
                                variables.containers.all(c, c.name == 'provider-cache' || c.?volumeMounts.orValue([]).all(m, !has(m.subPath)
                                  && !has(m.subPathExpr) && (m.name in ['tmp', 'git', 'signing']
                                    ? m.mountPath == {'tmp': '/tmp', 'git': '/etc/holdpoint/git',
                                      'signing': '/etc/holdpoint/signing'}[m.name]
                                    : m.name.startsWith('%s') ? m.mountPath == '/var/run/secrets/kubernetes.io/serviceaccount'
                                    : %s)))""".formatted(TOKEN, PodIdentity.TOKEN_PLACE),
                                "must mount their volumes at the standard paths, without subPath"),
                        // A mount at the token's path keeps Kubernetes from adding the token.
                        new Validation("""
                        variables.containers.all(c, c.name != 'provider-cache' || c.?volumeMounts.orValue([]).all(m,
                          !has(m.subPath) && !has(m.subPathExpr) && [m.name, m.mountPath] in [['provider-cache', '/tmp'],
                            ['no-token', '/var/run/secrets/kubernetes.io/serviceaccount']]))""", "cannot mount a key or a token in the container provider-cache"),
                        new Validation("""
                                !has(variables.spec.nodeName) && !has(variables.spec.hostAliases) && !has(variables.spec.dnsConfig)
                                  && !variables.spec.?shareProcessNamespace.orValue(false)""", "cannot set nodeName, hostAliases, dnsConfig or shareProcessNamespace"))
                .map(part -> new Validation(
                        part.cel(), "holdpoint/R4: Pods in holdpoint-system " + part.message() + REMEDY));
    }

    /**
     * Nothing that makes a JVM load somebody else's program. The canary tells people which image runs by what it is told, so
     * that has to be true.
     */
    private static String environment(PolicyValues values) {
        return "e.name in ['POD_IP', 'POD_NAME'] || " + PodIdentity.VARIABLE + " || "
                + values.pods().outboundVariable() + " || (!has(e.valueFrom) && ("
                + "e.name in ['HOLDPOINT_IMAGE_PULL_POLICY', 'HOLDPOINT_STANDBY_STACKS', 'HOLDPOINT_CUSTODY_MEGABYTES',"
                + " 'HOLDPOINT_CONCURRENT_PLANS', 'HOLDPOINT_FINISHED_CHANGE_DAYS',"
                + " 'HOLDPOINT_POLL_SECONDS', 'HOLDPOINT_POLL_IDLE_SECONDS', 'HOLDPOINT_POLL_WEBHOOK_SECONDS',"
                + " 'HOLDPOINT_LOG_LEVEL', 'HOLDPOINT_LOG_FORMAT', 'HOLDPOINT_RUN_PODS', 'MALLOC_ARENA_MAX']"
                + " || (e.name == 'HOLDPOINT_IMAGE' && e.?value.orValue('') == c.image)"
                + installed("HOLDPOINT_KEYS", values.keys())
                + installed("HOLDPOINT_STATES_KEY", values.statesKey())
                + installed("HOLDPOINT_ROSTER_PIN", values.rosterPin())
                + " || (e.name == 'JDK_JAVA_OPTIONS'"
                + " && e.?value.orValue('-').matches('^(-XX:TieredStopAtLevel=1|-Xm[nxs][0-9]+[mg]| )*$'))))";
    }

    private static String installed(String name, String value) {
        return " || (e.name == '" + name + "' && e.?value.orValue('') == '" + value + "')";
    }
}

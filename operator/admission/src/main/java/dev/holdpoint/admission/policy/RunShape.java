package dev.holdpoint.admission.policy;

import dev.holdpoint.admission.policy.AdmissionPolicy.Named;
import dev.holdpoint.admission.policy.AdmissionPolicy.Validation;
import java.util.stream.Stream;

/**
 * The required shape of a run's pod, as one set of expressions for both the Job's template and the pod. Pod Security
 * enforces the rest ({@code restricted}: no root, no privileges). The names are those of {@code RunPaths} and
 * {@code RunLabels}; the attack suite checks them against the Jobs that the controller really creates.
 */
final class RunShape {
    /** Containers with the installed image. */
    private static final String OURS = "['companion', 'render', 'engine-run']";

    /** What may come from the pod itself into the companion's environment. */
    private static final String FIELDS = """
            {'HOLDPOINT_DESK': "metadata.annotations['holdpoint.dev/desk']",
             'HOLDPOINT_DESK_PIN': "metadata.annotations['holdpoint.dev/desk-pin']",
             'HOLDPOINT_POD_UID': 'metadata.uid',
             'HOLDPOINT_POD_NAME': 'metadata.name',
             'HOLDPOINT_POD_NAMESPACE': 'metadata.namespace',
             'HOLDPOINT_CHANGE': "metadata.annotations['holdpoint.dev/change']",
             'HOLDPOINT_CHANGE_UID': "metadata.labels['holdpoint.dev/change-uid']",
             'HOLDPOINT_ROUND': "metadata.labels['holdpoint.dev/round']",
             'HOLDPOINT_STACK': "metadata.labels['holdpoint.dev/stack']",
             'HOLDPOINT_TOOLS': "metadata.annotations['holdpoint.dev/tools']",
             'HOLDPOINT_ORDER': "metadata.annotations['holdpoint.dev/order']",
             'HOLDPOINT_PLAN_DIGEST': "metadata.annotations['holdpoint.dev/plan-digest']"}""";

    /** Where each volume is mounted in our own containers. */
    private static final String PLACES = """
            {'work': '/work', 'companion': '/companion', 'git-objects': '/git-objects',
             'handover-token': '/var/run/holdpoint', 'cloud-token': '/var/run/holdpoint-cloud',
             'api-token': '/var/run/secrets/kubernetes.io/serviceaccount',
             'engine': '/engine', 'providers': '/providers', 'own-engine-run': '/engine-own', 'own-render': '/engine-own',
             'provider-downloads': '/provider-downloads', 'tools': '/tools',
             'tmp-companion': '/tmp', 'tmp-engine-run': '/tmp', 'tmp-render': '/tmp'}""";

    /** How the controller writes them: a desk is an address and no name, which somebody else could answer for. */
    private static final String FORMS = """
            {'holdpoint.dev/desk': '^https://([0-9.]+|[[][0-9a-f:.]+[]]):[0-9]{1,5}$',
             'holdpoint.dev/desk-pin': '^[0-9a-f]{64}$',
             'holdpoint.dev/plan-digest': '^[0-9a-f]{64}$',
             'holdpoint.dev/tools': '^sha256:[0-9a-f]{64}$',
             'holdpoint.dev/order': '^[1-9][0-9]{0,17}$',
             'holdpoint.dev/change': '^[a-z0-9.-]+/[a-z0-9.-]+$'}""";

    private RunShape() {}

    /**
     * @param judged whether this request brings a pod
     * @param pod the pod or its template
     */
    static Stream<Named> variables(String judged, String pod, PolicyValues values) {
        return Stream.concat(
                Stream.of(
                        new Named("kind", "request.namespace.replace('holdpoint-runs-', '')"),
                        new Named("pod", judged + " ? dyn(" + pod + ") : dyn({'spec': {'containers': []}})"),
                        new Named(
                                "containers",
                                "variables.pod.spec.?initContainers.orValue([]) + variables.pod.spec.containers"),
                        new Named("volumes", "variables.pod.spec.?volumes.orValue([])"),
                        new Named("notes", "variables.pod.?metadata.?annotations.orValue({})")),
                RunPlacement.variables(values.pods()));
    }

    /** @param id of the rule that asks */
    static Stream<Validation> validations(String id, PolicyValues values) {
        return Stream.concat(shape(id, values), Stream.of(RunPlacement.validation(id)));
    }

    private static Stream<Validation> shape(String id, PolicyValues values) {
        return Stream.of(
                        new Validation(
                                "variables.notes.all(k, variables.notes[k].matches(" + FORMS + "[?k].orValue('.*')))",
                                "A run's holdpoint.dev/ annotations must be well formed, with an IP address as"
                                        + " the endpoint"),
                        new Validation(
                                "variables.containers.all(c, !(c.name in " + OURS + ") || (c.image in "
                                        + Cel.strings(values.images()) + """
                                  && !has(c.command) && c.?args.orValue([])
                                  == ['run', string(variables.kind), '--as', string(c.name == 'engine-run' ? 'wrapper' : c.name)]))""",
                                "The containers companion, render and engine-run must use the installed image,"
                                        + " by digest, with its standard arguments"),
                        new Validation(
                                "variables.containers.all(c, c.name in " + OURS + """
                                 || (c.name == 'tools' && !has(c.args)
                                  && c.image.endsWith('@' + variables.notes[?'holdpoint.dev/tools'].orValue('-'))
                                  && c.?command.orValue([]) == ['/bin/cp', '-R', '/tools/.', '/tools-volume/'])
                                 || ((c.name == 'engine' || c.name.startsWith('provider-'))
                                  && c.image.matches('@sha256:[0-9a-f]{64}$') && !has(c.args)
                                  && c.?command.orValue([]) in [
                                    ['/bin/cp', '/engine/tofu', '/etc/hostname', '/engine-volume/'],
                                    ['/bin/cp', '/engine/terraform', '/etc/hostname', '/engine-volume/'],
                                    ['/bin/cp', '-R', '/providers/.', '/providers-volume/']]))""",
                                "A run cannot have extra containers, other than engine, tools and provider-*,"
                                        + " which only copy files from an image pinned by digest"),
                        new Validation(
                                """
                                variables.containers.all(c, !has(c.envFrom) && !has(c.lifecycle) && !has(c.workingDir)
                                  && !has(c.livenessProbe) && !has(c.readinessProbe) && !has(c.startupProbe))""", "A run's containers cannot have probes, lifecycle hooks, envFrom or workingDir"),
                        new Validation(
                                "variables.containers.all(c, c.?env.orValue([]).all(e, (c.name in " + OURS
                                        + " && (" + PodIdentity.VARIABLE + " || "
                                        + values.pods().outboundVariable()
                                        + ")) || (c.name == 'companion' && (e.name =="
                                        + " 'HOLDPOINT_ROSTER_PIN' ? e.?value.orValue('') == '" + values.rosterPin()
                                        + "' : e.name == 'HOLDPOINT_STATES_KEY' ? !has(e.valueFrom) && e.?value.orValue('') == '"
                                        + values.statesKey()
                                        + "' : e.?valueFrom.?fieldRef.?fieldPath.orValue('') == " + FIELDS
                                        + "[?e.name].orValue('-')))))",
                                "A run's containers cannot have extra environment variables, or values other"
                                        + " than the installed ones"),
                        new Validation(
                                "variables.volumes.all(v, has(v.projected) ? v.projected.?sources.orValue([]) != null && v.projected.sources.all(s, v.name == 'api-token'"
                                        + " ? variables.kind == 'apply' && " + PodIdentity.API_TOKEN
                                        + " : v.name == 'handover-token'"
                                        + " ? s.?serviceAccountToken.?audience.orValue('') == 'holdpoint-handover'"
                                        + " : " + PodIdentity.CLOUD_TOKEN + ")"
                                        + " : has(v.emptyDir) && v.name in " + PLACES + ")",
                                "A run can have only Holdpoint's emptyDir volumes and projected tokens, and"
                                        + " cannot mount a Secret"),
                        new Validation(
                                "variables.containers.all(c, !(c.name in " + OURS
                                        + ") || c.?volumeMounts.orValue([]).all(m, !has(m.subPath) && !has(m.subPathExpr) && ("
                                        + PLACES
                                        + "[?m.name].orValue('') == m.mountPath || (!(m.name in " + PLACES
                                        + ") && " + PodIdentity.TOKEN_PLACE + "))))",
                                "A run's volumes must be mounted at their standard paths, without subPath"),
                        new Validation(
                                """
                                variables.containers.all(c, c.name == 'companion' || c.?volumeMounts.orValue([]).all(m,
                                  !(m.name in ['handover-token', 'api-token', 'git-objects', 'companion'])
                                    && (!(m.name.startsWith('own-') || m.name.startsWith('tmp-'))
                                      || m.name.endsWith('-' + c.name))))""",
                                "Only a run's sidecar may mount the Kubernetes tokens and the Git objects, and"
                                        + " no container may mount another's private volume"),
                        new Validation(
                                """
                                variables.containers.all(c, c.name in ['companion', 'render', 'engine-run']
                                  || c.?volumeMounts.orValue([]).all(m,
                                    [m.name, m.mountPath] in (c.name == 'tools' ? [['tools', '/tools-volume']]
                                       : [['engine', '/engine-volume'], ['providers', '/providers-volume']])))""",
                                "A container that copies an engine, tools or providers may mount only the"
                                        + " volume that it fills"),
                        new Validation(
                                """
                                size(variables.containers) == 0 || (
                                  variables.pod.spec.?automountServiceAccountToken.orValue(true) == false
                                  && variables.pod.spec.?restartPolicy.orValue('') == 'Never'
                                  && !variables.pod.spec.?shareProcessNamespace.orValue(false)
                                  && !variables.pod.spec.?hostNetwork.orValue(false)
                                  && !variables.pod.spec.?hostPID.orValue(false)
                                  && !variables.pod.spec.?hostIPC.orValue(false)
                                  && variables.containers.all(c, c.?ports.orValue([]).all(p, !has(p.hostPort)))
                                  && !has(variables.pod.spec.nodeName) && !has(variables.pod.spec.hostAliases)
                                  && !has(variables.pod.spec.dnsConfig)
                                  && (variables.kind != 'apply' || (!has(variables.pod.spec.activeDeadlineSeconds)
                                    && variables.pod.spec.?terminationGracePeriodSeconds.orValue(0) >= 120)))""",
                                "A run's pod cannot automount a token, restart, share processes, use host"
                                        + " namespaces or ports, or set nodeName, hostAliases or dnsConfig, and an apply"
                                        + " needs a grace period of at least 120 seconds and no deadline"),
                        // Of an apply rule R3 asks it.
                        new Validation(
                                """
                                size(variables.containers) == 0 || variables.kind == 'apply'
                                  || variables.pod.spec.?serviceAccountName.orValue('') == (variables.kind == 'render' ? 'render'
                                    : variables.pod.?metadata.?labels[?'holdpoint.dev/stack'].orValue('-'))""",
                                "A render run must use the service account render, and a plan run that of its"
                                        + " stack"))
                .map(part -> new Validation(
                        part.cel(),
                        "holdpoint/" + id + ": " + part.message()
                                + ". Exclude Holdpoint's namespaces from any webhook that changes pods or Jobs,"
                                + " and install the Deployments and the admission policies with the same values."));
    }
}

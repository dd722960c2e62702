package dev.holdpoint.cli.install;

import static dev.holdpoint.cli.ClusterObjects.variable;

import dev.holdpoint.admission.policy.ControlPlaneUsers;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.cli.EksSession;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.doctor.ControlPlaneNames;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.run.Installation;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.VersionInfo;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks a cluster before {@code install} changes anything in it. */
record ClusterCheck(KubernetesClient client, ChartValues values, Consumer<String> warn) {
    private static final int OLDEST_MINOR = 30;

    /** A sample of what the chart creates, as API group and resource. */
    private static final List<List<String>> CREATED = List.of(
            List.of("", "namespaces"),
            List.of("apiextensions.k8s.io", "customresourcedefinitions"),
            List.of("admissionregistration.k8s.io", "validatingadmissionpolicies"),
            List.of("rbac.authorization.k8s.io", "clusterroles"));

    /** Returns the cluster's version and the caller's name, as a line for the user. */
    String require() {
        VersionInfo version = KubeFailure.of("ask the API server for its version", client::getKubernetesVersion);
        // Managed clusters report a minor version such as "30+".
        if (version.getMajor().equals("1")
                && Integer.parseInt(version.getMinor().replaceAll("\\D", "")) < OLDEST_MINOR) {
            throw UserError.stalled(
                    "the cluster runs Kubernetes " + version.getGitVersion() + ", and Holdpoint needs 1." + OLDEST_MINOR
                            + " or newer for its admission policies; upgrade the cluster");
        }
        String user = new StateClient(client).user();
        if (!values.list("installers").contains(user)) {
            throw UserError.badInput(
                    "you are " + user + ", and " + values.file() + " names the installers " + values.list("installers")
                            + ". Only they can change Holdpoint; " + howToBeInstaller(user, values.list("installers")));
        }
        permissions(user);
        controlPlane();
        new NodeCheck(client, values).selectors().forEach(warn);
        ClusterObjects.deployment(client, "operator").ifPresent(this::sameInstallation);
        return "Kubernetes " + version.getGitVersion() + " at " + client.getMasterUrl() + ", as " + user;
    }

    static String howToBeInstaller(String user, List<String> installers) {
        Optional<String> role = EksSession.of(user).map(EksSession::role);
        return installers.stream()
                .flatMap(installer -> EksSession.of(installer).stream())
                .filter(pinned -> role.equals(Optional.of(pinned.role())))
                .findFirst()
                .map(pinned -> "your AWS role is the same, so set `role_session_name = " + pinned.session()
                        + "` in your AWS profile.")
                .orElse("use their credentials, or add your name.");
    }

    private void permissions(String user) {
        Stream<List<String>> budget = Stream.of(List.of("policy", "poddisruptionbudgets"))
                .filter(kind -> values.tree().path("disruptionBudget").asBoolean(true));
        List<String> missing = Stream.concat(CREATED.stream(), budget)
                .filter(kind -> !mayCreate(kind.getFirst(), kind.getLast()))
                .map(List::getLast)
                .toList();
        if (!missing.isEmpty()) {
            throw UserError.stalled(
                    user + " may not create " + String.join(", ", missing)
                            + "; install as a cluster administrator, or have one apply this release's manifests/installer (docs/install/install.md)");
        }
    }

    private boolean mayCreate(String group, String resource) {
        var what = new ResourceAttributesBuilder()
                .withVerb("create")
                .withGroup(group)
                .withResource(resource);
        return KubeFailure.of("check your permissions", () -> ClusterObjects.may(client, what.build()));
    }

    /** A name that is bound to a control plane's role need not be in use, so only a risk to other workloads stops the installation. */
    private void controlPlane() {
        ControlPlaneUsers found = ControlPlaneNames.find(client);
        Optional<String> managers = unnamed("controllerManagers", found.controllerManagers());
        if (managers.isPresent()
                && values.hardening() == Hardening.Enforce
                && ClusterObjects.deployment(client, "operator").isEmpty()) {
            throw UserError.badInput(managers.get()
                    + " With `hardening: Enforce`, the cluster's own controllers would be denied their tokens."
                    + " Add the name, or start with `hardening: Audit`.");
        }
        managers.ifPresent(warn);
        unnamed("schedulers", found.schedulers()).ifPresent(warn);
    }

    private Optional<String> unnamed(String value, List<String> found) {
        List<String> missing = found.stream()
                .filter(name -> !values.list(value).contains(name))
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the control plane may run as " + String.join(", ", missing) + ", which " + values.file()
                        + " does not list in `" + value + "`.");
    }

    private void sameInstallation(Deployment operator) {
        String pin = variable(operator, Installation.ROSTER_PIN);
        if (!pin.equals(values.rosterPin().hex())) {
            throw UserError.badInput("this cluster already runs a Holdpoint with another first roster (" + pin
                    + "). Install from that" + " installation's folder, or select another cluster with --context.");
        }
        if (!operator.getMetadata().getAnnotations().containsKey("meta.helm.sh/release-name")) {
            throw UserError.badInput(
                    "Helm did not install this cluster's Holdpoint. Keep using the tool that did; --dry-run prints the manifests.");
        }
        if (values.statesKey().isEmpty()
                && !variable(operator, Installation.STATES_KEY).isEmpty()) {
            throw UserError.badInput("this cluster encrypts states, and " + values.file()
                    + " has no statesKey; add `statesKey: " + variable(operator, Installation.STATES_KEY) + "`");
        }
        String image = variable(operator, Installation.IMAGE);
        boolean running = operator.getStatus() != null
                && Objects.requireNonNullElse(operator.getStatus().getReadyReplicas(), 0) > 0;
        if (running
                && !image.equals(values.image())
                && !values.list("formerImages").contains(image)) {
            throw UserError.badInput(
                    "this is an upgrade, and the runs of the current image would be denied. Add this line to "
                            + values.file() + ":\n  formerImages: [\"" + image + "\"]");
        }
    }

    /** Why the canary would stop applies after this installation until people acknowledge it; empty if it would not. */
    Optional<String> policyChange(Helm helm) {
        if (ClusterObjects.deployment(client, "operator").isEmpty()) {
            return Optional.empty();
        }
        KubeAdmissionHealth canary = new KubeAdmissionHealth(client, Clock.systemUTC());
        Optional<Hardening> mode =
                canary.enforcesHardening().map(enforced -> enforced ? Hardening.Enforce : Hardening.Audit);
        if (mode.equals(Optional.of(Hardening.Enforce)) && values.hardening() == Hardening.Audit) {
            return Optional.of("cluster hardening would go from Enforce to Audit");
        }
        return canary.installed()
                .filter(installed -> installed.image().equals(values.image())
                        && canary.trouble().isEmpty())
                .filter(installed -> !installed
                        .rules()
                        .equals(RuleText.digest(helm.render(mode.orElse(values.hardening()))
                                        .objects())
                                .hex()))
                .map(installed -> "the admission policies would change without a new image");
    }
}

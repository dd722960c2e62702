package dev.holdpoint.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.canary.InstalledRules;
import dev.holdpoint.admission.canary.ProbeRound;
import dev.holdpoint.admission.policy.NamespaceLabels;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.cli.ClusterObjects;
import dev.holdpoint.kubernetes.KubeAdmissionHealth;
import dev.holdpoint.kubernetes.KubeFailure;
import dev.holdpoint.kubernetes.Namespaces;
import dev.holdpoint.retention.RetentionLease;
import dev.holdpoint.settings.ApplyPreconditions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The cluster checks of {@code doctor}. They run with the caller's credentials; a cluster-admin can see everything. */
public record DoctorChecks(KubernetesClient client, Clock clock) {
    /**
     * The result of one check.
     *
     * @param beforeProduction whether changes work although the check is not well, with less protection
     * @param common present if other stacks can have the same finding
     */
    public record Finding(
            boolean well, boolean beforeProduction, String what, Optional<String> remedy, Optional<Common> common) {
        /** @param what the finding in words that fit several stacks */
        public record Common(String stack, String what) {}

        private Finding(boolean well, boolean beforeProduction, String what, Optional<String> remedy) {
            this(well, beforeProduction, what, remedy, Optional.empty());
        }

        /** The same, which is printed once for all stacks that have it, in these words. */
        Finding of(String stack, String forSeveral) {
            return new Finding(well, beforeProduction, what, remedy, Optional.of(new Common(stack, forSeveral)));
        }

        /** Nothing is to be done. */
        public static Finding well(String what) {
            return new Finding(true, false, what, Optional.empty());
        }

        /** Worth changing, but doctor does not fail for it. */
        public static Finding warning(String what, String remedy) {
            return new Finding(true, false, what, Optional.of(remedy));
        }

        /** A protection to set up before production. */
        public static Finding todo(String what, String remedy) {
            return new Finding(false, true, what, Optional.of(remedy));
        }

        /** Somebody must act. */
        public static Finding ill(String what, String remedy) {
            return new Finding(false, false, what, Optional.of(remedy));
        }

        /** The same, with its subject in front. */
        public Finding about(String subject) {
            return new Finding(well, beforeProduction, subject + ": " + what, remedy);
        }
    }

    /**
     * In the order in which they matter.
     *
     * @throws dev.holdpoint.ports.Unavailable if the API server does not answer
     * @throws dev.holdpoint.ports.Stalled if the caller lacks a permission
     */
    public List<Finding> findings() {
        List<Finding> all = new ArrayList<>();
        List<JsonNode> policies = rules(all);
        namespaces(all);
        all.addAll(WebhookFindings.of(
                client, RuleText.chosen(policies, Profile.API).getOrDefault("mutator", "")));
        canary(all);
        release(all);
        all.add(readiness(client, "operator"));
        all.add(readiness(client, "attestor"));
        stateStore(all);
        KubeFailure.of("read the settings", () -> all.addAll(SettingsFindings.of(client)));
        all.addAll(CopyFindings.of(client));
        all.addAll(VpcCniFindings.of(client));
        forges(all);
        all.addAll(ReaderFindings.of(client));
        return all;
    }

    /** Whether a policy pins the release, which marks an installation as being in production. */
    public boolean pinsRelease() {
        return !pinningPolicies().isEmpty();
    }

    /** Checks the admission policies, and returns those that it could read. */
    private List<JsonNode> rules(List<Finding> all) {
        ProbeRound round = ProbeRound.run(client);
        round.troubles()
                .forEach(
                        trouble -> all.add(
                                Finding.ill(
                                        trouble.what(),
                                        "install the rules again: run `holdpoint install` with your folder, or `helm upgrade` with your values")));
        round.untried()
                .forEach(what ->
                        all.add(Finding.ill("you may not try " + what, "ask somebody with cluster-admin to run this")));
        if (!round.untried().isEmpty()) {
            // Nobody knows then where the rules are, as objects or as files.
            return List.of();
        }
        InstalledRules installed = new InstalledRules(client);
        Profile profile = round.isStatic() && installed.pretenders().isEmpty() ? Profile.STATIC : Profile.API;
        List<HasMetadata> rules = installed.read(profile);
        List<RuleTrouble> texts = installed.troubles(rules, profile);
        texts.forEach(trouble -> all.add(Finding.ill(
                trouble.what(), "install the rules again, with command and values of the release that runs")));
        if (round.troubles().isEmpty() && texts.isEmpty()) {
            all.add(Finding.well("the API server denies what it must, and its rules and kinds are this release's"));
        }
        if (profile == Profile.API && texts.isEmpty()) {
            all.addAll(HardeningFindings.of(client, installed.json(rules)));
        }
        return installed.json(rules);
    }

    /** The first installation makes them before there is a rule that would keep other labels away. */
    private void namespaces(List<Finding> all) {
        KubeFailure.of(
                        "read the namespaces",
                        () -> client.namespaces()
                                .withLabel("app.kubernetes.io/part-of", "holdpoint")
                                .list()
                                .getItems())
                .forEach(namespace -> NamespaceLabels.strange(
                                namespace.getMetadata().getLabels())
                        .forEach(label -> all.add(Finding.todo(
                                "the namespace " + namespace.getMetadata().getName() + " has the label " + label
                                        + ", and a webhook for namespaces with it may rewrite what lies there",
                                "install Holdpoint without that label, and have the installer take it off"))));
    }

    private void canary(List<Finding> all) {
        Optional<String> trouble = new KubeAdmissionHealth(client, clock).trouble();
        all.add(trouble.map(why -> Finding.ill(
                        "nothing is applied: " + why,
                        "kubectl logs -n " + Namespaces.SYSTEM + " deployment/canary says since when"))
                .orElseGet(() -> Finding.well("the canary watches the rules")));
    }

    private Map<String, ChangePolicy> pinningPolicies() {
        return ClusterObjects.all(client, ChangePolicy.class).stream()
                .filter(policy -> policy.getSpec().releases != null
                        && SettingsProblem.of(policy).isEmpty())
                .collect(Collectors.toMap(policy -> policy.getMetadata().getName(), policy -> policy));
    }

    /** Each stack's policies should pin the release, so that an upgrade needs signatures. */
    private void release(List<Finding> all) {
        Map<String, ChangePolicy> signed = pinningPolicies();
        ApplyPreconditions preconditions =
                new ApplyPreconditions(Optional.empty(), new KubeAdmissionHealth(client, clock).installed());
        for (InfrastructureStack stack : ClusterObjects.all(client, InfrastructureStack.class)) {
            String name = stack.getMetadata().getName();
            if (stack.getSpec().observes()) {
                all.add(
                        Finding.well(name
                                        + " only observes: its reviews are advice, and Holdpoint applies nothing to it")
                                .of(
                                        name,
                                        "these stacks only observe: their reviews are advice, and Holdpoint applies nothing to them"));
                continue;
            }
            List<ChangePolicy> own = stack.getSpec().policies.stream()
                    .filter(signed::containsKey)
                    .map(signed::get)
                    .toList();
            all.add(own.isEmpty() ? unpinned(name) : pinned(name, preconditions.problem(own)));
        }
    }

    static Finding unpinned(String stack) {
        String rest = " pins the Holdpoint release, so an installer can replace it without signatures";
        return Finding.todo(
                        "no policy of " + stack + rest,
                        "pin the release as the last step before production (docs/security/release-pinning.md)")
                .of(stack, "no policy of these stacks" + rest);
    }

    static Finding pinned(String stack, Optional<String> problem) {
        String signed = "people signed for the Holdpoint that applies to ";
        return problem.map(why -> Finding.ill(
                                stack + ": " + why, "look who upgraded Holdpoint, and sign for it if that was right")
                        .of(stack, why))
                .orElseGet(() -> Finding.well(signed + stack).of(stack, signed + "these stacks"));
    }

    static Finding readiness(KubernetesClient client, String name) {
        boolean ready = ClusterObjects.deployment(client, name)
                .map(Deployment::getStatus)
                .map(DeploymentStatus::getReadyReplicas)
                .filter(replicas -> replicas > 0)
                .isPresent();
        return ready
                ? Finding.well("the " + name + " is ready")
                : Finding.ill(
                        "the " + name + " is not ready",
                        "kubectl describe pods -n " + Namespaces.SYSTEM + " -l app.kubernetes.io/name=" + name);
    }

    private void stateStore(List<Finding> all) {
        Optional<RetentionLease.Said> said = new RetentionLease(client, clock).read();
        if (said.isEmpty()) {
            all.add(Finding.ill(
                    "retention has not looked for a while: plans that nobody needs stay in the cluster's etcd",
                    "kubectl logs -n " + Namespaces.SYSTEM + " deployment/retention says why"));
            return;
        }
        String room = "states and plans take " + said.get().room() + " of the cluster's etcd";
        all.add(
                said.get().trouble().isEmpty()
                        ? Finding.well(room)
                        : Finding.ill(
                                room + ", which is nearly all that they may",
                                "set stateRetention (docs/operate/state-versions.md), install with more custodyMegabytes where etcd has it,"
                                        + " or split the largest stack"));
    }

    /** A repository that is not in force is reported as such, and no role sends a token to its forge. */
    private void forges(List<Finding> all) {
        List<InfrastructureStack> stacks = ClusterObjects.all(client, InfrastructureStack.class);
        ClusterObjects.all(client, ChangeRepository.class).stream()
                .filter(repository -> SettingsProblem.of(repository).isEmpty())
                .forEach(repository -> all.addAll(ForgeFindings.of(
                        repository, clock.instant(), ForgeFindings.isOnlyObserved(repository, stacks))));
    }
}

package dev.holdpoint.devtools.install;

import dev.holdpoint.admission.policy.AdmissionPolicy;
import dev.holdpoint.admission.policy.Policies;
import dev.holdpoint.admission.policy.PolicyText;
import dev.holdpoint.admission.policy.PolicyValues;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.devtools.cluster.ClientIdentity;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What belongs to every installation, whatever stacks it serves: namespaces, kinds and admission policies. Each call is
 * safe to repeat.
 */
public final class Release {
    /** Who installs; the policies know it by this name. Not a member of {@code system:masters}. */
    public static final ClientIdentity INSTALLER = ClientIdentity.of("holdpoint-installer");

    private static final Duration ACTIVE_WITHIN = Duration.ofSeconds(30);

    private final Path root;
    private final Kubectl admin;
    private final Kubectl installer;
    private final PolicyValues values;
    private final Profile profile;

    /**
     * @param projectRoot the folder that holds {@code crds/} and {@code manifests/}
     * @param values what the rules are rendered with
     */
    public Release(Path projectRoot, Path kubectl, LocalCluster cluster, PolicyValues values) {
        this(
                projectRoot,
                new Kubectl(kubectl, cluster.adminKubeconfig()),
                new Kubectl(kubectl, cluster.kubeconfig(INSTALLER)),
                values,
                Profile.API);
    }

    private Release(Path root, Kubectl admin, Kubectl installer, PolicyValues values, Profile profile) {
        this.root = root;
        this.admin = admin;
        this.installer = installer;
        this.values = values;
        this.profile = profile;
    }

    /** The same; in the static profile the API server has the rules already. */
    public Release inProfile(Profile where) {
        return new Release(root, admin, installer, values, where);
    }

    /**
     * What the local installation renders its rules with.
     *
     * @param images our own by digest; none as long as nobody runs anything
     * @param rosterPin fingerprint of the first roster, or empty
     * @param keys where they are
     * @param statesKey public half of the one that closes states, or empty
     */
    public static PolicyValues values(List<String> images, String rosterPin, String keys, String statesKey) {
        return new PolicyValues(
                List.of(INSTALLER.user()), List.of(), images, rosterPin, List.of(), List.of(), keys, statesKey);
    }

    /** The rules that say something else with other values: what is left to install when these are known. */
    static String rulesThatDiffer(PolicyValues before, PolicyValues now) {
        Set<AdmissionPolicy> there = Set.copyOf(Policies.of(before));
        return Policies.of(now).stream()
                .filter(policy -> !there.contains(policy))
                .map(policy -> PolicyText.yaml(policy, Profile.API))
                .collect(Collectors.joining());
    }

    /**
     * Puts everything there, in the order that a fresh cluster asks for and in as few calls as it allows: each costs a
     * process. Returns when the API server serves all kinds and the rules are in force.
     *
     * @param stacks that are served, see {@link #stack}
     */
    public void install(String... stacks) {
        // The one step that needs an administrator: the installer's own permissions.
        admin.applyKustomization(root.resolve("manifests/installer"));
        installer.apply(root.resolve("manifests/base/namespaces.yaml"), root.resolve("crds"));
        installer.run(
                "wait",
                "--for=condition=Established",
                "--timeout=30s",
                "crd",
                "-l",
                "app.kubernetes.io/part-of=holdpoint");
        List<String> texts = new ArrayList<>();
        if (profile == Profile.API) {
            texts.add(PolicyText.yaml(values, Profile.API));
        }
        // Service accounts and what each may do, quotas and network rules.
        Stream.of("accounts", "rbac", "leader-election", "quotas", "disruption-budget", "network")
                .map(file -> read(root.resolve("manifests/base/" + file + ".yaml")))
                .forEach(texts::add);
        Stream.of(stacks).map(this::stackText).forEach(texts::add);
        installer.applyText(String.join("\n---\n", texts));
        awaitPolicies();
    }

    /** A rule works some moments after it was stored; they arrive as they were written, so the last stands for all. */
    private void awaitPolicies() {
        Wait.until(
                "the admission rules are in force",
                ACTIVE_WITHIN,
                () -> installer
                        .attempt("label", "namespace", "holdpoint-none", "holdpoint.dev/probe=1", "--dry-run=server")
                        .output()
                        .contains("'holdpoint-n1"));
    }

    /** Accounts and state object of one stack. */
    public void stack(String name) {
        installer.applyText(stackText(name));
    }

    private String stackText(String name) {
        return read(root.resolve("manifests/stack/stack.yaml")).replace("${stack}", name);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}

package dev.holdpoint.admission.canary;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.admission.policy.Hardening;
import dev.holdpoint.admission.policy.Profile;
import dev.holdpoint.admission.policy.RuleText;
import dev.holdpoint.admission.policy.RuleTrouble;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.AdmissionHealth;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the admission policies are in force: by sending requests that they must deny, by comparing their text,
 * and by detecting any edit since the last release, even one that was reverted.
 */
public final class Canary {
    private static final Logger LOG = LoggerFactory.getLogger(Canary.class);

    /** For what nothing waits for. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** Finding who can read Secrets lists all roles and bindings of the cluster, and no apply depends on the answer. */
    private static final Duration READERS_EVERY = Duration.ofMinutes(5);

    private final KubernetesClient client;
    private final Clock clock;
    private final CanaryLease lease;
    private final Acknowledgements acknowledgements;
    private final String release;
    private final boolean closed;

    /** Comes before what the Lease says: who takes a rule away can write the Lease as well. */
    private Optional<CanaryLease.Baseline> remembered = Optional.empty();

    private Optional<String> readers = Optional.empty();
    private Instant readersRead = Instant.EPOCH;

    /**
     * @param release the installed image; with another one, new rules are expected
     * @param closed see {@link SecretReaders}
     * @param name of this pod
     */
    public Canary(KubernetesClient client, Clock clock, String release, boolean closed, String name) {
        this.closed = closed;
        this.client = client;
        this.clock = clock;
        this.lease = new CanaryLease(client, clock, name);
        this.acknowledgements = new Acknowledgements(client, clock, lease);
        this.release = release;
    }

    /**
     * One look, told to all who wait for it.
     *
     * @return what is wrong; empty when all is well
     */
    public List<RuleTrouble> look() {
        ProbeRound round = ProbeRound.run(client);
        List<RuleTrouble> troubles = new ArrayList<>(round.troubles());
        round.untried().forEach(what -> troubles.add(RuleTrouble.of("the canary lost its permission to try " + what)));
        InstalledRules installed = new InstalledRules(client);
        List<String> pretenders = installed.pretenders();
        pretenders.forEach(name -> troubles.add(RuleTrouble.of("the policy " + name
                + " is an object of the API and has a name that is for the API server's own files; delete it")));
        Profile profile = round.isStatic() && pretenders.isEmpty() ? Profile.STATIC : Profile.API;
        List<HasMetadata> rules = installed.read(profile);
        List<JsonNode> texts = installed.json(rules);
        troubles.addAll(installed.troubles(rules, profile));
        CanaryLease.Baseline before = remembered.or(lease::read).orElse(CanaryLease.Baseline.NONE);
        Hardening hardening = Hardening.of(texts);
        CanaryLease.Baseline after = profile == Profile.STATIC
                ? new CanaryLease.Baseline(release, "", "", hardening)
                : compare(before, rules, hardening, troubles);
        AdmissionHealth.Installed now =
                new AdmissionHealth.Installed(release, RuleText.digest(texts).hex());
        List<String> words = troubles.stream().map(RuleTrouble::what).toList();
        lease.write(after, words, new CanaryLease.Observation(readers(), now, acknowledgements.asked(), hardening))
                .ifPresent(why -> troubles.add(RuleTrouble.of(why)));
        remembered = Optional.of(after);
        return troubles;
    }

    /** What the rules do is said in time, however long this takes: applies stop when the canary is silent. */
    private Optional<String> readers() {
        Instant now = clock.instant();
        if (readers.isPresent() && Duration.between(readersRead, now).abs().compareTo(READERS_EVERY) < 0) {
            return readers;
        }
        readersRead = now;
        CompletableFuture<Optional<String>> look = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> look.complete(whoReads()));
        readers = look.completeOnTimeout(readers, PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
        return readers;
    }

    private Optional<String> whoReads() {
        try {
            return Optional.of(new SecretReaders(client, closed)
                    .strangers().entrySet().stream()
                            .filter(entry -> !entry.getValue().isEmpty())
                            .map(entry -> entry.getKey() + ": " + String.join(", ", entry.getValue()))
                            .collect(Collectors.joining("; ")));
        } catch (RuntimeException e) {
            LOG.warn("role=canary who can read Secrets is not known: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * What is expected from now on. Rules are learnt when they are whole, else half an installation would be expected; they
     * are compared word for word besides, so a new image may bring new ones. Nobody compares what rewrites requests, so no
     * image accepts that: two people do.
     */
    private CanaryLease.Baseline compare(
            CanaryLease.Baseline before, List<HasMetadata> rules, Hardening hardening, List<RuleTrouble> troubles) {
        List<HasMetadata> rewriters = new RewritingPolicies(client).read();
        String now = fingerprint(enforced(rules, hardening));
        String foreign = rewriters.isEmpty() ? "" : fingerprint(rewriters);
        // A new image may bring new policies, but may not stop enforcing them.
        boolean loosened = before.hardening() == Hardening.Enforce && hardening == Hardening.Audit;
        boolean known = before.fingerprint().isEmpty()
                || (!loosened
                        && (!before.release().equals(release)
                                || before.fingerprint().equals(fingerprint(enforced(rules, before.hardening())))));
        boolean agreed = rewriters.isEmpty() || before.rewriters().equals(foreign);
        // Over all objects, so that an acknowledgement does not count again after a switch to Enforce and back.
        String all = fingerprint(rules);
        String both = rewriters.isEmpty() ? all : digest(all + foreign);
        if ((known && agreed) || acknowledgements.given(both)) {
            return troubles.isEmpty() ? new CanaryLease.Baseline(release, now, foreign, hardening) : before;
        }
        // A policy that nobody agreed to must not keep new rules from being learnt: then one could be off unseen.
        CanaryLease.Baseline learnt = known && troubles.isEmpty()
                ? new CanaryLease.Baseline(release, now, before.rewriters(), hardening)
                : before;
        String acknowledge = "; two people acknowledge that by a BreakGlass for " + Acknowledgements.shortly(both)
                + " (docs/operate/two-person-operations.md)" + acknowledgements.passedOver();
        if (!known) {
            String what = loosened
                    ? "cluster hardening went from Enforce to Audit"
                    : "rules were deleted or edited since this release was installed, though they may be back as they were";
            troubles.add(RuleTrouble.of(what + acknowledge));
        }
        if (!agreed) {
            troubles.add(RuleTrouble.of("the mutating policy "
                    + rewriters.getFirst().getMetadata().getName()
                    + " may rewrite requests of Holdpoint. Leave its namespaces out (matchConstraints.namespaceSelector:"
                    + " app.kubernetes.io/part-of NotIn [holdpoint]) and name the groups that it is for"
                    + acknowledge));
        }
        return learnt;
    }

    /** Without the bindings that are in Audit, so that one person may enforce them. Their text is still compared. */
    private static List<HasMetadata> enforced(List<HasMetadata> rules, Hardening hardening) {
        Set<String> audited = hardening == Hardening.Audit ? Hardening.bindings() : Set.of();
        return rules.stream()
                .filter(rule -> !(rule instanceof ValidatingAdmissionPolicyBinding
                        && audited.contains(rule.getMetadata().getName())))
                .toList();
    }

    /** A rule that was gone for five seconds has another UID, one that was edited and put back another generation. */
    private static String fingerprint(List<HasMetadata> rules) {
        String text = rules.stream()
                .map(rule -> rule.getKind() + " " + rule.getMetadata().getName() + " "
                        + rule.getMetadata().getUid() + " " + rule.getMetadata().getGeneration())
                .sorted()
                .collect(Collectors.joining("\n"));
        return digest(text);
    }

    private static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).hex();
    }
}

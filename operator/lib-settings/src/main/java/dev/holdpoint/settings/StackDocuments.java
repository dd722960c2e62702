package dev.holdpoint.settings;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.RecoveryPointsSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.review.derive.MinimumQuorum;
import dev.holdpoint.review.derive.SettingsInForce;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The settings that an approval on one stack depends on, as a ledger recorded them.
 *
 * @param policies in the order of the stack's list
 * @param guards of the stack, by name
 * @param solo whether the last recorded roster is solo
 */
public record StackDocuments(
        SettingsDocument stack,
        SettingsDocument repository,
        List<SettingsDocument> policies,
        List<SettingsDocument> guards,
        boolean solo) {
    private static final String STACK = "InfrastructureStack";
    private static final String REPOSITORY = "ChangeRepository";
    private static final String POLICY = "ChangePolicy";
    private static final String GUARD = "DeletionGuard";

    /** Copies its lists. */
    public StackDocuments {
        policies = List.copyOf(policies);
        guards = List.copyOf(guards);
    }

    /**
     * Of each document the last version, of guards all that were ever recorded. One that vanished from the cluster
     * without a signed version that lifts it is missed here.
     *
     * @param entries of the ledger, up to the moment that is asked about
     * @return empty when a document that the stack names is not recorded, or cannot be read
     */
    public static Optional<StackDocuments> recorded(List<Proven> entries, String stackName) {
        TreeMap<String, SettingsDocument> last = new TreeMap<>();
        for (Proven entry : entries) {
            if (entry.fact() instanceof SettingsRecorded(var document)) {
                last.put(key(document.id().kind(), document.id().name()), document);
            }
        }
        CanonicalSettings texts = new CanonicalSettings();
        SettingsDocument stack = last.get(key(STACK, stackName));
        if (stack == null || !(texts.stack(stack) instanceof Parsed.Ok<StackSpec>(var spec))) {
            return Optional.empty();
        }
        List<SettingsDocument> policies = new ArrayList<>();
        spec.policies.forEach(policy -> policies.add(last.get(key(POLICY, policy))));
        List<SettingsDocument> guards = new ArrayList<>();
        for (SettingsDocument guard :
                last.tailMap(key(GUARD, ""), true).headMap(key(GUARD, "\uffff")).values()) {
            if (!(texts.guard(guard) instanceof Parsed.Ok<GuardSpec>(var guarded))) {
                return Optional.empty();
            }
            if (stackName.equals(guarded.stack)) {
                guards.add(guard);
            }
        }
        SettingsDocument repository = last.get(key(REPOSITORY, spec.repository));
        return repository == null || policies.contains(null)
                ? Optional.empty()
                : Optional.of(new StackDocuments(
                        stack,
                        repository,
                        policies,
                        guards,
                        RosterHistory.last(entries).filter(Roster::isSolo).isPresent()));
    }

    private static String key(String kind, String name) {
        return kind + " " + name;
    }

    /** Settings-SHA256, which every vote on the stack names. */
    public Sha256 digest() {
        List<SettingsDocument> all = new ArrayList<>(List.of(stack, repository));
        all.addAll(policies);
        all.addAll(guards);
        return SettingsDigest.of(all, solo);
    }

    /**
     * These documents as settings; empty if one cannot be read, or the stack has another repository.
     *
     * @param stored the cluster's object for the recorded repository
     */
    Optional<SettingsInForce> settings(ChangeRepository stored, Roster roster) {
        CanonicalSettings texts = new CanonicalSettings();
        List<ChangePolicy> itsPolicies = policies.stream()
                .flatMap(it -> object(new ChangePolicy(), it, texts.policy(it)).stream())
                .toList();
        List<DeletionGuard> itsGuards = guards.stream()
                .flatMap(it -> object(new DeletionGuard(), it, texts.guard(it)).stream())
                .toList();
        return object(new InfrastructureStack(), stack, texts.stack(stack))
                .filter(any -> itsPolicies.size() == policies.size() && itsGuards.size() == guards.size())
                .filter(any -> SignaturePolicy.sameText(texts.document(stored), repository))
                .map(it -> new SettingsInForce(it, stored, itsPolicies, itsGuards, roster, digest()));
    }

    private static <S, T extends CustomResource<S, ?>> Optional<T> object(
            T empty, SettingsDocument document, Parsed<S> spec) {
        return spec.ok().map(it -> {
            empty.getMetadata().setName(document.id().name());
            empty.setSpec(it);
            return empty;
        });
    }

    /** Whether the signed stack lets forge reviews count. */
    public boolean countsReviews() {
        return new CanonicalSettings()
                .stack(stack)
                .ok()
                .filter(spec -> spec.forgeReviews == ForgeReviews.Count)
                .isPresent();
    }

    /** The signed stack's opt-in to recovery points. */
    public Optional<RecoveryPointsSpec> recoveryPoints() {
        return new CanonicalSettings().stack(stack).ok().map(spec -> spec.recoveryPoints);
    }

    /** What the policies and the stack's floor say; bad when one of them cannot be read. */
    public Parsed<List<PolicySpec>> policySpecs() {
        return policySpecs(policies);
    }

    /** The same without one policy. */
    public Parsed<List<PolicySpec>> policySpecsBesides(String name) {
        return policySpecs(policies.stream()
                .filter(policy -> !policy.id().name().equals(name))
                .toList());
    }

    private Parsed<List<PolicySpec>> policySpecs(List<SettingsDocument> counting) {
        CanonicalSettings texts = new CanonicalSettings();
        List<PolicySpec> specs = new ArrayList<>();
        for (SettingsDocument policy : counting) {
            switch (texts.policy(policy)) {
                case Parsed.Ok<PolicySpec>(var spec) -> specs.add(spec);
                case Parsed.Bad<PolicySpec>(var reason) -> {
                    return new Parsed.Bad<>(policy.id() + ": " + reason);
                }
            }
        }
        return texts.stack(stack).then(spec -> new Parsed.Ok<>(MinimumQuorum.under(specs, spec)));
    }
}

package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.attributes.Unordered;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.iam.DeferredPolicies;
import dev.holdpoint.core.verdict.iam.GoogleRights;
import dev.holdpoint.core.verdict.iam.IamPolicyDiff;
import dev.holdpoint.core.verdict.iam.PolicyTexts;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import dev.holdpoint.core.verdict.input.UnknownNames;
import dev.holdpoint.core.verdict.kubernetes.ClusterAdmins;
import dev.holdpoint.core.verdict.kubernetes.ClusterRights;
import dev.holdpoint.core.verdict.kubernetes.NodeRights;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Flags wider permissions. Policies are compared as documents, so a different order or spelling is no change. */
final class IdentityWidened implements Check {
    static final Rule RULE = new Rule(
            "identity-widened",
            Rule.Group.EXPOSURE,
            "a policy newly allows a wildcard, identity management, access to all data or secrets, or an account,"
                    + " a person or everyone; or it denies less, drops conditions, or locks out all but a few callers or networks; or a near-admin role is granted; or a"
                    + " credential is created; or a service may newly assume a role; or a container gets privileges on its"
                    + " node; or a Kubernetes role may delete namespaces or volumes or change admission; or another"
                    + " project's account gets a Google Cloud permission",
            "ask, high",
            "Anyone who compromises this identity gets these permissions.");

    private static final Set<String> ACCOUNTS = Set.of("google_service_account", "google_project_service_identity");
    private static final String UNKNOWN_BINDINGS = becomes("policy_data", Exposed.UNKNOWN);
    private static final String UNCHECKED = "bypass_policy_lockout_safety_check";

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        ComparisonBudget effort = new ComparisonBudget(seen.classified().size());

        DeferredPolicies policies = new DeferredPolicies(seen);
        for (ClassifiedChange planned : seen.arriving()) {
            ClassifiedChange one = policies.settled(planned);
            IamPolicyDiff.Changes changes =
                    changes(seen, one, one.action().before().bare(), effort);
            if (changes.more().isEmpty() && one.isAimedAnew()) {
                changes = changes(seen, one, Value.nothing(), effort);
            }
            if (!changes.lockOuts().isEmpty()) {
                found.add(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw(FindingPhrases.list(changes.lockOuts()) + ".")
                        .because(
                                "A denial overrides every permission, including those that other stacks and accounts rely on.")
                        .approvers(
                                "List who uses this resource today, and check that the denial spares each of them.",
                                "Check that it spares the identities that plan and apply this stack."));
            }
            Set<String> more = changes.more();
            if (more.contains(IamPolicyDiff.UNKNOWN) || more.contains(UNKNOWN_BINDINGS)) {
                explain(more, policies.widened(one, effort, isNew(seen, one)), policies.documents(one));
            }
            if (!more.isEmpty()) {
                found.add(RULE.ask(Tier.HIGH)
                        .at(one.action())
                        .saw(FindingPhrases.first(List.copyOf(more)) + ".")
                        .approvers(
                                "Ask which of these permissions the task needs, and have the rest removed: exact actions on exact resources.",
                                "Ask who can act as this identity, and from where."));
            }
        }
        return found;
    }

    /** The expression may do anything with a document, so the finding stays whatever the known parts allow. */
    private static void explain(Set<String> more, Set<String> widened, List<String> documents) {
        if (!widened.isEmpty() || !documents.isEmpty()) {
            more.removeAll(List.of(IamPolicyDiff.UNKNOWN, UNKNOWN_BINDINGS));
            more.add(
                    widened.isEmpty()
                            ? "its policy is known only after apply; it refers to " + FindingPhrases.list(documents)
                                    + ", so read that document in the diff"
                            : "its policy is known only after apply, but the known parts already show that "
                                    + FindingPhrases.list(widened));
        }
    }

    private static IamPolicyDiff.Changes changes(
            CheckInput seen, ClassifiedChange one, Value before, ComparisonBudget effort) {
        Traits traits = one.facts().traits();
        Value after = seen.chosen(one);
        Set<String> more = new TreeSet<>();
        boolean made =
                one.action().effect() == Effect.CREATE || one.action().effect().isReplace();
        if (traits.credential() && made) {
            more.add("a new credential is issued");
        }
        Map<String, String> roles = new TreeMap<>();
        traits.privileges()
                .forEach((path, patterns) -> Exposed.all(patterns, path, before, after)
                        .distinct()
                        .filter(word -> !word.equals(Exposed.UNKNOWN) || !isJudged(seen, one, path))
                        .findFirst()
                        .filter(word -> !Unordered.same(
                                seen.terms().catalog(),
                                before.at(path).getFirst(),
                                after.at(path).getFirst()))
                        .ifPresent(word -> roles.put(path, word)));
        NodeRights.of(seen.terms().catalog(), before, after).forEach(roles::putIfAbsent);
        roles.forEach((path, value) -> more.add(becomes(path, value)));
        if (roles.isEmpty() && isPowerful(seen, one, after)) {
            for (String path : traits.holders()) {
                Set<String> old = before.isEmpty() ? Set.of() : Frozen.set(Exposed.words(before.at(path)));
                Exposed.words(after.at(path)).stream()
                        .filter(word -> !old.contains(word) && !word.equals(Traits.ABSENT))
                        .forEach(word -> more.add(FindingPhrases.quoted(word) + " also gets this role"));
            }
        }
        Catalog catalog = seen.terms().catalog();
        Set<String> lockOuts = new TreeSet<>();
        for (PolicyTexts.Change change : PolicyTexts.changes(catalog, one, before, after)) {
            IamPolicyDiff.Changes policy =
                    IamPolicyDiff.of(catalog, effort, change.before(), change.after(), isNew(seen, one));
            more.addAll(policy.more());
            lockOuts.addAll(policy.lockOuts());
        }
        Set<String> rights = ClusterRights.more(before, after);
        // A wildcard that is new says more than any list of what it covers.
        if (roles.isEmpty() && !rights.isEmpty()) {
            more.add("it may " + FindingPhrases.list(rights));
        }
        if (!roles.containsKey("member") && !isOwnAccount(seen, one)) {
            more.addAll(GoogleRights.more(one.action().type(), before, after));
        }
        if (roles.isEmpty() && ClusterAdmins.grow(catalog, before, after)) {
            more.add("someone joins a group with full cluster access (`system:masters`)");
        }
        return new IamPolicyDiff.Changes(more, lockOuts);
    }

    private static String becomes(String path, String value) {
        return "`" + path + "` " + Exposed.becomes(value);
    }

    /** The one member is an account that this configuration manages, by the name that Google gave it. */
    private static boolean isOwnAccount(CheckInput seen, ClassifiedChange one) {
        return one.action().type().endsWith("_iam_member")
                && UnknownNames.only(
                        seen,
                        one,
                        "member",
                        name -> ACCOUNTS.contains(Address.type(name.resource())) && UnknownNames.isGiven(seen, name));
    }

    /** Whether what the policy guards is made by this plan; where AWS is told not to check a key's policy, nothing speaks for it. */
    private static boolean isNew(CheckInput seen, ClassifiedChange one) {
        boolean itself =
                one.action().effect() == Effect.CREATE && one.facts().holds().stateful();
        return !one.facts().listedLater()
                && (itself || ReferenceTarget.isOfNew(seen, one))
                && one.action().after().bare().at(UNCHECKED).stream()
                        .allMatch(unchecked -> unchecked.isEmpty() || unchecked.equals(new Value.Flag(false)));
    }

    /** Whether what is given permits nearly everything, before this change as after it. */
    private static boolean isPowerful(CheckInput seen, ClassifiedChange one, Value after) {
        return one.facts().traits().privileges().entrySet().stream()
                .anyMatch(role -> Exposed.words(after.at(role.getKey())).stream()
                        .distinct()
                        .filter(word -> !word.equals(Exposed.UNKNOWN) || !isJudged(seen, one, role.getKey()))
                        .anyMatch(word -> Exposed.warns(role.getValue(), word)));
    }

    /**
     * Its name is not known yet, but this very plan makes it, and judges it by what stands in it; or it could be everybody's, which
     * {@link NetworkExposure} asks about.
     */
    private static boolean isJudged(CheckInput seen, ClassifiedChange one, String path) {
        if (one.facts().traits().exposures().containsKey(path)) {
            return true;
        }
        Set<String> named = ReferenceTarget.of(seen, one, path);
        return !named.isEmpty()
                && ReferenceTarget.isMade(seen, one, path)
                && named.stream()
                        .allMatch(address -> seen.made().newAt(address).stream()
                                .map(other -> other.facts().traits())
                                .anyMatch(other -> !other.policies().isEmpty()
                                        || !other.privileges().isEmpty()));
    }
}

package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.iam.PolicyDocument.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the permissions that a resource's policy documents grant and its previous ones did not. A resource may have
 * several documents, in any order.
 */
public final class IamPolicyDiff {
    private static final String ALL = "*";
    private static final String SERVICE = "Service ";
    private static final Pattern ACCOUNT = Pattern.compile("AWS (?:arn:[^:]*:iam::)?([0-9]{12})(:.*)?");
    private static final Pattern ROOT = Pattern.compile("AWS (arn:[^:]*:iam::)?[0-9]{12}(:root)?");
    public static final String UNKNOWN = "its policy is known only after apply, so it cannot be reviewed";
    private static final String UNREADABLE = "its policy is not a valid policy document";
    /** AWS takes no policy that is long enough for it. */
    private static final String TOO_MUCH =
            "the plan's policies are too large to compare; read this one to see what is new";

    /** For each right of one action on one resource. */
    private static final int STEPS = 500;

    private final ComparisonBudget effort;
    private final List<Statement> old;
    private final List<Statement> now = new ArrayList<>();
    private final Set<String> more = new TreeSet<>();

    private final boolean empty;

    /** Whether some of it was not compared any more. */
    private boolean skipped;

    private IamPolicyDiff(ComparisonBudget effort, List<Statement> old, boolean empty) {
        this.effort = effort;
        this.old = old;
        this.empty = empty;
    }

    /**
     * For people; none when nothing of it needs one.
     *
     * @param empty whether what it guards is made by the same plan, and holds nothing yet
     */
    public static Set<String> of(
            Catalog catalog, ComparisonBudget effort, List<Value> before, List<Value> after, boolean empty) {
        IamPolicyDiff change = new IamPolicyDiff(
                effort,
                before.stream()
                        .flatMap(value -> policy(catalog, value).stream())
                        .flatMap(document -> document.statements().stream())
                        .toList(),
                empty);
        after.forEach(value -> change.read(catalog, value));
        return change.compared();
    }

    private void read(Catalog catalog, Value document) {
        if (document instanceof Value.Unknown) {
            more.add(UNKNOWN);
        } else if (!document.isEmpty()) {
            policy(catalog, document)
                    .ifPresentOrElse(policy -> now.addAll(policy.statements()), () -> more.add(UNREADABLE));
        }
    }

    private static Optional<PolicyDocument> policy(Catalog catalog, Value text) {
        return text.plain().flatMap(catalog::document).flatMap(PolicyDocument::of);
    }

    private Set<String> compared() {
        boolean ofOneAccount = empty && accounts().size() == 1;
        List<Statement> come = without(now, old);
        come.stream()
                .filter(statement -> !statement.denies() && !isAmong(old, statement))
                .flatMap(statement -> parts(statement).stream())
                .filter(part -> !isAmong(old, part))
                .filter(part -> !(ofOneAccount && isOwner(part)))
                .forEach(this::allowed);
        come.stream()
                .filter(IamPolicyDiff::locksOut)
                .filter(denied -> !isAmong(old, denied))
                .forEach(denied ->
                        more.add("it denies nearly everything, even to the administrators who would have to fix it"));
        if (!empty) {
            come.stream()
                    .filter(IamPolicyDiff::letsInFromOnePlace)
                    .filter(denied -> !isAmong(old, denied))
                    .forEach(
                            denied -> more.add(
                                    "it denies nearly everything from other sources, perhaps even to the administrators who would have to fix it"));
        }
        if (!more.contains(UNKNOWN)) {
            without(old, now).stream()
                    .filter(Statement::denies)
                    .filter(denied -> !isAmong(now, denied))
                    .forEach(denied -> more.add("it no longer denies " + list(denied.actions())));
        }
        // Alone: among thousands of other sentences nobody would read it.
        return skipped ? Set.of(TOO_MUCH) : more;
    }

    /** Those that the others do not have just so; most stand in both. */
    private static List<Statement> without(List<Statement> some, List<Statement> others) {
        Set<Statement> there = new HashSet<>(others);
        return some.stream().filter(one -> !there.contains(one)).distinct().toList();
    }

    private boolean isAmong(List<Statement> others, Statement one) {
        return any(others, other -> one.within(effort, other));
    }

    private boolean any(List<Statement> others, Predicate<Statement> which) {
        boolean found = !effort.isSpent() && others.stream().anyMatch(which);
        skipped |= effort.isSpent();
        return found;
    }

    private List<Statement> parts(Statement statement) {
        if (effort.allows(STEPS * statement.size())) {
            return statement.parts();
        }
        skipped = true;
        return List.of();
    }

    /** A policy of a thing denies its owner as well; one of an identity has to be about everything for that. */
    private static boolean locksOut(Statement one) {
        return one.conditions().isEmpty() && isForAll(one);
    }

    /** Only what comes from these addresses or networks is spared, whoever it is. */
    private static boolean letsInFromOnePlace(Statement one) {
        return !one.principals().isEmpty()
                && one.conditions().keySet().stream().anyMatch(PolicyConditions::sparesAPlace)
                && one.conditions().keySet().stream()
                        .allMatch(condition ->
                                PolicyConditions.sparesAPlace(condition) || PolicyConditions.isAboutServices(condition))
                && isForAll(one);
    }

    private static boolean isForAll(Statement one) {
        boolean own = one.principals().isEmpty();
        boolean everything = one.allBut().contains("NotAction")
                || one.actions().stream().anyMatch(action -> action.equals(ALL) || (!own && action.endsWith(":*")));
        boolean everybody = own
                ? one.resources().stream().anyMatch(AwsActions::everything)
                : one.allBut().contains("NotPrincipal") || one.principals().contains(ALL);
        return one.denies() && everything && everybody;
    }

    /** All that are let in, but for services. */
    private Set<String> accounts() {
        return now.stream()
                .filter(statement -> !statement.denies())
                .flatMap(statement -> statement.principals().stream())
                .filter(principal -> !principal.startsWith(SERVICE))
                .map(principal -> ACCOUNT.matcher(principal).replaceFirst("$1"))
                .collect(Collectors.toSet());
    }

    /**
     * The account that a new key belongs to, as AWS's own default policy has it: a key whose policy names one account alone is
     * made only by that one, since AWS refuses a policy that locks its maker out.
     */
    private static boolean isOwner(Statement part) {
        return part.allBut().isEmpty()
                && part.actions().stream().allMatch(action -> action.startsWith("kms:"))
                && part.principals().stream()
                        .allMatch(principal -> ROOT.matcher(principal).matches());
    }

    /** What is wide in a part that was not allowed before. */
    private void allowed(Statement part) {
        String under = part.conditions().isEmpty() ? "" : " (under conditions)";
        if (!part.allBut().isEmpty()) {
            more.add("it allows everything but what it names (" + String.join(", ", part.allBut()) + ")" + under);
            return;
        }
        int known = more.size();
        String action = String.join(", ", part.actions());
        boolean own = part.principals().isEmpty();
        if (!AwsActions.tells(action) && !AwsActions.usual(action)) {
            if (AwsActions.hasWildcard(action)) {
                more.add("it allows " + FindingPhrases.quoted(action) + under);
            } else if (own && part.resources().stream().anyMatch(AwsActions::everything)) {
                more.add("it allows " + FindingPhrases.quoted(action) + " on every resource" + under);
            } else if (own && AwsActions.ofIdentities(action)) {
                more.add("it allows " + FindingPhrases.quoted(action) + ", which can escalate privileges" + under);
            } else if (own && AwsActions.takes(action)) {
                more.add("it allows " + FindingPhrases.quoted(action) + ", which can destroy or take over its target"
                        + under);
            } else if (own) {
                part.resources().stream()
                        .filter(AwsActions::several)
                        .forEach(resource -> more.add("it allows " + FindingPhrases.quoted(action)
                                + " on everything that matches " + FindingPhrases.quoted(resource) + under));
            }
        }
        // Services write into buckets and queues everywhere. One that reads may do so for whomever it serves,
        // unless it is the way out of a new site; and one more that may be a role has all that the role has.
        boolean serviceCounts =
                (!empty && AwsActions.gives(action)) || (!old.isEmpty() && action.startsWith("sts:assumerole"));
        part.principals().stream()
                .filter(principal -> !principal.startsWith(SERVICE) || serviceCounts)
                .map(principal -> principal.equals(ALL)
                        ? "it is open to everybody" + under
                        : "it lets "
                                + FindingPhrases.quoted(
                                        principal.replace("AWS ", "").replace(SERVICE, "")) + " in" + under)
                .forEach(more::add);
        if (more.size() == known && any(old, before -> asksLess(part, before))) {
            more.add("it allows " + FindingPhrases.quoted(action) + " under weaker conditions than before");
        }
    }

    /** The same right, but a condition is gone, or nothing proves that it still asks for as much. */
    private boolean asksLess(Statement part, Statement before) {
        return part.under(Map.of()).within(effort, before.under(Map.of()))
                && !PolicyConditions.within(effort, part.conditions(), before.conditions(), false);
    }

    private static String list(Set<String> words) {
        return words.stream().limit(5).map(FindingPhrases::quoted).collect(Collectors.joining(", "))
                + (words.size() > 5 ? " and more" : "");
    }
}

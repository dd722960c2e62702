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
    private final Set<String> lockOuts = new TreeSet<>();

    private final boolean empty;

    /** Whether some of it was not compared any more. */
    private boolean skipped;

    /** Whether the new statements have unknown parts, and may be incomplete. */
    private boolean partial;

    /**
     * What requires approval, as clauses for people.
     *
     * @param more new permissions, and denials that end
     * @param lockOuts new denials that can lock out existing clients or the administrators
     */
    public record Changes(Set<String> more, Set<String> lockOuts) {}

    private IamPolicyDiff(ComparisonBudget effort, List<Statement> old, boolean empty) {
        this.effort = effort;
        this.old = old;
        this.empty = empty;
    }

    /** @param empty whether the plan creates the resource that the policies protect */
    public static Changes of(
            Catalog catalog, ComparisonBudget effort, List<Value> before, List<Value> after, boolean empty) {
        IamPolicyDiff change = new IamPolicyDiff(effort, statements(catalog, before), empty);
        after.forEach(value -> change.read(catalog, value));
        return change.compared();
    }

    /** The same for statements with unknown parts, of which only what is certainly new is named. */
    static Changes ofKnownParts(
            Catalog catalog, ComparisonBudget effort, List<Value> before, List<Value> statements, boolean empty) {
        IamPolicyDiff change = new IamPolicyDiff(effort, statements(catalog, before), empty);
        change.partial = true;
        statements.forEach(it -> PolicyDocument.of(Value.Fields.of(Map.of("Statement", withUnknownParts(it))))
                .ifPresent(policy -> change.now.addAll(policy.statements())));
        return change.compared();
    }

    private static Value withUnknownParts(Value value) {
        return switch (value) {
            case Value.Many(var items) ->
                new Value.Many(
                        items.stream().map(IamPolicyDiff::withUnknownParts).toList());
            case Value.Fields(var entries) ->
                Value.Fields.of(entries.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, it -> withUnknownParts(it.getValue()))));
            case Value other -> PolicyForecast.isKnown(other) ? other : new Value.Text(PolicyDocument.UNKNOWN_PART);
        };
    }

    private static List<Statement> statements(Catalog catalog, List<Value> texts) {
        return texts.stream()
                .flatMap(value -> policy(catalog, value).stream())
                .flatMap(document -> document.statements().stream())
                .toList();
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

    private Changes compared() {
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
                .forEach(denied -> lockOuts.add(
                        "it denies nearly everything, even to the administrators who would have to fix it"));
        if (!empty) {
            come.stream()
                    .filter(denied -> lockOut(denied).isPresent() && !isAmong(old, denied))
                    .forEach(denied -> lockOuts.add(lockOut(denied).orElseThrow()));
        }
        if (!partial && !more.contains(UNKNOWN)) {
            without(old, now).stream()
                    .filter(Statement::denies)
                    .filter(denied -> !isAmong(now, denied))
                    .forEach(denied -> more.add("it no longer denies " + list(denied.actions())));
        }
        // Alone: among thousands of other sentences nobody would read it.
        return skipped ? new Changes(Set.of(TOO_MUCH), Set.of()) : new Changes(more, lockOuts);
    }

    /** Those that the others do not have just so; most stand in both. */
    private static List<Statement> without(List<Statement> some, List<Statement> others) {
        Set<Statement> there = new HashSet<>(others);
        return some.stream().filter(one -> !there.contains(one)).distinct().toList();
    }

    private boolean isAmong(List<Statement> others, Statement one) {
        return any(others, other -> (partial ? one.assuming(other) : one).within(effort, other));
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

    /** The words for a denial that spares only some networks or callers, or that stops all reading. */
    private static Optional<String> lockOut(Statement one) {
        Set<String> conditions = one.conditions().keySet();
        boolean places = conditions.stream().anyMatch(PolicyConditions::sparesAPlace);
        boolean callers = conditions.stream().anyMatch(PolicyConditions::sparesACaller);
        boolean sparesFew = (places || callers)
                && conditions.stream()
                        .allMatch(it -> PolicyConditions.sparesAPlace(it)
                                || PolicyConditions.sparesACaller(it)
                                || PolicyConditions.isAboutServices(it)
                                || PolicyConditions.isAboutPresence(it));
        boolean allBut = one.allBut().contains("NotPrincipal");
        if (!one.denies()
                || locksOut(one)
                || !(sparesFew || conditions.isEmpty())
                || !(allBut || one.principals().contains(ALL))) {
            return Optional.empty();
        }
        String whom = places
                ? "from other sources"
                : callers || allBut ? "to all but the callers that it names" : "to everyone";
        if (isForAll(one)) {
            return Optional.of("it denies nearly everything " + whom
                    + ", perhaps even to the administrators who would have to fix it");
        }
        Set<String> reads =
                one.actions().stream().filter(AwsActions::reads).collect(Collectors.toCollection(TreeSet::new));
        return reads.isEmpty()
                ? Optional.empty()
                : Optional.of("it denies " + list(reads) + " " + whom + ", so existing readers can lose access");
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

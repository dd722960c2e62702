package dev.holdpoint.core.verdict.iam;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Exposed;
import dev.holdpoint.core.verdict.catalog.Glob;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.iam.PolicyDocument.Statement;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the write access that a planned change gives to one AWS role. */
public final class AwsRoleGrants {
    private static final Pattern READS = Pattern.compile(
            "[a-z0-9-]+:(get|list|describe|batchget|batchcheck|batchdescribe|head|lookup|search|view|query|scan|select|filter|eshttpget).*|kms:(decrypt|verify)|sts:tagsession");
    private static final Pattern READ_POLICY =
            Pattern.compile("arn:aws[a-z-]*:(iam|eks)::aws:.*(ReadOnly\\w*|ViewOnlyAccess|SecurityAudit|ViewPolicy)");
    private static final Set<String> HOLDERS = Set.of(
            "aws_iam_role_policy",
            "aws_iam_role_policy_attachment",
            "aws_iam_policy_attachment",
            "aws_iam_role_policy_attachments_exclusive");

    private final CheckInput seen;
    private final ComparisonBudget effort;
    private final String arn;
    private final String name;
    private final Pattern principal;

    /** @param arn a valid role ARN */
    public AwsRoleGrants(CheckInput seen, String arn) {
        this.seen = seen;
        this.effort = new ComparisonBudget(seen.classified().size());
        this.arn = arn;
        this.name = arn.substring(arn.lastIndexOf('/') + 1);
        // The caller's identity is a session of the role, and its ARN has no path.
        this.principal = Pattern.compile("(?i)(AWS )?arn:[a-z-]+:(iam|sts)::%1$s:(role/(.*/)?%2$s|assumed-role/%2$s/.*)"
                .formatted(arn.split(":", -1)[4], Pattern.quote(name)));
    }

    /** Each new grant, as a phrase. */
    public Set<String> added(ClassifiedChange one) {
        Value before = one.stood();
        Value after = seen.chosen(one);
        String type = one.action().type();
        Set<String> added = new TreeSet<>(attached(one, after));
        added.removeAll(attached(one, before));
        // The policies of a resource that moves to this role are all new to it.
        boolean own = belongs(type, after);
        added.addAll(documents(one, own && !belongs(type, before) ? Value.nothing() : before, after, own));
        return added;
    }

    private boolean belongs(String type, Value resource) {
        return (type.equals("aws_iam_role")
                        ? words(resource, "name")
                        : HOLDERS.contains(type)
                                ? words(resource, "role", "roles", "role_name")
                                : Stream.<String>empty())
                .anyMatch(name::equalsIgnoreCase);
    }

    /** The grants that are not written as a policy document. */
    private Set<String> attached(ClassifiedChange one, Value resource) {
        Set<String> grants = new TreeSet<>();
        if (!belongs(one.action().type(), resource)
                && words(resource, "principal_arn", "grantee_principal", "principal")
                        .noneMatch(principal.asMatchPredicate())) {
            return grants;
        }
        for (String attribute : List.of("policy_arn", "policy_arns", "managed_policy_arns")) {
            words(resource, attribute)
                    .filter(READ_POLICY.asMatchPredicate().negate())
                    .forEach(policy -> grants.addAll(policy(one, attribute, policy)));
        }
        words(resource, "kubernetes_groups")
                .forEach(group -> grants.add(
                        "the Kubernetes group " + FindingPhrases.quoted(group) + " (unless it is read-only)"));
        Stream.concat(words(resource, "operations").map(it -> "kms:" + it), words(resource, "action"))
                .map(it -> it.toLowerCase(Locale.ROOT))
                .filter(READS.asMatchPredicate().negate())
                .map(FindingPhrases::quoted)
                .forEach(grants::add);
        return grants;
    }

    /** A policy that this plan creates is judged by its document. A plan does not contain the document of any other. */
    private Set<String> policy(ClassifiedChange one, String attribute, String policy) {
        if (!policy.equals(Exposed.UNKNOWN)) {
            return Set.of("the policy " + FindingPhrases.quoted(policy.substring(policy.lastIndexOf('/') + 1))
                    + (policy.contains("::aws:") ? "" : " (unless it is read-only)"));
        }
        Set<String> targets = ReferenceTarget.of(seen, one, attribute);
        if (targets.isEmpty() || !ReferenceTarget.isMade(seen, one, attribute)) {
            return Set.of("a policy that is " + Exposed.UNKNOWN);
        }
        return seen.arriving().stream()
                .filter(it -> targets.contains(Address.configured(it.action().address())))
                .flatMap(it -> documents(it, Value.nothing(), seen.chosen(it), true).stream())
                .collect(Collectors.toSet());
    }

    /** @param own whether statements without a principal apply to the role */
    private Set<String> documents(ClassifiedChange one, Value before, Value after, boolean own) {
        Set<String> grants = new TreeSet<>();
        for (PolicyTexts.Change change : PolicyTexts.changes(seen.terms().catalog(), one, before, after)) {
            if (own && change.after().stream().anyMatch(Value.Unknown.class::isInstance)) {
                grants.add("a policy that is " + Exposed.UNKNOWN);
            }
            List<Statement> old = writes(change.before(), own).toList();
            writes(change.after(), own)
                    .filter(it -> old.stream()
                            .takeWhile(any -> effort.allows(1))
                            .noneMatch(wider -> it.within(effort, wider)))
                    .map(AwsRoleGrants::phrase)
                    .forEach(grants::add);
        }
        return grants;
    }

    /** One statement for each action that lets the role write, without the other principals. */
    private Stream<Statement> writes(List<Value> texts, boolean own) {
        return texts.stream()
                .flatMap(text ->
                        text.plain().flatMap(seen.terms().catalog()::document).flatMap(PolicyDocument::of).stream())
                .flatMap(document -> document.statements().stream())
                .filter(it -> !it.denies() && (it.principals().isEmpty() ? own : names(it)))
                .flatMap(it -> (it.allBut().contains("NotAction")
                                ? Stream.of(it.actions())
                                : it.actions().stream()
                                        .filter(READS.asMatchPredicate().negate())
                                        .map(action -> Set.of(action)))
                        .map(actions ->
                                new Statement(false, actions, it.resources(), Set.of(), it.allBut(), it.conditions())));
    }

    private boolean names(Statement statement) {
        return (!statement.allBut().contains("NotPrincipal")
                        && statement.principals().stream().anyMatch(principal.asMatchPredicate()))
                || statement.conditions().entrySet().stream()
                        .filter(it -> it.getKey().endsWith(" aws:principalarn")
                                && !it.getKey().contains("Not"))
                        .flatMap(it -> it.getValue().stream())
                        .anyMatch(pattern -> Glob.matches(pattern, arn));
    }

    private static String phrase(Statement statement) {
        if (statement.allBut().contains("NotAction")) {
            return "every action that `NotAction` does not list";
        }
        String action = statement.actions().iterator().next();
        return FindingPhrases.quoted(action)
                + (action.equals("sts:assumerole") ? " (unless the assumed role is read-only)" : "");
    }

    /** The values of these attributes that are set. */
    static Stream<String> words(Value resource, String... paths) {
        return Stream.of(paths)
                .flatMap(path -> Exposed.words(resource.at(path)).stream())
                .filter(word -> !word.equals(Traits.ABSENT));
    }
}

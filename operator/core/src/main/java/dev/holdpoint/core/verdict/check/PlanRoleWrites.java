package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.iam.AwsRoleGrants;
import dev.holdpoint.core.verdict.iam.RoleBindings;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.PlanIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Flags write access for the identity of plan runs. Modules that make their caller an administrator grant it by default. */
final class PlanRoleWrites implements Check {
    static final Rule RULE = new Rule(
            "plan-role-writes",
            Rule.Group.EXPOSURE,
            "a plan grants write access to the stack's plan role: by a resource or trust policy, an inline or attached policy, a KMS grant, EKS access, a Google Cloud binding, or an Azure role or Key Vault policy for the caller",
            "ask, critical",
            "Plans run before anyone approves, so an unapproved change could use this access.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        PlanIdentity identity = seen.terms().planIdentity();
        List<AwsRoleGrants> roles = identity.awsRoles().stream()
                .map(arn -> new AwsRoleGrants(seen, arn))
                .toList();
        List<Finding> found = new ArrayList<>();
        for (ClassifiedChange one : seen.arriving()) {
            Set<String> grants = new TreeSet<>();
            roles.forEach(role -> grants.addAll(role.added(one)));
            identity.googleMembers().forEach(member -> grants.addAll(RoleBindings.google(seen, one, member)));
            if (identity.azure()) {
                grants.addAll(RoleBindings.azure(seen, one));
            }
            if (!grants.isEmpty()) {
                found.add(
                        RULE.ask(Tier.CRITICAL)
                                .at(one.action())
                                .saw("Grants write access to the stack's plan role: " + FindingPhrases.list(grants)
                                        + ".")
                                .approvers(
                                        "Have this access granted to the apply role instead.",
                                        "If the configuration uses the caller's identity, have it name the apply role: the caller of a plan is the plan role."));
            }
        }
        return found;
    }
}

package dev.holdpoint.forge.github;

import static dev.holdpoint.core.change.RefNames.LEDGER_BRANCH;
import static dev.holdpoint.forge.github.GitHubRulesets.PAGE;
import static dev.holdpoint.forge.github.GitHubRulesets.type;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.forge.MergeProblems;
import dev.holdpoint.forge.OwnPushes;
import dev.holdpoint.forge.UnmetRules;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import dev.holdpoint.ports.git.CommitStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that the rules of a repository's branches let a role do its work, and keep others from doing it. */
final class GitHubBranchAudit {
    /** The rules that {@link GitHubRules} or this audit checks, or that never refuse a merge. */
    private static final Set<String> UNDERSTOOD = Set.of(
            "pull_request",
            "required_status_checks",
            "required_linear_history",
            GitHubSignatures.RULE,
            "merge_queue",
            "update",
            "creation",
            "deletion",
            "non_fast_forward",
            "branch_name_pattern",
            "copilot_code_review");

    private final GitHubApi api;
    private final String base;
    private final ForgeSpec spec;
    private final GitHubRulesets rulesets;
    private final GitHubPushAudit pushes;
    private final List<Problem> problems = new ArrayList<>();

    GitHubBranchAudit(GitHubApi api, String base, ForgeSpec spec) {
        this.api = api;
        this.base = base;
        this.spec = spec;
        this.rulesets = new GitHubRulesets(api);
        this.pushes = new GitHubPushAudit(api, rulesets);
    }

    List<Problem> audit(Account account, CommitStyle style) {
        if (account == Account.READER) {
            return List.of();
        }
        if (GitHubBranch.rules(api, LEDGER_BRANCH).isEmpty()) {
            return List.of(Problem.unsafe(
                    true,
                    "the repository's rulesets cannot be read; a private repository on GitHub Free has none, so every writer can delete the ledger or merge unapplied edits",
                    "Move to a paid plan, such as GitHub Team. Then protect " + base + " and " + LEDGER_BRANCH
                            + " as docs/install/forges.md#github says."));
        }
        GitHubBranch onBase = GitHubBranch.read(api, base);
        GitHubBranch ledger = GitHubBranch.read(api, LEDGER_BRANCH);
        OwnPushes own = OwnPushes.of(account, style);
        if (account == Account.ATTESTOR) {
            problems.addAll(pushes.branch(LEDGER_BRANCH, ledger.rules(), own, Set.of()));
            new GitHubChecksAudit(api, base).problem(onBase, spec).ifPresent(problems::add);
        } else {
            merging(onBase, pushes.branch(base, onBase.rules(), own, Set.of("required_linear_history")));
            own.branches().stream()
                    .flatMap(branch -> pushes
                            .branch(
                                    branch,
                                    GitHubBranch.read(api, branch).rules(),
                                    own,
                                    Set.of("creation", "deletion", "non_fast_forward"))
                            .stream())
                    .forEach(problems::add);
            if (MergeProblems.forgeMerges(spec)) {
                problems.addAll(pushes.mergeMessage(onBase.rules(), style));
            }
            problems.addAll(pushes.tags());
            baseProtection(onBase);
            reviewers(onBase);
            signatures(onBase, style);
            ledgerProtection(ledger);
        }
        return problems.stream().distinct().toList();
    }

    /** @param refusedPushes what keeps the operator from pushing to the base branch */
    private void merging(GitHubBranch branch, List<Problem> refusedPushes) {
        boolean forgeMerges = MergeProblems.forgeMerges(spec);
        if (forgeMerges) {
            refusedPushes.stream()
                    .limit(1)
                    .forEach(any -> problems.add(
                            MergeProblems.cannotPush(base, "add the operator to the rulesets' bypass lists")));
            forgeMerge(branch);
        } else {
            refusedPushes.forEach(it -> problems.add(it.fatal() ? Problem.blocking(it.message(), it.remedy()) : it));
        }
        Set<String> unchecked = branch.rules().stream()
                .filter(rule -> forgeMerges
                        ? !UNDERSTOOD.contains(type(rule))
                        : !UNDERSTOOD.contains(type(rule))
                                && !GitHubPushAudit.NO_PUSH.contains(type(rule))
                                && !type(rule).endsWith("_pattern"))
                .filter(rule -> !GitHubRulesets.bypassesPushes(rulesets.of(rule)))
                .map(GitHubRulesets::type)
                .collect(Collectors.toCollection(TreeSet::new));
        if (branch.parameters("pull_request")
                .anyMatch(options -> !options.path("required_reviewers").isEmpty())) {
            unchecked.add("required_reviewers");
        }
        if (!unchecked.isEmpty()) {
            problems.add(new Problem(
                    false,
                    base + " has rules that Holdpoint cannot check before an apply, and that may refuse the merge ("
                            + String.join(", ", unchecked) + ")",
                    "Where a rule stands for a workflow's job, also require that job as a status check."));
        }
        long ours = api.app().map(app -> app.identity().id()).orElse(0L);
        if (branch.requiredChecks().stream()
                .anyMatch(it -> it.name().equals(Forge.STATUS_NAME) && it.app() != 0 && it.app() != ours)) {
            String message =
                    base + " requires the status check " + Forge.STATUS_NAME + " from an App that is not the operator";
            String remedy = PAGE + "set the check's source to the operator's App, or to any source.";
            problems.add(
                    forgeMerges && !refusedPushes.isEmpty()
                            ? Problem.blocking(message, remedy)
                            : new Problem(true, message, remedy));
        }
    }

    private void forgeMerge(GitHubBranch branch) {
        branch.rules().stream()
                .filter(rule -> type(rule).equals("update") && GitHubRulesets.bindsMerges(rulesets.of(rule)))
                .forEach(rule -> problems.add(Problem.blocking(
                        GitHubRulesets.name(rulesets.of(rule)) + " restricts updates of " + base
                                + ", so the operator cannot merge",
                        PAGE + "clear \"Restrict updates\", or add the operator to that ruleset's bypass list.")));
        if (branch.has("merge_queue")) {
            problems.add(MergeProblems.queue(base, "merge queue"));
        } else if (branch.mergeMethods(api.get(api.repo).body()).isEmpty()) {
            problems.add(
                    Problem.blocking(
                            "the repository's settings and the rules of " + base + " allow no common merge method",
                            "Open the repository's Settings, and under Pull Requests allow a method that the rulesets allow too."));
        }
    }

    private void reviewers(GitHubBranch branch) {
        Optional<List<JsonNode>> collaborators = api.allIfReadable(api.repo + "/collaborators");
        if (collaborators.isEmpty()) {
            problems.add(
                    new Problem(
                            false,
                            "the token may not list the collaborators, so Holdpoint requests no reviews",
                            "Use a GitHub App. A classic token needs the scopes repo and read:org, and an account in the organization."));
            return;
        }
        long self = api.self();
        long writers = collaborators.get().stream()
                .filter(user -> user.at("/permissions/push").asBoolean()
                        && user.path("id").asLong() != self)
                .count();
        MergeProblems.tooFewReviewers(
                        spec,
                        base,
                        branch.requiredReviews(),
                        writers,
                        PAGE + "require fewer approvals, or give more people the role Write.")
                .ifPresent(problems::add);
    }

    /** Only a commit shows whether the account has the key, and {@link GitHubSignatures} checks that before each apply. */
    private void signatures(GitHubBranch branch, CommitStyle style) {
        if (MergeProblems.forgeMerges(spec)
                && style.operatorEmail().isEmpty()
                && rulesets.signatures(branch) == ForgeAudit.Signatures.REQUIRED) {
            problems.add(Problem.blocking(
                    base + " requires signed commits, and Holdpoint's commits belong to no account",
                    "Add spec.operatorKey as a signing key to a machine account, and put its address into spec.commits.operatorEmail ("
                            + UnmetRules.SIGNING + ")."));
        }
    }

    private void ledgerProtection(GitHubBranch ledger) {
        if (ledger.rules().stream()
                .filter(rule -> type(rule).equals("update"))
                .map(rulesets::of)
                .allMatch(GitHubRulesets::bypassesPushes)) {
            problems.add(Problem.unsafe(
                    !ledger.hasClassic(),
                    "no ruleset keeps the operator from pushing to " + LEDGER_BRANCH,
                    PAGE + "add one for " + LEDGER_BRANCH
                            + " that restricts creations, updates and deletions, with only the"
                            + " attestor on its bypass list. The attestor needs an App or an account of its own."));
        }
    }

    private void baseProtection(GitHubBranch branch) {
        boolean pushesMerges = !MergeProblems.forgeMerges(spec);
        if (!branch.hasClassic() && GitHubPushAudit.NO_PUSH.stream().noneMatch(branch::has)) {
            problems.add(Problem.unsafe(
                    true,
                    base + " is not protected",
                    PAGE + "add one for " + base + " that requires a pull request and the status check "
                            + Forge.STATUS_NAME + (pushesMerges ? ", with the operator on its bypass list." : ".")));
            return;
        }
        if (branch.hasClassic() && pushesMerges) {
            problems.add(
                    new Problem(
                            false,
                            base
                                    + " has a classic branch protection rule, which this role cannot read and which may refuse its merges",
                            "Set spec.forge.merge to PullRequest, or replace the rule by a ruleset with the operator on its bypass list."));
        }
        if (branch.requiredChecks().stream().noneMatch(check -> check.name().equals(Forge.STATUS_NAME))) {
            problems.add(new Problem(
                    false,
                    base + " does not require the status check " + Forge.STATUS_NAME
                            + ", so edits can be merged unapplied",
                    PAGE + "in the ruleset for " + base + " enable \"Require status checks to pass\" and add "
                            + Forge.STATUS_NAME + "."));
        }
    }
}

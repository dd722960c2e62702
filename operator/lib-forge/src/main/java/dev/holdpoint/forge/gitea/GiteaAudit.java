package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.MergeProblems;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.git.CommitStyle;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Audits an account on Gitea or Forgejo. Only a repository's administrators can read protection rules, so this reads each
 * branch, which shows whether it is protected and whether this account may push to it.
 */
public final class GiteaAudit implements ForgeAudit {
    private static final String LEDGER = RefNames.LEDGER_BRANCH;

    private final ForgeAddress address;
    private final RestClient api;
    private final String repo;
    private final String settings;

    /** @param trust empty for the Java platform's certificate authorities */
    public GiteaAudit(ForgeAddress address, Supplier<String> token, Optional<SSLContext> trust, Clock clock) {
        this.address = address;
        this.repo = "/repos/" + address.path();
        this.settings = address.root() + "/" + address.path() + "/settings";
        this.api = new RestClient(
                address.root() + "/api/v1",
                new RestClient.Credentials("Authorization", "token ", token),
                trust,
                "check that the token is valid, has the scopes in docs/install/forges.md, and that its account is a collaborator of "
                        + address.path(),
                clock);
    }

    @Override
    public List<Problem> audit(Account account, String baseBranch, ForgeSpec spec, CommitStyle style) {
        JsonNode repository = api.get(repo).body();
        List<Problem> problems = new ArrayList<>(rights(account, repository.path("permissions")));
        problems.addAll(GiteaScopes.problems(api, account, address.root()));
        if (account != Account.READER) {
            problems.addAll(base(account, baseBranch, spec));
            problems.addAll(ledger(account));
        }
        if (account == Account.OPERATOR) {
            problems.addAll(pullRequests(repository, spec));
            problems.addAll(changeBranches());
        }
        return problems;
    }

    @Override
    public BaseRules baseRules(String baseBranch) {
        return new BaseRules(
                branch(baseBranch).map(GiteaRules::requiredChecks).orElse(List.of()), Signatures.NOT_SHOWN);
    }

    private List<Problem> rights(Account account, JsonNode permissions) {
        boolean reader = account == Account.READER;
        String remedy = "at " + settings + "/collaboration, give the account " + (reader ? "Read" : "Write")
                + ", and remove it from teams that have more";
        String notAdministrator = "use an ordinary account's token, or clear \"Is Administrator\" at " + address.root()
                + "/-/admin/users";
        // A token without the scope read:user cannot tell; a site administrator also has admin on every repository.
        RestClient.Response user = api.get("/user", 403);
        if (user.body().path("is_admin").asBoolean()) {
            return List.of(Problem.unsafe(
                    true, "the account is a site administrator, so its token can approve as anyone", notAdministrator));
        }
        if (permissions.path("admin").asBoolean()) {
            return List.of(
                    user.ok()
                            ? Problem.unsafe(
                                    reader,
                                    "the account administers the repository, so it can remove branch protection",
                                    remedy)
                            : Problem.unsafe(
                                    true,
                                    "the account administers the repository or the whole site",
                                    remedy + "; " + notAdministrator));
        }
        if (reader && permissions.path("push").asBoolean() && GiteaScopes.isReadOnly(api)) {
            return List.of(new Problem(
                    false,
                    "the account can push, so only the token's scopes keep apply pods from pushing",
                    "use the token of an account that can only read"));
        }
        if (permissions.path("push").asBoolean() == reader) {
            return List.of(
                    reader
                            ? Problem.unsafe(
                                    true,
                                    "the account can push, and apply pods get its token",
                                    "use the token of a separate account; " + remedy)
                            : new Problem(true, "the account cannot push", remedy));
        }
        return List.of();
    }

    private List<Problem> base(Account account, String name, ForgeSpec spec) {
        Optional<JsonNode> found = branch(name);
        String rule = "at " + settings + "/branches, in the rule for " + name + ", ";
        if (account == Account.ATTESTOR) {
            // The operator's audit reports a branch that is missing or unprotected.
            return found.filter(branch -> isProtected(branch) && canPush(branch))
                            .isEmpty()
                    ? List.of()
                    : List.of(new Problem(
                            false,
                            "the account can push to " + name,
                            "give the attestor an account of its own; then " + rule
                                    + "select \"Allowlist Restricted Push\" and leave the attestor out"));
        }
        if (found.isEmpty()) {
            return List.of(
                    new Problem(true, "the branch " + name + " does not exist", "push it, or correct spec.baseBranch"));
        }
        JsonNode branch = found.get();
        if (!isProtected(branch)) {
            return List.of(unprotected(name, "operator"));
        }
        List<Problem> problems = new ArrayList<>();
        boolean forgeMerges = MergeProblems.forgeMerges(spec);
        if (!canPush(branch)) {
            String remedy = rule + "select \"Allowlist Restricted Push\" and add the operator";
            problems.add(
                    forgeMerges
                            ? MergeProblems.cannotPush(name, remedy)
                            : Problem.blocking(
                                    "the account cannot push to " + name + ", so applied changes are not merged",
                                    remedy));
        }
        if (!branch.path("user_can_merge").asBoolean()) {
            String cannot = "the account cannot merge into " + name;
            String remedy = rule + "add the operator to the merge allowlist";
            problems.add(
                    forgeMerges
                            ? Problem.blocking(cannot, remedy)
                            : new Problem(false, cannot + ", so it cannot mark pull requests as merged", remedy));
        }
        long required = branch.path("required_approvals").asLong();
        if (required > 0) {
            // Neither role approves. If the operator cannot push the ledger, the attestor has another account.
            int roles = branch(LEDGER).filter(ledger -> !canPush(ledger)).isPresent() ? 2 : 1;
            MergeProblems.tooFewReviewers(
                            spec,
                            name,
                            required,
                            GiteaRules.writers(api, repo).size() - roles,
                            rule + "require fewer approvals, or give more people write access")
                    .ifPresent(problems::add);
        }
        if (!requiresStatus(branch)) {
            problems.add(new Problem(
                    false,
                    name + " does not require the status check " + Forge.STATUS_NAME
                            + ", so people can merge before the apply",
                    rule + "select \"Enable Status Check\" and add the pattern " + Forge.STATUS_NAME));
        }
        return problems;
    }

    private static boolean requiresStatus(JsonNode branch) {
        return GiteaRules.requiredChecks(branch).stream()
                .flatMap(glob -> GiteaGlob.compile(glob).stream())
                .anyMatch(pattern -> pattern.matcher(Forge.STATUS_NAME).matches());
    }

    private List<Problem> ledger(Account account) {
        Optional<JsonNode> found = branch(LEDGER);
        String remedy = "at " + settings + "/branches, in the rule for " + LEDGER
                + ", select \"Allowlist Restricted Push\" and name only the attestor";
        if (account == Account.OPERATOR) {
            // The attestor's audit reports a branch that is missing or unprotected.
            return found.filter(branch -> isProtected(branch) && canPush(branch))
                            .isEmpty()
                    ? List.of()
                    : List.of(Problem.unsafe(
                            true,
                            "the account can push to " + LEDGER,
                            "give the attestor an account of its own; then " + remedy));
        }
        if (found.isEmpty()) {
            return List.of(new Problem(
                    true,
                    "the branch " + LEDGER + " does not exist yet",
                    "wait for the attestor to create it; if it cannot, then " + remedy));
        }
        if (!isProtected(found.get())) {
            return List.of(unprotected(LEDGER, "attestor"));
        }
        return canPush(found.get())
                ? List.of()
                : List.of(new Problem(true, "the account cannot push to " + LEDGER, remedy));
    }

    private Problem unprotected(String branch, String pusher) {
        return Problem.unsafe(
                true,
                "the branch " + branch + " is not protected, so every writer can rewrite it",
                "at " + settings + "/branches, select \"Add New Rule\" for " + branch
                        + ", then \"Allowlist Restricted Push\" with the " + pusher);
    }

    private List<Problem> pullRequests(JsonNode repository, ForgeSpec spec) {
        String place = "at " + settings + ", under \"Pull Requests\", select ";
        if (!repository.path("has_pull_requests").asBoolean()) {
            return List.of(new Problem(
                    true,
                    "the repository has pull requests turned off",
                    place + "\"Enable Repository Pull Requests\""));
        }
        if (MergeProblems.forgeMerges(spec)
                && GiteaMerge.style(repository, true).isEmpty()) {
            return List.of(Problem.blocking(
                    "the repository allows no merge style", place + "one besides \"Manually merged\""));
        }
        if (!repository.path("allow_manual_merge").asBoolean()
                || !repository.path("autodetect_manual_merge").asBoolean()) {
            return List.of(new Problem(
                    false,
                    (MergeProblems.forgeMerges(spec)
                                    ? "pull requests that the operator merges by a push"
                                    : "applied pull requests")
                            + " may show as closed, or without their files",
                    place + "\"Manually merged\" and \"Enable autodetect manual merge\""));
        }
        return List.of();
    }

    /** A rule shows only on a branch that exists. Gitea lists the most recently updated branches first. */
    private List<Problem> changeBranches() {
        return api.get(repo + "/branches?limit=50")
                .body()
                .valueStream()
                .filter(branch -> RefNames.isOwn(branch.path("name").asText()) && isProtected(branch))
                .limit(1)
                .map(branch -> new Problem(
                        true,
                        "the branch " + branch.path("name").asText()
                                + " is protected, so Holdpoint cannot replace or delete it",
                        "at " + settings + "/branches, narrow or delete the rule that matches holdpoint/**"))
                .toList();
    }

    private Optional<JsonNode> branch(String name) {
        return Optional.of(api.get(GiteaRules.branchPath(repo, name), 404))
                .filter(RestClient.Response::ok)
                .map(RestClient.Response::body);
    }

    private static boolean isProtected(JsonNode branch) {
        return branch.path("protected").asBoolean();
    }

    private static boolean canPush(JsonNode branch) {
        return branch.path("user_can_push").asBoolean();
    }
}

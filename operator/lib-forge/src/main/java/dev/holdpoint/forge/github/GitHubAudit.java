package dev.holdpoint.forge.github;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.git.CommitStyle;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Checks a role's permissions on GitHub against docs/install/forges.md. */
public final class GitHubAudit implements ForgeAudit {
    private static final String READ = "read";
    private static final String WRITE = "write";
    private static final String APP_SETTINGS = "Open the App's settings, then Permissions & events, and ";
    private static final String ACCESS = "Open the repository's Settings, then Collaborators and teams, and ";

    private final ForgeAddress address;
    private final GitHubApi api;

    /** @param trust empty for the Java platform's certificate authorities */
    public GitHubAudit(
            ForgeAddress address, Supplier<GitHubCredential> credential, Optional<SSLContext> trust, Clock clock) {
        this.address = address;
        this.api = new GitHubApi(address, credential, trust, clock);
    }

    @Override
    public List<Problem> audit(Account account, String baseBranch, ForgeSpec spec, CommitStyle style) {
        List<Problem> problems = new ArrayList<>(
                api.app().map(app -> appPermissions(account, app)).orElseGet(() -> tokenPermissions(account)));
        if (problems.stream().noneMatch(Problem::fatal)) {
            problems.addAll(new GitHubBranchAudit(api, baseBranch, spec).audit(account, style));
        }
        return problems;
    }

    @Override
    public BaseRules baseRules(String baseBranch) {
        GitHubBranch base = GitHubBranch.read(api, baseBranch);
        return new BaseRules(
                base.requiredChecks().stream().map(GitHubBranch.Check::name).toList(),
                new GitHubRulesets(api).signatures(base));
    }

    /** The problem of an attestor with this credential, if it cannot read the base branch's required checks. */
    public Optional<Problem> unreadableChecks(String baseBranch, ForgeSpec spec) {
        return new GitHubChecksAudit(api, baseBranch).problem(GitHubBranch.read(api, baseBranch), spec);
    }

    private static Map<String, String> needed(Account account) {
        return new TreeMap<>(
                switch (account) {
                    case OPERATOR ->
                        Map.of("metadata", READ, "contents", WRITE, "pull_requests", WRITE, "checks", WRITE);
                    case ATTESTOR -> Map.of("metadata", READ, "contents", WRITE, "pull_requests", READ);
                    case READER -> Map.of("metadata", READ, "contents", READ);
                });
    }

    private static List<Problem> appPermissions(Account account, GitHubApp app) {
        JsonNode granted = app.installation().path("permissions");
        Map<String, String> needed = needed(account);
        List<Problem> problems = new ArrayList<>();
        needed.forEach((name, level) -> {
            if (!List.of(level, WRITE).contains(granted.path(name).asText())) {
                problems.add(new Problem(
                        true,
                        "the App lacks the permission " + name + ": " + level,
                        APP_SETTINGS + "grant it. Then accept the new permissions on the App's installation."));
            }
        });
        // Apply pods get a token that is narrowed to reading, whatever else their App may do.
        if (account != Account.READER) {
            granted.properties().stream()
                    .filter(has -> !has.getValue().asText().equals(READ) && !WRITE.equals(needed.get(has.getKey())))
                    // Issues are for drift checks. Statuses let a ruleset tie the required check to this App.
                    .filter(has -> account != Account.OPERATOR
                            || !Set.of("issues", "statuses").contains(has.getKey()))
                    .forEach(has -> problems.add(new Problem(
                            false,
                            "the App has the permission " + has.getKey() + ": "
                                    + has.getValue().asText() + ", which this role does not need",
                            APP_SETTINGS + "remove it.")));
        }
        return problems;
    }

    /** GitHub shows what the account may do, and a classic token's scopes. A fine-grained token can only be tried. */
    private List<Problem> tokenPermissions(Account account) {
        RestClient.Response user = api.user();
        String login = "the account " + JsonFields.text(user.body(), "/login");
        List<Problem> problems = new ArrayList<>();
        if (user.body().path("site_admin").asBoolean()) {
            problems.add(Problem.unsafe(
                    true,
                    login + " is a site administrator, who can approve as anybody",
                    "Use a GitHub App, or an ordinary account for this role."));
        }
        RestClient.Response repository = api.get(api.repo, 403, 404);
        if (!repository.ok()) {
            problems.add(new Problem(
                    true,
                    "the token cannot see " + address.path() + " (" + repository.message() + ")",
                    ACCESS
                            + "add the account. In the token's settings, select this repository. A fine-grained token also needs the"
                            + " organization's approval, and never works for an outside collaborator or on another person's repository;"
                            + " use a GitHub App there."));
            return problems;
        }
        JsonNode may = repository.body().path("permissions");
        if (account != Account.READER && !may.path("push").asBoolean()) {
            problems.add(new Problem(true, login + " cannot push", ACCESS + "give it the role Write."));
        }
        boolean classic = user.headers().firstValue("X-OAuth-Scopes").isPresent();
        if (may.path(account == Account.READER ? "push" : "admin").asBoolean()) {
            // A fine-grained token may be narrower than its account.
            problems.add(Problem.unsafe(
                    account == Account.READER && classic,
                    login + (account == Account.READER ? " can push" : " administers the repository"),
                    account == Account.READER
                            ? "Use a separate account for the reader. " + ACCESS + "give it the role Read."
                            : ACCESS + "give it the role Write."));
        }
        if (classic) {
            problems.add(new Problem(
                    false,
                    "the token is a classic token, which works on every repository of its account",
                    "Use a GitHub App, or a fine-grained token for this repository only."));
        }
        probe(problems, "/branches?per_page=1", "Contents");
        if (account != Account.READER) {
            probe(problems, "/pulls?per_page=1", "Pull requests");
        }
        if (account == Account.OPERATOR) {
            probe(problems, "/commits/HEAD/status", "Commit statuses");
        }
        return problems;
    }

    private void probe(List<Problem> problems, String path, String permission) {
        if (api.get(api.repo + path, 403, 404).status() == 403) {
            problems.add(new Problem(
                    true,
                    "the token lacks the permission " + permission,
                    "Open the account's Settings, Developer settings, Fine-grained tokens, and add the permission as"
                            + " docs/install/forges.md#github lists it."));
        }
    }
}

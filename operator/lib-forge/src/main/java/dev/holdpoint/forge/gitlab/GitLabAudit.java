package dev.holdpoint.forge.gitlab;

import static dev.holdpoint.forge.gitlab.GitLabJson.flag;
import static dev.holdpoint.forge.gitlab.GitLabProject.matches;
import static dev.holdpoint.forge.http.JsonFields.number;
import static dev.holdpoint.forge.http.JsonFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.MergeProblems;
import dev.holdpoint.forge.OwnPushes;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.git.CommitStyle;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/** Checks an account's token and role, and the settings of a GitLab project. */
public final class GitLabAudit implements ForgeAudit {
    private static final int DEVELOPER = 30;
    private static final int OWNER = 50;
    private static final int EXPIRY_WARNING_DAYS = 14;
    private static final String LEDGER = RefNames.LEDGER_BRANCH;

    /** The releases before 18.5. */
    private static final Pattern WITHOUT_APPROVAL_TIMES = Pattern.compile("(?:1[0-7]|18\\.[0-4])\\.");

    private static final String PROTECTION = "under Settings > Repository > Protected branches, ";

    private final GitLabProject project;
    private final RestClient api;
    private final Clock clock;

    /** @param trust empty for the Java platform's certificate authorities */
    public GitLabAudit(ForgeAddress address, Supplier<String> token, Optional<SSLContext> trust, Clock clock) {
        this.project = new GitLabProject(address, token, trust, clock);
        this.api = project.api();
        this.clock = clock;
    }

    @Override
    public List<Problem> audit(Account account, String baseBranch, ForgeSpec spec, CommitStyle style) {
        List<Problem> problems = new ArrayList<>();
        RestClient.Response token = api.get("/personal_access_tokens/self", 400, 401, 403);
        if (token.ok()) {
            checkToken(account, token.body(), problems);
        } else if (account == Account.READER) {
            return List.of(warning(
                    "GitLab's API does not describe this token, so its rights were not checked",
                    "nothing, if it is a deploy token with only the scope read_repository"));
        }
        // 403: the token's scopes do not include the API, which is right for the reader and reported above for the
        // others.
        RestClient.Response user = api.get("/user", 403);
        if (!user.ok()) {
            return problems;
        }
        if (user.body().path("is_admin").asBoolean()) {
            problems.add(Problem.unsafe(
                    true,
                    "the account is an administrator of GitLab, and can approve as anybody",
                    "use a project access token (Settings > Access tokens) or a service account"));
        }
        if (account == Account.READER || problems.stream().anyMatch(Problem::fatal)) {
            return problems;
        }
        long level = checkRole(user.body(), problems);
        if (level < DEVELOPER) {
            return problems;
        }
        if (account == Account.OPERATOR) {
            checkOperator(user.body(), level, baseBranch, spec, problems);
        } else {
            checkAttestor(spec, problems);
        }
        problems.addAll(new GitLabPushAudit(project).audit(account, spec, style));
        return problems;
    }

    private void checkToken(Account account, JsonNode token, List<Problem> problems) {
        Set<String> scopes =
                GitLabJson.list(token, "/scopes").stream().map(JsonNode::asText).collect(Collectors.toSet());
        List<String> needed = switch (account) {
            case OPERATOR -> List.of("api", "write_repository");
            case ATTESTOR -> List.of("read_api", "write_repository");
            case READER -> List.of("read_repository");
        };
        String remedy = "under Settings > Access tokens, add a token with only " + String.join(" and ", needed);
        boolean writes = scopes.contains("write_repository");
        if (scopes.contains("api") ? account != Account.OPERATOR : writes && account == Account.READER) {
            problems.add(
                    Problem.unsafe(account == Account.READER, "the token may write more than this role needs", remedy));
        } else if (!scopes.contains("api") && !scopes.containsAll(needed)) {
            String missing = needed.stream().filter(it -> !scopes.contains(it)).collect(Collectors.joining(" and "));
            problems.add(fatal("the token lacks the scope " + missing, remedy));
        }
        String expires = token.path("expires_at").asText("");
        LocalDate soon = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(EXPIRY_WARNING_DAYS);
        if (!expires.isEmpty() && expires.compareTo(soon.toString()) < 0) {
            problems.add(warning(
                    "the token expires on " + expires,
                    "under Settings > Access tokens, select Rotate, and put the new token into the role's Git Secret"));
        }
    }

    /** Returns the account's access level. */
    private long checkRole(JsonNode user, List<Problem> problems) {
        RestClient.Response member = api.get(project.path() + "/members/all/" + number(user, "/id"), 404);
        long level = member.ok() ? number(member.body(), "/access_level") : 0;
        String remedy = "under Manage > Members, give the account the Maintainer role, or Developer on GitLab Premium";
        if (level < DEVELOPER) {
            problems.add(
                    fatal("the account may not push to " + project.address().path(), remedy));
        } else if (level >= OWNER) {
            problems.add(warning("the account is an Owner, and can delete the project", remedy));
        }
        return level;
    }

    private void checkOperator(JsonNode user, long level, String base, ForgeSpec spec, List<Problem> problems) {
        if (!flag(user, "/bot")) {
            problems.add(
                    warning(
                            "the account is not a bot and cannot reset approvals, so reviewers must revoke theirs before each new round",
                            "use a project access token (Settings > Access tokens); on gitlab.com Free, a service account at least needs no seat"));
        }
        RestClient.Response branch = api.get(project.branch(base), 404);
        GitLabMergeAudit merging = new GitLabMergeAudit(project, base, spec);
        if (branch.ok() && MergeProblems.forgeMerges(spec) && !flag(branch.body(), "/can_push")) {
            merging.mayMerge(branch.body(), rules(), level).ifPresent(problems::add);
            problems.add(MergeProblems.cannotPush(base, protect(base, "operator")));
        } else if (branch.ok()) {
            checkProtection(branch.body(), "operator", problems);
        } else {
            problems.add(fatal("the project has no branch " + base, "correct spec.baseBranch of the ChangeRepository"));
        }
        problems.addAll(merging.approvals());
        JsonNode settings = api.get(project.path()).body();
        if (MergeProblems.forgeMerges(spec)
                && settings.path("merge_trains_enabled").asBoolean()) {
            problems.add(MergeProblems.queue(base, "merge train"));
        }
        if (!settings.path("only_allow_merge_if_pipeline_succeeds").asBoolean()) {
            problems.add(warning(
                    "a merge request can be merged by hand before its plan is applied",
                    "under Settings > Merge requests > Merge checks, select Pipelines must succeed"));
        }
        rules().ifPresentOrElse(
                        rules -> rules.stream()
                                .map(rule -> text(rule, "/name"))
                                .filter(name -> OwnPushes.of(Account.OPERATOR, CommitStyle.DEFAULT).branches().stream()
                                        .anyMatch(own -> matches(name, own)))
                                .forEach(name -> problems.add(fatal(
                                        "the rule " + name
                                                + " protects Holdpoint's own branches, which it must move and delete",
                                        PROTECTION + "narrow or remove that rule"))),
                        () -> problems.add(
                                warning(
                                        "the token may not read the rules for protected branches, tags and pushes",
                                        PROTECTION
                                                + "check that no rule matches holdpoint/*, and see docs/install/forges.md#push-and-tag-rules")));
    }

    private void checkAttestor(ForgeSpec spec, List<Problem> problems) {
        if (api.get(project.path())
                        .body()
                        .path("only_allow_merge_if_pipeline_succeeds")
                        .asBoolean()
                && !api.get(project.path() + "/pipelines?per_page=1", 403).ok()) {
            problems.add(new Problem(
                    MergeProblems.waitsForAll(spec),
                    "the token cannot read the pipelines, which must succeed",
                    "under Settings > General > Visibility, enable CI/CD for project members"));
        }
        RestClient.Response ledger = api.get(project.branch(LEDGER), 404);
        if (ledger.ok()) {
            checkProtection(ledger.body(), "attestor", problems);
        } else if (rules().filter(rules -> rules.stream().anyMatch(rule -> matches(text(rule, "/name"), LEDGER)))
                .isEmpty()) {
            problems.add(warning("the token sees no rule that will protect " + LEDGER, protect(LEDGER, "attestor")));
        }
        String version = text(api.get("/version").body(), "/version");
        if (WITHOUT_APPROVAL_TIMES.matcher(version).lookingAt()) {
            problems.add(warning(
                    "GitLab " + version
                            + " may not tell when an approval was given; reviewers must then approve, revoke and"
                            + " approve again",
                    "upgrade GitLab, or approve by signed tag"));
        }
    }

    private void checkProtection(JsonNode branch, String role, List<Problem> problems) {
        String name = text(branch, "/name");
        if (!flag(branch, "/protected") || flag(branch, "/developers_can_push")) {
            problems.add(Problem.unsafe(
                    !flag(branch, "/protected") || name.equals(LEDGER),
                    "every Developer can push to " + name,
                    protect(name, role)));
        } else if (!flag(branch, "/can_push")) {
            // Over SSH the role may push with a deploy key, of which the token knows nothing.
            boolean deployKey = rules().stream()
                    .flatMap(List::stream)
                    .filter(rule -> matches(text(rule, "/name"), name))
                    .flatMap(rule -> rule.path("push_access_levels").valueStream())
                    .anyMatch(level -> level.hasNonNull("deploy_key_id"));
            problems.add(new Problem(
                    !deployKey,
                    false,
                    !deployKey && !name.equals(LEDGER),
                    "the account may not push to " + name
                            + (deployKey
                                    ? ", which is right only if the " + role + " uses the deploy key that may"
                                    : ""),
                    protect(name, role)));
        }
    }

    /** Empty if the token may not read them. */
    private Optional<List<JsonNode>> rules() {
        return api.allIfReadable(project.path() + "/protected_branches", 403);
    }

    private static String protect(String branch, String role) {
        return PROTECTION + "protect " + branch + " and set Allowed to push and merge to the " + role
                + "'s account; on GitLab Free, to Maintainers, and give the account that role";
    }

    private static Problem fatal(String message, String remedy) {
        return new Problem(true, message, remedy);
    }

    private static Problem warning(String message, String remedy) {
        return new Problem(false, message, remedy);
    }
}

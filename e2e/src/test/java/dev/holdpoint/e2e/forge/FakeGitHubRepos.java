package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.FakeGitHubCall.REPO;
import static dev.holdpoint.e2e.forge.FakeGitHubCall.invalid;
import static dev.holdpoint.e2e.forge.FakeGitHubJson.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.e2e.forge.FakeGitHubCall.Route;
import dev.holdpoint.e2e.forge.FakeGitHubState.CheckRun;
import dev.holdpoint.e2e.forge.FakeGitHubState.Ruleset;
import dev.holdpoint.e2e.forge.ForgeHttpsServer.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The fake GitHub's operations on accounts, the repository, its pushes, statuses, check runs and rulesets. */
record FakeGitHubRepos(FakeGitHubState state, FakeGitHubJson json, FakeGitHubApps apps) {
    private static final int FIRST_TAG_RULESET = 1000;
    private static final String METADATA = "metadata:read";
    private static final String CONTENTS = "contents:read";

    List<Route> routes() {
        return List.of(
                new Route("GET", "/user", METADATA, this::self),
                new Route("GET", "/users/{username}", METADATA, this::user),
                new Route("GET", "/users/{username}/keys", METADATA, this::keys),
                new Route("GET", "/users/{username}/ssh_signing_keys", METADATA, this::keys),
                new Route("GET", REPO, METADATA, this::repository),
                new Route("GET", REPO + "/collaborators", METADATA, this::collaborators),
                new Route("GET", REPO + "/activity", CONTENTS, this::activity),
                new Route(
                        "GET",
                        REPO + "/branches",
                        CONTENTS,
                        call -> call.page(List.of("main"), it -> Map.of("name", it))),
                new Route("GET", REPO + "/branches/{branch}", CONTENTS, this::branch),
                new Route("GET", REPO + "/git/matching-refs/{ref}", CONTENTS, this::matchingRefs),
                new Route("GET", REPO + "/compare/{basehead}", CONTENTS, this::compare),
                new Route("GET", REPO + "/rules/branches/{branch}", METADATA, this::rules),
                new Route("GET", REPO + "/rulesets", METADATA, call -> call.page(state.tagRulesets, this::tagRuleset)),
                new Route("GET", REPO + "/rulesets/{ruleset_id}", METADATA, this::ruleset),
                new Route("GET", REPO + "/commits/{ref}/status", "statuses:read", this::statuses),
                new Route("POST", REPO + "/statuses/{sha}", "statuses:write", this::setStatus),
                new Route("GET", REPO + "/commits/{ref}/check-runs", "checks:read", this::checkRuns),
                new Route("GET", REPO + "/actions/runs", "actions:read", this::workflowRuns),
                new Route("POST", REPO + "/check-runs", "checks:write", this::createRun),
                new Route("PATCH", REPO + "/check-runs/{check_run_id}", "checks:write", this::updateRun));
    }

    private Response self(FakeGitHubCall call) {
        return call.account().bot
                ? FakeGitHubCall.error(403, "Resource not accessible by integration")
                : Response.json(200, FakeGitHubJson.user(call.account()));
    }

    private Response user(FakeGitHubCall call) {
        return state.server.accounts().stream()
                .filter(account -> account.login.equals(call.parameters().getFirst()))
                .map(account -> Response.json(200, FakeGitHubJson.user(account)))
                .findFirst()
                .orElseGet(FakeGitHubCall::notFound);
    }

    private Response keys(FakeGitHubCall call) {
        return state.server.accounts().stream()
                .filter(account -> account.login.equals(call.parameters().getFirst()))
                .map(account -> call.page(account.sshKeys, key -> Map.of("id", 1, "key", key)))
                .findFirst()
                .orElseGet(FakeGitHubCall::notFound);
    }

    private Response repository(FakeGitHubCall call) {
        String role = state.collaborators.getOrDefault(call.account(), "read");
        ObjectNode repository = json.repository()
                .put("default_branch", "main")
                .put("allow_merge_commit", state.mergeMethods.contains("merge"))
                .put("allow_squash_merge", state.mergeMethods.contains("squash"))
                .put("allow_rebase_merge", state.mergeMethods.contains("rebase"));
        repository
                .putObject("permissions")
                .put("pull", true)
                .put("push", !role.equals("read"))
                .put("admin", role.equals("admin"));
        return Response.json(200, repository);
    }

    private Response collaborators(FakeGitHubCall call) {
        if (state.collaboratorsHidden) {
            return FakeGitHubCall.error(403, "Must have push access to view repository collaborators.");
        }
        return call.page(
                List.copyOf(state.collaborators.keySet()),
                account -> FakeGitHubJson.user(account)
                        .putPOJO(
                                "permissions",
                                Map.of("push", !state.collaborators.get(account).equals("read"))));
    }

    private Response activity(FakeGitHubCall call) {
        return call.pageAfter(
                state.activities.reversed().stream()
                        .filter(it -> it.repository().equals(call.repository()))
                        .filter(it -> it.time().isBefore(state.activityListedUntil))
                        .filter(it -> call.query("ref", it.push().ref())
                                .equals(it.push().ref()))
                        .toList(),
                FakeGitHubJson::activity);
    }

    private Response branch(FakeGitHubCall call) {
        if (!call.subject().equals("main") && !state.git.refs().containsKey("refs/heads/" + call.subject())) {
            return FakeGitHubCall.error(404, "Branch not found");
        }
        boolean classic = call.subject().equals("main") && !state.classic.isEmpty();
        Object contexts = classic ? state.classic.getOrDefault("requiredStatusCheckContexts", List.of()) : List.of();
        return Response.json(
                200,
                Map.of(
                        "name",
                        call.subject(),
                        "protection",
                        Map.of(
                                "enabled",
                                classic,
                                "required_status_checks",
                                Map.of("enforcement_level", classic ? "non_admins" : "off", "contexts", contexts))));
    }

    private Response matchingRefs(FakeGitHubCall call) {
        return Response.json(
                200,
                state.git.refs().entrySet().stream()
                        .filter(ref -> ref.getKey().startsWith("refs/" + call.subject()))
                        .map(ref ->
                                Map.of("ref", ref.getKey(), "object", Map.of("type", "commit", "sha", ref.getValue())))
                        .toList());
    }

    private Response compare(FakeGitHubCall call) {
        return Response.json(
                200,
                Map.of(
                        "commits",
                        state.git.commits(call.subject().replace("...", "..")).stream()
                                .map(id -> Map.of(
                                        "sha",
                                        id,
                                        "commit",
                                        Map.of("verification", Map.of("verified", state.git.isVerified(id)))))
                                .toList(),
                        "behind_by",
                        Integer.parseInt(state.git.git("rev-list", "--count", "--left-only", call.subject()))));
    }

    private Response rules(FakeGitHubCall call) {
        if (state.freePlan) {
            return FakeGitHubCall.error(
                    403, "Upgrade to GitHub Pro or make this repository public to enable this feature.");
        }
        return call.page(new FakeGitHubRules(state).of(call.subject()), rule -> rule);
    }

    private ObjectNode tagRuleset(Ruleset ruleset) {
        return object().put("id", FIRST_TAG_RULESET + state.tagRulesets.indexOf(ruleset))
                .put("name", ruleset.name())
                .put("target", "tag")
                .put("enforcement", "active");
    }

    private Response ruleset(FakeGitHubCall call) {
        if (call.id() >= FIRST_TAG_RULESET) {
            Ruleset tags = state.tagRulesets.get((int) call.id() - FIRST_TAG_RULESET);
            ObjectNode whole = tagRuleset(tags)
                    .putPOJO("conditions", Map.of("ref_name", Map.of("include", List.of(tags.branches()))));
            return Response.json(200, whole.set("rules", whole.arrayNode().addAll(FakeGitHubRules.of(tags))));
        }
        Ruleset ruleset = state.rulesets.get((int) call.id());
        String bypass = ruleset.bypass().contains(call.account()) ? "always" : "never";
        return Response.json(200, Map.of("id", call.id(), "name", ruleset.name(), "current_user_can_bypass", bypass));
    }

    private Response statuses(FakeGitHubCall call) {
        return Response.json(
                200,
                Map.of(
                        "statuses",
                        state.statuses.getOrDefault(call.subject(), Map.of()).values()));
    }

    private Response setStatus(FakeGitHubCall call) {
        if (!state.git.has(call.subject())
                || call.body().path("description").asText().length() > 140) {
            return invalid("no such commit, or the description is too long (maximum is 140 characters)");
        }
        state.statuses
                .computeIfAbsent(call.subject(), commit -> new HashMap<>())
                .put(call.body().path("context").asText(), (ObjectNode) call.body());
        return Response.json(201, call.body());
    }

    private Response checkRuns(FakeGitHubCall call) {
        Map<String, ObjectNode> latest = new HashMap<>();
        for (CheckRun run : state.checkRuns) {
            String app = String.valueOf(apps.of(run.app()).orElseThrow().id());
            String name = run.fields().path("name").asText();
            if (run.fields().path("head_sha").asText().equals(call.subject())
                    && call.query("check_name", name).equals(name)
                    && call.query("app_id", app).equals(app)) {
                latest.put(app + " " + run.fields().path("check_suite") + " " + name, FakeGitHubJson.checkRun(run));
            }
        }
        return Response.json(200, Map.of("total_count", latest.size(), "check_runs", latest.values()));
    }

    private Response workflowRuns(FakeGitHubCall call) {
        List<ObjectNode> runs = state.workflowRuns.reversed().stream()
                .filter(run -> call.query("head_sha", run.commit()).equals(run.commit()))
                .map(run -> object().put("check_suite_id", run.suite())
                        .put("workflow_id", run.workflow())
                        .put("event", run.event()))
                .toList();
        return Response.json(200, Map.of("total_count", runs.size(), "workflow_runs", runs));
    }

    private Response createRun(FakeGitHubCall call) {
        if (apps.of(call.account()).isEmpty()) {
            return FakeGitHubCall.error(403, "You must authenticate via a GitHub App.");
        }
        if (!state.git.has(call.body().path("head_sha").asText())) {
            return invalid("No commit found for SHA");
        }
        CheckRun run = new CheckRun(state.nextId(), call.account(), object(), new ArrayList<>());
        state.checkRuns.add(run);
        return update(run, call, 201);
    }

    private Response updateRun(FakeGitHubCall call) {
        return state.checkRuns.stream()
                .filter(run -> run.id() == call.id() && run.app().equals(call.account()))
                .findFirst()
                .map(run -> update(run, call, 200))
                .orElseGet(FakeGitHubCall::notFound);
    }

    /** Annotations add up, and a completed run stays completed. The description limits a call to 50 annotations. */
    private static Response update(CheckRun run, FakeGitHubCall call, int status) {
        ObjectNode fields = (ObjectNode) call.body();
        for (JsonNode annotation : fields.at("/output/annotations")) {
            run.annotations().add((ObjectNode) annotation);
        }
        fields.withObjectProperty("output").remove("annotations");
        if (run.fields().has("conclusion")) {
            fields.remove("status");
        }
        run.fields().setAll(fields);
        return Response.json(status, FakeGitHubJson.checkRun(run));
    }
}

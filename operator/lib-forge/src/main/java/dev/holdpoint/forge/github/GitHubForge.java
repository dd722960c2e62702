package dev.holdpoint.forge.github;

import static dev.holdpoint.forge.http.RestClient.encode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.RemarkList;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeIssues;
import dev.holdpoint.ports.forge.GitHubProfile;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** GitHub: github.com, Enterprise Cloud and Enterprise Server, as an App or with a token. */
public final class GitHubForge implements Forge {
    private static final int COMMENT_LIMIT = 65_536;
    private static final int TITLE_LIMIT = 256;

    /** How long GitHub gets to notice that a pull request's head is on the base branch. */
    private static final Duration MERGE_DETECTION = Duration.ofMinutes(2);

    private final ForgeAddress address;
    private final GitHubApi api;
    private final String repo;
    private final Map<Long, Instant> awaitedSince = new ConcurrentHashMap<>();
    private final Set<String> createdLabels = ConcurrentHashMap.newKeySet();

    /**
     * @param credential asked before each request
     * @param trust empty for the Java platform's certificate authorities
     */
    public GitHubForge(
            ForgeAddress address, Supplier<GitHubCredential> credential, Optional<SSLContext> trust, Clock clock) {
        this.address = address;
        this.api = new GitHubApi(address, credential, trust, clock);
        this.repo = api.repo;
    }

    @Override
    public String address() {
        return address.forge();
    }

    @Override
    public int commentLimit() {
        return COMMENT_LIMIT;
    }

    @Override
    public String fileUrl(String commit, String path) {
        return address.root() + "/" + address.path() + "/blob/" + commit + "/"
                + Arrays.stream(path.split("/")).map(RestClient::encode).collect(Collectors.joining("/"));
    }

    @Override
    public String headRef(long number) {
        return GitHubProfile.GITHUB.pullRequestRef(String.valueOf(number));
    }

    @Override
    public PullRequest open(String head, String base, String title, String body, boolean draft) {
        long own = api.self();
        RestClient.Response created = api.write(
                "POST",
                repo + "/pulls",
                Map.of(
                        "head",
                        head,
                        "base",
                        base,
                        "draft",
                        draft,
                        "title",
                        Excerpt.marked(title, TITLE_LIMIT),
                        "body",
                        Excerpt.marked(body, COMMENT_LIMIT)),
                422);
        if (created.ok()) {
            return GitHubJson.pullRequest(created.body(), own);
        }
        if (!created.message().contains("already exists")) {
            throw api.refusal("POST", repo + "/pulls", created);
        }
        return api
                .all(repo + "/pulls?state=open&head=" + encode(address.owner() + ":" + head) + "&base=" + encode(base))
                .stream()
                .map(json -> GitHubJson.pullRequest(json, own))
                .filter(open -> open.head().equals(head) && open.base().equals(base))
                .findFirst()
                .orElseThrow(() -> new Unavailable(
                        "GitHub reports a pull request for " + head + " that it does not list; Holdpoint retries"));
    }

    @Override
    public List<PullRequest> listOpen() {
        long own = api.self();
        return api.all(repo + "/pulls?state=open&sort=created&direction=asc").stream()
                .map(json -> GitHubJson.pullRequest(json, own))
                .toList();
    }

    @Override
    public Optional<PullRequest> get(long number) {
        RestClient.Response found = api.get(repo + "/pulls/" + number, 404);
        if (found.ok()) {
            return Optional.of(GitHubJson.pullRequest(found.body(), api.self()));
        }
        // Lost access gives 404 too, and must not pass for a deleted pull request. This throws then.
        api.get(repo + "/pulls?per_page=1");
        return Optional.empty();
    }

    @Override
    public void close(long number) {
        RestClient.Response closed = api.write("PATCH", repo + "/pulls/" + number, Map.of("state", "closed"), 422);
        if (!closed.ok()
                && get(number)
                        .filter(now -> now.state() == PullRequestState.Open)
                        .isPresent()) {
            throw api.refusal("PATCH", repo + "/pulls/" + number, closed);
        }
    }

    /** GitHub has no call for this: it marks a pull request as merged when a push makes the head reachable from the base. */
    @Override
    public Optional<String> markMerged(long number, String commit) {
        RestClient.Response found = api.get(repo + "/pulls/" + number);
        PullRequestState state =
                GitHubJson.pullRequest(found.body(), api.self()).state();
        if (state == PullRequestState.Merged) {
            awaitedSince.remove(number);
            return Optional.empty();
        }
        // The push came before the first call, and does not update the pull request until GitHub has detected it.
        Instant until = awaitedSince
                .computeIfAbsent(number, any -> found.requiredDate())
                .plus(MERGE_DETECTION);
        if (state == PullRequestState.Open && found.requiredDate().isBefore(until)) {
            throw new Lagging("waiting for GitHub to detect the merge");
        }
        return Optional.of("GitHub did not detect the merge, so this pull request shows as closed.");
    }

    @Override
    public void setDraft(long number, boolean draft) {
        JsonNode pull = api.get(repo + "/pulls/" + number).body();
        if (pull.path("draft").asBoolean() != draft) {
            // The REST API cannot change this.
            String mutation =
                    "mutation($id: ID!) { " + (draft ? "convertPullRequestToDraft" : "markPullRequestReadyForReview")
                            + "(input: {pullRequestId: $id}) { pullRequest { isDraft } } }";
            if (api.graphQl(mutation, Map.of("id", JsonFields.text(pull, "/node_id")))
                    .isEmpty()) {
                throw new Stalled("GitHub does not let the operator mark pull request " + number
                        + (draft ? " as a draft" : " as ready for review")
                        + "; do that by hand, or give its account write access to contents and pull requests");
            }
        }
    }

    @Override
    public void edit(long number, String title, String body) {
        api.write(
                "PATCH",
                repo + "/pulls/" + number,
                Map.of("title", Excerpt.marked(title, TITLE_LIMIT), "body", Excerpt.marked(body, COMMENT_LIMIT)));
    }

    @Override
    public Set<Push> pushes(PullRequest pull) {
        String path = repo + "/pulls/" + pull.number();
        JsonNode json = api.get(path).body();
        Optional<GitHubPushes> listed = GitHubPushes.of(api, json);
        Set<Push> pushes = new HashSet<>();
        if (listed.isEmpty()) {
            // A fork that we cannot read: its commits are all that GitHub shows.
            pushes.add(new Push(GitHubJson.user(json), "", ""));
            api.all(path + "/commits").stream()
                    .flatMap(commit -> Stream.of(commit.at("/author/id"), commit.at("/committer/id")))
                    .forEach(id -> pushes.add(new Push(id.asLong(), "", "")));
        } else if (listed.get().lists(listed.get().head()) && listed.get().lists(pull.headCommit())) {
            pushes.addAll(listed.get().ofBranch(JsonFields.time(json, "/created_at")));
        } else {
            throw new Unavailable("GitHub does not list who pushed the head of pull request " + pull.number()
                    + " yet; if this stays, push to its branch once more");
        }
        long own = api.self();
        pushes.removeIf(push -> push.account() == own || push.account() == 0);
        return pushes;
    }

    @Override
    public List<UnmetRule> unmetRules(PullRequest pull) {
        return new GitHubRules(api).unmet(pull);
    }

    @Override
    public List<UnmetRule> unmetSignatures(PullRequest pull, boolean declared, Predicate<String> byOperator) {
        return new GitHubSignatures(api).unmet(pull, declared, byOperator);
    }

    @Override
    public boolean hasRequiredReviews(PullRequest pull, Set<String> commits, Set<Long> editors) {
        return new GitHubRules(api).requiredReviews(pull).areGiven(this, api.self(), pull, commits, editors);
    }

    @Override
    public MergeResult merge(PullRequest pull, String head, String title, String body, boolean mayRebase) {
        return new GitHubMerge(api).merge(pull.number(), head, title, body, mayRebase);
    }

    @Override
    public Map<String, String> mergeQueue(String baseBranch) {
        String prefix = "heads/gh-readonly-queue/" + baseBranch + "/pr-";
        return api.get(repo + "/git/matching-refs/" + encode(prefix)).rows().stream()
                .filter(ref -> JsonFields.text(ref, "/ref").matches(Pattern.quote("refs/" + prefix) + "[^/]+"))
                .collect(Collectors.toMap(
                        ref -> JsonFields.text(ref, "/ref"), ref -> JsonFields.text(ref, "/object/sha")));
    }

    @Override
    public List<Remark> remarks(long number) {
        return RemarkList.of(comments(number), GitHubReviews.remarks(api, number), api.self());
    }

    @Override
    public Optional<Comment> comment(long number, Optional<Long> id, String marker) {
        return new GitHubComments(api).own(number, id, marker);
    }

    @Override
    public List<UserComment> comments(long number) {
        return new GitHubComments(api).byOthers(number);
    }

    @Override
    public long writeComment(long number, Optional<Long> id, String text) {
        return new GitHubComments(api).write(number, id, text);
    }

    @Override
    public void setLabel(PullRequest pullRequest, Optional<Label> label) {
        String labels = repo + "/issues/" + pullRequest.number() + "/labels";
        for (String name : pullRequest.labels()) {
            if (name.startsWith(LABEL_PREFIX) && !label.map(Label::name).equals(Optional.of(name))) {
                api.write("DELETE", labels + "/" + encode(name), null, 404);
            }
        }
        label.filter(wanted -> !pullRequest.labels().contains(wanted.name())).ifPresent(wanted -> {
            create(wanted);
            api.write("POST", labels, Map.of("labels", List.of(wanted.name())));
        });
    }

    /** GitHub would create a missing label by itself, but grey and without a description. */
    private void create(Label label) {
        if (!createdLabels.contains(label.name())) {
            // 422: the label exists.
            api.write(
                    "POST",
                    repo + "/labels",
                    Map.of("name", label.name(), "color", label.color(), "description", label.description()),
                    422);
            createdLabels.add(label.name());
        }
    }

    @Override
    public void setStatus(String commit, CommitStatus status) {
        GitHubStatuses.set(api, commit, status);
    }

    @Override
    public void requestReviews(long number, List<Long> accounts, Renewal renewal) {
        // Some tokens may not list collaborators, which the audit reports. People can review without being asked.
        List<String> names = api.allIfReadable(repo + "/collaborators").orElse(List.of()).stream()
                .filter(user -> accounts.contains(user.path("id").asLong()))
                .map(user -> JsonFields.text(user, "/login"))
                .toList();
        // One account that cannot be asked, such as the author, fails the whole request. The others still can.
        if (!names.isEmpty() && !request(number, names) && names.size() > 1) {
            names.forEach(name -> request(number, List.of(name)));
        }
    }

    private boolean request(long number, List<String> names) {
        return api.write("POST", repo + "/pulls/" + number + "/requested_reviewers", Map.of("reviewers", names), 422)
                .ok();
    }

    @Override
    public List<ForgeReview> reviews(long number) {
        return GitHubReviews.read(api, address(), number);
    }

    @Override
    public ForgeIssues issues() {
        return new GitHubIssues(api);
    }

    @Override
    public Activity activity(Optional<Instant> since) {
        return GitHubActivity.since(api, since);
    }
}

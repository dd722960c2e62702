package dev.holdpoint.forge.gitea;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.RemarkList;
import dev.holdpoint.forge.http.JsonFields;
import dev.holdpoint.forge.http.RestClient;
import dev.holdpoint.ports.Concurrently;
import dev.holdpoint.ports.Lagging;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.ForgeIssues;
import dev.holdpoint.ports.forge.GiteaProfile;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Gitea, and Forgejo, which has the same API. */
public final class GiteaForge implements Forge {
    /** Gitea accepts megabytes; a page of this size still renders quickly. */
    private static final int COMMENT_LIMIT = 262_144;

    /** Gitea's times have whole seconds, and an update is stamped before its transaction commits. */
    private static final Duration OVERLAP = Duration.ofSeconds(2);

    private final ForgeAddress address;
    private final RestClient api;
    private final String repo;
    private final GiteaPushes pushes;
    private final GiteaReviews reviews;
    private final GiteaRules rules;
    private final GiteaMerge merge;
    private final Supplier<String> token;
    private volatile Optional<Identity> self = Optional.empty();

    /** The account of a token. A rotated token may belong to another account. */
    private record Identity(String token, long id) {}

    /** @param trust empty for the Java platform's certificate authorities */
    public GiteaForge(ForgeAddress address, String token, Optional<SSLContext> trust, Clock clock) {
        this(address, () -> token, trust, clock);
    }

    /**
     * @param token asked before each request
     * @param trust empty for the Java platform's certificate authorities
     */
    public GiteaForge(ForgeAddress address, Supplier<String> token, Optional<SSLContext> trust, Clock clock) {
        this.address = address;
        this.token = token;
        this.repo = "/repos/" + address.path();
        this.api = new RestClient(
                address.root() + "/api/v1",
                new RestClient.Credentials("Authorization", "token ", token),
                trust,
                "check that the role's token is valid, has the scopes in docs/install/forges.md, and that its account can"
                        + " write to " + address.path(),
                clock);
        this.pushes = new GiteaPushes(api, repo);
        this.reviews = new GiteaReviews(api, repo, address.forge());
        GiteaConflicts conflicts = new GiteaConflicts(clock);
        this.rules = new GiteaRules(api, repo, conflicts);
        this.merge = new GiteaMerge(api, repo, conflicts);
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
        return address.root() + "/" + address.path() + "/src/commit/" + commit + "/" + path;
    }

    private long self() {
        String current = token.get();
        Identity identity = self.filter(known -> known.token().equals(current))
                .orElseGet(() ->
                        new Identity(current, JsonFields.number(api.get("/user").body(), "/id")));
        self = Optional.of(identity);
        return identity.id();
    }

    @Override
    public PullRequest open(String head, String base, String title, String body, boolean draft) {
        long own = self();
        RestClient.Response created = api.send(
                "POST",
                repo + "/pulls",
                Map.of("head", head, "base", base, "title", (draft ? "WIP: " : "") + title, "body", body),
                409);
        if (created.ok()) {
            return GiteaJson.pullRequest(created.body(), own);
        }
        // Gitea's lookup by branches may return an older, closed pull request.
        return listOpen().stream()
                .filter(open -> open.head().equals(head) && open.base().equals(base))
                .findFirst()
                .orElseThrow(() -> new Unavailable(
                        "the forge reports a pull request for " + head + " that it does not list; Holdpoint retries"));
    }

    @Override
    public Optional<PullRequest> get(long number) {
        RestClient.Response found = api.get(repo + "/pulls/" + number, 404);
        if (found.ok()) {
            return Optional.of(GiteaJson.pullRequest(found.body(), self()));
        }
        // Lost access gives 404 too, and must not pass for a deleted pull request. This throws then.
        api.get(repo + "/pulls?state=open&limit=1");
        return Optional.empty();
    }

    @Override
    public List<PullRequest> listOpen() {
        long own = self();
        return all(repo + "/pulls?state=open").stream()
                .map(json -> GiteaJson.pullRequest(json, own))
                .toList();
    }

    @Override
    public String headRef(long number) {
        return GiteaProfile.GITEA.pullRequestRef(String.valueOf(number));
    }

    @Override
    public void setDraft(long number, boolean draft) {
        String path = repo + "/pulls/" + number;
        String title = api.get(path).body().path("title").asText();
        String wanted = (draft ? "WIP: " : "") + title.replaceFirst("(?i)^((wip:|\\[wip])\\s*)+", "");
        if (!wanted.equals(title)) {
            api.send("PATCH", path, Map.of("title", wanted));
        }
    }

    @Override
    public void edit(long number, String title, String body) {
        String path = repo + "/pulls/" + number;
        // The title's prefix is all that makes a draft.
        String prefix = api.get(path).body().path("draft").asBoolean() && !title.startsWith("WIP:") ? "WIP: " : "";
        api.send("PATCH", path, Map.of("title", prefix + title, "body", body));
    }

    @Override
    public Set<Push> pushes(PullRequest pull) {
        long own = self();
        return pushes.of(pull).stream().filter(push -> push.account() != own).collect(Collectors.toSet());
    }

    @Override
    public List<UnmetRule> unmetRules(PullRequest pull) {
        return rules.unmet(pull);
    }

    @Override
    public List<UnmetRule> unmetSignatures(PullRequest pull, boolean declared, Predicate<String> byOperator) {
        return declared ? new GiteaSignatures(api, repo).unmet(pull, byOperator) : List.of();
    }

    @Override
    public boolean hasRequiredReviews(PullRequest pull, Set<String> commits, Set<Long> editors) {
        return rules.requiredReviews(pull).areGiven(this, self(), pull, commits, editors);
    }

    @Override
    public MergeResult merge(PullRequest pull, String head, String title, String body, boolean mayRebase) {
        return merge.merge(pull.number(), head, title, body, mayRebase);
    }

    @Override
    public List<Remark> remarks(long number) {
        Supplier<List<Remark>> inReviews =
                Concurrently.start(() -> GiteaRemarks.inReviews(api, repo + "/pulls/" + number));
        return RemarkList.of(comments(number), inReviews.get(), self());
    }

    @Override
    public void close(long number) {
        api.send("PATCH", repo + "/pulls/" + number, Map.of("state", "closed"));
    }

    @Override
    public Optional<String> markMerged(long number, String commit) {
        RestClient.Response marked = api.send(
                "POST",
                repo + "/pulls/" + number + "/merge",
                Map.of("Do", "manually-merged", "MergeCommitID", commit),
                405,
                409);
        if (marked.ok()
                || get(number)
                        .filter(now -> now.state() == PullRequestState.Merged)
                        .isPresent()) {
            return Optional.empty();
        }
        String advice =
                "enable the merge style \"Manually merged\" in the repository's settings, and allow the operator's account to merge";
        if (api.get(repo).body().path("autodetect_manual_merge").asBoolean()) {
            throw new Lagging("waiting for the forge to detect the merge; if this stays, " + advice);
        }
        return Optional.of("The forge did not let Holdpoint mark this pull request as merged: " + advice + ".");
    }

    @Override
    public Optional<Comment> comment(long number, Optional<Long> id, String marker) {
        if (id.isPresent()) {
            return Optional.of(api.get(repo + "/issues/comments/" + id.get(), 404))
                    .filter(RestClient.Response::ok)
                    .map(found -> comment(found.body()));
        }
        long own = self();
        return allComments(number)
                .filter(json -> json.at("/user/id").asLong() == own)
                .map(GiteaForge::comment)
                .filter(comment -> comment.text().startsWith(marker))
                .findFirst();
    }

    @Override
    public List<UserComment> comments(long number) {
        long own = self();
        return allComments(number)
                .flatMap(json -> GiteaJson.userComment(json).stream())
                .filter(comment -> comment.author() != own)
                .toList();
    }

    /** This list has no pages. */
    private Stream<JsonNode> allComments(long number) {
        return GiteaJson.list(api.get(repo + "/issues/" + number + "/comments").body())
                .valueStream();
    }

    private static Comment comment(JsonNode json) {
        return new Comment(JsonFields.number(json, "/id"), json.path("body").asText(""));
    }

    @Override
    public long writeComment(long number, Optional<Long> id, String text) {
        RestClient.Response written = id.isPresent()
                ? api.send("PATCH", repo + "/issues/comments/" + id.get(), Map.of("body", text))
                : api.send("POST", repo + "/issues/" + number + "/comments", Map.of("body", text));
        return JsonFields.number(written.body(), "/id");
    }

    @Override
    public void setLabel(PullRequest pullRequest, Optional<Label> label) {
        Set<String> have = pullRequest.labels().stream()
                .filter(name -> name.startsWith(LABEL_PREFIX))
                .collect(Collectors.toSet());
        if (have.equals(label.stream().map(Label::name).collect(Collectors.toSet()))) {
            return;
        }
        String labels = repo + "/issues/" + pullRequest.number() + "/labels";
        Optional<Supplier<Long>> id = label.map(wanted -> Concurrently.start(() -> labelId(wanted)));
        for (JsonNode on : GiteaJson.list(api.get(labels).body())) {
            if (on.path("name").asText().startsWith(LABEL_PREFIX)) {
                api.send("DELETE", labels + "/" + JsonFields.number(on, "/id"), null);
            }
        }
        id.ifPresent(wanted -> api.send("POST", labels, Map.of("labels", List.of(wanted.get()))));
    }

    /** Synchronized because Gitea would create a second label of the same name. */
    private synchronized long labelId(Label label) {
        JsonNode known = all(repo + "/labels").stream()
                .filter(json -> json.path("name").asText().equals(label.name()))
                .findFirst()
                .orElseGet(() -> api.send(
                                "POST",
                                repo + "/labels",
                                Map.of(
                                        "name",
                                        label.name(),
                                        "color",
                                        "#" + label.color(),
                                        "description",
                                        label.description()))
                        .body());
        return JsonFields.number(known, "/id");
    }

    @Override
    public void setStatus(String commit, CommitStatus status) {
        api.send(
                "POST",
                repo + "/statuses/" + commit,
                Map.of(
                        "context", STATUS_NAME,
                        "state", status.state().name().toLowerCase(Locale.ROOT),
                        "description", status.description(),
                        "target_url", status.link()));
    }

    @Override
    public void requestReviews(long number, List<Long> accounts, Renewal renewal) {
        reviews.request(number, accounts, renewal.before());
    }

    @Override
    public List<ForgeReview> reviews(long number) {
        return reviews.all(number);
    }

    @Override
    public ForgeIssues issues() {
        return new GiteaIssues(api, repo, this::self, this::all);
    }

    @Override
    public Activity activity(Optional<Instant> since) {
        String issues = repo + "/issues?type=pulls&state=all";
        RestClient.Response first = api.get(since.map(time -> issues + "&since=" + time + "&limit=" + GiteaPages.SIZE)
                .orElse(issues + "&limit=1"));
        Instant cursor = first.requiredDate().minus(OVERLAP);
        if (since.isEmpty() || first.body().isEmpty()) {
            return new Activity(Set.of(), cursor);
        }
        return new Activity(
                (first.headers().firstValueAsLong("X-Total-Count").orElse(-1)
                                        == first.body().size()
                                ? first.body().valueStream()
                                : all(issues + "&since=" + since.get()).stream())
                        .map(json -> JsonFields.number(json, "/number"))
                        .collect(Collectors.toSet()),
                cursor);
    }

    private List<JsonNode> all(String path) {
        return GiteaPages.all(api, path);
    }
}

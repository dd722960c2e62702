package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.forge.GiteaUser;
import dev.holdpoint.devtools.install.ExampleShop;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.NewUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps that people take in a journey: in Ada's clone, and on the pull requests of Gitea. */
public abstract class TeamJourney {
    protected static final Path ROOT = TeamSite.ROOT;
    protected static final String REPOSITORY = "/repos/" + ExampleShop.REPOSITORY;
    protected static final String AGENT = " --kubeconfig ~/agent.kubeconfig";
    protected static final String AS_AGENT = "holdpoint propose" + AGENT;

    private static final Duration STEP = Duration.ofMinutes(4);

    /** Gitea starts Git for most requests, so faster polls would take the processors from the pods. */
    private static final Duration POLL = Duration.ofMillis(700);

    private static final Pattern CHANGE_TRAILER = Pattern.compile("(?m)^Holdpoint-Change: (\\S+)$");

    private final Set<String> mayFail = new HashSet<>();

    protected TeamSite site;
    protected Kubectl admin;
    protected GiteaServer gitea;
    protected NewUser ada;

    protected void use(TeamSite started) throws IOException {
        site = started;
        admin = site.admin();
        gitea = site.gitea();
        ada = site.ada();
    }

    protected static void await(String what, BooleanSupplier condition) {
        assertThat(Wait.quietly(STEP, POLL, condition))
                .withFailMessage(() -> "Expected that " + what)
                .isTrue();
    }

    /** Ends early if the pull request's change fails, unless the journey expects that. The condition gets the current comments. */
    private void await(String pull, String what, Predicate<List<String>> condition) {
        FailureWatch watch = new FailureWatch();
        boolean reached = Wait.quietly(STEP, POLL, () -> {
            List<String> comments = comments(pull);
            if (condition.test(comments)) {
                return true;
            }
            assertThat(!mayFail.contains(pull) && watch.hasFailed(comments))
                    .withFailMessage(() -> expected(pull, what + ", but its change has ended"))
                    .isFalse();
            return false;
        });
        assertThat(reached).withFailMessage(() -> expected(pull, what)).isTrue();
    }

    private String expected(String pull, String what) {
        return "Expected that pull request " + pull + " " + what + ". Its comments, newest first:\n"
                + comments(pull).reversed().stream()
                        .map(comment -> comment.replaceAll("\n+", " "))
                        .collect(Collectors.joining("\n"));
    }

    /** Lets later waits outlast a failure on this pull request. A wait that returns a failure's comment does so too. */
    protected void expectFailure(String pull) {
        mayFail.add(pull);
    }

    public static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    /** Gives Ada a clean checkout of a new branch at the head of main. */
    protected void branch(String name) {
        ada.type("git fetch -q && git checkout -qf --no-track -B " + name + " origin/main && git clean -fdq");
    }

    protected void write(String file, String text) {
        TextFile.write(ada.checkout().resolve(file), text);
    }

    protected void edit(String file, String from, String to) throws IOException {
        Path path = ada.checkout().resolve(file);
        assertThat(path).content().contains(from);
        Files.writeString(path, Files.readString(path).replace(from, to));
    }

    /** Ada commits all her edits, and opens an ordinary pull request. Returns its number. */
    protected String open(String title) {
        String branch = ada.type("git branch --show-current").strip();
        ada.type("git add -A && git commit -qm '" + title + "' && git push -q -u origin " + branch);
        return asAda().post(REPOSITORY + "/pulls", Map.of("head", branch, "base", "main", "title", title))
                .path("number")
                .asText();
    }

    protected String onMain(String file) {
        return ada.type("git fetch -q && git show origin/main:" + file);
    }

    protected String rosterPin() throws IOException {
        return found("rosterPin: \"?([0-9a-f]{64})", Files.readString(ada.home().resolve("holdpoint/values.yaml")));
    }

    /** Verifies the ledger offline, and returns the report. */
    protected String verifyLedger() throws IOException {
        String report = ada.type("git fetch -q && holdpoint verify --root " + rosterPin());
        assertThat(report).contains("SOUND");
        return report;
    }

    protected static String pullRequest(String output) {
        return found("https://\\S+/pulls/(\\d+)", output);
    }

    protected GiteaUser asAda() {
        return gitea.user("ada");
    }

    protected static String path(String pull) {
        return REPOSITORY + "/pulls/" + pull;
    }

    protected String head(String pull) {
        return asAda().get(path(pull)).at("/head/sha").asText();
    }

    protected List<String> comments(String pull) {
        return asAda().get(REPOSITORY + "/issues/" + pull + "/comments").findValuesAsText("body");
    }

    protected void comment(String person, String pull, String text) {
        gitea.user(person).post(REPOSITORY + "/issues/" + pull + "/comments", Map.of("body", text));
    }

    protected void clickApprove(String pull, String... people) {
        for (String person : people) {
            gitea.user(person).review(path(pull), "APPROVED", head(pull), "");
        }
    }

    /** One name for each time that a review was requested. */
    protected List<String> reviewRequests(String pull) {
        return asAda().get(REPOSITORY + "/issues/" + pull + "/timeline?limit=50")
                .valueStream()
                .filter(event -> event.path("type").asText().equals("review_request")
                        && !event.path("removed_assignee").asBoolean())
                .map(event -> event.at("/assignee/login").asText())
                .toList();
    }

    protected String awaitComment(String pull, String... texts) {
        List<String> found = new ArrayList<>();
        await(pull, "has a comment with " + List.of(texts), comments -> found.addAll(with(comments, texts)));
        if (FailureWatch.isFailure(found.getFirst())) {
            expectFailure(pull);
        }
        print(found.getFirst());
        return found.getFirst();
    }

    private static List<String> with(List<String> comments, String... texts) {
        return comments.stream()
                .filter(comment -> Stream.of(texts)
                        .allMatch(text -> comment.contains(text)
                                || comment.replaceAll(" +", " ").contains(text)))
                .toList();
    }

    private static void print(String comment) {
        System.err.println(
                LocalTime.now(ZoneOffset.UTC) + " " + comment.replaceFirst("(?s)<!-- holdpoint:review.*", ""));
    }

    /** The command with this start that a comment prints. */
    protected String command(String pull, String start) {
        return found("(" + start + "[^`\n]*)", awaitComment(pull, start));
    }

    /**
     * Returns the head once a comment with these texts shows the head's plan, and the head's status asks for approvals. The operator writes
     * the comment before it pushes, so the previous head and its status can still be there beside the new comment.
     */
    protected String awaitPlan(String pull, String... texts) {
        List<String> heads = new ArrayList<>();
        await(pull, "awaits approval of its head, in a comment with " + List.of(texts), comments -> {
            List<String> candidates = with(comments, texts);
            if (candidates.isEmpty()) {
                return false;
            }
            String head = head(pull);
            if (statusOf(head).findValuesAsText("description").stream().noneMatch(it -> it.contains("approval"))) {
                return false;
            }
            Optional<String> shown =
                    candidates.stream().filter(showsPlanOf(head)).findFirst();
            shown.ifPresent(TeamJourney::print);
            return shown.isPresent() && heads.add(head);
        });
        return heads.getFirst();
    }

    /** The operator's commit names its changes, and their comment links to each change's folder. An author's commit names none. */
    private Predicate<String> showsPlanOf(String commit) {
        String message = asAda().get(
                        REPOSITORY + "/git/commits/" + commit + "?stat=false&verification=false&files=false")
                .at("/commit/message")
                .asText();
        List<String> folders = CHANGE_TRAILER
                .matcher(message)
                .results()
                .map(it -> "/" + it.group(1) + "/")
                .toList();
        return comment -> folders.isEmpty()
                || comment.contains(commit)
                || folders.stream().anyMatch(comment::contains);
    }

    protected JsonNode commitStatus(String pull) {
        return statusOf(head(pull));
    }

    private JsonNode statusOf(String commit) {
        return asAda().get(REPOSITORY + "/commits/" + commit + "/status");
    }

    protected void awaitMerge(String pull) {
        await(
                pull,
                "is merged",
                comments -> asAda().get(REPOSITORY + "/issues/" + pull)
                        .at("/pull_request/merged")
                        .asBoolean());
    }

    /** The operator adds the settings with the first pull request, which may not exist yet when {@code install} ends. */
    protected void awaitSettingsInGit() {
        await(
                "the first pull request is opened",
                () -> asAda().attempt("GET", REPOSITORY + "/issues/1", null).statusCode() == 200);
        awaitMerge("1");
    }

    /** Ada runs a command that signs settings, and Ben the one that it prints. Both type this answer. */
    protected void bothSign(String answer, String command) throws IOException {
        Command.Result first = ada.attempt("echo " + answer + " | " + command);
        assertThat(first.exit()).as(first.output()).isEqualTo(3);
        String pull = found("holdpoint settings approve (\\d+)", first.output());
        awaitComment(pull, "1 more signature");
        assertThat(site.colleague("ben").type("echo " + answer + " | holdpoint settings approve " + pull))
                .contains("is in force");
    }

    protected void protect(String branch, Map<String, ?> rules) {
        gitea.admin().send("PATCH", REPOSITORY + "/branch_protections/" + branch, rules);
    }

    protected static String resource(String name, String input) {
        return "resource \"terraform_data\" \"%s\" {\n  input = \"%s\"\n}\n".formatted(name, input);
    }
}

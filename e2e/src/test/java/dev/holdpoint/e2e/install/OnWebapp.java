package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaUser;
import dev.holdpoint.devtools.install.FirstDay;
import dev.holdpoint.devtools.install.NewUser;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A journey on pods that starts with {@code examples/webapp} in a mock AWS, and with {@code init} and {@code install} by one person. */
abstract class OnWebapp {
    static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();
    static final String REPOSITORY = "/repos/" + FirstDay.REPOSITORY;
    static final String APPROVE = "(?m)^ *(holdpoint approve .*)$";

    final Cache cache = Cache.ofThisMachine();
    final Progress progress = new Progress(System.err, cache);
    final DocPage page = DocPage.of(ROOT, "docs/start/getting-started.md");
    final List<String> typed = new ArrayList<>();
    final StringBuilder published = new StringBuilder();
    NewUser ada;
    GiteaUser browser;
    private Optional<EmptyCluster> running = Optional.empty();
    private boolean ready;

    interface Journey {
        void run() throws IOException;
    }

    FirstDay firstDay() {
        InstalledCluster.trouble()
                .or(() -> new GoTools(ROOT, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));
        return new FirstDay(ROOT, cache, EmptyCluster.NAME, progress);
    }

    /** Runs a journey on an installation of its own. */
    void onWebapp(Journey journey) throws IOException {
        stopWebapp();
        try {
            startWebapp();
            journey.run();
        } finally {
            stopWebapp();
        }
    }

    /** Installs, unless an earlier test of this instance has. */
    void startWebapp() {
        if (running.isEmpty()) {
            FirstDay day = firstDay();
            EmptyCluster empty = EmptyCluster.start(day);
            running = Optional.of(empty);
            day.install(empty.cluster());
            ada = day.user(empty.cluster());
            browser = day.gitea(empty.cluster()).user("ada");
            install();
            ready = true;
        }
        assertThat(ready)
                .as("the installation of an earlier test has succeeded")
                .isTrue();
    }

    void stopWebapp() {
        running.ifPresent(EmptyCluster::close);
        running = Optional.empty();
        ready = false;
    }

    /** Without a terminal, the answers to the questions are flags. */
    private void install() {
        String written = type(step("init") + " $LOCAL_FLAGS --yes --local-values --aws-account 123456789012");
        type("echo yes | { " + found("(terraform -chdir=.*)", written) + "; } >~/roles.log");
        String installed = type(step("install") + " --import-states");
        assertThat(review(installed, "import")).contains("37 resources", "No changes");
        type(found(APPROVE, installed));
        type(step("agent kubeconfig"));
    }

    void approve(String proposed, String review) {
        type(found(APPROVE, review));
        String pull = REPOSITORY + "/pulls/" + pullRequest(proposed);
        await(pull + " is merged", () -> browser.get(pull).path("merged").asBoolean());
        ada.type("git pull -q --ff-only --autostash");
        assertThat(ada.type("git status --porcelain")).isEmpty();
    }

    String review(String output, String name) {
        String pull = pullRequest(output);
        await("the review is on the pull request", () -> comments(pull).contains("<!-- holdpoint:review -->"));
        String review = comments(pull);
        TextFile.write(ROOT.resolve("e2e/target/webapp-reviews/" + pull + "-" + name + ".md"), review);
        published.append(review);
        return review;
    }

    void await(String what, BooleanSupplier condition) {
        assertThat(Wait.quietly(Duration.ofMinutes(10), Duration.ofSeconds(2), condition))
                .withFailMessage(() -> "Expected that " + what + ":\n"
                        + ada.attempt("holdpoint list").output())
                .isTrue();
    }

    String comments(String pull) {
        return String.join(
                "\n", browser.get(REPOSITORY + "/issues/" + pull + "/comments").findValuesAsText("body"));
    }

    String step(String command) {
        return page.block("holdpoint " + command).strip();
    }

    String type(String line) {
        typed.add(line);
        String output = ada.type(line);
        published.append(output);
        return output;
    }

    static String pullRequest(String output) {
        return found("https://\\S+/pulls/(\\d+)", output);
    }

    static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    /** Runs a lift once to read its addresses, and again to type them. */
    String lifted(String command) {
        String addresses = Pattern.compile("Lift of \\S+ for (.+), until")
                .matcher(ada.attempt(command + " </dev/null").output())
                .results()
                .map(it -> " '" + it.group(1) + "'")
                .collect(Collectors.joining());
        return ada.type("printf '%s\\n'" + addresses + " | " + command);
    }

    /** Acts as a person in the console of the mock AWS. */
    String aws(String service, String operation, String body) {
        return Command.of(
                        "curl",
                        "--silent",
                        "--fail-with-body",
                        "--noproxy",
                        "*",
                        "--aws-sigv4",
                        "aws:amz:eu-central-1:" + service,
                        "--user",
                        "ada:ada",
                        "-H",
                        "Content-Type: application/x-amz-json-1.0",
                        "-H",
                        "X-Amz-Target: " + operation,
                        "-d",
                        body,
                        ada.variables().get("AWS_ENDPOINT_URL"))
                .run();
    }
}

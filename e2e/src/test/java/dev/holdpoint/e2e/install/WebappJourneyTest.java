package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.holdpoint.e2e.cluster.Cache;
import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.GoTool;
import dev.holdpoint.e2e.cluster.GoTools;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.Progress;
import dev.holdpoint.e2e.cluster.TextFile;
import dev.holdpoint.e2e.cluster.Wait;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.forge.GiteaUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/**
 * One person takes {@code examples/webapp} from local state to everyday changes, on pods, with Terraform and the AWS provider. She types only
 * the commands of {@code docs/start/getting-started.md} and those that Holdpoint prints. The reviews are kept in {@code target/webapp-reviews}.
 */
class WebappJourneyTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath().normalize();
    private static final String REPOSITORY = "/repos/" + FirstDay.REPOSITORY;
    private static final String APPROVE = "(?m)^ *(holdpoint approve .*)$";

    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);
    private final DocPage page = DocPage.of(ROOT, "docs/start/getting-started.md");
    private final List<String> typed = new ArrayList<>();
    private final StringBuilder published = new StringBuilder();
    private NewUser ada;
    private GiteaUser browser;

    @Test
    void six_commands_lead_to_the_first_applied_change_and_everyday_changes_follow() throws IOException {
        InstalledCluster.trouble()
                .or(() -> new GoTools(ROOT, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));
        FirstDay day = new FirstDay(ROOT, cache, EmptyCluster.NAME, progress);
        try (EmptyCluster empty = EmptyCluster.start(day)) {
            day.install(empty.cluster());
            ada = day.user(empty.cluster());
            browser = day.gitea(empty.cluster()).user("ada");
            SoftAssertions softly = new SoftAssertions();

            firstChange();
            softly.assertThat(typed)
                    .filteredOn(line -> line.startsWith("holdpoint "))
                    .hasSize(6);
            softly.assertThat(ada.type("holdpoint doctor")).contains("Nothing is broken.");

            for (WebappChanges change : WebappChanges.values()) {
                everydayChange(change, softly);
            }

            ada.type("git fetch -q && git log -p --all >~/history");
            published.append(Files.readString(ada.home().resolve("history")));
            published.append(Files.readString(ada.home().resolve("holdpoint/settings/stacks/webapp.yaml")));
            String variables = Files.readString(ada.checkout().resolve("terraform.tfvars"));
            for (String secret : List.of("db_password", "session_key")) {
                softly.assertThat(published.indexOf(found(secret + " *= \"(.*)\"", variables)))
                        .as("%s is published", secret)
                        .isNegative();
            }
            // Her old state still names the database and the server, so a refresh shows what the mock AWS has now.
            softly.assertThat(
                            ada.type(
                                    "git reset -q --hard $(git rev-list --max-parents=0 HEAD) && terraform plan -refresh-only -no-color"))
                    .contains("\"15.12\" -> \"15.13\"", "aws_instance.bastion has been deleted")
                    .doesNotContain("aws_db_instance.main has been deleted");
            softly.assertAll();

            newProgramWaitsForPermission();
        }
    }

    /** Without a terminal, the answers to the questions are flags. */
    private void firstChange() throws IOException {
        String written = type(step("init") + " $LOCAL_FLAGS --yes --local-values --aws-account 123456789012");
        type("echo yes | { " + found("(terraform -chdir=.*)", written) + "; } >~/roles.log");
        String installed = type(step("install") + " --import-states");
        assertThat(review(installed, "import")).contains("37 resources", "No changes");
        type(found(APPROVE, installed));
        type(step("agent kubeconfig"));
        assertThat(ada.type("git status --porcelain")).isEmpty();

        WebappChanges.replace(ada.checkout().resolve("load_balancer.tf"), "/healthz", "/ready");
        String proposed = type(step("propose"));
        String review = review(proposed, "health_check");
        assertThat(review).contains("tier normal", "0 to add, 1 to change, 0 to destroy", "\"/healthz\" -> \"/ready\"");
        approve(proposed, review);
    }

    private void everydayChange(WebappChanges change, SoftAssertions softly) throws IOException {
        change.edit(ada.checkout());
        Command.Result proposed = ada.attempt(step("propose").replaceFirst("'.*'", "'" + change.title + "'"));
        if (change == WebappChanges.SERVER_REMOVAL) {
            assertThat(proposed.exit()).as("a deletion must be declared").isEqualTo(4);
            proposed = ada.attempt(found("(?m)^ *(holdpoint propose .*)$", proposed.output()));
        }
        published.append(proposed.output());
        assertThat(proposed.output()).doesNotContain("holdpoint allow");
        String review = review(proposed.output(), change.name().toLowerCase(Locale.ROOT));
        softly.assertThat(review)
                .as(change.title)
                .contains(change.shown())
                .doesNotContain("Changed outside Holdpoint")
                .doesNotContainPattern("\\w\\(sensitive\\)|\\(sensitive\\) -> \\(sensitive\\)|\\./holdpoint");
        if (change == WebappChanges.DATABASE_REMOVAL) {
            softly.assertThat(proposed.exit()).isEqualTo(4);
            softly.assertThat(review)
                    .contains("holdpoint guard lift webapp-data aws_db_instance.main")
                    .doesNotContain("holdpoint approve");
            // WebappDatabaseRemovalTest goes on from here, because her key must be 24 hours old to approve.
            softly.assertThat(ada.attempt(found("`(holdpoint guard lift .*)`", review)
                                    + " --backup webapp-last --taken now --restored now")
                            .output())
                    .contains("The lift is in force.");
        } else {
            assertThat(proposed.exit()).as(proposed.output()).isZero();
            approve(proposed.output(), review);
        }
    }

    private void newProgramWaitsForPermission() throws IOException {
        ada.type("git reset -q --hard origin/main");
        Files.writeString(ada.checkout().resolve("migrate.tf"), """
                resource "terraform_data" "migrate" {
                  provisioner "local-exec" {
                    command = "echo migrated"
                  }
                }
                """);
        String proposed = type(step("propose").replaceFirst("'.*'", "'Run migrations' --new"));
        assertThat(type(found("(?m)^ *(holdpoint allow .*)$", proposed))).contains("echo migrated");
        assertThat(review(proposed, "new_program")).contains("terraform_data.migrate will be created");
    }

    private void approve(String proposed, String review) {
        type(found(APPROVE, review));
        String pull = REPOSITORY + "/pulls/" + pullRequest(proposed);
        await(pull + " is merged", () -> browser.get(pull).path("merged").asBoolean());
        ada.type("git pull -q --ff-only --autostash");
        assertThat(ada.type("git status --porcelain")).isEmpty();
    }

    private String review(String output, String name) {
        String pull = pullRequest(output);
        await("the review is on the pull request", () -> comments(pull).contains("<!-- holdpoint:review -->"));
        String review = comments(pull);
        TextFile.write(ROOT.resolve("e2e/target/webapp-reviews/" + pull + "-" + name + ".md"), review);
        published.append(review);
        return review;
    }

    private void await(String what, BooleanSupplier condition) {
        assertThat(Wait.quietly(Duration.ofMinutes(10), Duration.ofSeconds(2), condition))
                .withFailMessage(() -> "Expected that " + what + ":\n"
                        + ada.attempt("holdpoint list").output())
                .isTrue();
    }

    private String comments(String pull) {
        return String.join(
                "\n", browser.get(REPOSITORY + "/issues/" + pull + "/comments").findValuesAsText("body"));
    }

    private String step(String command) {
        return page.block("holdpoint " + command).strip();
    }

    private String type(String line) {
        typed.add(line);
        String output = ada.type(line);
        published.append(output);
        return output;
    }

    private static String pullRequest(String output) {
        return found("https://\\S+/pulls/(\\d+)", output);
    }

    private static String found(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }
}

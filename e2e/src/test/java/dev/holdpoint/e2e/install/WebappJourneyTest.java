package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * One person takes {@code examples/webapp} from local state to everyday changes, on pods, with Terraform and the AWS provider. She types only
 * the commands of {@code docs/start/getting-started.md} and those that Holdpoint prints. The reviews are kept in {@code target/webapp-reviews}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WebappJourneyTest extends OnWebapp {
    @AfterAll
    void stop() {
        stopWebapp();
    }

    @Test
    @Order(1)
    void six_commands_lead_to_the_first_applied_change_and_the_database_is_guarded() throws IOException {
        startWebapp();
        SoftAssertions softly = new SoftAssertions();
        firstChange();
        softly.assertThat(typed)
                .filteredOn(line -> line.startsWith("holdpoint "))
                .hasSize(6);
        softly.assertThat(ada.type("holdpoint doctor")).contains("Nothing is broken.");
        everydayChange(WebappChanges.DATABASE_REMOVAL, softly);
        noSecretIsPublished(softly);
        softly.assertAll();
    }

    /** Continues on the first test's installation, if that has run. */
    @Test
    @Order(2)
    void guards_refuse_expiry_until_its_lift() throws IOException {
        startWebapp();
        new WebappGuards(this).expiryIsAppliedAfterItsLift();
    }

    @Test
    @Order(3)
    void guards_refuse_a_staging_queue_with_the_name_of_production() throws IOException {
        startWebapp();
        new WebappGuards(this).stagingIsRefusedTheQueue();
    }

    @Test
    @Order(4)
    void everyday_changes_are_reviewed_and_applied() throws IOException {
        onWebapp(() -> {
            SoftAssertions softly = new SoftAssertions();
            firstChange();
            for (WebappChanges change : WebappChanges.values()) {
                everydayChange(change, softly);
            }
            noSecretIsPublished(softly);

            // Her old state still names the database and the server, so a refresh shows what the mock AWS has now.
            softly.assertThat(
                            ada.type(
                                    "git reset -q --hard $(git rev-list --max-parents=0 HEAD) && terraform plan -refresh-only -no-color"))
                    .contains("\"15.12\" -> \"15.13\"", "aws_instance.bastion has been deleted")
                    .doesNotContain("aws_db_instance.main has been deleted");
            softly.assertAll();

            newProgramWaitsForPermission();
        });
    }

    private void noSecretIsPublished(SoftAssertions softly) throws IOException {
        ada.type("git fetch -q && git log -p --all >~/history");
        published.append(Files.readString(ada.home().resolve("history")));
        published.append(Files.readString(ada.home().resolve("holdpoint/settings/stacks/webapp.yaml")));
        String variables = Files.readString(ada.checkout().resolve("terraform.tfvars"));
        for (String secret : List.of("db_password", "session_key")) {
            softly.assertThat(published.indexOf(found(secret + " *= \"(.*)\"", variables)))
                    .as("%s is published", secret)
                    .isNegative();
        }
    }

    private void firstChange() throws IOException {
        assertThat(ada.type("git status --porcelain")).isEmpty();

        WebappChanges.replace(ada.checkout().resolve("load_balancer.tf"), "/healthz", "/ready");
        String proposed = type(step("propose"));
        String review = review(proposed, "health_check");
        assertThat(review)
                .contains("tier normal", "0 to add, 1 to change, 0 to destroy", "= \"/healthz\"", "= \"/ready\"");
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
                .doesNotContain("Changed outside Holdpoint", "hand-fix-undone", "guarded-update")
                .doesNotContainPattern("\\w\\(sensitive\\)|\\(sensitive\\) -> \\(sensitive\\)|\\./holdpoint");
        if (change == WebappChanges.DATABASE_REMOVAL) {
            softly.assertThat(proposed.exit()).isEqualTo(4);
            softly.assertThat(review).contains("holdpoint guard lift --for ").doesNotContain("holdpoint approve");
            // WebappDatabaseRemovalTest goes on from here, because her key must be 24 hours old to approve.
            softly.assertThat(lifted(found("`(holdpoint guard lift [^`]*)`", review)
                            + " --backup webapp-last --taken now --restored now"))
                    .contains("The lift is in force.");
            // An open change would be planned again after each later edit of the settings.
            browser.send("PATCH", REPOSITORY + "/pulls/" + pullRequest(proposed.output()), Map.of("state", "closed"));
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
}

package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.holdpoint.cli.folder.InstallFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The recipes of {@code docs/changes/remove-move-and-repair.md} on pods, with the commands that Holdpoint prints. */
class MaintenanceJourneyTest extends OnWebapp {
    private static final String PROPOSE = "holdpoint propose --kubeconfig ~/agent.kubeconfig";
    private static final String SERVICE = """
    resource "aws_sqs_queue" "mail" { name = "mail" }
    resource "aws_cloudwatch_log_group" "mail" { name = "mail" }
    resource "aws_ecs_cluster" "mail" { name = "mail" }
    resource "aws_sns_topic" "mail" {
      for_each = toset(["sent", "bounced", "opened", "clicked", "delayed"])
      name     = "mail-${each.key}"
    }
    """;

    @Test
    void resources_are_removed_moved_imported_and_repaired() throws IOException {
        onWebapp(() -> {
            await(
                    "the import is applied",
                    () -> ada.attempt("holdpoint state show webapp").output().contains("aws_db_instance.main"));
            ageTheKey();
            assertAll(
                    this::addAndRemoveAService,
                    this::renameTheDatabaseAndImportATable,
                    this::recreateAQueue,
                    this::applyATargetedFix,
                    this::stopAndUndo);
            String root = found(
                    "rosterPin: \"?([0-9a-f]{64})", Files.readString(ada.home().resolve("holdpoint/values.yaml")));
            assertThat(type("git fetch -q && holdpoint verify --root " + root)).contains("SOUND");
        });
    }

    /** A key approves critical plans only when it is a day old. */
    private void ageTheKey() throws IOException {
        Path roster = new InstallFolder(ada.home().resolve("holdpoint")).roster();
        Files.writeString(
                roster,
                Files.readString(roster)
                        .replaceAll(
                                "added: .*",
                                "added: \""
                                        + Instant.now()
                                                .minus(Duration.ofDays(2))
                                                .truncatedTo(ChronoUnit.SECONDS) + "\""));
        type("holdpoint settings edit --no-edit -f " + roster + " && holdpoint install ~/holdpoint");
    }

    private void addAndRemoveAService() throws IOException {
        branch("mail");
        write("mail.tf", SERVICE);
        applied(type(PROPOSE + " --title 'Add the mail service'"), "8 to add");

        branch("no-mail");
        type("git rm -q mail.tf");
        String propose = PROPOSE + " --title 'Remove the mail service'";
        String refused = ada.attempt(propose).output();
        review(refused, "removal");
        assertThat(lift(refused)).contains("aws_sqs_queue.mail", "aws_cloudwatch_log_group.mail", "arn:aws:sqs:");
        String again = type(propose + " " + found("`(--expect [^`]*)`", refused));
        assertThat(pullRequest(again)).isEqualTo(pullRequest(refused));
        applied(again, "8 to destroy", "No backup exists");
        assertThat(aws("sqs", "AmazonSQS.ListQueues", "{}"))
                .contains("webapp-jobs")
                .doesNotContain("/mail");
    }

    private void renameTheDatabaseAndImportATable() throws IOException {
        aws("dynamodb", "DynamoDB_20120810.CreateTable", """
    {"TableName": "coupons", "BillingMode": "PAY_PER_REQUEST", "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
     "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}]}""");
        branch("tidy");
        WebappChanges.replace(
                ada.checkout().resolve("database.tf"),
                "\"aws_db_instance\" \"main\"",
                "\"aws_db_instance\" \"orders\"");
        WebappChanges.replace(ada.checkout().resolve("service.tf"), "aws_db_instance.main", "aws_db_instance.orders");
        write("tidy.tf", """
    moved {
      from = aws_db_instance.main
      to   = aws_db_instance.orders
    }
    import {
      to = aws_dynamodb_table.coupons
      id = "coupons"
    }
    resource "aws_dynamodb_table" "coupons" {
      name         = "coupons"
      billing_mode = "PAY_PER_REQUEST"
      hash_key     = "id"
      attribute {
        name = "id"
        type = "S"
      }
    }
    """);
        applied(type(PROPOSE + " --title 'Rename the database, import the coupons'"), "tier normal");
        assertThat(type("holdpoint state show webapp"))
                .contains("aws_db_instance.orders", "aws_dynamodb_table.coupons");
    }

    private void recreateAQueue() {
        aws("sqs", "AmazonSQS.DeleteQueue", "{\"QueueUrl\": \"webapp-failed-jobs\"}");
        applied(type(PROPOSE + " --refresh-only --stack webapp"), "tier critical", "aws_sqs_queue.failed_jobs");
        applied(type(PROPOSE + " --reapply --stack webapp"), "tier critical", "1 to add");
        assertThat(aws("sqs", "AmazonSQS.ListQueues", "{}")).contains("webapp-failed-jobs");
    }

    private void applyATargetedFix() throws IOException {
        branch("fix");
        write(
                "fix.tf",
                "resource \"aws_sns_topic\" \"urgent\" { name = \"urgent\" }\nresource \"aws_sns_topic\" \"later\" { name = \"later\" }\n");
        String targeted = type(PROPOSE + " --title 'Add two topics' --target aws_sns_topic.urgent");
        applied(targeted, "1 to add", "limited to");
        shown(targeted, "The edits are not merged yet");
        assertThat(type("git fetch -q && git ls-tree origin/main")).doesNotContain("fix.tf");

        String full = type(PROPOSE);
        assertThat(pullRequest(full)).isEqualTo(pullRequest(targeted));
        applied(full, "aws_sns_topic.later will be created");
        assertThat(type("git fetch -q && git ls-tree origin/main")).contains("fix.tf");
    }

    /** The provider takes half a minute to create a queue. */
    private void stopAndUndo() throws IOException {
        branch("steps");
        write("steps.tf", """
    resource "aws_sns_topic" "step" { name = "step" }
    resource "aws_sqs_queue" "second" { name = "${aws_sns_topic.step.name}-2" }
    resource "aws_sqs_queue" "third" { name = "${aws_sqs_queue.second.name}-3" }
    resource "aws_sqs_queue" "fourth" { name = "${aws_sqs_queue.third.name}-4" }
    """);
        String stopped = type(PROPOSE + " --title 'Four steps'");
        type(found(APPROVE, shown(stopped, "holdpoint approve")));
        await(
                "the first queue exists",
                () -> aws("sqs", "AmazonSQS.ListQueues", "{}").contains("step-2"));
        browser.post(REPOSITORY + "/issues/" + pullRequest(stopped) + "/comments", Map.of("body", "/holdpoint stop"));
        String undo = found("`(holdpoint propose --reapply[^`]*)`", shown(stopped, "To undo"))
                .replace("holdpoint propose", PROPOSE);

        String refused = ada.attempt(undo).output();
        lift(refused);
        String again = type(undo);
        assertThat(pullRequest(again)).isEqualTo(pullRequest(refused));
        applied(again, "was applied in part", "/pulls/" + pullRequest(stopped));
        assertThat(type("holdpoint state show webapp")).doesNotContain("aws_sns_topic.step", "aws_sqs_queue.second");
    }

    private void branch(String name) {
        type("git fetch -q && git checkout -q -f -b " + name + " origin/main");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(ada.checkout().resolve(file), text);
        type("git add " + file);
    }

    private String lift(String refusal) {
        return lifted(found("`(holdpoint guard lift [^`]*)`", refusal) + " --data-not-needed 'It was never used'");
    }

    /** Holdpoint's last comment with this text. */
    private String shown(String proposed, String text) {
        String pull = pullRequest(proposed);
        await("the comment says " + text, () -> comments(pull).contains(text));
        review(proposed, "maintenance");
        return browser.get(REPOSITORY + "/issues/" + pull + "/comments").findValuesAsText("body").reversed().stream()
                .filter(it -> it.contains(text))
                .findFirst()
                .orElseThrow();
    }

    private void applied(String proposed, String... expected) {
        String change = found("Change: (\\S+)", proposed);
        String review = shown(proposed, "holdpoint approve " + change);
        String addresses = review.lines()
                .filter(line -> line.contains("This plan destroys data"))
                .limit(1)
                .flatMap(line -> Pattern.compile("`([^`]+)`").matcher(line).results())
                .map(it -> it.group(1))
                .collect(Collectors.joining(" "));
        type("printf '%s\\n' " + addresses + " | " + found(APPROVE, review));
        type("holdpoint wait " + change);
        assertThat(review).contains(expected);
    }
}

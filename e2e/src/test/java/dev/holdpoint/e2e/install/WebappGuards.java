package dev.holdpoint.e2e.install;

import static dev.holdpoint.e2e.install.OnWebapp.APPROVE;
import static dev.holdpoint.e2e.install.OnWebapp.REPOSITORY;
import static dev.holdpoint.e2e.install.OnWebapp.found;
import static dev.holdpoint.e2e.install.OnWebapp.pullRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.ExampleWebapp;
import dev.holdpoint.devtools.install.NewUser;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Pattern;

/** The guard that {@code init} wrote holds against expiry, and against a staging stack that uses production's names. */
final class WebappGuards {
    private static final String ROSTER = ".holdpoint/settings/10-roster.yaml";
    private static final String TABLE = "aws_dynamodb_table.carts";

    private final OnWebapp app;
    private final NewUser ada;

    WebappGuards(OnWebapp app) {
        this.app = app;
        this.ada = app.ada;
    }

    void expiryIsAppliedAfterItsLift() throws IOException {
        awaitInstallation();
        ageTheKey();
        branch("expiry");
        WebappChanges.replace(
                ada.checkout().resolve("storage.tf"),
                "  attribute \\{",
                "  ttl {\n    attribute_name = \"created_at\"\n    enabled        = true\n  }\n\n$0");
        String propose = app.step("propose").replaceFirst("'.*'", "'Expire carts'");

        Command.Result refused = ada.attempt(propose);
        assertThat(refused.exit()).as(refused.output()).isEqualTo(4);
        String refusal = app.review(refused.output(), "expiry");
        assertThat(refusal)
                .contains("webapp-data", "current data, attribute_name created_at")
                .doesNotContain("holdpoint approve");
        assertThat(app.lifted(found("`(holdpoint guard lift [^`]*)`", refusal)
                        + " --backup carts-last --taken now --restored now"))
                .contains("The lift is in force.");

        String proposed = ada.type(propose);
        String review = comments(pullRequest(proposed), "holdpoint approve");
        assertThat(review).contains("tier critical", "carts-last", "This plan destroys data");
        assertThat(timeToLive()).contains("DISABLED");
        ada.type("echo " + TABLE + " | " + found(APPROVE, review));
        app.await(
                "the expiry is merged",
                () -> app.browser
                        .get(REPOSITORY + "/pulls/" + pullRequest(proposed))
                        .path("merged")
                        .asBoolean());
        assertThat(timeToLive()).contains("ENABLED", "created_at");
    }

    void stagingIsRefusedTheQueue() throws IOException {
        awaitInstallation();
        branch("staging");
        TextFile.write(
                ada.checkout().resolve("staging/main.tf"),
                Files.readString(ada.checkout().resolve("main.tf")).replace("var.region", "\"eu-central-1\"")
                        + "\nresource \"aws_sqs_queue\" \"jobs\" {\n  name = \"${local.name}-jobs\"\n}\n");
        String pull = open("staging");

        String added = ada.type("echo y | " + printed(pull, "holdpoint stack add") + " --sign --engine terraform@"
                + ExampleWebapp.TERRAFORM
                + " --aws-account 123456789012 --cloud-env AWS_ENDPOINT_URL=$AWS_ENDPOINT_URL");
        assertThat(added).containsIgnoringWhitespaces("Production shares AWS account 123456789012");
        ada.type("echo yes | { " + found("(terraform -chdir=.*)", added) + "; } >~/roles.log");

        // A new provider block needs permission.
        ada.type(printed(pull, "holdpoint allow"));

        assertThat(comments(pull, "Refused|holdpoint approve"))
                .containsIgnoringWhitespaces(
                        "it reaches aws_sqs_queue.jobs of the stack webapp", "Give the new resource another name")
                .contains("`holdpoint guard lift webapp-data aws_sqs_queue.jobs --from-stack staging --effect Import`")
                .doesNotContain("holdpoint approve");
    }

    /** An earlier edit of the settings would end the approval of the import. */
    private void awaitInstallation() {
        app.await(
                "the state is imported, and the settings are in Git",
                () -> ada.attempt("git fetch -q && git cat-file -e origin/main:" + ROSTER
                                + " && holdpoint state show webapp")
                        .output()
                        .contains(TABLE));
    }

    /** A key approves critical plans only when it is a day old. */
    private void ageTheKey() throws IOException {
        branch("keys");
        WebappChanges.replace(
                ada.checkout().resolve(ROSTER),
                "added: .*",
                "added: \"" + Instant.now().minus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS) + "\"");
        assertThat(ada.type("echo y | " + printed(open("keys"), "holdpoint settings approve")))
                .contains("is in force");
    }

    private String timeToLive() {
        return app.aws("dynamodb", "DynamoDB_20120810.DescribeTimeToLive", "{\"TableName\": \"webapp-carts\"}");
    }

    private void branch(String name) {
        ada.type("git fetch -q && git checkout -qf --no-track -B " + name + " origin/main");
    }

    private String open(String branch) {
        ada.type("git add -A && git commit -qm " + branch + " && git push -q -u origin " + branch);
        return app.browser
                .post(REPOSITORY + "/pulls", Map.of("head", branch, "base", "main", "title", branch))
                .path("number")
                .asText();
    }

    private String comments(String pull, String pattern) {
        app.await(
                "a comment matches " + pattern,
                () -> Pattern.compile(pattern).matcher(app.comments(pull)).find());
        return app.comments(pull);
    }

    private String printed(String pull, String command) {
        return found("(?<!/)(" + command + "[^`\n]*)", comments(pull, command));
    }
}

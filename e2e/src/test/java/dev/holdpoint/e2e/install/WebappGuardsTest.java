package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** On pods and a mock AWS, a guard holds against an expiry rule, and against a staging stack that uses production's names. */
class WebappGuardsTest extends OnWebapp {

    @Test
    void expiry_needs_a_lift_and_staging_cannot_adopt_the_queue() throws IOException {
        onWebapp(() -> {
            guardBucketsAndAgeTheKey();
            expiryIsAppliedAfterItsLift();
            stagingIsRefusedTheQueue();
        });
    }

    private void guardBucketsAndAgeTheKey() throws IOException {
        signEdit(
                "guards/webapp.yaml",
                text -> text.replace("  types:", "  addresses: [aws_s3_bucket.uploads]\n  types:"));
        // A key approves critical plans only when it is a day old.
        signEdit("10-roster.yaml", text -> text.replaceAll("added: .*", "added: \"2026-01-01T00:00:00Z\""));
    }

    private void expiryIsAppliedAfterItsLift() {
        write("uploads.tf", "resource \"aws_s3_bucket\" \"uploads\" {\n  bucket = \"webapp-uploads\"\n}\n");
        String added = propose("Store uploads", 0);
        approve(added, review(added, "bucket"));

        write("expiry.tf", """
                resource "aws_s3_bucket_lifecycle_configuration" "uploads" {
                  bucket = aws_s3_bucket.uploads.id
                  rule {
                    id     = "tidy"
                    status = "Enabled"
                    filter {}
                    expiration { days = 1 }
                  }
                }
                """);
        String refusal = review(propose("Expire uploads", 4), "expiry");
        assertThat(refusal).contains("webapp-data", "current data, days 1").doesNotContain("holdpoint approve");
        assertThat(lifted(found("`(holdpoint guard lift [^`]*)`", refusal)
                        + " --backup s3://vault/uploads --taken now --restored now"))
                .contains("The lift is in force.");

        String pull = pullRequest(propose("Expire uploads", 0));
        await("the plan names the backup", () -> comments(pull).contains("s3://vault/uploads"));
        type("echo aws_s3_bucket.uploads | " + found(APPROVE, comments(pull)));
        await(
                "the expiry is merged",
                () -> browser.get(REPOSITORY + "/pulls/" + pull).path("merged").asBoolean());
        assertThat(type("holdpoint state show webapp")).contains("aws_s3_bucket_lifecycle_configuration.uploads");
    }

    private void stagingIsRefusedTheQueue() throws IOException {
        branch("staging");
        write(
                "staging/main.tf",
                Files.readString(ada.checkout().resolve("main.tf")).replace("var.region", "\"eu-central-1\""));
        write("staging/queue.tf", "resource \"aws_sqs_queue\" \"jobs\" {\n  name = \"webapp-jobs\"\n}\n");
        String pull = open("staging");
        String endpoints = Pattern.compile("--cloud-env[ =]\\S+")
                .matcher(ada.type("echo $LOCAL_FLAGS"))
                .results()
                .map(it -> " " + it.group())
                .collect(Collectors.joining());
        String added = type(
                "echo y | " + printed(pull, "holdpoint stack add") + " --sign --aws-account 123456789012" + endpoints);
        assertThat(added).contains("Production shares AWS account 123456789012");
        type("echo yes | { " + found("((?:terraform|tofu) -chdir=.*)", added) + "; } >~/roles.log");

        assertThat(printed(pull, "holdpoint guard lift"))
                .contains("webapp-data aws_sqs_queue.jobs --from-stack staging");
        assertThat(comments(pull)).doesNotContain("holdpoint approve");
    }

    private String propose(String title, int exit) {
        Command.Result proposed = ada.attempt(step("propose").replaceFirst("'.*'", "'" + title + "'"));
        assertThat(proposed.exit()).as(proposed.output()).isEqualTo(exit);
        return proposed.output();
    }

    private void signEdit(String document, UnaryOperator<String> edit) throws IOException {
        String file = ".holdpoint/settings/" + document;
        String name = document.replaceAll("\\W", "-");
        await(
                "the settings are in Git",
                () -> ada.attempt("git fetch -q && git cat-file -e origin/main:" + file)
                        .ok());
        branch(name);
        write(file, edit.apply(Files.readString(ada.checkout().resolve(file))));
        assertThat(type("echo y | " + printed(open(name), "holdpoint settings approve")))
                .contains("is in force");
        ada.type("git checkout -q main && git pull -q --ff-only");
    }

    private void branch(String name) {
        ada.type("git fetch -q && git checkout -qf --no-track -B " + name + " origin/main");
    }

    private void write(String file, String text) {
        TextFile.write(ada.checkout().resolve(file), text);
    }

    private String open(String branch) {
        ada.type("git add -A && git commit -qm " + branch + " && git push -q origin " + branch);
        return browser.post(REPOSITORY + "/pulls", Map.of("head", branch, "base", "main", "title", branch))
                .path("number")
                .asText();
    }

    private String printed(String pull, String command) {
        await("a comment prints " + command, () -> comments(pull).contains(command));
        return found("(" + command + "[^`\n]*)", comments(pull));
    }
}

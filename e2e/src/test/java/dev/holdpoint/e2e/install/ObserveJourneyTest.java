package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaUser;
import dev.holdpoint.devtools.install.FirstDay;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.devtools.install.NewUser;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.journey.TeamJourney;
import dev.holdpoint.e2e.journey.TeamSite;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;

/**
 * A team that applies {@code examples/webapp} with plain Terraform and an S3 backend lets Holdpoint observe, and then cuts over, on pods. Ada
 * types the commands of the manual and those that Holdpoint prints. The reviews are kept in {@code target/observe-reviews}.
 */
class ObserveJourneyTest {
    private static final Path ROOT = TeamSite.ROOT;
    private static final String REPOSITORY = "/repos/" + FirstDay.REPOSITORY;
    private static final String BUCKET = "shop-state";
    private static final String APPROVE = "(?m)^ *(holdpoint approve .*)$";
    private static final String CUTOVER = "(?m)^ *(holdpoint cutover .*)$";
    private static final String ROLES = "(terraform -chdir=.*)";

    private final Cache cache = Cache.ofThisMachine();
    private final Progress progress = new Progress(System.err, cache);
    private final DocPage gettingStarted = DocPage.of(ROOT, "docs/start/getting-started.md");
    private NewUser ada;
    private GiteaUser browser;
    private GiteaUser forgeAdmin;
    private S3Client s3;

    @Test
    void an_observing_stack_writes_nothing_and_applies_the_next_change_after_its_cutover() throws IOException {
        InstalledCluster.trouble()
                .or(() -> new GoTools(ROOT, cache, progress).unavailable(GoTool.GITEA))
                .ifPresent(why -> abort(why));
        FirstDay day = new FirstDay(ROOT, cache, EmptyCluster.NAME, progress);
        try (EmptyCluster empty = EmptyCluster.start(day);
                S3Client client = s3(FakeAws.endpoint(empty.cluster()))) {
            day.install(empty.cluster());
            ada = day.user(empty.cluster());
            browser = day.gitea(empty.cluster()).user("ada");
            forgeAdmin = day.gitea(empty.cluster()).admin();
            s3 = client;
            try {
                keepTheStateInS3(FakeAws.endpoint(empty.cluster()));
                observe();
                thePipelineAppliesTheMerge();
                cutOver();
                holdpointAppliesTheNextChange();
            } catch (AssertionError | RuntimeException e) {
                describe(new Kubectl(empty.cluster().kubectl(), empty.cluster().adminKubeconfig()));
                throw e;
            }
        }
    }

    /** The bucket keeps versions, so that even a lock that was taken and given back leaves a trace. */
    private void keepTheStateInS3(String endpoint) throws IOException {
        onlyMergerOfMain("ada");
        s3.createBucket(it -> it.bucket(BUCKET));
        s3.putBucketVersioning(it ->
                it.bucket(BUCKET).versioningConfiguration(versions -> versions.status(BucketVersioningStatus.ENABLED)));
        Files.writeString(ada.checkout().resolve("backend.tf"), """
                terraform {
                  backend "s3" {
                    bucket         = "%1$s"
                    key            = "webapp.tfstate"
                    region         = "eu-central-1"
                    use_lockfile   = true
                    use_path_style = true
                    endpoints = {
                      s3  = "%2$s"
                      sts = "%2$s"
                      iam = "%2$s"
                    }
                  }
                }
                """.formatted(BUCKET, endpoint));
        ada.type("terraform init -input=false -force-copy >~/migrate.log");
        Files.deleteIfExists(ada.checkout().resolve("terraform.tfstate"));
        Files.deleteIfExists(ada.checkout().resolve("terraform.tfstate.backup"));
        ada.type("git add backend.tf && git commit -q -m 'Keep the state in S3' && git push -q origin main");
        assertThat(writes())
                .anyMatch(it -> it.startsWith("webapp.tfstate "))
                .anyMatch(it -> it.startsWith("webapp.tfstate.tflock "));
    }

    private void observe() throws IOException {
        List<String> before = writes();
        String written = ada.type(gettingStarted.block("holdpoint init").strip()
                + " --observe $LOCAL_FLAGS --yes --local-values --aws-account 123456789012");
        createRoles(written);
        assertThat(ada.type("terraform -chdir=$HOME/holdpoint/aws-roles state list"))
                .contains("[\"plan\"]")
                .doesNotContain("[\"apply\"]");
        assertThat(ada.type("holdpoint install ~/holdpoint"))
                .contains("Holdpoint is ready.")
                .doesNotContain("state import");

        String routine = pullRequest(
                "health-check",
                () -> WebappChanges.replace(ada.checkout().resolve("load_balancer.tf"), "/healthz", "/ready"));
        String destructive = pullRequest("no-database", () -> WebappChanges.DATABASE_REMOVAL.edit(ada.checkout()));
        assertThat(review(routine, "0 to add, 1 to change, 0 to destroy"))
                .contains("tier normal", "= \"/healthz\"", "= \"/ready\"")
                .containsIgnoringCase("advice")
                .doesNotContain("holdpoint approve");
        assertThat(review(destructive, "this plan would be refused"))
                .contains("aws_db_instance.main")
                .containsIgnoringCase("advice")
                .doesNotContain("holdpoint approve");
        await("no status blocks", () -> isGreen(routine) && isGreen(destructive));
        await(
                "the refusal is in the ledger",
                () -> ada.type("holdpoint report").contains("Would have been refused: 1"));

        browser.send("PATCH", REPOSITORY + "/pulls/" + destructive, Map.of("state", "closed"));
        // Gitea answers 405 while it still looks for conflicts.
        await(
                "Ada merges",
                () -> browser.attempt("POST", REPOSITORY + "/pulls/" + routine + "/merge", Map.of("Do", "merge"))
                                .statusCode()
                        == 200);
        await(
                "both ends are in the ledger",
                () -> ada.type("holdpoint report").contains("Finished changes, by tier: 2"));
        assertThat(ada.type("holdpoint report")).containsPattern("webapp +observed +2 +0 +0 +1 +0 +0 +1 +0 +- +-");
        assertThat(ada.attempt("holdpoint state pull webapp").output()).contains("has no state yet");
        assertThat(writes()).as("the bucket while the stack observed").isEqualTo(before);
    }

    private void thePipelineAppliesTheMerge() {
        assertThat(ada.type("git pull -q --ff-only && terraform apply -auto-approve -no-color"))
                .contains("Apply complete! Resources: 0 added, 1 changed, 0 destroyed.");
    }

    private void cutOver() {
        List<String> before = writes();
        String checked = expect(6, "holdpoint cutover webapp");
        assertThat(checked).contains("the account cannot merge into main", "is not created yet", "still observes");
        createRoles(checked);
        onlyMergerOfMain("operator");

        // This cluster has no DNS, which the check run takes for a failure. Its stacks name every server by address.
        assertThat(ada.attempt(found(CUTOVER, checked) + " </dev/null").output())
                .contains(
                        "ok   the apply role is in the state",
                        "ok   cloud: plans sign in as",
                        "ok   forge: ",
                        "still observes")
                .doesNotContainPattern("(?m)^!! +(?!DNS)\\S");
        String asked = expect(3, found(CUTOVER, checked) + " --skip-check-run </dev/null");
        assertThat(asked).contains("Nothing is broken.", "37 resources", "still observes");
        String opened = expect(3, found(CUTOVER, asked));
        assertThat(opened).contains("now enforces", "\"arn:aws:s3:::shop-state/webapp.tfstate\"");
        assertThat(writes()).as("the bucket during the cutover").isEqualTo(before);

        // A forgotten job writes the old state once more.
        ada.type("terraform taint aws_sns_topic.topic && terraform untaint aws_sns_topic.topic");
        String reopened = expect(3, found(CUTOVER, opened));
        assertThat(reopened)
                .contains("The old backend was written after the import " + found("Change: (\\S+)", opened));
        assertThat(review(found("https://\\S+/pulls/(\\d+)", reopened), "37 resources"))
                .contains("No changes");

        ada.type(found(APPROVE, reopened));
        ada.type(found("(?m)^ *(holdpoint wait .*)$", reopened));
        assertThat(ada.type(found(CUTOVER, reopened))).contains("The cutover of webapp is complete");
    }

    private void holdpointAppliesTheNextChange() throws IOException {
        List<String> before = writes();
        ada.type("git pull -q --ff-only");
        ada.type(gettingStarted.block("holdpoint agent kubeconfig").strip());
        WebappChanges.LOG_RETENTION.edit(ada.checkout());
        String proposed = ada.type("holdpoint propose --kubeconfig ~/agent.kubeconfig --title 'Keep logs for 90 days'");
        String pull = found("https://\\S+/pulls/(\\d+)", proposed);
        ada.type(found(APPROVE, review(pull, "holdpoint approve")));
        await(
                "Holdpoint merges",
                () -> browser.get(REPOSITORY + "/pulls/" + pull).path("merged").asBoolean());

        // The old state is as the pipeline left it, so a refresh shows what Holdpoint did to the mock AWS.
        assertThat(ada.type("terraform plan -refresh-only -lock=false -no-color"))
                .containsPattern("retention_in_days += 30 -> 90");
        await("the apply is in the ledger", () -> ada.type("holdpoint report").contains("Approved by people: 2"));
        assertThat(ada.type("holdpoint report"))
                .containsPattern("webapp +enforced +3 +0 +0 +1 +2 +0 +0 +0 +2 +0")
                .contains("MEDIAN");
        assertThat(ada.type("holdpoint cutover webapp")).contains("was not written since the import");
        assertThat(writes()).as("the bucket after the cutover").isEqualTo(before);
    }

    /** The status check {@code holdpoint} stays required. */
    private void onlyMergerOfMain(String account) {
        forgeAdmin.send(
                "PATCH",
                REPOSITORY + "/branch_protections/main",
                Map.of(
                        "push_whitelist_usernames", List.of(account),
                        "enable_merge_whitelist", true,
                        "merge_whitelist_usernames", List.of(account)));
    }

    private void createRoles(String printed) {
        ada.type("echo yes | { " + found(ROLES, printed) + "; } >>~/roles.log");
    }

    private interface Edit {
        void make() throws IOException;
    }

    /** Pushes a branch and opens an ordinary pull request; returns its number. */
    private String pullRequest(String branch, Edit edit) throws IOException {
        ada.type("git switch -q -c " + branch);
        edit.make();
        ada.type("git commit -q -a -m " + branch + " && git push -q origin " + branch + " && git switch -q main");
        return browser.post(REPOSITORY + "/pulls", Map.of("head", branch, "base", "main", "title", branch))
                .path("number")
                .asText();
    }

    private String review(String pull, String words) {
        await(
                "pull request " + pull + " has a review with: " + words,
                () -> comments(pull).contains(words));
        String review = comments(pull);
        TextFile.write(ROOT.resolve("e2e/target/observe-reviews/" + pull + ".md"), review);
        return review;
    }

    private String comments(String pull) {
        return String.join(
                "\n", browser.get(REPOSITORY + "/issues/" + pull + "/comments").findValuesAsText("body"));
    }

    private boolean isGreen(String pull) {
        String head = browser.get(REPOSITORY + "/pulls/" + pull).at("/head/sha").asText();
        JsonNode combined = browser.get(REPOSITORY + "/commits/" + head + "/status");
        return combined.path("state").asText().equals("success")
                && combined.findValuesAsText("context").contains("holdpoint");
    }

    /** Every version and deletion that the bucket has seen. */
    private List<String> writes() {
        ListObjectVersionsResponse all = s3.listObjectVersions(it -> it.bucket(BUCKET));
        return Stream.concat(
                        all.versions().stream().map(it -> it.key() + " " + it.versionId()),
                        all.deleteMarkers().stream().map(it -> it.key() + " " + it.versionId()))
                .sorted()
                .toList();
    }

    private static S3Client s3(String endpoint) {
        return S3Client.builder()
                .endpointOverride(URI.create(endpoint))
                .forcePathStyle(true)
                .region(Region.EU_CENTRAL_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("none", "none")))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    private String expect(int exit, String line) {
        Command.Result result = ada.attempt(line);
        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
        return result.output();
    }

    private static void await(String what, BooleanSupplier condition) {
        assertThat(Wait.quietly(Duration.ofMinutes(8), Duration.ofSeconds(4), condition))
                .as(what)
                .isTrue();
    }

    private void describe(Kubectl admin) {
        ada.attempt("holdpoint list --all -o json");
        System.err.println(admin.attempt("get", "pods", "-A").output());
        for (String role : List.of("operator", "attestor")) {
            System.err.println(
                    admin.attempt("logs", "-n", "holdpoint-system", "-l", "app.kubernetes.io/name=" + role, "--tail=60")
                            .output());
        }
    }

    private static String found(String pattern, String text) {
        return TeamJourney.found(pattern, text);
    }
}

package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Beside;
import dev.holdpoint.devtools.cluster.ClusterInstallation;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.LocalCluster;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.devtools.install.FirstDay;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.cluster.NpmPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The steps of {@code docs/stacks/cdk.md} on pods, for an app that {@code cdk deploy} has deployed to a mock AWS. */
class CdkJourneyTest extends OnWebapp {

    private static final Path APP = ROOT.resolve("e2e/src/test/resources/cdk");
    private static final String EXPORT = "holdpoint cdk export cdk.out --to deploy";
    private static final String PROPOSE = "holdpoint propose --kubeconfig ~/agent.kubeconfig";

    /** Nothing connects to localhost: moto only parses a template's URL, and takes the bucket from the path for that host. */
    private static final String CDK =
            "CDK_DISABLE_CLI_TELEMETRY=true CDK_DISABLE_VERSION_CHECK=true AWS_EC2_METADATA_DISABLED=true"
                    + " CDK_S3_FORCE_PATH_STYLE=true AWS_ENDPOINT_URL_S3_FOR_CLOUDFORMATION=http://localhost cdk --no-notices ";

    @Test
    void a_deployed_app_is_adopted_and_edited_and_keeps_its_table() throws IOException {
        FirstDay day = firstDay();
        NpmPackages packages = NpmPackages.install(APP);
        try (EmptyCluster empty = EmptyCluster.start(surroundings(day))) {
            ada = day.user(empty.cluster());
            GiteaServer gitea = day.gitea(empty.cluster());
            browser = gitea.user("ada");
            day.signUp(ada, empty.cluster());
            ada.link(packages.node());
            ada.link(packages.modules().resolve(".bin/cdk"));
            Files.createSymbolicLink(ada.home().resolve("node_modules"), packages.modules());
            Beside.run(
                    () -> ada.type(CDK + "bootstrap && " + CDK + "deploy --require-approval never"),
                    () -> day.download(ada, empty.cluster()));
            String table = aws("dynamodb", "list_tables()['TableNames'][0]");
            aws("dynamodb", "put_item(TableName='" + table + "', Item={'id': {'S': 'order-1'}})");

            export(gitea);
            installAndImport();
            assertAll(this::raiseTheMemory, this::renameTheTable);

            assertThat(aws("dynamodb", "list_tables()['TableNames']")).isEqualTo("['" + table + "']");
            assertThat(aws("dynamodb", "scan(TableName='" + table + "')['Items']"))
                    .contains("order-1");
        }
    }

    private static ClusterInstallation surroundings(FirstDay day) {
        return new ClusterInstallation() {
            @Override
            public void surround(LocalCluster cluster) {
                day.surround(cluster, APP);
            }

            @Override
            public void prepare(LocalCluster cluster) {}

            @Override
            public void install(LocalCluster cluster) {}
        };
    }

    private void export(GiteaServer gitea) {
        type(found("`(holdpoint cdk export [^`]*)`", type("holdpoint adopt . --out ~/stacks --offline")));
        // The base branch is protected already, so only the bot may push to it.
        type(
                "git add deploy && git commit -qm 'Export the app' && read -r token <~/bot-token && git -c credential.helper= push -q https://operator:$token@"
                        + gitea.host() + "/" + FirstDay.REPOSITORY + ".git main && git fetch -q");
    }

    /** The roles that init writes are not applied, because moto lets anyone assume any role. */
    private void installAndImport() {
        type(step("init") + " $LOCAL_FLAGS --yes --aws-account 123456789012");
        type(step("install"));
        type(step("agent kubeconfig"));
        type("git pull -q");
        String proposed = type(PROPOSE + " --reapply --stack deploy");
        String review = shown(proposed, "import");
        assertThat(review).contains("1 to import", "0 to add, 0 to change, 0 to destroy");
        type(found(APPROVE, review));
        type("holdpoint wait --timeout 600 " + pullRequest(proposed));
    }

    private void raiseTheMemory() throws IOException {
        edit("memorySize: 128", "memorySize: 256");
        String proposed = type(PROPOSE + " --title 'Give the worker more memory'");
        String review = shown(proposed, "memory");
        approve(proposed, review);
        assertThat(aws("lambda", "list_functions()['Functions'][0]['MemorySize']"))
                .isEqualTo("256");
        assertThat(type("git show origin/main:app.js")).contains("memorySize: 256");
        type(EXPORT + " --check");
        assertThat(review).contains("tier normal", "Shop/Worker", "= 128", "= 256");
    }

    private void renameTheTable() throws IOException {
        edit("'Orders'", "'Purchases'");
        Command.Result refused = ada.attempt(
                PROPOSE + " --title 'Rename the table' --expect delete=1 --expect create=1 --expect update=4");
        assertThat(shown(refused.output(), "rename"))
                .contains("Shop/Orders", "1 to destroy", "holdpoint guard lift")
                .doesNotContain("holdpoint approve");
        assertThat(refused.exit()).isEqualTo(4);
    }

    private void edit(String from, String to) throws IOException {
        WebappChanges.replace(ada.checkout().resolve("app.js"), from, to);
        type(CDK + "synth --quiet");
        assertThat(ada.attempt(EXPORT + " --check").exit()).isEqualTo(4);
        type(EXPORT);
    }

    private String shown(String proposed, String name) {
        String review = review(proposed, "cdk-" + name);
        System.err.println(review);
        return review;
    }

    private String aws(String service, String call) {
        return ada.type(ShellWord.of(Moto.find(cache, progress)
                                .orElseThrow()
                                .folder()
                                .resolve("bin/python")) + " -c \"import boto3; print(boto3.client('" + service
                        + "', 'eu-central-1')." + call + ")\"")
                .strip();
    }
}

package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.ExampleWebapp;
import dev.holdpoint.devtools.install.NewUser;
import dev.holdpoint.e2e.cluster.EmptyCluster;
import dev.holdpoint.e2e.docs.DocPage;
import dev.holdpoint.e2e.journey.TeamBucket;
import dev.holdpoint.e2e.journey.TeamJourney;
import dev.holdpoint.e2e.journey.TeamSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Ada, Ben and Cleo apply some stacks with plain OpenTofu and a {@link TeamBucket}, and install Holdpoint to observe them. Only Ada has a
 * kubeconfig.
 */
abstract class OnTeamBucket extends TeamJourney {
    static final String CUTOVER = "(?m)^ *(holdpoint cutover .*)$";
    static final String APPROVE = "(?m)^ *(holdpoint approve .*)$";

    final DocPage page = DocPage.of(ROOT, "docs/start/move-a-team.md");

    TeamBucket bucket;
    NewUser ben;
    NewUser cleo;

    interface Journey {
        void run() throws IOException;
    }

    /** @param folder for the bucket's data, which outlasts the cluster */
    void onOwnCluster(Path folder, Journey journey) throws IOException {
        Path files = TextFile.write(folder.resolve("repository/.gitignore"), ".terraform/\n*.tfplan\n")
                .getParent();
        try (TeamSite own = new TeamSite(EmptyCluster.NAME, files);
                TeamBucket store = new TeamBucket(own, folder.resolve("minio"))) {
            bucket = store;
            try {
                use(own);
                ben = site.colleague("ben");
                cleo = site.colleague("cleo");
                Cache cache = Cache.ofThisMachine();
                Progress progress = new Progress(System.err, cache);
                ada.link(new GoTools(ROOT, cache, progress).binary(GoTool.TOFU));
                Files.createSymbolicLink(
                        ada.home().resolve("terraform"), new ExampleWebapp(ROOT, cache, progress).terraform());
                journey.run();
            } catch (AssertionError | RuntimeException e) {
                own.describe();
                throw e;
            }
        }
    }

    @Override
    protected void use(TeamSite started) throws IOException {
        super.use(started);
        ada = new NewUser(ada.home(), ada.kubeconfig(), ada.authority(), bucket.environment());
    }

    /** Writes the root module of a stack, in the folder with its name, and applies it as the team's pipeline would. */
    void createStack(String stack, String configuration) {
        write(stack + "/backend.tf", bucket.backendBlock(stack));
        write(stack + "/main.tf", configuration);
        ada.type("cd " + stack + " && tofu init >/dev/null && tofu apply -auto-approve >/dev/null");
    }

    String remoteState(String stack) {
        return "data \"terraform_remote_state\" \"%s\" {\n  backend = \"s3\"\n  config = {\n%s  }\n}\n"
                .formatted(stack, bucket.arguments(stack));
    }

    /** Follows the first step of the manual, with the team's own roles and the store's private CA. */
    void observe() throws IOException {
        onlyMergerOfMain("ada");
        ada.type("git add -A && git commit -qm 'Add the stacks' && git push -q origin main");
        bucket.denyToRuns(List.of());
        TextFile.write(ada.home().resolve("values.yaml"), """
                runs:
                  egress:
                  - {to: [{ipBlock: {cidr: %s/32}}], ports: [{protocol: TCP, port: %d}]}
                extraCAs: |
                %s""".formatted(
                        site.cluster().nodeAddress(),
                        NodePorts.MINIO,
                        Files.readString(ada.authority()).indent(2)));

        ada.type(page.block("holdpoint init").strip() + site.initFlags()
                + " --values ~/values.yaml --set replicas=1 --aws-plan-role " + TeamBucket.ROLE
                + " --aws-apply-role arn:minio:iam:::role/apply"
                + " --cloud-env AWS_ENDPOINT_URL=" + bucket.url());
        List.of(ben, cleo)
                .forEach(it -> it.type(page.block("holdpoint settings sign").replace("~/", "~/../ada/")));
        assertThat(ada.type(page.block("holdpoint install"))).contains("Holdpoint is ready.");
    }

    /** The status check {@code holdpoint} stays required. */
    void onlyMergerOfMain(String account) {
        protect(
                "main",
                Map.of(
                        "push_whitelist_usernames",
                        List.of(account),
                        "enable_merge_whitelist",
                        true,
                        "merge_whitelist_usernames",
                        List.of(account)));
    }

    /** Ada types a line that must end with this exit code. */
    String expect(int exit, String line) {
        Command.Result result = ada.attempt(line);
        assertThat(result.exit()).as(result.output()).isEqualTo(exit);
        return result.output();
    }
}

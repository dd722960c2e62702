package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.install.NewUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A stack's state is kept in a bucket, which stops a laptop. An apply at night is taken in, and the stack is handed back. */
class StateBucketTest extends OnSharedInstallation {
    private TeamBucket bucket;
    private String tofu;

    @Test
    void the_bucket_is_current_and_locked_until_the_stack_is_handed_back() throws IOException {
        moveInAndOut(() -> {});
    }

    @Test
    void an_outside_apply_is_taken_in_before_the_stack_is_handed_back() throws IOException {
        moveInAndOut(this::anOutsideApplyIsTakenIn);
    }

    private void moveInAndOut(Runnable atNight) throws IOException {
        try (TeamBucket store = new TeamBucket(site, installation.folder().resolve("minio"))) {
            bucket = store;
            Cache cache = Cache.ofThisMachine();
            tofu = new GoTools(ROOT, cache, new Progress(System.err, cache))
                    .binary(GoTool.TOFU)
                    .toString();
            ada = new NewUser(ada.home(), ada.kubeconfig(), ada.authority(), bucket.environment());
            takeStacks("bucket");
            turnWriteBackOn();
            aLaptopReadsAndCannotDestroy();
            atNight.run();
            handBack();
            verifyLedger();
        }
    }

    private void turnWriteBackOn() throws IOException {
        ObjectNode key = JsonNodeFactory.instance.objectNode();
        key.putObject("stringData")
                .put("copies-access-key-id", bucket.environment().get("AWS_ACCESS_KEY_ID"))
                .put("copies-secret-access-key", bucket.environment().get("AWS_SECRET_ACCESS_KEY"));
        admin.run("patch", "secret", "attestor-git", "-n", "holdpoint-system", "-p", key.toString());
        edit(".holdpoint/settings/stacks/" + stack + ".yaml", "\nspec:\n", """

                spec:
                  backend:
                    type: s3
                    config:
                    - {name: bucket, value: %s}
                    - {name: key, value: %s.tfstate}
                    - {name: region, value: us-east-1}
                    - {name: endpoints.s3, value: "%s"}
                    - {name: use_path_style, value: "true"}
                    - {name: use_lockfile, value: "true"}
                    caBundle: |
                %s""".formatted(
                        TeamBucket.NAME,
                        stack,
                        bucket.url(),
                        Files.readString(ada.authority()).indent(6)));
        String pull = open("Keep the state in the bucket");
        awaitComment(pull, "holdpoint settings approve");
        ada.attempt("echo y | holdpoint settings approve " + pull);
        assertThat(ben.type("echo y | holdpoint settings approve " + pull)).contains("is in force");
    }

    private void aLaptopReadsAndCannotDestroy() throws IOException {
        branch(folder + "-release");
        edit(file, "v1", "v2");
        apply(open("Release v2"), "1 to add");
        await(
                "the bucket is current",
                () -> backendCondition().equals("Current") && bucket.keys().contains(stack + ".tfstate"));

        branch(folder + "-emergency");
        TextFile.write(
                laptop().resolve("main.tf"), Files.readString(ada.checkout().resolve(file)));
        TextFile.write(laptop().resolve("backend.tf"), bucket.backendBlock(stack));
        assertThat(ada.type(onLaptop("init") + " >/dev/null && " + onLaptop("output -raw release"))
                        .strip())
                .isEqualTo("v2");
        assertThat(ada.attempt(onLaptop("destroy -auto-approve -no-color")).output())
                .contains("Error acquiring the state lock", "holdpoint-" + stack, "Open a pull request");
    }

    private void anOutsideApplyIsTakenIn() {
        String standby = resource("standby", "promoted");
        TextFile.write(laptop().resolve("standby.tf"), standby);
        ada.type(onLaptop("force-unlock -force holdpoint-" + stack) + " && " + onLaptop("apply -auto-approve"));
        write(folder + "/dev/standby.tf", standby);
        String fix = open("Promote the standby");

        approve(
                pullRequest(ada.type("holdpoint state restore " + stack + " --from-backend --pull-request " + fix)),
                "terraform_data.standby");
        awaitPlan(fix, "No changes", "leaves the emergency change");

        branch(folder + "-cache");
        write(folder + "/dev/cache.tf", resource("cache", "small"));
        ada.type("git add -A");
        Command.Result refused = ada.attempt(AS_AGENT + " --title 'Add a cache'");
        String emergency = "(pull request " + fix + ")";
        assertThat(refused.exit()).as(refused.output()).isEqualTo(4);
        assertThat(refused.output())
                .contains(emergency, "terraform_data.standby (delete)")
                .doesNotContain("--expect");
        String harmless = pullRequest(refused.output());
        assertThat(awaitComment(harmless, "**Refused**")).contains(emergency).doesNotContain("-expect");

        apply(fix, "No changes");
        apply(harmless, "1 to add, 0 to change, 0 to destroy");
        TextFile.write(laptop().resolve("cache.tf"), resource("cache", "small"));
    }

    private void handBack() throws IOException {
        bothSign(stack, "holdpoint cutover --undo --yes " + stack);

        assertThat(ada.type("holdpoint cutover --undo " + stack)).contains("has unlocked it");
        assertThat(ada.type(onLaptop("plan -detailed-exitcode -no-color"))).contains("No changes");
    }

    private String backendCondition() {
        return admin.run(
                        "get",
                        "infrastructurestack",
                        stack,
                        "-o",
                        "jsonpath={.status.conditions[?(@.type=='BackendKept')].reason}")
                .strip();
    }

    private Path laptop() {
        return ada.home().resolve(stack);
    }

    private String onLaptop(String arguments) {
        return tofu + " -chdir=" + laptop() + " " + arguments;
    }
}

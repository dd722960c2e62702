package dev.holdpoint.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.e2e.cluster.Command;
import dev.holdpoint.e2e.cluster.FileTree;
import dev.holdpoint.e2e.cluster.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Gitea is restored from a backup, and a secret is purged. Ada follows the printed commands and the manual. */
class GitAccidentsTest extends OnEmptyCluster {
    private static final String SECRET = "k9" + "Xw2-tRq7vLm4";

    @Test
    void a_change_is_applied_after_a_restored_forge_and_after_a_purged_secret() throws IOException {
        onEmptyCluster(resource("api", "v1"), cluster -> {
            installForThree(cluster);
            awaitMerge("1");
            String backup = ada.home().resolveSibling("backup").toString();
            withGiteaStopped(
                    cluster,
                    data -> Command.of("cp", "-a", data.toString(), backup).run());
            applied(open("queue", "orders"), "2 to add");
            write("cache", "small");
            String unfinished = found("holdpoint-agents/([-a-z0-9]+)", ada.type(AS_AGENT + " --title Cache"));
            ada.type("git clean -fdq");

            aCompleteCloneIsPushedBack(backup);
            withGiteaStopped(cluster, data -> {
                FileTree.delete(data);
                Command.of("cp", "-a", backup, data.toString()).run();
            });
            theSignersContinue(unfinished);
            aSecretIsPurged();
            assertThat(ada.type("git fetch -q && holdpoint verify --root $(git config holdpoint.origin.rosterPin)"))
                    .contains("GAP: entries after", "SOUND");
            assertThat(ada.type("holdpoint doctor")).doesNotContain("stopped");
        });
    }

    private void aCompleteCloneIsPushedBack(String backup) {
        ada.type("git fetch -q");
        String old = Command.of("git", "rev-parse", "holdpoint-ledger")
                .in(Path.of(backup, "repositories/shop/infra.git"))
                .run()
                .strip();
        unprotect("holdpoint-ledger");
        Command.of("git", "update-ref", "refs/heads/holdpoint-ledger", old)
                .in(gitea.repositoryFolder("shop", "infra"))
                .run();
        String advice = stopped();
        assertThat(ada.type(found("`(holdpoint verify [^`]+)`", advice))).contains("SOUND");
        ada.type(found("`(git push [^`]+)`", advice));
        Wait.until("the repository works again", STEP, () -> !repositoryStatus().startsWith("stopped"));
    }

    private void theSignersContinue(String unfinished) throws IOException {
        // The operator forgets what it has read, and the attestor does not.
        Command.Result restart =
                admin.attempt("delete", "pod", "-n", "holdpoint-system", "-l", "app.kubernetes.io/name=operator");
        assertThat(restart.ok()).as(restart.output()).isTrue();
        // It gets the number of the pull request that was applied and lost.
        String pull = open("database", "postgres://app:" + SECRET + "@db.shop.internal/app");
        awaitComment(pull, "Holdpoint has stopped");
        String advice = stopped();
        assertThat(ada.attempt(found("`(holdpoint verify [^`]+)`", advice)).output())
                .contains("BROKEN");

        String steps = ada.type(found("`(holdpoint recover [^`]+)`", advice));
        String sign = found("(holdpoint settings sign .*)", steps);
        ada.type(sign);
        ada.type(sign + " --key ~/ben");
        assertThat(ada.type(found("(holdpoint install .*)", steps))).contains("Holdpoint is ready");

        awaitComment(pull, "works again");
        approve(pull, "1 to destroy");
        System.err.println(awaitComment(pull, "high", "lost", "database.tf:2", "evoke"));
        awaitComment(pull, "applies are paused", "takeover");
        assertThat(ada.attempt("holdpoint status " + unfinished).output()).contains("the ledger lost entries");
        ada.type(found("(holdpoint resume)", steps));
        awaitMerge(pull);
    }

    private void aSecretIsPurged() throws IOException {
        Path tools = ada.home().resolve("python");
        Command.of("python3", "-m", "venv", tools.toString()).run();
        Command.of(tools.resolve("bin/pip").toString(), "install", "--quiet", "git-filter-repo==2.47.0")
                .run();
        ada.link(tools.resolve("bin/git-filter-repo"));
        Files.writeString(ada.home().resolve("leaked.txt"), SECRET + "\n");
        unprotect("main");
        String recipe = found(
                "(?s)## A leaked secret.*?```sh\n(.*?)```",
                Files.readString(ROOT.resolve("docs/operate/disaster-recovery.md")));
        ada.type("URL=$(git remote get-url origin); cd\n" + recipe);

        String pull = open("worker", "v1");
        assertThat(ada.attempt("git log --oneline -S" + SECRET + " origin/main origin/holdpoint-ledger")
                        .output())
                .isBlank();
        applied(pull, "1 to add");
        System.err.println(comments(pull));
    }

    private String repositoryStatus() {
        return admin.run("get", "changerepositories", "-o", "jsonpath={.items[0].status.message}");
    }

    private String stopped() {
        Wait.until("the repository is stopped", STEP, () -> repositoryStatus().startsWith("stopped"));
        Command.Result doctor = ada.attempt("holdpoint doctor");
        assertThat(doctor.ok()).isFalse();
        assertThat(doctor.output()).doesNotContain("Nothing is broken", "the credentials are in");
        return doctor.output();
    }

    private void unprotect(String branch) {
        gitea.admin()
                .send(
                        "PATCH",
                        REPOSITORY + "/branch_protections/" + branch,
                        Map.of(
                                "enable_push",
                                true,
                                "enable_push_whitelist",
                                true,
                                "push_whitelist_usernames",
                                List.of("operator", "ada"),
                                "enable_force_push",
                                true));
    }

    private static String resource(String name, String input) {
        return "resource \"terraform_data\" \"%s\" {\n  input = \"%s\"\n}\n".formatted(name, input);
    }

    private void write(String name, String input) throws IOException {
        ada.type("git fetch -q && git checkout -q -B " + name + " origin/main");
        Files.writeString(ada.checkout().resolve("live/dev/" + name + ".tf"), resource(name, input));
    }

    private String open(String name, String input) throws IOException {
        write(name, input);
        ada.type("git add -A && git commit -qm " + name + " && git push -q origin " + name);
        return asAda().post(REPOSITORY + "/pulls", Map.of("head", name, "base", "main", "title", name))
                .path("number")
                .asText();
    }

    private void approve(String pull, String plan) {
        String head = awaitPlan(pull, plan);
        ada.type(found("(holdpoint approve [^`\n]*)", awaitComment(pull, "holdpoint approve"))
                + " --as ben --key ~/ben");
        if (awaitComment(pull, plan).contains("2 people must approve")) {
            gitea.user("cleo").review(path(pull), "APPROVED", head, "");
        }
    }

    private void applied(String pull, String plan) {
        approve(pull, plan);
        awaitMerge(pull);
    }
}

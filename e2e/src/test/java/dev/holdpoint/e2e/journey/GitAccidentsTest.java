package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gitea is restored from a backup, and a secret is purged. Ada follows the printed commands and the manual. */
@Order(OnSharedInstallation.LAST)
class GitAccidentsTest extends OnSharedInstallation {
    private static final String SECRET = "k9" + "Xw2-tRq7vLm4";

    @Test
    void a_clone_repairs_a_ledger_that_was_set_back(@TempDir Path temporary) throws IOException {
        aCompleteCloneIsPushedBack(backUpAndApply(temporary));
        verifyLedger();
    }

    @Test
    void a_change_is_applied_after_a_restored_forge(@TempDir Path temporary) throws IOException {
        String backup = backUpAndApply(temporary);
        add("cache", "small");
        String unfinished = found("holdpoint-agents/([-a-z0-9]+)", ada.type(AS_AGENT + " --title Cache"));

        aCompleteCloneIsPushedBack(backup);
        site.withGiteaStopped(data -> {
            FileTree.delete(data);
            Command.of("cp", "-a", backup, data.toString()).run();
        });
        theSignersContinue(unfinished);

        assertThat(verifyLedger()).contains("GAP: entries after");
        assertThat(ada.type("holdpoint doctor")).doesNotContain("stopped");
    }

    @Test
    void a_change_is_applied_after_a_purged_secret(@TempDir Path temporary) throws IOException {
        takeStacks("purge");
        apply(
                open("database", "postgres://app:" + SECRET + "@db.shop.internal/app"),
                "2 to add",
                "database.tf:2",
                "evoke");

        purge(temporary);

        String pull = open("worker", "v1");
        assertThat(ada.type("git log --oneline -S" + SECRET + " origin/main origin/holdpoint-ledger"))
                .isBlank();
        apply(pull, "1 to add");
        verifyLedger();
    }

    /** Returns the folder of Gitea's backup. */
    private String backUpAndApply(Path temporary) throws IOException {
        takeStacks("restore");
        String backup = temporary.resolve("backup").toString();
        site.withGiteaStopped(
                data -> Command.of("cp", "-a", data.toString(), backup).run());
        apply(open("queue", "orders"), "2 to add");
        return backup;
    }

    private void aCompleteCloneIsPushedBack(String backup) {
        ada.type("git fetch -q");
        String old = Command.of("git", "rev-parse", "holdpoint-ledger")
                .in(Path.of(backup, "repositories/shop/infra.git"))
                .run()
                .strip();

        Command.of("git", "update-ref", "refs/heads/holdpoint-ledger", old)
                .in(gitea.repositoryFolder("shop", "infra"))
                .run();
        String advice = stopped();
        assertThat(ada.type(found("`(holdpoint verify [^`]+)`", advice))).contains("SOUND");
        pushAsAdministrator(found("`(git push [^`]+)`", advice), "holdpoint-ledger");
        await("the repository works again", () -> !repositoryStatus().startsWith("stopped"));
    }

    private void theSignersContinue(String unfinished) throws IOException {
        // The operator forgets what it has read, and the attestor does not.
        Command.Result restart =
                admin.attempt("delete", "pod", "-n", "holdpoint-system", "-l", "app.kubernetes.io/name=operator");
        assertThat(restart.ok()).as(restart.output()).isTrue();
        // It gets the number of the pull request that was applied and lost.
        String pull = open("database", "orders");
        awaitComment(pull, "Holdpoint has stopped");
        String advice = stopped();
        assertThat(ada.attempt(found("`(holdpoint verify [^`]+)`", advice)).output())
                .contains("BROKEN");

        String steps = ada.type(found("`(holdpoint recover [^`]+)`", advice));
        String sign = found("(holdpoint settings sign .*)", steps);
        ada.type(sign);
        ada.type(sign + " --key ~/../ben/.ssh/id_ed25519");
        assertThat(ada.type(found("(holdpoint install .*)", steps))).contains("Holdpoint is ready");

        awaitComment(pull, "works again");
        approve(pull, "1 to destroy");
        awaitComment(pull, "high", "lost");
        awaitComment(pull, "applies are paused", "takeover");
        assertThat(ada.attempt("holdpoint status " + unfinished).output()).contains("the ledger lost entries");
        ada.type(found("(holdpoint resume)", steps));
        awaitMerge(pull);
    }

    private void purge(Path temporary) throws IOException {
        Path tools = temporary.resolve("python");
        Command.of("python3", "-m", "venv", tools.toString()).run();
        Command.of(tools.resolve("bin/pip").toString(), "install", "--quiet", "git-filter-repo==2.47.0")
                .run();

        Files.writeString(ada.home().resolve("leaked.txt"), SECRET + "\n");

        String recipe = found(
                "(?s)## A leaked secret.*?```sh\n(.*?)```",
                Files.readString(ROOT.resolve("docs/operate/disaster-recovery.md")));
        pushAsAdministrator(
                "PATH=$PATH:" + tools.resolve("bin") + "; URL=$(git remote get-url origin); cd " + temporary + "\n"
                        + recipe,
                "main");
    }

    private String repositoryStatus() {
        return admin.run("get", "changerepositories", "-o", "jsonpath={.items[0].status.message}");
    }

    private String stopped() {
        await("the repository is stopped", () -> repositoryStatus().startsWith("stopped"));
        Command.Result doctor = ada.attempt("holdpoint doctor");
        assertThat(doctor.ok()).isFalse();
        assertThat(doctor.output()).doesNotContain("Nothing is broken", "the credentials are in");
        return doctor.output();
    }

    private void add(String name, String input) {
        branch(folder + "-" + name);
        write(folder + "/dev/" + name + ".tf", resource(name, input));
    }

    private String open(String name, String input) {
        add(name, input);
        return open(name);
    }
}

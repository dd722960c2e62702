package dev.holdpoint.e2e.forge;

import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One account's clone of a {@link HostedRepository}. Real Git pushes with that account's token. */
final class WorkingCopy {
    final Path folder;
    private final HostedRepository hosted;
    private final String account;

    /** @param parent the clone gets a new folder in it */
    WorkingCopy(HostedRepository hosted, String account, Path parent) throws IOException {
        this.hosted = hosted;
        this.account = account;
        folder = Files.createTempDirectory(parent, account);
        List<String> clone = new ArrayList<>(List.of("clone", "-q"));
        clone.addAll(hosted.cloning(account));
        clone.add(".");
        git(clone.toArray(String[]::new));
    }

    /** Runs Git as {@code ACCOUNT@shop.example} and returns its output. */
    String git(String... arguments) {
        List<String> words = new ArrayList<>(
                List.of("git", "-c", "user.name=" + account, "-c", "user.email=" + account + "@shop.example"));
        words.addAll(List.of(arguments));
        return Processes.must(folder, words.toArray(String[]::new)).strip();
    }

    String head() {
        return git("rev-parse", "HEAD");
    }

    /** Continues from the branch as it now is on the forge. */
    WorkingCopy checkout(String branch) {
        git("fetch", "-q", "origin", branch);
        git("checkout", "-q", "--detach", "FETCH_HEAD");
        return this;
    }

    WorkingCopy commit(String path, String content) {
        TextFile.write(folder.resolve(path), content);
        git("add", "-A");
        git("commit", "-q", "-m", "Edit " + path);
        return this;
    }

    /** Replaces the last commit by one with the same files and another id. */
    WorkingCopy reword() {
        git("commit", "-q", "--amend", "--allow-empty", "-m", "Instead of " + head());
        return this;
    }

    /** Pushes the current commit and returns its id. */
    String push(String branch) {
        return push("origin", "HEAD:refs/heads/" + branch);
    }

    String forcePush(String branch) {
        return push("origin", "+HEAD:refs/heads/" + branch);
    }

    /** @param fork the URL from {@link HostedRepository#fork} */
    String pushToFork(String fork, String branch) {
        return push(hosted.withLogin(fork, account), "HEAD:refs/heads/" + branch);
    }

    private String push(String remote, String refspec) {
        git("push", "-q", remote, refspec);
        return head();
    }
}

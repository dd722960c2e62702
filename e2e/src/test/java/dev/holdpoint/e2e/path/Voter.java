package dev.holdpoint.e2e.path;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdpoint.core.approval.DeviceKey;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.demo.DemoClone;
import dev.holdpoint.devtools.demo.DemoPerson;
import dev.holdpoint.devtools.install.LocalInstallation;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** A person with a clone and a key, who votes with plain git and never touches the cluster. */
final class Voter {
    private final String name;
    private final DemoClone clone;
    private final Path keys;
    /** How many of each round: a person has 99. */
    private final Map<String, Integer> votes = new HashMap<>();

    private Voter(String name, DemoClone clone, Path keys) {
        this.name = name;
        this.clone = clone;
        this.keys = keys;
    }

    static Voter of(InstalledCluster installed, String name) {
        return of(installed, name, "infra", name);
    }

    /** With a clone of another repository of the same Git server. */
    static Voter of(InstalledCluster installed, String name, String repository) {
        return of(installed, name, repository, name + "-" + repository);
    }

    private static Voter of(InstalledCluster installed, String name, String repository, String folder) {
        String password = TextFile.readIfThere(installed.installed().passwords().resolve(name))
                .orElseThrow()
                .strip();
        String url = "https://" + name + ":" + password + "@" + LocalInstallation.gitHost(installed.cluster()) + "/"
                + repository + ".git";
        Path keys = installed.installed().people();
        DemoClone clone = DemoClone.of(
                url,
                installed.cluster().authority().certificateFile(),
                installed.folder().resolve(folder),
                DemoPerson.in(keys, name));
        return new Voter(name, clone, keys);
    }

    Path folder() {
        return clone.folder();
    }

    static String branch(String change) {
        return "holdpoint/" + TestInstallation.AGENTS + "/" + change;
    }

    private static String here(String change) {
        return "refs/remotes/origin/" + branch(change);
    }

    /** A file of the change's folder as the remote has it now. */
    String page(String change, String file) {
        clone.git("fetch", "-q", "origin", "+refs/heads/" + branch(change) + ":" + here(change));
        return clone.show(here(change), ".holdpoint/changes/" + TestInstallation.AGENTS + "/" + change + "/" + file);
    }

    /** Fills in the template, signs it as a tag, pushes it; returns the tag. */
    String vote(String change, int round, String decision) {
        return vote(change, round, decision, text -> text);
    }

    /** A vote whose text was changed before it was signed. */
    String vote(String change, int round, String decision, UnaryOperator<String> altered) {
        String text = altered.apply(page(change, "APPROVE.txt").replace("Decision:\n", "Decision: " + decision + "\n"));
        String tag = tag(change, round);
        Command.Result pushed = clone.vote(tag, here(change), text);
        if (!pushed.ok()) {
            throw new AssertionError("the tag " + tag + " cannot be pushed: " + pushed.output());
        }
        return tag;
    }

    /** Approves as with a key on a device: touched, and its PIN typed. */
    String approveOnDevice(String change, int round, DeviceKey device) {
        String text = page(change, "APPROVE.txt").replace("Decision:\n", "Decision: approve\n");
        String tag = tag(change, round);
        String unsigned = "object " + git("rev-parse", here(change)).strip() + "\ntype commit\ntag " + tag + "\ntagger "
                + name + " <" + name + "@shop.example> " + Instant.now().getEpochSecond() + " +0000\n\n" + text;
        String signature = device.sign(unsigned.getBytes(UTF_8), "git", DeviceKey.TOUCH_AND_PIN, 1);
        TextFile.write(folder().resolve("signed.tag"), unsigned + signature);
        String object = git("hash-object", "-t", "tag", "-w", "signed.tag").strip();
        git("push", "-q", "origin", object + ":refs/tags/" + tag);
        return tag;
    }

    /** The next of this person's tags in this round. */
    private String tag(String change, int round) {
        return "holdpoint/" + TestInstallation.AGENTS + "/" + change + "/r" + round + "/" + name + "/"
                + votes.merge(change + " " + round, 1, Integer::sum);
    }

    /** The next tags under this name are signed with somebody else's key. */
    void signWithKeyOf(String who) {
        clone.git("config", "user.signingkey", DemoPerson.in(keys, who).key().toString());
    }

    /** Commits a file on top of the base branch and puts it where agents push theirs. */
    void pushAsAgentBranch(TestInstallation place, String branch, String file, String text) {
        fetch();
        clone.git("checkout", "-q", "-B", branch, here(branch, place));
        TextFile.write(folder().resolve(file), text);
        clone.git("add", file);
        clone.git("commit", "-q", "-m", "Add " + file);
        clone.git("push", "-q", place.repository().toString(), "HEAD:refs/heads/agents/" + branch);
    }

    /** The branch goes on where it stands, or begins at the base. */
    private String here(String branch, TestInstallation place) {
        String there = clone.git("ls-remote", place.repository().toString(), "refs/heads/agents/" + branch);
        return there.isBlank() ? "origin/main" : there.split("\\s")[0];
    }

    /** Fetches everything and forgets what is gone, as an auditor or reader does. */
    void fetch() {
        clone.git("fetch", "-q", "--prune", "--prune-tags", "--tags", "origin", "+refs/heads/*:refs/remotes/origin/*");
    }

    /** Runs git in the clone and returns what it printed. */
    String git(String... words) {
        return clone.git(words);
    }

    /** All refs of the remote that bear the change's name. */
    String refsOf(String change) {
        return clone.git("ls-remote", "origin", "refs/*/" + branch(change), "refs/*/" + branch(change) + "/*");
    }
}

package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Command;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** People with a clone and a key. They never touch the cluster. */
final class Reviewers {
    private final DemoSite site;
    private final Show show;
    private final Map<String, DemoClone> clones = new HashMap<>();

    Reviewers(DemoSite site, Show show) {
        this.site = site;
        this.show = show;
    }

    private DemoClone clone(String person) {
        return clones.computeIfAbsent(
                person,
                name -> DemoClone.of(
                        site.gitUrl().replace("https://", "https://" + name + ":" + site.password(name) + "@"),
                        site.cluster().authority().certificateFile(),
                        site.folder().resolve("clone-" + name),
                        site.person(name)));
    }

    private static String branch(String change) {
        return "holdpoint/holdpoint-agents/" + change;
    }

    private static String folder(String change) {
        return ".holdpoint/changes/holdpoint-agents/" + change + "/";
    }

    /** The shop's configuration as it is on the base branch now. */
    String main() {

        DemoClone clone = clone("ada");
        clone.git("fetch", "-q", "origin");
        return clone.show("refs/remotes/origin/main", Estate.PATH);
    }

    String review(String person, String change) {
        DemoClone clone = clone(person);
        clone.git("fetch", "-q", "origin", "+refs/heads/" + branch(change) + ":refs/remotes/origin/" + branch(change));
        return clone.show("refs/remotes/origin/" + branch(change), folder(change) + "REVIEW.md");
    }

    /** {@code holdpoint approve}, which types what plain git could. */
    void approve(String person, String change) {
        review(person, change);
        DemoClone clone = clone(person);
        String template = clone.show("refs/remotes/origin/" + branch(change), folder(change) + "APPROVE.txt");
        String digits = line(template, "Plan-SHA256: ").substring(0, 12);
        Command.Result result = Command.of(
                        site.holdpoint().toString(), "approve", "holdpoint-agents/" + change, "--plan", digits)
                .in(clone.folder())
                .with("GIT_TERMINAL_PROMPT", "0")
                // Where the machine sets this for its own authority, it would win over the clone's configuration.
                .with(
                        "GIT_SSL_CAINFO",
                        site.cluster().authority().certificateFile().toString())
                .attempt();
        show.typed(
                person,
                "holdpoint approve holdpoint-agents/" + change + " --plan " + digits,
                lastLine(result.output()));
        show.check(person + " signed for the plan " + digits, result.ok());
    }

    /** Somebody writes another person's name on a tag and signs it with a key of their own. */
    String forge(String who, String name, String change) {
        DemoClone clone = clone("ada");
        DemoPerson forger = site.person(who);
        review("ada", change);
        String filled = filled(clone, change);
        clone.git("config", "user.signingkey", forger.key().toString());
        String tag = "holdpoint/holdpoint-agents/" + change + "/r1/" + name + "/7";
        Command.Result pushed = clone.vote(tag, "refs/remotes/origin/" + branch(change), filled);
        clone.git("config", "user.signingkey", site.person("ada").key().toString());
        show.typed(who, "git tag -s " + tag + "   # with a key of " + who + "'s own", "pushed: " + pushed.ok());
        return tag;
    }

    /** A vote whose body names another round. */
    String wrongRound(String person, String change) {
        DemoClone clone = clone(person);
        review(person, change);
        String filled = filled(clone, change).replace("\nRound: 1\n", "\nRound: 2\n");
        String tag = "holdpoint/holdpoint-agents/" + change + "/r1/" + person + "/9";
        Command.Result pushed = clone.vote(tag, "refs/remotes/origin/" + branch(change), filled);
        show.typed(person, "git tag -s " + tag + "   # its text says Round: 2", "pushed: " + pushed.ok());
        return tag;
    }

    private static String filled(DemoClone clone, String change) {
        return clone.show("refs/remotes/origin/" + branch(change), folder(change) + "APPROVE.txt")
                .replace("Decision:\n", "Decision: approve\n");
    }

    /** @param changes the changes of one merge, which is named after one of them */
    void merged(String... changes) {
        DemoClone clone = clone("ada");
        clone.git("fetch", "-q", "--prune", "origin");
        String log = clone.git("log", "-1", "--format=%h %an%n%n%B", "origin/main");
        show.typed("ada", "git log -1 origin/main", log);
        show.check(
                "the edits are on main, and nothing of .holdpoint is",
                Stream.of(changes).anyMatch(log::contains)
                        && clone.tryGit("ls-tree", "-r", "--name-only", "origin/main", ".holdpoint")
                                .output()
                                .isBlank());
        show.check(
                "the change's branch is gone",
                Stream.of(changes)
                        .noneMatch(change -> clone.tryGit(
                                        "rev-parse", "-q", "--verify", "refs/remotes/origin/" + branch(change))
                                .ok()));
    }

    void verifyLedger(String head) {
        DemoClone clone = clone("ada");
        clone.git("fetch", "-q", "origin");
        Path folder = clone.folder();
        Command.Result result = Command.of(
                        site.holdpoint().toString(),
                        "verify",
                        "--repo",
                        folder.toString(),
                        "--root",
                        site.rosterRoot(),
                        "--head",
                        head)
                .attempt();
        show.typed(
                "auditor",
                "holdpoint verify --root " + site.rosterRoot() + " --head " + head,
                result.output(),
                "^SOUND| refused |applied as planned");
        show.check("the ledger verifies, from a clone and two pinned digests", result.ok());
    }

    private static String line(String text, String name) {
        return text.lines()
                .filter(l -> l.startsWith(name))
                .map(l -> l.substring(name.length()))
                .findFirst()
                .orElseThrow();
    }

    private static String lastLine(String text) {
        return text.strip().lines().reduce((a, b) -> b).orElse("");
    }
}

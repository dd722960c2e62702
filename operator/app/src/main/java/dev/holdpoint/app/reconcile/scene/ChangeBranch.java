package dev.holdpoint.app.reconcile.scene;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.app.port.Repository;
import dev.holdpoint.app.port.Stalled;
import dev.holdpoint.app.reconcile.CommitSignatures;
import dev.holdpoint.app.reconcile.Ports;
import dev.holdpoint.app.scan.StaticScan;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.Source;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The edits of a change and its branch, as they are now. The change commit is a function of the change and the base
 * commit, so the branch is right exactly when building it again gives the same commit.
 */
public final class ChangeBranch {
    /** As many as a repository reads. */
    private static final int MAX_AUTHORS = 1000;

    private static final String AUTHOR_UNKNOWN = "author-unknown";

    private static final String MOVED = "somebody moved the branch ";

    private final EditsOfChange edits;
    private final CommitSignatures signatures;
    private final Ports ports;
    private final BaseTrees baseTrees = new BaseTrees();

    public ChangeBranch(EditsOfChange edits, CommitSignatures signatures, Ports ports) {
        this.edits = edits;
        this.signatures = signatures;
        this.ports = ports;
    }

    /** What was found: how it stands, and the commit when it stands. */
    public record Found(Source source, Optional<Standing> standing) {
        /** Where there is no branch to work with. */
        public static Found only(Source source) {
            return new Found(source, Optional.empty());
        }
    }

    /**
     * A branch that holds exactly the edits.
     *
     * @param head what the branch points at: the change commit, or a commit on top of it
     * @param tree of the stack at the change commit
     * @param baseTree of the stack at the base commit; empty where it cannot be read
     * @param emails of those who wrote what was pushed
     */
    public record Standing(
            String changeCommit,
            String base,
            String head,
            Optional<String> sourceCommit,
            Tree tree,
            Optional<Tree> baseTree,
            Set<String> emails) {}

    /** What a new branch would hold, on the base branch as it is now. */
    public EditsOfChange.Building fresh(Scene scene) {
        return edits.build(scene, baseHead(scene));
    }

    /** How the branch of the change stands, as it is now. */
    public Found of(Scene scene) {
        List<Objection> refused = mayAsk(scene);
        if (!refused.isEmpty()) {
            return Found.only(new Source.Refused(refused));
        }
        Optional<String> head =
                scene.refs().at(scene.branchRef()).filter(commit -> !PlaceholderCommit.is(scene, commit));
        return head.isEmpty() ? unbuilt(scene) : built(scene, head.get());
    }

    private Found unbuilt(Scene scene) {
        List<Objection> findings = against(scene, fresh(scene));
        return Found.only(findings.isEmpty() ? new Source.Unbuilt() : new Source.Refused(findings));
    }

    /** Why what was built may not become a branch; empty when it may. */
    public List<Objection> against(Scene scene, EditsOfChange.Building building) {
        return switch (building) {
            case EditsOfChange.Building.Refused refused -> objections(refused.findings());
            case EditsOfChange.Building.Ready ready ->
                judge(scene, tree(scene, scene.repository().write(ready.draft())));
        };
    }

    private Found built(Scene scene, String head) {
        for (String commit : candidates(scene, head)) {
            Optional<String> base = CommitText.parents(scene.repository().commit(commit)).stream()
                    .findFirst();
            if (base.isEmpty() || !scene.repository().contains(baseHead(scene), base.get())) {
                continue;
            }
            switch (edits.build(scene, base.get())) {
                case EditsOfChange.Building.Refused refused -> {
                    return Found.only(new Source.Refused(objections(refused.findings())));
                }
                case EditsOfChange.Building.Ready ready -> {
                    if (holds(scene, commit, ready)) {
                        return standing(scene, ready, new Commits(commit, base.get(), head));
                    }
                }
            }
        }
        return Found.only(new Source.Moved(
                isRewritten(scene)
                        ? "the base branch was rewritten and no longer holds the commit that this change was made on"
                        : MOVED + scene.branchRef() + ", or the edits are other ones now"));
    }

    private static boolean isRewritten(Scene scene) {
        return Optional.ofNullable(scene.change().getStatus())
                .map(status -> status.branch)
                .map(branch -> branch.base)
                .filter(base -> !scene.repository().contains(baseHead(scene), base))
                .isPresent();
    }

    /** The commit is what is built from the change again, byte for byte but for the operator's signature on it. */
    private boolean holds(Scene scene, String commit, EditsOfChange.Building.Ready ready) {
        byte[] raw = scene.repository().commit(commit);
        byte[] again = scene.repository().commit(scene.repository().write(ready.draft()));
        return Arrays.equals(CommitText.withoutSignature(raw), again)
                && signatures.good(raw, scene.settings().repository().getSpec().operatorKey);
    }

    private record Commits(String change, String base, String head) {}

    private Found standing(Scene scene, EditsOfChange.Building.Ready ready, Commits commits) {
        if (movedBelow(scene, commits.base())) {
            return Found.only(new Source.Moved("the base branch changed files of the stack since the change was made"));
        }
        Tree.Reading tree = tree(scene, commits.change());
        List<Objection> findings = new ArrayList<>(judge(scene, tree));
        findings.addAll(strangers(scene, ready.emails()));
        if (!findings.isEmpty()) {
            return Found.only(new Source.Refused(findings));
        }
        return switch (tree) {
            case Tree.Reading.Refused refused -> Found.only(new Source.Refused(objections(refused.findings())));
            case Tree.Reading.Sound sound ->
                new Found(
                        new Source.Built(commits.change()),
                        Optional.of(new Standing(
                                commits.change(),
                                commits.base(),
                                commits.head(),
                                ready.sourceCommit(),
                                sound.tree(),
                                baseTrees.of(scene, commits.base(), () -> sound(tree(scene, commits.base()))),
                                ready.emails())));
        };
    }

    /** The change commit is the head itself, or the parent of the preview commit on top of it. */
    private static List<String> candidates(Scene scene, String head) {
        List<String> all = new ArrayList<>(List.of(head));
        all.addAll(CommitText.parents(scene.repository().commit(head)).stream()
                .limit(1)
                .toList());
        return all;
    }

    /** A base branch that moved elsewhere changes nothing; one that moved below the stack changes what would be merged. */
    private static boolean movedBelow(Scene scene, String base) {
        String now = baseHead(scene);
        if (now.equals(base)) {
            return false;
        }
        Set<String> touched = scene.repository().touched(base, now).keySet();
        // Of more than that some are missing, and what is not told may be the stack's.
        return touched.size() > Repository.MAX_TOUCHED || touched.stream().anyMatch(path -> isBelow(scene, path));
    }

    private static boolean isBelow(Scene scene, String path) {
        String stack = scene.stackPath();
        return stack.isEmpty() || path.equals(stack) || path.startsWith(stack + "/");
    }

    /** Nobody could be barred from voting for what an unknown author wrote, so such commits are refused. */
    private static List<Objection> strangers(Scene scene, Set<String> emails) {
        if (emails.size() >= MAX_AUTHORS) {
            return List.of(new Objection(
                    AUTHOR_UNKNOWN, "", "the pushed commits have more authors than can be looked up.", "Squash them."));
        }
        return emails.stream()
                .filter(email -> !scene.settings().roster().answersFor(email))
                .sorted()
                .map(email -> new Objection(
                        AUTHOR_UNKNOWN,
                        "",
                        "nobody on the roster stands behind an address among the pushed commits' authors ("
                                + (email.isEmpty() ? "one without an address" : EditRules.printable(email)) + ").",
                        "Commit with an address that the roster lists."))
                .toList();
    }

    /** What of the tree is refused before any code of it runs. */
    private List<Objection> judge(Scene scene, Tree.Reading tree) {
        return switch (tree) {
            case Tree.Reading.Refused refused -> objections(refused.findings());
            case Tree.Reading.Sound sound ->
                ports.rounds().scan(sound.tree(), scene.settings().stack().getSpec()).stream()
                        .map(it -> new Objection(it.rule(), it.place(), it.saw(), it.remedy()))
                        .toList();
        };
    }

    private static Tree.Reading tree(Scene scene, String commit) {
        return switch (Tree.read(scene.repository().tree(commit, scene.stackPath()))) {
            case Tree.Reading.Sound(var own) ->
                StaticScan.whole(own, scene.settings().stack().getSpec(), module -> ModuleCommits.files(scene, module));
            case Tree.Reading.Refused refused -> refused;
        };
    }

    private static Optional<Tree> sound(Tree.Reading tree) {
        return tree instanceof Tree.Reading.Sound(var files) ? Optional.of(files) : Optional.empty();
    }

    private static String baseHead(Scene scene) {
        return scene.refs()
                .at(scene.baseRef())
                .orElseThrow(() -> new Stalled("the repository "
                        + scene.settings().repository().getSpec().url + " has no branch " + scene.baseRef()
                        + "; create it, or name the right one in the ChangeRepository"));
    }

    /** Who may ask at all: listed for the stack, and answered for by somebody on the roster. */
    private static List<Objection> mayAsk(Scene scene) {
        ChangeSpec spec = scene.change().getSpec();
        List<Objection> findings = new ArrayList<>();
        boolean listed = scene.settings().stack().getSpec().requesters.stream()
                .anyMatch(allowed -> allowed.endsWith(":*")
                        ? spec.requester.startsWith(allowed.substring(0, allowed.length() - 1))
                        : allowed.equals(spec.requester));
        if (!listed) {
            findings.add(new Objection(
                    "requester-not-allowed",
                    "",
                    spec.requester + " may not ask for changes of the stack " + scene.stack() + ".",
                    "Ask the platform team to list it in the InfrastructureStack."));
        }
        if (spec.baseBranch != null
                && !spec.baseBranch.equals(scene.settings().repository().getSpec().baseBranch)) {
            findings.add(new Objection(
                    "base-branch-unknown",
                    "spec.baseBranch",
                    "it is " + spec.baseBranch + ", the repository's is "
                            + scene.settings().repository().getSpec().baseBranch + ".",
                    "Leave it out."));
        }
        if (scene.settings().roster().barred(new Origin(spec.requester, Set.of()))
                instanceof Parsed.Bad<Set<String>>(var reason)) {
            findings.add(new Objection(
                    "requester-unanswered", "", reason + ".", "Ask the platform team to put it on the roster."));
        }
        return findings;
    }

    private static List<Objection> objections(List<EditFinding> findings) {
        return findings.stream()
                .map(it -> new Objection(it.rule(), it.path(), it.saw(), it.remedy()))
                .toList();
    }
}

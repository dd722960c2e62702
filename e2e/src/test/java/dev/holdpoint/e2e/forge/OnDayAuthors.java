package dev.holdpoint.e2e.forge;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The authors of a busy day: agents that propose inline edits, and Dora, who pushes to ordinary pull requests. */
abstract class OnDayAuthors extends OnBusyStacks {
    final List<DayPullRequest> pulls = new ArrayList<>();
    final List<String> story = new ArrayList<>();

    /** How often the roles have worked. */
    int turn;

    WorkingCopy dora;
    DayOracle oracle;

    /** By an agent's title, and by each commit that Dora pushed or that Holdpoint put on top. */
    private final Map<String, DayRevision> revisions = new HashMap<>();

    private int names;

    OnDayAuthors() {
        super(GitHubRepository::withApps);
    }

    void tell(DayPullRequest pull, String event) {
        pull.touched = turn;
        story.add(turn + ": " + pull + ": " + event);
    }

    /** Gives one of the morning's resources a new value. */
    DayEdit set(String file, int resource) {
        return new DayEdit(file, "r" + resource, Optional.empty(), Optional.of("\"v" + ++names + "\""));
    }

    DayEdit append(String stack) {
        return new DayEdit(file(stack), "n" + ++names, Optional.empty(), Optional.of("\"new\""));
    }

    DayEdit addFile(String stack) {
        String resource = "n" + ++names;
        return new DayEdit(stack + "/" + resource + ".tf", resource, Optional.empty(), Optional.of("\"new\""));
    }

    DayPullRequest open(Optional<String> agent, DayEdit... edits) throws IOException {
        DayPullRequest pull = new DayPullRequest(agent);
        pulls.add(pull);
        rebase(pull, List.of(edits), "opened by " + agent.map(any -> "an agent").orElse("dora"));
        return pull;
    }

    /** The author makes these edits on the current base branch, in place of the earlier ones. */
    void rebase(DayPullRequest pull, List<DayEdit> edits, String why) throws IOException {
        String fork = dora.checkout("main").head();
        List<DayEdit> made = new ArrayList<>();
        for (DayEdit edit : edits) {
            made.add(write(edit));
        }
        publish(pull, fork, made, why);
    }

    /** The author makes more edits without pulling the base branch. Each replaces an earlier edit of the same resource. */
    void amend(DayPullRequest pull, String why, DayEdit... more) throws IOException {
        DayRevision older = pull.last();
        if (pull.agent.isPresent()) {
            dora.git("checkout", "-q", "--detach", older.fork());
            for (DayEdit earlier : older.edits()) {
                write(earlier);
            }
        } else {
            dora.checkout(pull.branch());
        }
        List<DayEdit> edits = new ArrayList<>(older.edits());
        for (DayEdit edit : more) {
            DayEdit made = write(edit);
            Optional<DayEdit> replaced = edits.stream()
                    .filter(it -> it.file().equals(edit.file()) && it.resource().equals(edit.resource()))
                    .findFirst();
            replaced.ifPresent(edits::remove);
            // Until an apply begins, the base branch has the value that the earlier edit started from.
            edits.add(replaced.filter(any -> !pull.claimed)
                    .map(it -> new DayEdit(it.file(), it.resource(), it.before(), made.after()))
                    .orElse(made));
        }
        publish(pull, older.fork(), edits, why);
    }

    /** Dora runs the commands that Holdpoint printed, in her checkout of the pull request's branch. */
    void follow(DayPullRequest pull, String commands) {
        tell(pull, "dora runs " + commands.strip().replaceAll("\\s+", " "));
        dora.git("fetch", "-q", "origin");
        dora.git("checkout", "-q", "-B", pull.branch(), "origin/" + pull.branch());
        dora.git("config", "user.name", "dora");
        dora.git("config", "user.email", "dora@shop.example");
        Processes.must(dora.folder, "sh", "-ec", commands);
        revisions.put(dora.head(), pull.last());
    }

    private DayEdit write(DayEdit edit) throws IOException {
        Path file = dora.folder.resolve(edit.file());
        String text = TextFile.readIfThere(file).orElse("");
        if (edit.applyTo(text).isEmpty()) {
            Files.deleteIfExists(file);
        } else {
            Files.writeString(file, edit.applyTo(text));
        }
        return edit.startingFrom(text);
    }

    private void publish(DayPullRequest pull, String fork, List<DayEdit> edits, String why) {
        Optional<DayRevision> older = pull.revisions.reversed().stream().findFirst();
        older.filter(pull.numbers::containsKey)
                .ifPresent(it -> pull.heads.put(it, hosted.page(pull.number()).headCommit()));
        DayProposal proposal = proposal(
                pull.agent.orElse("dora"),
                0,
                "",
                edits.stream().map(DayEdit::file).distinct().toArray(String[]::new));
        DayRevision revision = new DayRevision(proposal.name, fork, List.copyOf(edits));
        older.ifPresent(it -> oracle.replaced(it, turn));
        pull.revisions.add(revision);
        pull.parts = List.of();
        pull.keepsApproval = false;
        dora.git("add", "-A");
        dora.git("commit", "-q", "--allow-empty", "-m", revision.name());
        if (pull.agent.isPresent()) {
            revisions.put(revision.name(), revision);
            create(proposal, spec -> {
                spec.title = revision.name();
                // As with `propose`, a revision names the stack of the change that it supersedes.
                spec.stacks = stacksOf(pull.revisions.getFirst()).limit(1).toList();
                spec.supersedes = older.map(DayRevision::name).orElse(null);
                spec.source = new ChangeSource();
                spec.source.files =
                        proposal.files.stream().map(it -> inline(fork, it)).toList();
                spec.source.baseCommit = fork;
            });
        } else {
            revisions.put(dora.forcePush(pull.branch()), revision);
            pull.numbers.put(
                    revision,
                    older.map(pull.numbers::get).orElseGet(() -> hosted.open("dora", pull.branch(), "By Dora", "")));
        }
        tell(pull, why + " " + edits);
    }

    private FileEditSpec inline(String fork, String path) {
        FileEditSpec file = new FileEditSpec();
        file.path = path;
        file.operation = dora.git("ls-tree", fork, path).isEmpty() ? EditOperation.Create : EditOperation.Replace;
        file.content = TextFile.readIfThere(dora.folder.resolve(path)).orElseThrow();
        return file;
    }

    static Stream<String> stacksOf(DayRevision revision) {
        return STACKS.stream().filter(stack -> revision.edits().stream().anyMatch(it -> it.isUsedBy(stack)));
    }

    /** The revision that a change was made for; empty for a change that is not of this day. */
    Optional<DayRevision> revisionOf(InfrastructureChange change) {
        if (revisions.containsKey(change.getSpec().title) || change.getSpec().source.pullRequest == null) {
            return Optional.ofNullable(revisions.get(change.getSpec().title));
        }
        String commit = change.getSpec().source.pullRequest.commit;
        if (!revisions.containsKey(commit)) {
            revisions.put(
                    commit,
                    git("rev-list", "--first-parent", commit)
                            .lines()
                            .filter(revisions::containsKey)
                            .findFirst()
                            .map(revisions::get)
                            .orElse(null));
        }
        return Optional.ofNullable(revisions.get(commit));
    }

    DayPullRequest pullOf(DayRevision revision) {
        return pulls.stream()
                .filter(it -> it.revisions.contains(revision))
                .findFirst()
                .orElseThrow();
    }
}

package dev.holdpoint.cli.ledger;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.PullRequestName;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.LedgerInClone;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.review.text.PlanSummary;
import dev.holdpoint.settings.audit.LedgerProof;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code why}: what a change is waiting for, from a clone, in one screen. */
@Command(
        description = {
            "Shows what a change is waiting for, and who acts next.",
            "Needs a clone, but no cluster. If one is selected, it also shows the waits that Git does not record."
        })
public final class WhyCommand extends CliCommand {
    @Parameters(paramLabel = "CHANGE", description = ChangeResolver.CHANGE)
    private String change;

    @Option(
            names = {"--clone", "--repo"},
            paramLabel = "DIR",
            description = "your clone (default: this folder)")
    private Path folder = Path.of(".");

    @Option(names = "--remote", description = "the remote (default: ${DEFAULT-VALUE})")
    private String remote = "origin";

    @Mixin
    private LedgerOptions ledger = new LedgerOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private Results results = new Results();

    /** {@code why -o json}. */
    record Answer(
            String format,
            String change,
            List<String> satisfied,
            List<String> unsatisfied,
            List<String> toDo,
            String next) {
        static Answer of(ChangeId change, Waiting.Answer answer) {
            return new Answer(
                    "holdpoint.dev/why/v1",
                    change.toString(),
                    answer.of(Waiting.Kind.SATISFIED),
                    answer.of(Waiting.Kind.UNSATISFIED),
                    answer.of(Waiting.Kind.TO_DO),
                    answer.next());
        }
    }

    @Override
    protected int run() {
        Optional<Sha256> pinned = ledger.pin();
        Clone clone = new Clone(folder);
        if (!clone.git().succeeds("rev-parse", "--git-dir")) {
            throw UserError.badInput(
                    folder.toAbsolutePath().normalize() + " is no clone; go to yours, or name it by --repo");
        }
        ChangeId name = ledger.isOffline() ? offlineName() : fetch(clone);
        try {
            LedgerProof.Result proof = ledger(clone, pinned);
            if (proof instanceof LedgerProof.Result.Broken(var file, var why)) {
                String broken = "the ledger does not hold at " + file + ": " + why;
                say(
                        name,
                        new Waiting.Answer(
                                List.of(new Waiting.Line(Waiting.Kind.UNSATISFIED, broken)), Actor.PLATFORM.word()));
                return Exit.STALLED;
            }
            Optional<Waiting.Round> round = round(clone, name);
            say(
                    name,
                    new Waiting((LedgerProof.Result.Sound) proof, live(name, round))
                            .of(name.toString(), round, review(clone, name), Instant.now()));
            return Exit.DONE;
        } catch (Clone.Odd e) {
            throw UserError.badInput(e.file() + ": " + e.getMessage());
        }
    }

    private Optional<LiveWait> live(ChangeId name, Optional<Waiting.Round> round) {
        return ledger.isOffline()
                ? Optional.empty()
                : LiveWait.read(
                        cluster.in(folder),
                        name,
                        round.map(it -> it.template().subject().uid()),
                        why -> terminal.note("only the waits that Git records are shown: " + why));
    }

    private void say(ChangeId name, Waiting.Answer answer) {
        if (results.areJson()) {
            terminal.json(Answer.of(name, answer));
            return;
        }
        terminal.say(name.toString());
        terminal.print(answer.lines());
        terminal.say("next: " + answer.next());
    }

    private ChangeId offlineName() {
        if (PullRequestName.parse(change).isPresent() && !PullRequestName.mayBeChangeName(change)) {
            throw UserError.badInput(
                    "only the remote knows a pull request's change; name the change, or leave out --offline");
        }
        return ChangeResolver.byName(change);
    }

    /** Fetches each ref alone, because a change that has ended has no branch. */
    private ChangeId fetch(Clone clone) {
        Predicate<String> fetch = refs -> clone.git().succeeds("fetch", "-q", remote, refs);
        boolean any = fetch.test("+" + RefNames.LEDGER + ":refs/remotes/" + remote + "/" + RefNames.LEDGER_BRANCH);
        ChangeId name = new ChangeResolver(clone, remote, terminal::note).openOrEnded(change);
        String tags = RefNames.tags(name) + "*";
        any |= fetch.test("+" + RefNames.branchRef(name) + ":refs/remotes/" + remote + "/" + RefNames.branch(name));
        any |= fetch.test("+" + tags + ":" + tags);
        if (!any) {
            terminal.note("nothing could be fetched from " + remote + "; this is what the clone has");
        }
        return name;
    }

    private LedgerProof.Result ledger(Clone clone, Optional<Sha256> pinned) throws Clone.Odd {
        Optional<String> commit = clone.ledger(remote);
        LedgerProof proof = new LedgerProof(pinned);
        return commit.isEmpty()
                ? proof.prove(List.of(), Optional.empty())
                : new LedgerInClone(clone, commit.get()).prove(proof, Optional.empty());
    }

    private Optional<byte[]> review(Clone clone, ChangeId name) throws Clone.Odd {
        Optional<String> commit = clone.commit("refs/remotes/" + remote + "/" + RefNames.branch(name));
        return commit.isEmpty() ? Optional.empty() : clone.file(commit.get(), name.folder() + "REVIEW.md");
    }

    private Optional<Waiting.Round> round(Clone clone, ChangeId name) throws Clone.Odd {
        Optional<String> commit = clone.commit("refs/remotes/" + remote + "/" + RefNames.branch(name));
        if (commit.isEmpty()) {
            return Optional.empty();
        }
        Optional<byte[]> text = clone.file(commit.get(), name.folder() + "APPROVE.txt");
        Optional<byte[]> review = clone.file(commit.get(), name.folder() + "REVIEW.md");
        if (text.isEmpty() || review.isEmpty()) {
            return Optional.empty();
        }
        ApprovalStatement template = ApprovalStatement.parse(text.get())
                .orThrow(reason -> UserError.badInput("APPROVE.txt of " + name + ": " + reason));
        boolean covered = clone.file(commit.get(), name.folder() + "plan.json")
                .filter(PlanSummary::asksNobody)
                .isPresent();
        return Optional.of(new Waiting.Round(template, review.get(), commit.get(), tags(clone, template), covered));
    }

    private static List<SignedTag> tags(Clone clone, ApprovalStatement template) throws Clone.Odd {
        List<SignedTag> tags = new ArrayList<>();
        String refs = clone.git().run("for-each-ref", "--format=%(refname)", template.tagPrefix());
        for (String ref : refs.lines().toList()) {
            clone.tag(ref).ifPresent(raw -> tags.add(new SignedTag(ref, raw)));
        }
        return tags;
    }
}

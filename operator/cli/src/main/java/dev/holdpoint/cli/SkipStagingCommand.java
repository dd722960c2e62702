package dev.holdpoint.cli;

import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SignatureCheck;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code skip-staging}: signs and pushes one of the two tags that let a plan be applied without staging. */
@Command(
        mixinStandardHelpOptions = true,
        description = {
            "Signs, with your own git key, that the current plan of a change need not wait for its staging stack. Two people"
                    + " who may approve the change must do so. The plan still needs its approvals.",
            "Exit 0 when the tag was pushed; 2 for bad input or a git that cannot sign; 5 when the remote is away; 6 when it"
                    + " does not let you push."
        })
public final class SkipStagingCommand implements Callable<Integer> {

    private static final int REJECTED = 1;
    private static final int NO_SUCH_REF = 2;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "CHANGE", description = "namespace/name of the change that waits for staging")
    private String change;

    @Option(names = "--as", required = true, paramLabel = "PERSON", description = "your name on the roster")
    private String person;

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "why, for the ledger: 10 to 500 ASCII characters")
    private String reason;

    @Option(names = "--repo", paramLabel = "DIR", description = "your clone (default: this folder)")
    private Path folder = Path.of(".");

    @Option(names = "--remote", description = "the remote (default: ${DEFAULT-VALUE})")
    private String remote = "origin";

    @Override
    public Integer call() {
        ChangeName name = name();
        Clone clone = new Clone(folder);
        GitWork git = clone.git();
        if (git.attempt("remote", "get-url", remote).exit() != 0) {
            throw wrong(folder.toAbsolutePath().normalize() + " is no clone with a remote named " + remote
                    + "; go to yours, or name it by --repo");
        }
        Optional<String> unready = new VoteTag(clone, remote).unready();
        if (unready.isPresent()) {
            throw wrong(unready.get());
        }
        String head = fetch(git, name);
        ApprovalStatement round = round(git, name, head);
        String ref = StagingSkip.ref(round) + person;
        String tag = ref.substring("refs/tags/".length());
        if (git.attempt("ls-remote", "-q", "--exit-code", remote, ref).exit() == 0) {
            spec.commandLine().getOut().println("The tag " + tag + " is there already; nothing was pushed.");
            return Exit.DONE;
        }
        GitWork.Result signed = git.attempt(
                "-c",
                "gpg.format=ssh",
                "tag",
                "-f",
                "-s",
                "--cleanup=verbatim",
                "-m",
                StagingSkip.message(round, reason.strip()),
                tag,
                head);
        try {
            demandSignature(clone, round, head, ref, signed);
            push(git, ref);
        } finally {
            // A later `git push --tags` must not sign for the person.
            git.attempt("tag", "-d", tag);
        }
        spec.commandLine()
                .getOut()
                .println("Signed that round " + round.round() + " of " + name + " (plan "
                        + round.pins().plan().shortName(12) + ") may skip staging, as tag " + tag
                        + ".\nIt takes two people. The pull request and status.staging show whose tags count.");
        return Exit.DONE;
    }

    private ChangeName name() {
        if (!person.matches("[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?")) {
            throw wrong("--as " + person + " is no name on a roster; expected lower-case letters, digits and -");
        }
        if (!StagingSkip.REASON.matcher(reason.strip()).matches()) {
            throw wrong(
                    "--reason must be one line of 10 to 500 ASCII characters, because a signed tag allows no others");
        }
        try {
            return ChangeName.parse(change);
        } catch (IllegalArgumentException e) {
            throw wrong(e.getMessage());
        }
    }

    private String fetch(GitWork git, ChangeName name) {
        String branch = "refs/heads/" + name.branch();
        String tracked = "refs/remotes/" + remote + "/" + name.branch();
        if (git.attempt("ls-remote", "-q", "--exit-code", remote, branch).exit() == NO_SUCH_REF) {
            throw wrong("there is no change " + name + " at " + remote + "; check the name with kubectl get ichg -A");
        }
        git.run("fetch", "-q", remote, "+" + branch + ":" + tracked);
        return git.run("rev-parse", tracked).strip();
    }

    private ApprovalStatement round(GitWork git, ChangeName name, String head) {
        String file = head + ":" + name.folder() + "APPROVE.txt";
        if (git.attempt("cat-file", "-e", file).exit() != 0) {
            throw wrong(name + " has no plan. Wait for its review; if it has a change per stack, name that of the stack"
                    + " that waits");
        }
        return switch (ApprovalStatement.parse(git.bytes("show", file))) {
            case Parsed.Ok<ApprovalStatement>(var round)
            when name.equals(
                    new ChangeName(round.subject().namespace(), round.subject().name())) -> round;
            case Parsed.Ok<ApprovalStatement> other -> throw wrong("APPROVE.txt of " + name + " names another change");
            case Parsed.Bad<ApprovalStatement>(var why) ->
                throw wrong("APPROVE.txt of " + name + " cannot be read: " + why);
        };
    }

    /** Some versions of git make the tag even if signing fails. */
    private void demandSignature(Clone clone, ApprovalStatement round, String head, String ref, GitWork.Result signed) {
        try {
            Optional<byte[]> raw = signed.exit() == 0 ? clone.tag(ref) : Optional.empty();
            if (raw.isEmpty()) {
                throw wrong("git could not sign: " + signed.said());
            }
            if (StagingSkip.signature(round, head, new SignedTag(ref, raw.get()))
                    instanceof Parsed.Bad<SignatureCheck.Good>(var why)) {
                throw wrong("git made a tag that would not count (" + why + "). " + signed.said());
            }
        } catch (Clone.Odd e) {
            throw wrong("git made a tag that cannot be read: " + e.getMessage());
        }
    }

    private void push(GitWork git, String ref) {
        GitWork.Result pushed = git.attempt("push", "-q", remote, ref);
        if (pushed.exit() != 0) {
            String why = "git could not push " + ref + ": " + pushed.said();
            throw pushed.exit() == REJECTED ? new Stalled(why) : new Unavailable(why);
        }
    }

    private ParameterException wrong(String why) {
        return new ParameterException(spec.commandLine(), why);
    }
}

package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.ChangeName;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SignatureCheck;
import dev.holdpoint.core.approval.StagingSkip;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code skip-staging}: signs and pushes one of the two tags that let a plan be applied without staging. */
@Command(
        mixinStandardHelpOptions = true,
        description = {
            "Signs, with your SSH key, that the current plan of a change need not wait for its staging stack. Two people"
                    + " who may approve the change must do so. The plan still needs its approvals.",
            "Exit 0 when the tag was pushed; 2 for bad input or a git that cannot sign; 5 when the remote is away; 6 when it"
                    + " does not let you push."
        })
public final class SkipStagingCommand implements Callable<Integer> {

    private final UserSession user = UserSession.ofProcess();

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "CHANGE", description = ChangeResolver.CHANGE)
    private String change;

    @Mixin
    private SignerOptions signing = new SignerOptions();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "why, for the ledger: 10 to 500 ASCII characters; without it you are asked")
    private String reason;

    @Override
    public Integer call() {
        return UserError.reported(spec, this::skip);
    }

    private int skip() {
        TagSigner signer = signing.signer(user);
        ChangeName name = ChangeResolver.of(signer.remote(), spec).one(change);
        String head = signer.remote().fetch(name);
        ApprovalStatement round = signer.remote().round(name, head);
        String ref = StagingSkip.ref(round) + signer.person();
        String tag = ref.substring("refs/tags/".length());
        if (signer.remote().has(ref)) {
            spec.commandLine().getOut().println("The tag " + tag + " is there already; nothing was pushed.");
            return Exit.DONE;
        }
        signer.publish(
                List.of(ref),
                head,
                StagingSkip.message(round, reason()),
                signed -> StagingSkip.signature(round, head, signed) instanceof Parsed.Bad<SignatureCheck.Good>(var why)
                        ? Optional.of(why)
                        : Optional.empty());
        spec.commandLine()
                .getOut()
                .println("Signed that round " + round.round() + " of " + name + " (plan "
                        + round.pins().plan().shortName(12) + ") may skip staging, as tag " + tag
                        + ".\nIt takes two people. The pull request and status.staging show whose tags count.");
        return Exit.DONE;
    }

    private String reason() {
        String text = reason == null ? user.ask(spec, "Why may this plan skip staging? ") : reason.strip();
        if (!StagingSkip.REASON.matcher(text).matches()) {
            throw new UserError(
                    Exit.BAD_INPUT,
                    "--reason must be one line of 10 to 500 ASCII characters, because a signed tag allows no others");
        }
        return text;
    }
}

package dev.holdpoint.cli.approval;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.StagingSkip;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code skip-staging}: signs and pushes one of the two tags that let a plan be applied without staging. */
@Command(
        description = {
            "Signs, with your SSH key, that the current plan of a change need not wait for its staging stack. Two people"
                    + " who may approve the change must do so. The plan still needs its approvals.",
            "Exit 0 when the tag was pushed; 2 for bad input or a git that cannot sign; 5 when the remote is away; 6 when it"
                    + " does not let you push."
        })
public final class SkipStagingCommand extends CliCommand {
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
    protected int run() {
        TagSigner signer = signing.signer(user);
        ChangeId name = ChangeResolver.of(signer.remote(), terminal).one(change);
        String head = signer.remote().fetch(name);
        ApprovalStatement round = signer.remote().round(name, head);
        String ref = StagingSkip.ref(round) + signer.person();
        String tag = RefNames.shortName(ref);
        if (signer.remote().has(ref)) {
            terminal.say("The tag " + tag + " is there already; nothing was pushed.");
            return Exit.DONE;
        }
        signer.publish(
                List.of(ref),
                head,
                StagingSkip.message(round, reason()),
                signed -> StagingSkip.signature(round, head, signed).problem());
        terminal.say("Signed that round " + round.round() + " of " + name + " (plan "
                + round.pins().plan().shortName(12) + ") may skip staging, as tag " + tag
                + ".");
        terminal.say("It takes two people. The pull request and status.staging show whose tags count.");
        return Exit.DONE;
    }

    private String reason() {
        String text = reason == null ? terminal.ask("Why may this plan skip staging? ") : reason.strip();
        if (!StagingSkip.REASON.matcher(text).matches()) {
            throw UserError.badInput(
                    "--reason must be one line of 10 to 500 ASCII characters, because a signed tag allows no others");
        }
        return text;
    }
}

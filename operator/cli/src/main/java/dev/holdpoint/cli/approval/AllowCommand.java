package dev.holdpoint.cli.approval;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.clone.ChangeResolver;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.core.approval.PlanAllowance;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code allow}: signs the permission to plan a commit that has new capabilities. */
@Command(
        description = {
            "Shows a change's edits and new capabilities, then signs and pushes the permission to plan that commit with the stack's credentials."
                    + " The plan still needs its approvals. The cluster is needed only to list the capabilities.",
            "Exit 0 when the commit is allowed; 2 for bad input or a git that cannot sign; 4 when you may not allow it, it has changed,"
                    + " or you said no; 5 when the remote is away; 6 when it does not let you push."
        })
public final class AllowCommand extends CliCommand {
    @Parameters(paramLabel = "CHANGE", description = ChangeResolver.CHANGE)
    private String change;

    @Option(
            names = "--commit",
            paramLabel = "COMMIT",
            description = "the commit that you read, with 12 or more digits; without it you are asked")
    private String read;

    @Mixin
    private SignerOptions signing = new SignerOptions();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    public AllowCommand(UserSession user) {
        super(user);
    }

    @Override
    protected int run() {
        if (read != null && !read.matches("[0-9a-f]{12,64}")) {
            throw UserError.badInput("--commit takes at least the first 12 digits of the commit's ID");
        }
        TagSigner signer = signing.signer(user);
        ChangeId name = ChangeResolver.of(signer.remote(), terminal).unallowed(change);
        GitWork git = signer.remote().git();
        String commit = changeCommit(git, signer.remote().fetch(name));
        showEdits(git, commit);
        permission(name, commit).ifPresent(it -> showCapabilities(it, signer.person()));
        confirm(name, commit);
        terminal.say("Allowed as " + signer.person() + ", with the tag " + sign(signer, name, commit)
                + ". The plan still needs approval.");
        return Exit.DONE;
    }

    /** An earlier round's review may be on top of the commit with the edits. */
    private static String changeCommit(GitWork git, String head) {
        boolean review = git.run("cat-file", "commit", head).contains("\nHoldpoint-Plan-SHA256: ");
        return review ? git.value("rev-parse", head + "^") : head;
    }

    private void showEdits(GitWork git, String commit) {
        // Without --text, one NUL byte would hide a script.
        String diff = git.run("diff-tree", "-p", "--text", commit + "^", commit);
        terminal.say("Commit " + commit + (diff.isEmpty() ? " edits no file." : ":"));
        diff.replace("\t", "    ").replace("\r\n", "\n").lines().forEach(terminal::say);
        terminal.say("");
    }

    /** Empty if the cluster cannot be read: approvers need no account there. */
    private Optional<PermissionStatus> permission(ChangeId name, String commit) {
        ChangeStatus status;
        try (StateClient client = cluster.connect()) {
            status = client.change(name.namespace(), name.name())
                    .map(InfrastructureChange::getStatus)
                    .orElseThrow(() -> UserError.badInput("the selected cluster does not have this change"));
        } catch (UserError | Unavailable | Stalled e) {
            terminal.say("The new capabilities cannot be listed: " + e.getMessage());
            terminal.say(
                    "Read them in the pull request's comment. Those from the base branch or a module are not in the edits above.");
            return Optional.empty();
        }
        if (status.permission == null || !commit.equals(status.permission.commit)) {
            throw UserError.refused(
                    "this commit is not waiting for permission; see `holdpoint status " + name + cluster.flags() + "`");
        }
        return Optional.of(status.permission);
    }

    private void showCapabilities(PermissionStatus permission, String person) {
        terminal.say("The plan would use these new capabilities with the stack's credentials:");
        permission.capabilities.forEach(it -> terminal.say("  " + it.address + ": " + it.saw));
        if (!permission.eligible.contains(person)) {
            throw UserError.refused(person + " may not approve this change, and so may not allow it. "
                    + (permission.eligible.isEmpty()
                            ? "Nobody on the roster may."
                            : "Ask " + String.join(" or ", permission.eligible) + "."));
        }
    }

    private void confirm(ChangeId name, String commit) {
        if (read == null ? terminal.confirms("Allow this commit to be planned?") : commit.startsWith(read)) {
            return;
        }
        throw UserError.refused((read == null ? "" : "the change is not at commit " + read + ", so ")
                + "nothing was pushed. To allow the commit above, run:\n  "
                + CommandText.allow(name.toString(), commit) + signing.flags() + cluster.flags());
    }

    private static String sign(TagSigner signer, ChangeId name, String commit) {

        String own = RefNames.allowTags(name, commit) + signer.person();
        String ref = own;
        // An earlier tag may not have counted, and the forge may protect it from being replaced.
        for (int n = 2; signer.remote().has(ref); n++) {
            ref = own + "_" + n;
        }
        return signer.publish(
                List.of(ref),
                commit,
                "allow\n",
                tag -> PlanAllowance.signature(name, commit, tag).problem());
    }
}

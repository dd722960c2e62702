package dev.holdpoint.reconcile.edits;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.reconcile.commits.BaseBranch;
import dev.holdpoint.reconcile.commits.BuildResult;
import dev.holdpoint.reconcile.commits.ChangeBuilder;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.redaction.AddedCredentials;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.review.text.RosterNames;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Builds the change commit without a signature, so that every role can rebuild it and compare. */
public final class IntakeEdits implements EditsOfChange {
    private final ModulePinning modules = new ModulePinning();

    @Override
    public Building build(ChangeContext context, String base) {
        BaseBranch target = new BaseBranch(context.settings().repository().getSpec().baseBranch, base, scope(context));
        StackSpec stack = context.settings().stack().getSpec();
        boolean downloads = stack.moduleDownloads != null;
        BuildResult built = new ChangeBuilder(
                        context.repository(), PreviewCommit.OPERATOR, stack, SplitRules.otherRoots(context, stack))
                .build(context.change(), target, context.refs());
        return switch (built) {
            case BuildResult.Refused refused -> new Building.Refused(refused.findings());
            case BuildResult.Ready ready -> {
                // Before modules are downloaded and files are scanned, because those findings quote URLs.
                List<EditFinding> credentials = credentials(context, base, ready.draft());
                if (!credentials.isEmpty()) {
                    yield new Building.Refused(credentials);
                }
                Building.Ready edits = new Building.Ready(
                        named(context, ready.draft()), ready.source(), authors(context, base, ready.emails()));
                yield downloads ? modules.pin(context, edits) : edits;
            }
        };
    }

    /** Only inline edits are not on the forge yet. */
    private static List<EditFinding> credentials(ChangeContext context, String base, CommitDraft draft) {
        if (!(ChangeOrigin.of(context.change()) instanceof ChangeOrigin.Files)
                || !EffectivePolicies.allowMaintenance(context.settings().policySpecs())) {
            return List.of();
        }
        return new AddedCredentials(
                        draft.writes().keySet(),
                        path -> context.repository().file(base, path),
                        path -> draft.writes().get(path) instanceof CommitDraft.FileWrite.Put put
                                ? Optional.of(put.content())
                                : Optional.empty())
                .refusals();
    }

    /** The author's address identifies the requester, and the name is the one that people know. */
    private static CommitDraft named(ChangeContext context, CommitDraft draft) {
        String name = RosterNames.of(
                        context.settings().roster(), context.change().getSpec().askedBy())
                .replaceAll("[^ -~]|[<>]", "?");
        return new CommitDraft(
                draft.parents(),
                draft.tree(),
                draft.writes(),
                new CommitDraft.Ident(name, draft.author().email()),
                draft.committer(),
                draft.when(),
                draft.message(),
                draft.signer());
    }

    private static Set<String> authors(ChangeContext context, String base, Set<String> emails) {
        if (!(ChangeOrigin.of(context.change()) instanceof ChangeOrigin.PullRequest)) {
            return emails;
        }
        Set<String> authors = new HashSet<>(emails);
        authors.addAll(PullRequestAuthors.inherited(context, base));

        return authors;
    }

    /** The folders that the change's stack names. */
    static EditScope scope(ChangeContext context) {
        return StackScope.signed(context.settings().stack().getSpec());
    }
}

package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.commits.ChangeMessage;
import dev.holdpoint.reconcile.commits.CommitText;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ModuleAccess;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import dev.holdpoint.reconcile.edits.EditsOfChange;
import dev.holdpoint.reconcile.edits.IntakeEdits;
import dev.holdpoint.reconcile.modules.ModulePins;
import dev.holdpoint.reconcile.modules.PinnedModules;
import java.util.Optional;

/**
 * Builds a change's current edits on an earlier base commit, to compare two rounds. It downloads nothing, so that all roles read
 * the same modules: those that the current round pins.
 */
public final class RebuiltEdits {
    private final ChangeContext pinned;
    private final ChangeBranch.Standing standing;

    public RebuiltEdits(ChangeContext context, ChangeBranch.Standing standing) {
        this.standing = standing;
        this.pinned = new ChangeContext(
                context.change(),
                context.settings(),
                context.repository(),
                context.refs(),
                context.ledger(),
                context.history(),
                context.state(),
                new ModuleAccess(Optional.empty(), Optional.of(standing.changeCommit())),
                context.lookups());
    }

    /** The stack's inputs with the edits on this base commit; empty if they cannot be built there. */
    public Optional<Tree> on(String base) {
        return commit(base).flatMap(this::inputs);
    }

    /** The stack's inputs at an earlier commit of this change; empty unless it has the current edits and modules. */
    Optional<Tree> ifSameAs(String earlier) {
        Repository repository = pinned.repository();
        byte[] raw = repository.commit(earlier);
        if (!ChangeMessage.isOf(pinned.change(), raw)
                || !ModulePins.of(repository, earlier)
                        .own()
                        .equals(ModulePins.of(repository, standing.changeCommit())
                                .own())) {
            return Optional.empty();
        }
        return CommitText.parents(raw).stream()
                .findFirst()
                .flatMap(this::commit)
                .filter(again -> CommitText.haveSameTreeAndParents(raw, repository.commit(again)))
                .flatMap(this::inputs);
    }

    private Optional<String> commit(String base) {
        return pinned.repository().contains(standing.base(), base)
                        && new IntakeEdits().build(pinned, base) instanceof EditsOfChange.Building.Ready ready
                ? Optional.of(pinned.repository().write(ready.draft()))
                : Optional.empty();
    }

    private Optional<Tree> inputs(String commit) {
        StackSpec stack = pinned.settings().stack().getSpec();
        ModulePackage.Supply modules = stack.moduleDownloads == null
                ? ModulePackage.Supply.NONE
                : PinnedModules.at(pinned, pinned.stack(), standing.changeCommit());
        return ChangeDiff.files(ChangeDiff.inputs(pinned, stack, commit, modules));
    }
}

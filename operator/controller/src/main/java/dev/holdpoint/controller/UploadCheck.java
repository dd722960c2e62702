package dev.holdpoint.controller;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.flow.Objection;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.state.StateLookup;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateView;
import dev.holdpoint.reconcile.state.StateImports;
import dev.holdpoint.reconcile.state.StateRestores;
import dev.holdpoint.review.derive.ImportDerivation;
import dev.holdpoint.review.derive.RoundDerivation;
import java.util.List;
import java.util.Optional;

/** Refuses an import or a restore whose state is unusable, before it gets a branch or a plan. */
final class UploadCheck {
    private static final int MAX_CACHED = 1000;

    private final StateLookup stateStore;
    private final RoundDerivation rounds;

    /** By change UID. Both the spec and the Secrets are immutable, so an upload that was read once need not be read again. */
    private final Cache<String, Optional<String>> problems =
            Caches.ofSize(MAX_CACHED).build();

    UploadCheck(StateLookup stateStore, RoundDerivation rounds) {
        this.stateStore = stateStore;
        this.rounds = rounds;
    }

    /** Returns {@code branch}, or a refusal in its place. */
    ChangeBranch.Found checked(ChangeContext context, ChangeBranch.Found branch) {
        return StateImports.source(context)
                .filter(upload -> branch.source() instanceof SourceStatus.Unbuilt)
                .flatMap(upload -> problem(context, upload).map(why -> objection(upload, why + ".")))
                .map(objection -> ChangeBranch.Found.only(new SourceStatus.Refused(List.of(objection))))
                .orElse(branch);
    }

    private static Objection objection(StateSource source, String why) {
        return source.restore == null
                ? StateImports.objection(why, "Withdraw this change and run `holdpoint state import` again.")
                : StateRestores.objection(
                        why,
                        source.restore.takesIn()
                                ? "Withdraw this change. Check that this is the stack's state and workspace, and run `holdpoint state restore` again; `--discard` keeps the cluster's state instead."
                                : "Withdraw this change, and choose a state from `holdpoint state list`.");
    }

    private Optional<String> problem(ChangeContext context, StateSource upload) {
        Optional<Optional<String>> known = Optional.ofNullable(problems.getIfPresent(context.uid()));
        if (known.isPresent()) {
            return known.get();
        }
        byte[] state;
        try {
            state = StateImports.plannedState(context, stateStore).orElseThrow();
            if (upload.restore != null
                    && upload.restore.discards()
                    && StateRestores.replaced(context, stateStore)
                            .filter(outside -> rounds.managed(outside).isEmpty())
                            .isPresent()) {
                return Optional.of("the upload of the discarded state is neither empty nor a valid state");
            }
        } catch (Stalled e) {
            return Optional.of(e.getMessage());
        }
        Optional<String> problem;
        if (rounds.managed(state).isEmpty()) {
            problem = Optional.of(
                    upload.restore == null
                            ? ImportDerivation.NOT_A_STATE
                            : upload.restore.label() + " is not a valid state");
        } else if (upload.restore != null
                && new StateView(context.state()).current().isPresent()) {
            problem = StateRestores.problem(context, state);
        } else {
            problem = ImportDerivation.problem(state);
        }
        problems.put(context.uid(), problem);
        return problem;
    }
}

package dev.holdpoint.controller;

import com.github.benmanes.caffeine.cache.Cache;
import dev.holdpoint.api.StateSource;
import dev.holdpoint.core.flow.SourceStatus;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.reconcile.Caches;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeBranch;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.StateImports;
import dev.holdpoint.review.derive.ImportDerivation;
import java.util.List;
import java.util.Optional;

/** Refuses an import whose upload is unusable, before it gets a branch or a plan. */
final class UploadCheck {
    private static final int MAX_CACHED = 1000;

    private final Ports ports;

    /** By change UID. Both the spec and the Secrets are immutable, so an upload that was read once need not be read again. */
    private final Cache<String, Optional<String>> problems =
            Caches.ofSize(MAX_CACHED).build();

    UploadCheck(Ports ports) {
        this.ports = ports;
    }

    /** Returns {@code branch}, or a refusal in its place. */
    ChangeBranch.Found checked(ChangeContext context, ChangeBranch.Found branch) {
        return StateImports.source(context)
                .filter(upload -> branch.source() instanceof SourceStatus.Unbuilt)
                .flatMap(upload -> problem(context, upload))
                .map(why -> StateImports.objection(
                        why + ".", "Withdraw this change and run `holdpoint state import` again."))
                .map(objection -> ChangeBranch.Found.only(new SourceStatus.Refused(List.of(objection))))
                .orElse(branch);
    }

    private Optional<String> problem(ChangeContext context, StateSource upload) {
        Optional<Optional<String>> known = Optional.ofNullable(problems.getIfPresent(context.uid()));
        if (known.isPresent()) {
            return known.get();
        }
        byte[] state;
        try {
            state = ports.stateStore().uploaded(context.stack(), upload);
        } catch (Stalled e) {
            return Optional.of(e.getMessage());
        }
        Optional<String> problem = ports.rounds().managed(state).isEmpty()
                ? Optional.of(ImportDerivation.NOT_A_STATE)
                : ImportDerivation.problem(state);
        problems.put(context.uid(), problem);
        return problem;
    }
}

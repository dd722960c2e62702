package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.forge.Forge.CommitStatus;
import dev.holdpoint.reconcile.Changes;
import dev.holdpoint.reconcile.Ports;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.settings.RecordedStack;
import java.util.List;
import java.util.Optional;

/**
 * Turns the commit status green where it is only advice. All stacks share one status, so it keeps blocking a commit that also
 * edits a stack that Holdpoint applies.
 */
final class AdviceStatus {
    private final AffectedStacks stacks;
    private final Ports ports;
    private final Changes changes;

    AdviceStatus(Ports ports, Changes changes) {
        this.stacks = new AffectedStacks();
        this.ports = ports;
        this.changes = changes;
    }

    /** @param enforced the status that the commit would have if no stack observed */
    CommitStatus of(ChangeContext context, String commit, CommitStatus enforced) {
        if (enforced.state() == CommitStatus.State.SUCCESS) {
            return enforced;
        }
        List<RecordedStack> all = AffectedStacks.ofRepository(context);
        List<String> observing = all.stream()
                .filter(stack -> stack.spec().observes())
                .map(RecordedStack::name)
                .toList();
        if (observing.isEmpty()) {
            return enforced;
        }
        if (all.stream()
                .allMatch(stack -> stack.spec().observes()
                        || context.lookups().settings().stack(stack.name()).isEmpty())) {
            return advice(enforced);
        }
        // A change that is refused before it has a branch shows that on a commit without edits.
        boolean ofObserved =
                context.change().getStatus() != null && context.settings().observes();
        Optional<List<String>> affected = Optional.of(commit)
                .filter(any -> context.repository().contains(commit, commit))
                .flatMap(any -> stacks.unapplied(context, ports.stateStore(), changes, commit));
        Optional<String> applied = affected.flatMap(names ->
                names.stream().filter(name -> !observing.contains(name)).findFirst());
        if (applied.isPresent()) {
            return ofObserved
                    ? new CommitStatus(
                            CommitStatus.State.PENDING,
                            "Also edits a stack that Holdpoint applies; propose it with --stack " + applied.get(),
                            enforced.link())
                    : enforced;
        }
        return affected.filter(names -> ofObserved || !names.isEmpty())
                .map(any -> advice(enforced))
                .orElse(enforced);
    }

    private static CommitStatus advice(CommitStatus enforced) {
        return new CommitStatus(
                CommitStatus.State.SUCCESS,
                "Advice only: " + enforced.description(),
                enforced.link(),
                enforced.annotations().stream()
                        .map(it -> new Forge.Annotation(it.path(), it.line(), false, it.title(), it.message()))
                        .toList());
    }
}

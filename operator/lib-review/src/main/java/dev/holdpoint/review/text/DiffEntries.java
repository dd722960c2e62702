package dev.holdpoint.review.text;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.iam.DeferredPolicies;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.kubernetes.Manifests;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The entries of a plan's diff: resources in falling order of risk, then outputs. A refresh-only plan shows its drift. */
final class DiffEntries {
    static final String OUTPUTS = "  # Changes to outputs (values are never shown)\n";

    private final ReviewModel model;
    private final DeferredPolicies policies;

    /** By address, the worst severity of its findings. */
    private final Map<String, Severity> flagged = new HashMap<>();

    private final List<ClassifiedChange> resources;

    DiffEntries(ReviewModel model) {
        this.model = model;
        policies = new DeferredPolicies(model.seen());
        model.verdict().findings().forEach(it -> flagged.putIfAbsent(it.address(), it.severity()));
        // The verdict has no use for these, but the engine shows them.
        Stream<ClassifiedChange> idle = model.plan().actions().stream()
                .filter(action -> action.effect() == Effect.READ
                        || (action.effect() == Effect.NOOP && action.plannedEffect() != Effect.NOOP))
                .map(action -> new ClassifiedChange(
                        action, model.seen().terms().catalog().facts(action, action.address())));
        Stream<ClassifiedChange> changes = model.seen().onlyRefreshes()
                ? model.plan().drift().stream()
                        .filter(PlannedAction::managed)
                        .map(action -> Manifests.read(model.seen().terms().catalog(), action))
                        .map(action -> new ClassifiedChange(
                                action, model.seen().terms().catalog().facts(action, action.address())))
                : model.seen().classified().stream();
        resources = Stream.concat(changes, idle)
                .sorted(Comparator.comparingInt((ClassifiedChange one) -> severity(one)
                                .map(it -> it == Severity.NOTE ? 1 : 0)
                                .orElse(2))
                        .thenComparingInt(DiffEntries::rank)
                        .thenComparing(one -> one.facts().holds())
                        .thenComparing(one -> one.action().address()))
                .toList();
    }

    private static int rank(ClassifiedChange one) {
        return one.lost()
                ? 0
                : 2 + List.of(Effect.READ, Effect.CREATE, Effect.NOOP).indexOf(one.judgedAs());
    }

    private Optional<Severity> severity(ClassifiedChange one) {
        return Optional.ofNullable(
                flagged.get(model.redactor().address(one.action().address())));
    }

    int resourceCount() {
        return resources.size();
    }

    ResourceDiff resource(int index, DiffDetail detail) {
        ClassifiedChange one = resources.get(index);
        return ResourceDiff.of(
                one,
                ResourceHeader.of(one, policies.staying(one), model),
                severity(one).isPresent(),
                model,
                detail);
    }

    /** One line for each output. */
    List<String> outputs() {
        return new LazyLines<>(
                model.plan().outputs(),
                output -> ResourceDiff.sign(output.effect()) + " output \""
                        + Excerpt.marked(MarkdownText.line(model.redactor().ownSentence(output.name())), 100) + "\"\n");
    }
}

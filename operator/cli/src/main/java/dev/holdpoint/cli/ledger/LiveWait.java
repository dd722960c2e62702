package dev.holdpoint.cli.ledger;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.cli.ClusterOptions;
import dev.holdpoint.cli.ReportedWait;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.kubernetes.storage.StateClient;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.Sentences;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The wait in a change's status, as {@code holdpoint status} reports it. Most waits leave no trace in Git. */
record LiveWait(InfrastructureChange change) {

    /**
     * @param uid of the change in the clone, if that has a round
     * @param missing is told why the result is empty
     */
    static Optional<LiveWait> read(
            ClusterOptions cluster, ChangeId name, Optional<String> uid, Consumer<String> missing) {
        try {
            Optional<KubernetesClient> client = cluster.optionalClient();
            if (client.isEmpty()) {
                missing.accept("no cluster is selected");
                return Optional.empty();
            }
            try (StateClient changes = new StateClient(client.get())) {
                Optional<LiveWait> found = changes.change(name.namespace(), name.name())
                        .map(LiveWait::new)
                        .filter(it -> uid.map(it.uid()::equals).orElse(true));
                if (found.isEmpty()) {
                    missing.accept("the selected cluster does not have this change");
                }
                return found;
            }
        } catch (UserError | Unavailable | Stalled e) {
            missing.accept(Sentences.visible(e.getMessage()));
            return Optional.empty();
        }
    }

    String uid() {
        return change.getMetadata().getUid();
    }

    ChangeProgress progress() {
        return ChangeProgress.of(change).withForgeProblem();
    }

    Waiting.Answer answer() {
        ChangeProgress progress = progress();
        Optional<ReportedWait> wait = Optional.ofNullable(ReportedWait.of(change));
        List<Waiting.Line> lines = new ArrayList<>();
        lines.add(line(
                wait.isPresent() ? Waiting.Kind.UNSATISFIED : Waiting.Kind.SATISFIED,
                progress.message().isEmpty() ? progress.headline() : progress.message()));
        wait.flatMap(ReportedWait::link).ifPresent(link -> lines.add(line(Waiting.Kind.UNSATISFIED, link)));
        wait.map(ReportedWait::command).ifPresent(command -> lines.add(line(Waiting.Kind.TO_DO, command)));
        return new Waiting.Answer(
                lines, progress.actor().orElse(Actor.HOLDPOINT).word());
    }

    private static Waiting.Line line(Waiting.Kind kind, String text) {
        return new Waiting.Line(kind, Sentences.visible(text));
    }
}

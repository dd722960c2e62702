package dev.holdpoint.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestSource;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.api.UnappliedSource;
import dev.holdpoint.ports.change.ChangeObservation;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FinishedChangesTest {
    private static final Instant NOW = Instant.parse("2027-06-01T00:00:00Z");

    private final KubeServer kube = new KubeServer();
    private final FinishedChanges finished =
            new FinishedChanges(kube.client(), Clock.fixed(NOW, ZoneOffset.UTC), Duration.ofDays(90));

    @AfterEach
    void close() {
        kube.close();
    }

    /** An expired change whose end was recorded so many days ago. */
    private void store(String name, int days, Consumer<InfrastructureChange> edit) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName(name);
        change.setSpec(new ChangeSpec());
        change.getSpec().stacks = List.of("shop");
        change.getSpec().source = new ChangeSource();
        change.setStatus(new ChangeStatus());
        change.getStatus().phase = Phase.Expired;
        change.getStatus().conditions = List.of(new ConditionBuilder()
                .withType(ChangeObservation.RECORDED)
                .withStatus("True")
                .withLastTransitionTime(NOW.minus(Duration.ofDays(days)).toString())
                .build());
        edit.accept(change);
        kube.whenCreated(stored -> {
            stored.withObject("/metadata")
                    .put(
                            "creationTimestamp",
                            NOW.minus(Duration.ofDays(days + 1L)).toString());
            return stored;
        });
        kube.client().resource(change).create();
    }

    private static Consumer<InfrastructureChange> showing(PullRequestState state) {
        return change -> {
            change.getStatus().pullRequest = new PullRequestStatus();
            change.getStatus().pullRequest.state = state;
        };
    }

    private static Consumer<InfrastructureChange> from(int pull, int sequence, PullRequestState state) {
        return showing(state).andThen(change -> {
            change.getMetadata().setLabels(Map.of("holdpoint.dev/pull-request", "repo-" + pull));
            change.getSpec().source.pullRequest = new PullRequestSource();
            change.getSpec().source.pullRequest.number = 1L;
            change.getSpec().source.pullRequest.sequence = sequence;
        });
    }

    private List<String> afterSweep() {
        finished.sweep();
        return kube.client().resources(InfrastructureChange.class).inAnyNamespace().list().getItems().stream()
                .map(it -> it.getMetadata().getName())
                .toList();
    }

    @Test
    void only_changes_that_the_ledger_has_had_for_long_enough_are_deleted() {
        store("old", 91, showing(PullRequestState.Closed));
        store("young", 89, change -> {});
        store("unrecorded", 91, change -> change.getStatus().conditions = null);
        store("open", 91, change -> change.getStatus().phase = Phase.AwaitingApproval);
        store("new", 91, change -> change.setStatus(null));
        store("unmerged", 91, change -> change.getStatus().phase = Phase.Applied);
        store("awaits-retry", 91, showing(PullRequestState.Open));

        assertThat(afterSweep())
                .containsExactlyInAnyOrder("young", "unrecorded", "open", "new", "unmerged", "awaits-retry");
        assertThat(finished.deleted()).isEqualTo(1);
    }

    @Test
    void a_pull_request_that_may_be_planned_again_keeps_all_its_changes() {
        store("merged-1", 100, from(1, 1, PullRequestState.Detached));
        store("merged-2", 99, from(1, 2, PullRequestState.Merged));
        store("closed", 99, from(2, 1, PullRequestState.Closed));
        store("reopened-1", 100, from(3, 1, PullRequestState.Closed));
        store("reopened-2", 99, from(3, 2, PullRequestState.Detached));
        store("recent-1", 100, from(4, 1, PullRequestState.Detached));
        store("recent-2", 10, from(4, 2, PullRequestState.Merged));
        store(
                "commanded",
                99,
                from(5, 1, PullRequestState.Closed).andThen(it -> it.getSpec().source.pullRequest.command = 7L));
        store(
                "linked",
                99,
                from(6, 1, PullRequestState.Closed).andThen(it -> it.getStatus().pullRequest.linked = true));

        assertThat(afterSweep())
                .containsExactlyInAnyOrder("reopened-1", "reopened-2", "recent-1", "recent-2", "commanded", "linked");
    }

    @Test
    void the_last_change_for_a_stacks_unapplied_commits_stays() {
        store("b-earlier", 200, change -> change.getSpec().source.unapplied = new UnappliedSource());
        store("a-withdrawn", 100, change -> change.getSpec().source.unapplied = new UnappliedSource());

        assertThat(afterSweep()).containsExactly("a-withdrawn");
    }

    @Test
    void a_refused_deletion_keeps_the_rest_of_its_pull_request_and_waits_for_the_next_day() {
        store("first", 100, from(1, 1, PullRequestState.Detached));
        store("last", 99, from(1, 2, PullRequestState.Merged));
        store("alone", 99, change -> {});
        kube.whenFailing(request -> request.startsWith("DELETE") && request.endsWith("/first") ? 403 : 0);
        assertThat(afterSweep()).containsExactlyInAnyOrder("first", "last");

        List<String> requests = new ArrayList<>();
        kube.whenAsked(requests::add);
        finished.sweep();
        assertThat(requests).isEmpty();
    }
}

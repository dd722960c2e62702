package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.testing.KubeServer;
import io.fabric8.kubernetes.api.model.Event;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events are for people, and a change does not wait for them. */
class EventRecorderTest {
    private final KubeServer kube = new KubeServer();
    private final List<Runnable> beside = new ArrayList<>();
    private final EventRecorder eventRecorder = new EventRecorder(kube.client(), ShopWorld.CLOCK, beside::add);

    @AfterEach
    void close() {
        kube.close();
    }

    private void becomes(Phase phase, FindingStatus... findings) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName("more-memory");
        ChangeStatus status = new ChangeStatus();
        status.phase = phase;
        status.findings = List.of(findings);
        eventRecorder.announce(change, status);
        // The next pass goes on with it.
        status.phase = null;
    }

    @Test
    void what_became_of_a_change_is_said_after_its_pass_and_in_order() {
        becomes(Phase.Open);
        becomes(Phase.Planning);
        assertThat(kube.writes()).isEmpty();

        beside.forEach(Runnable::run);
        assertThat(kube.client().v1().events().inNamespace("agents").list().getItems())
                .extracting(Event::getReason)
                .containsExactly("Open", "Planning");
    }

    @ParameterizedTest
    @CsvSource({"plan-forged, refuse, Refused Alarm", "plan-forged, ask, Refused", "stateful-destroy, refuse, Refused"})
    void a_forged_plan_file_wakes_somebody_and_no_other_refusal_does(String rule, String severity, String reasons) {
        FindingStatus finding = new FindingStatus();
        finding.rule = rule;
        finding.severity = severity;
        finding.saw = "It holds another `main.tf` than Git.";
        becomes(Phase.Refused, finding);

        beside.forEach(Runnable::run);
        assertThat(kube.client().v1().events().inNamespace("agents").list().getItems())
                .allMatch(event -> event.getType().equals("Warning"))
                .extracting(Event::getReason)
                .containsExactlyInAnyOrder(reasons.split(" ", -1));
    }
}

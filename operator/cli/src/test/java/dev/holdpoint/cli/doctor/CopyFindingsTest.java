package dev.holdpoint.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BackendSpec;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.api.StateCopiesSpec;
import dev.holdpoint.ports.CopyHealth;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyFindingsTest {
    @Test
    void production_without_copies_is_a_warning_and_a_failing_copy_is_a_problem() {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.setSpec(new RepositorySpec());
        InfrastructureStack stack = new InfrastructureStack();
        stack.getMetadata().setName("shop");
        stack.setSpec(new StackSpec());
        stack.getSpec().repository = "infra";
        assertThat(CopyFindings.of(List.of(repository), List.of(stack))).isEmpty();

        stack.getSpec().stage = Stage.Production;
        assertThat(CopyFindings.of(List.of(repository), List.of(stack)))
                .singleElement()
                .matches(it -> it.well() && it.remedy().isPresent() && it.what().endsWith(": shop"));

        stack.getSpec().backend = new BackendSpec();
        stack.setStatus(new SettingsStatus());
        assertThat(CopyFindings.of(List.of(repository), List.of(stack))).hasSize(1);
        stack.getStatus().conditions = List.of(new ConditionBuilder()
                .withType("BackendKept")
                .withStatus("True")
                .build());
        assertThat(CopyFindings.of(List.of(repository), List.of(stack))).isEmpty();

        repository.getSpec().stateCopies = new StateCopiesSpec();
        stack.getStatus().conditions = List.of(new ConditionBuilder()
                .withType(CopyHealth.COPIED)
                .withStatus("False")
                .withMessage("no object lock")
                .build());
        assertThat(CopyFindings.of(List.of(repository), List.of(stack)))
                .singleElement()
                .matches(it -> !it.well() && it.what().equals("shop: no object lock"));
    }
}

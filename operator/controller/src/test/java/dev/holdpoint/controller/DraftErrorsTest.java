package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DraftErrorsTest {
    @ParameterizedTest
    @ValueSource(strings = {"Unsupported argument", "Invalid index", "cannot read plum"})
    void nothing_is_kept_of_a_file_that_the_run_was_not_given(String summary) {
        Delivery said = new Delivery.Rejected(List.of(new Diagnostic("error", summary, "shop/plum.tf", 77, "plum")));

        assertThat(new DraftErrors(Optional.empty()).withheld(said).toString())
                .contains("withheld")
                .doesNotContain("plum", "77");
    }
}

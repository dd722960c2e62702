package dev.holdpoint.ports.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.ports.Stalled;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StateOutputsTest {
    private static String outputs(String state) {
        return StateOutputs.of(state.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void order_white_space_and_the_rest_of_the_state_make_no_difference() {
        assertThat(outputs("""
                        {"serial": 2, "resources": [{"outputs": 1}],
                         "outputs": {"b": {"value": 2, "type": "number", "sensitive": false},
                                     "a": {"type": "number", "value": 1}}}""")).isEqualTo(outputs("""
                        {"outputs":{"a":{"value":1,"type":"number"},"b":{"value":2,"type":"number"}}}"""));
    }

    @Test
    void numbers_are_not_rounded() {
        assertThat(outputs("""
                        {"outputs": {"a": {"value": [123456789012345678901234567890, 0.12345678901234567890123]}}}""")).contains("[123456789012345678901234567890,0.12345678901234567890123]");
    }

    @Test
    void a_state_may_have_no_outputs() {
        assertThat(outputs("{\"outputs\": null}")).isEqualTo(outputs("{}")).isEqualTo("{}");
    }

    @Test
    void an_error_does_not_quote_the_state() {
        assertThatThrownBy(() -> outputs("{\"outputs\": {\"a\": hunter2"))
                .isInstanceOf(Stalled.class)
                .hasMessage("the outputs cannot be read from the state")
                .hasNoCause();
    }

    @Test
    void every_member_of_a_sensitive_output_is_a_secret() {
        UpstreamStates upstreams = new UpstreamStates(Map.of("db", outputs("""
                {"outputs": {"host": {"value": "db.example"},
                             "login": {"sensitive": true, "value": {"keys": ["hunter2"], "pin": 123456}}}}""")));

        assertThat(upstreams.secrets(Optional.empty())).containsExactlyInAnyOrder("hunter2", "123456");
        assertThat(upstreams.toString()).doesNotContain("hunter2");
    }

    @Test
    void a_removed_output_of_an_upstream_is_masked_but_not_one_of_an_outside_backend() {
        byte[] reader = """
                {"resources": [{"type": "terraform_remote_state", "instances": [
                  {"attributes": {"config": {"value": {"path": "/home/.holdpoint/upstreams/db.tfstate"}},
                                  "outputs": {"value": {"host": "old.example", "password": "hunter2"}}}},
                  {"attributes": {"config": {"value": {"bucket": "states"}},
                                  "outputs": {"value": {"subnet": "subnet-1"}}}}]}]}""".getBytes(StandardCharsets.UTF_8);
        UpstreamStates upstreams = new UpstreamStates(Map.of("db", outputs("""
                {"outputs": {"host": {"value": "db.example"}}}""")));

        assertThat(upstreams.secrets(Optional.of(reader))).containsExactly("hunter2");
        assertThat(UpstreamStates.NONE.secrets(Optional.of(reader)))
                .containsExactlyInAnyOrder("hunter2", "old.example");
    }
}

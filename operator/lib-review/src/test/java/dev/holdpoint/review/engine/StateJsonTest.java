package dev.holdpoint.review.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.StateReading;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which real thing stands at an address: a guard follows it there. */
class StateJsonTest {
    private static RegisteredState read(String instances) {
        String state = """
                {"version": 4, "serial": 1, "lineage": "l", "outputs": {}, "resources": [
                 {"mode": "managed", "type": "aws_db_instance", "name": "main", "provider": "p", "instances": [%s]},
                 {"mode": "data", "type": "aws_db_instance", "name": "seen", "provider": "p",
                  "instances": [{"attributes": {"id": "db-9"}}]}]}""".formatted(instances);
        return switch (StateJson.read(state.getBytes(StandardCharsets.UTF_8))) {
            case StateReading.Sound(var sound) -> sound;
            case StateReading.Unreadable unreadable -> throw new AssertionError(unreadable);
        };
    }

    @Test
    void a_managed_thing_is_known_by_type_id_and_arn() {
        assertThat(read("""
                        {"index_key": 0, "attributes": {"id": "db-1", "arn": "arn:1"}},
                        {"index_key": 1, "attributes": {"id": "db-2"}},
                        {"index_key": 2, "attributes": {}}""").resources())
                .isEqualTo(Map.of(
                        "aws_db_instance.main[0]", new ResourceIdentity("aws_db_instance", "db-1", "arn:1"),
                        "aws_db_instance.main[1]", new ResourceIdentity("aws_db_instance", "db-2", "")));
    }

    @Test
    void a_deposed_copy_does_not_take_the_place_of_the_thing() {
        assertThat(read("""
                        {"attributes": {"id": "new"}},
                        {"deposed": "1a2b3c4d", "attributes": {"id": "old"}}""").resources())
                .isEqualTo(Map.of("aws_db_instance.main", new ResourceIdentity("aws_db_instance", "new", "")));
    }
}

package dev.holdpoint.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ResourceIdentityTest {
    @Test
    void an_id_that_all_of_a_type_have_names_none_of_them() {
        Value password = Value.Fields.of(Map.of("id", new Value.Text("none"), "length", new Value.Text("32")));

        assertThat(ResourceIdentity.of("random_password", password)).isEmpty();
    }

    @Test
    void one_id_under_two_addresses_is_one_thing() {
        Value database = Value.Fields.of(Map.of("id", new Value.Text("payments")));

        ResourceIdentity resource =
                ResourceIdentity.of("aws_db_instance", database).orElseThrow();
        assertThat(resource.is(ResourceIdentity.of("aws_db_instance", database).orElseThrow()))
                .isTrue();
    }
}

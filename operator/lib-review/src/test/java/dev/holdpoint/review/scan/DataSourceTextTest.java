package dev.holdpoint.review.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DataSourceTextTest {

    @Test
    void a_type_that_is_spelled_with_an_escape_is_found() {
        byte[] file = "data \"terraform_remote_stat\\u0065\" \"net\" {}".getBytes(StandardCharsets.UTF_8);

        assertThat(DataSourceText.in("main.tf", file, "terraform_remote_state"))
                .extracting(DataSourceText::name)
                .containsExactly("net");
    }
}

package dev.holdpoint.cli.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.api.LiftStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaskedAddressesTest {
    private static String complete(String typed) {
        LiftStatus lift = new LiftStatus();
        lift.address = "aws_s3_bucket.team[\"(sensitive)\"]";
        lift.masked = true;
        new MaskedAddresses().complete(List.of(lift), question -> typed);
        return lift.address;
    }

    @Test
    void the_signer_supplies_the_key_and_nothing_else() {
        assertThat(complete("aws_s3_bucket.team[\"billing\"]")).isEqualTo("aws_s3_bucket.team[\"billing\"]");
        for (String typed : List.of("", "aws_s3_bucket.other[\"billing\"]")) {
            assertThatThrownBy(() -> complete(typed)).hasMessageContaining("--address");
        }
    }
}

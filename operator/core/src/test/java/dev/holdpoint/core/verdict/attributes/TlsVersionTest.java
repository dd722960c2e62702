package dev.holdpoint.core.verdict.attributes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Value;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsVersionTest {
    @ParameterizedTest
    @CsvSource({
        "TLSv1.2_2021, TLSv1_2016",
        "TLSv1.2_2018, TLSv1.1_2016",
        "TLSv1, SSLv3",
        "TLS1_2, TLS1_1",
        "TLS_1_2, TLS_1_0",
        "1.3, 1.2",
        "ELBSecurityPolicy-FS-1-2-Res-2020-10, ELBSecurityPolicy-FS-2018-06",
        "ELBSecurityPolicy-TLS13-1-2-2021-06, ELBSecurityPolicy-2016-08",
        "ELBSecurityPolicy-TLS13-1-3-2021-06, ELBSecurityPolicy-TLS13-1-0-2021-06",
        "Policy-Min-TLS-1-2-PFS-2023-10, Policy-Min-TLS-1-0-2019-07",
        "TLSv1.2, TLSv1 TLSv1.1 TLSv1.2",
        "TLS1_2, TLSEnforcementDisabled",
    })
    void the_oldest_that_is_let_in_counts(String newer, String older) {
        assertThat(TlsVersion.falls(of(newer), of(older))).as("lowered").isTrue();
        assertThat(TlsVersion.falls(of(older), of(newer))).as("raised").isFalse();
        assertThat(TlsVersion.falls(of(newer), of(newer))).as("kept").isFalse();
    }

    @Test
    void one_more_listener_with_an_old_one_counts_and_one_less_does_not() {
        assertThat(TlsVersion.falls(of("1.2"), of("1.2", "1.0"))).isTrue();
        assertThat(TlsVersion.falls(of("1.0", "1.2"), of("1.0", "1.0"))).isTrue();
        assertThat(TlsVersion.falls(of("1.0", "1.2"), of("1.2"))).isFalse();
    }

    @Test
    void what_is_not_known_yet_may_be_any_and_a_name_of_somebody_says_nothing() {
        assertThat(TlsVersion.falls(of("1.2"), List.of(Value.unknown()))).isTrue();
        assertThat(TlsVersion.falls(of("armor-1-2"), of("armor-1-1"))).isFalse();
    }

    private static List<Value> of(String... words) {
        return Stream.of(words).<Value>map(Value.Text::new).toList();
    }
}

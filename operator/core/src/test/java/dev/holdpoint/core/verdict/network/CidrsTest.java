package dev.holdpoint.core.verdict.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CidrsTest {
    private static boolean world(List<String> sources) {
        return Cidrs.reach(sources) != Cidrs.Reach.LITTLE;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0/0",
                "::/0",
                "2000::/3",
                "*",
                "Internet",
                "0.0.0.0/1 128.0.0.0/1",
                "1.0.0.0/8 2.0.0.0/8",
                "8.0.0.0/7",
                "34.0.0.0/8",
                "10.0.0.0/7",
                "34.0.0.0/9 35.0.0.0/9",
                "2600:1f00::/28",
                "0.0.0.0-255.255.255.255",
                "0.0.0.0-0.0.0.0",
                "2a00::/15",
                "2001::/16",
                "AzureCloud.westeurope",
                "1-1-1",
                "10.0.0.0/8 ::/0",
                "1.2.3.4/33",
                "1.2.3.256/8",
                "known only after apply",
                "1::2::3/8",
                "12345::/16",
                "",
            })
    void more_than_one_organisation_is_the_world_and_so_is_what_cannot_be_read(String sources) {
        assertThat(world(sources.startsWith("known") ? List.of(sources) : List.of(sources.split(" "))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.0.0.0/8",
                "10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 100.64.0.0/10",
                "10.0.0.0/8 34.0.0.0/9",
                "34.0.0.0/9 34.1.0.0/16",
                "172.16.0.0/12 169.254.0.0/16",
                "224.0.0.0/3",
                "fc00::/7",
                "2600:1f00::/29",
                "203.0.113.7",
                "203.0.113.0/24 2001:db8::/32",
                "2001:db8:0:0:0:0:0:1",
                "fd00::/8",
                "fe80::/10 ::1/128",
                "VirtualNetwork",
                "Storage.WestEurope",
            })
    void one_organisation_and_private_networks_are_not(String sources) {
        assertThat(world(List.of(sources.split(" ")))).isFalse();
    }

    /** Nobody checks how long a text is before it gets here. */
    @Test
    void fifty_thousand_dashes_are_no_range() {
        assertThat(world(List.of("1" + "-1".repeat(50_000)))).isTrue();
    }

    @Test
    void many_small_ones_are_the_world_together() {
        List<String> parts =
                IntStream.range(1, 100).mapToObj(i -> i + ".0.0.0/9").toList();
        assertThat(world(parts.subList(0, 1))).isFalse();
        assertThat(world(parts)).isTrue();
    }

    @Test
    void two_halves_are_everybody_and_a_wide_range_is_not() {
        assertThat(List.of("0.0.0.0/1", "128.0.0.0/1", "::/1", "0.0.0.0/0"))
                .allMatch(half -> Cidrs.reach(List.of(half)) == Cidrs.Reach.MOST);
        assertThat(Cidrs.reach(List.of("34.0.0.0/8"))).isEqualTo(Cidrs.Reach.MUCH);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.0.0.0/9 10.128.0.0/9, true",
        "10.0.0.7 10.1.0.0/16, 10.0.0.0/8, true",
        "10.0.0.0/8 ::1, 10.0.0.0/8, false",
        "::1, ::/64 10.0.0.0/8, true",
        "10.0.0.0/7, 10.0.0.0/8, false",
        "somewhere, 0.0.0.0/0, false",
    })
    void some_are_among_others_when_they_add_nothing(String some, String others, boolean among) {
        assertThat(Cidrs.within(List.of(some.split(" ")), List.of(others.split(" "))))
                .isEqualTo(among);
    }
}

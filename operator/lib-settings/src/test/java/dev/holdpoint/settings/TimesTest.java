package dev.holdpoint.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.PolicySpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The spellings of times in settings files, and the text that is signed for each. */
class TimesTest {
    private static final String UTC = "2027-01-31T18:00:00Z";

    private static String file(String kind, String spec) {
        return "apiVersion: holdpoint.dev/v1alpha1\nkind: " + kind + "\nmetadata: {name: shop}\nspec:\n"
                + spec.indent(2);
    }

    private static JsonNode signed(String kind, String spec) throws SettingsFile.Unreadable {
        return CanonicalSettings.fields(
                SettingsFile.read("shop.yaml", file(kind, spec)).getFirst());
    }

    private static String lift(String until) throws SettingsFile.Unreadable {
        return signed("DeletionGuard", "lifts:\n- address: a.b\n  until: " + until)
                .at("/lifts/0/until")
                .asText();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                UTC,
                "2027-01-31T19:00:00+01:00",
                "'2027-01-31T18:00:00+00:00'",
                "2027-01-31T19:00:00+0100",
                "2027-01-31T19+01:00",
                "2027-01-31T23:30+05:30",
                "2027-01-31T14:30-03:30",
                "2027-02-01T07:00+13",
                "2027-01-31T24:00+06:00",
                "2027-01-31T18:00:00.999Z",
                "2027-01-31T19:00:00,123456789+01:00",
                "2027-01-31 19:00:00.1234567891+01:00",
                "2027-01-31t18:00:00z",
                "2027-01-31T18:00Z",
                "' 2027-01-31  18:00 utc '",
                "2027-01-31\u00a013:00\u221205:00",
                "2027-1-31 13:00:00.10 -5",
                "2027-01-31 8:00:00 -10",
                "!!timestamp 2027-01-31t13:00:00.10-05:00",
                "20270131T180000Z",
                "2027/01/31 20:00 GMT+2",
                "2027-01-31 6pm UTC",
                "2027-02-01 12:00 AM +06:00",
                "2027-01-31 12:00 p.m. -06:00",
                "2027-01-31 19:00 Europe/Berlin",
                "2027-01-31 13:00 america/new_york",
                "2027-01-31T19:00+01:00[Europe/Berlin]",
                "2027-01-31 19:00:00 +0100 CET",
                "Sun, 31 Jan 2027 19:00:00 +0100",
                "Sun, 31 Jan 2027 18:00:00 GMT",
                "Sun Jan 31 18:00:00 UTC 2027",
                "Sun Jan 31 06:00:00 PM UTC 2027",
                "Sun Jan 31 19:00:00 2027 +0100",
                "January 31st, 2027 at 6:00 pm UTC",
                "'@1801418400'"
            })
    void an_unambiguous_time_is_signed_in_utc(String written) throws SettingsFile.Unreadable {
        assertThat(lift(written)).isEqualTo(UTC);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-01-31T18:00:00              | write 2027-01-31T18:00Z for UTC
            2027-01-31 6:00 pm               | write 2027-01-31T18:00Z for UTC
            Sun Jan 31 06:00:00 PM 2027      | write 2027-01-31T18:00Z for UTC
            2027-01-31                       | 2027-01-31T00:00:00Z or 2027-01-31T23:59:59Z
            2027-01-31 18:00 CST             | abbreviation
            2027-01-31 18:00 +25:00          | an offset such as +01:00
            01/02/2027 18:00Z                | year first
            tomorrow                         | year first
            2027-02-30T18:00:00Z             | this date does not exist
            2027-01-31T25:00:00Z             | this time of day does not exist
            2027-01-31 18:00 pm UTC          | this time of day does not exist
            Mon, 31 Jan 2027 18:00:00 GMT    | 2027-01-31 is a Sunday
            2027-10-31 02:30 Europe/Berlin   | occurs twice in Europe/Berlin
            2027-03-28 02:30 Europe/Berlin   | is skipped in Europe/Berlin
            """)
    void any_other_is_refused_with_its_place_and_a_correction(String written, String advice) {
        assertThatThrownBy(() -> lift(written))
                .hasMessageStartingWith("shop.yaml, line 7: spec.lifts[0].until: ")
                .hasMessageContaining(advice);
    }

    @Test
    void every_field_with_a_time_takes_other_spellings() throws SettingsFile.Unreadable {
        List<String> times = new ArrayList<>();
        for (JsonNode spec : List.of(
                signed("ApproverRoster", "people: [{name: ada, keys: [{publicKey: k, added: 2027-01-31 18:00z}]}]"),
                signed("ChangePolicy", """
                        freezes: [{from: 2027-01-31 18:00z, until: 2027-01-31 18:00z, reason: sale}]
                        standing: [{name: a, until: 2027-01-31 18:00z, types: [a], effects: [Create], atMost: 1, uses: 1}]
                        """),
                signed("DeletionGuard", """
                        lifts:
                        - address: a.b
                          until: 2027-01-31 18:00z
                          backup: {copy: dump, taken: 2027-01-31 18:00z, restored: 2027-01-31 18:00z}
                        """))) {
            List.of("added", "from", "until", "taken", "restored")
                    .forEach(name -> times.addAll(spec.findValuesAsText(name)));
        }

        assertThat(times).hasSize(7).containsOnly(UTC);
    }

    @Test
    void a_time_that_earlier_releases_accepted_keeps_its_signed_text() throws SettingsFile.Unreadable {
        assertThat(signed("ChangePolicy", """
                                freezes: [{from: 2026-12-20T18:00:00+01:00, until: 2027-01-02T00:00:00+00:00, reason: a}]
                                """).at("/freezes/0").toString())
                .contains("2026-12-20T18:00:00+01:00", "2027-01-02T00:00:00+00:00");
        for (String added :
                List.of("2026-01-01T10:00:00.123456Z", "2026-01-01t10:00:00+02:00", "2026-01-01T24:00:00Z")) {
            assertThat(signed("ApproverRoster", "people: [{name: ada, keys: [{publicKey: k, added: " + added + "}]}]")
                            .findValuesAsText("added"))
                    .containsExactly(added);
        }
    }

    @Test
    void other_text_that_looks_like_a_time_stays_as_it_is() throws SettingsFile.Unreadable {
        assertThat(signed(
                                "ChangePolicy",
                                "freezes: [{from: %s, until: %s, reason: 2027-01-31 18:00z}]".formatted(UTC, UTC))
                        .findValuesAsText("reason"))
                .containsExactly("2027-01-31 18:00z");
    }

    @ParameterizedTest
    @CsvSource({"9:00, 09:00", "09:00:00, 09:00", "12 am, 00:00", "5:30PM, 17:30", "24:00, 00:00", "16:00, 16:00"})
    void the_end_of_a_window_is_signed_as_hours_and_minutes(String written, String stored)
            throws SettingsFile.Unreadable {
        assertThat(signed("ChangePolicy", "windows: [{from: '01:00', until: " + written + ", zone: UTC}]")
                        .findValuesAsText("until"))
                .containsExactly(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'9'", "24:00", "09:00:30", "09:00Z", "13 pm"})
    void a_window_cannot_open_at_an_unclear_time(String written) {
        assertThatThrownBy(
                        () -> signed("ChangePolicy", "windows: [{from: " + written + ", until: '16:00', zone: UTC}]"))
                .hasMessageContaining("spec.windows[0].from: expected hours and minutes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-31", "2027-1-31", "2027/01/31", "31 Jan 2027", "'20270131'"})
    void a_day_is_signed_as_a_date(String written) throws SettingsFile.Unreadable {
        assertThat(signed("InfrastructureStack", "disposable: {until: " + written + "}")
                        .findValuesAsText("until"))
                .containsExactly("2027-01-31");
    }

    /** The stack would stay disposable for the rest of that day, which is longer than its author wrote. */
    @Test
    void a_day_takes_no_time() {
        assertThatThrownBy(() -> signed("InfrastructureStack", "disposable: {until: " + UTC + "}"))
                .hasMessageContaining("without a time");
    }

    /** As {@code check} and {@code review} read a policy. */
    @Test
    void the_limits_of_the_crd_apply_to_the_signed_text() {
        String text = file(
                "ChangePolicy", "freezes: [{from: 2027-01-31 19:00:00.5 +01:00, until: 2027-02-01 0:00z, reason: a}]");

        PolicySpec policy = YamlDocuments.located(text)
                .orThrow()
                .getFirst()
                .spec(CrdSchema.of("ChangePolicy").withLimits(), CanonicalSettings.JSON, PolicySpec.class)
                .orThrow();

        assertThat(policy.freezes.getFirst().from).isEqualTo(UTC);
    }
}

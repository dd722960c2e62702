package dev.holdpoint.core.verdict.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import dev.holdpoint.core.verdict.check.Cases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuardTest {
    private static final TypeFacts DATABASE = new TypeFacts(
            "aws_db_instance", true, Holds.DATA, Map.of(), false, Optional.empty(), List.of(), Traits.NONE, "");

    private static Guard guard(List<String> addresses, List<String> types, Holds... holds) {
        return new Guard("keep", addresses, types, Set.of(holds));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "aws_db_instance.main, aws_db_instance.main, true",
                "aws_db_instance.main, aws_db_instance.main[0], true",
                "aws_db_instance.main[1], aws_db_instance.main[0], false",
                "aws_db_instance.main, aws_db_instance.mains, false",
                "module.data.*, module.data.aws_db_instance.main, true",
                "module.data.*, module.data_lake.aws_db_instance.main, false",
                "module.data.*, module.data[`east`].aws_db_instance.main, true",
                "module.db[`eu`].aws_db_instance.main, module.db[`eu`].aws_db_instance.main[0], true",
                "module.db[`eu`].aws_db_instance.main, module.db[`us`].aws_db_instance.main[0], false",
                "*.main, module.a.aws_db_instance.main, true",
                "*db*main, aws_db_instance.main, true",
                "*db*main, aws_db_instance.maine, false",
                "*, anything.at_all, true",
            })
    void an_address_is_exact_or_has_stars_and_stands_for_all_instances(
            String pattern, String address, boolean covered) {
        assertThat(guard(List.of(pattern), List.of()).covers(address, DATABASE)).isEqualTo(covered);
    }

    /** Patterns are signed, and still come from people: none may keep the role busy. */
    @Test
    void a_pattern_of_many_stars_ends() {
        assertThat(Guard.fits("*a".repeat(250) + "b", "a".repeat(2000))).isFalse();
    }

    @Test
    void a_type_or_what_it_holds_covers_whatever_it_is_called() {
        assertThat(guard(List.of(), List.of("aws_db_*")).covers("x.y", DATABASE))
                .isTrue();
        assertThat(guard(List.of(), List.of("aws_s3_bucket")).covers("x.y", DATABASE))
                .isFalse();
        assertThat(guard(List.of(), List.of(), Holds.DATA).covers("x.y", DATABASE))
                .isTrue();
        assertThat(guard(List.of(), List.of(), Holds.KEYS).covers("x.y", DATABASE))
                .isFalse();
        assertThat(guard(List.of(), List.of(), Holds.DATA).covers("x.y", TypeFacts.unknown("acme_database")))
                .isTrue();
        assertThat(guard(List.of(), List.of(), Holds.NOTHING).covers("x.y", TypeFacts.unknown("acme_thing")))
                .isFalse();
    }

    @Test
    void a_guard_of_a_type_refuses_what_one_of_an_address_does() {
        assertThat(new Cases()
                        .guarded(guard(List.of(), List.of("server")))
                        .with("server.a", "server", Effect.DELETE)
                        .judge()
                        .findings())
                .extracting(Finding::rule)
                .contains("guarded");
    }
}

package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class WrapperResultTest {
    @Test
    void a_report_is_read_as_it_was_written() {
        assertThat(WrapperResult.decode(WrapperResult.by("apply", 1).encode())).isEqualTo(WrapperResult.by("apply", 1));
        assertThat(WrapperResult.decode(
                        WrapperResult.trouble("plan", "too long").encode()))
                .isEqualTo(WrapperResult.trouble("plan", "too long"));
        assertThat(WrapperResult.decode(
                        WrapperResult.stalled("init", "another package").encode()))
                .isEqualTo(WrapperResult.stalled("init", "another package"));
    }

    @Test
    void only_what_comes_before_plan_and_apply_is_for_an_administrator() {
        assertThat(WrapperResult.decode("plan -1 stalled name another image").stalled())
                .isFalse();
        assertThat(WrapperResult.decode("show -1 stalled name another image").stalled())
                .isFalse();
    }

    @Property
    void whoever_wrote_it_it_is_a_short_printable_line(@ForAll String claim) {
        assertThat(WrapperResult.decode("plan 0 - " + claim).text()).matches("[ -~]{0,800}");
        assertThat(WrapperResult.decode("init -1 stalled " + claim).text()).matches("[ -~]{0,800}");
        assertThat(WrapperResult.decode(claim).text()).matches("[ -~]{0,800}");
    }
}

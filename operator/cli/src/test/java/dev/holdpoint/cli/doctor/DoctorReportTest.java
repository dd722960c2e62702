package dev.holdpoint.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DoctorReportTest {
    @Test
    void a_finding_of_several_stacks_is_printed_once_and_stays_one_finding_per_stack() {
        DoctorReport report = new DoctorReport(
                List.of(
                        DoctorChecks.unpinned("dev"),
                        DoctorChecks.pinned("prod", Optional.of("another image runs")),
                        DoctorChecks.unpinned("staging"),
                        DoctorChecks.pinned("data", Optional.of("other rules are installed"))),
                false);

        assertThat(report.lines(any -> true)).isEqualTo("""
                todo no policy of these stacks pins the Holdpoint release, so an installer can replace it without signatures
                     2 stacks: dev, staging
                     → pin the release as the last step before production (docs/security/release-pinning.md)
                !!   prod: another image runs
                     → look who upgraded Holdpoint, and sign for it if that was right
                !!   data: other rules are installed
                     → look who upgraded Holdpoint, and sign for it if that was right
                """);
        assertThat(report.findings().get(2).what()).startsWith("no policy of staging pins");
    }
}

package dev.holdpoint.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressReporterTest {
    @Test
    void an_apply_reports_fifteen_times_in_its_first_hour() {
        List<Long> seconds = new ArrayList<>();
        Duration interval = ProgressReporter.FIRST_INTERVAL;
        for (long at = interval.toSeconds(); at <= 3600; at += interval.toSeconds()) {
            seconds.add(at);
            interval = ProgressReporter.next(interval);
        }

        assertThat(seconds).hasSize(15).startsWith(10L, 30L, 70L, 150L, 310L, 610L, 910L);
    }
}

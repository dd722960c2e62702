package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a run that is not a full one plays of all kills. */
class CrashSampleTest {
    @Test
    void every_sample_has_an_evicted_apply_pod_and_one_other() {
        Set<String> drawn = new HashSet<>();
        for (long seed = 0; seed < 1000; seed++) {
            Set<Kills.Kill> sample = Kills.sample(seed);
            assertThat(sample)
                    .hasSize(2)
                    .contains(new Kills.Kill(Moment.ENGINE_AT_WORK, Victim.EVICTED_POD))
                    .anyMatch(kill ->
                            kill.victim() == Victim.EVICTED_POD && kill.moment().isApply());
            sample.forEach(kill -> drawn.add(kill.toString()));
        }
        assertThat(drawn).as("drawn by one seed or another").hasSize((int)
                Kills.all().count());
    }
}

package dev.holdpoint.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ReaderFindingsTest {
    private static String printed(String version) {
        return new DoctorReport(ReaderFindings.of(new TreeMap<>(Map.of("states", new TreeSet<>())), version), true)
                .sections();
    }

    @Test
    void on_eks_the_list_of_readers_says_that_it_is_incomplete_and_how_to_complete_it() {
        assertThat(printed("v1.33.5-eks-3cfe0ce"))
                .containsSubsequence(
                        "ok   by RBAC, nobody but",
                        "warn ",
                        "aws eks list-access-entries",
                        "aws eks list-associated-access-policies",
                        "Nothing is broken.");
        assertThat(printed("v1.34.3")).contains("ok   nobody but").doesNotContain("eks");
    }
}

package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The review of each recorded plan has all that the plan has. {@code ReviewAgainstEngineTest} does the same with live engines. */
class EngineComparisonTest {
    static List<Path> plans() throws IOException {
        try (Stream<Path> files = Files.walk(Corpus.folder().getParent())) {
            return files.filter(file -> file.toString()
                            .matches(".*/(corpus/[^/]*|(providers|disguised)/.*/plan|cases/review-[^/]*)\\.json"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("plans")
    void a_review_has_all_that_the_engine_shows(Path plan) {
        assertThatNoException().isThrownBy(() -> EngineComparison.of(Files.readAllBytes(plan)));
    }
}

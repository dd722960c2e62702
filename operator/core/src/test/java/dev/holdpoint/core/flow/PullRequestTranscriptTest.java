package dev.holdpoint.core.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.flow.pullrequest.IntakeFlow;
import dev.holdpoint.core.flow.pullrequest.IntakeStep;
import dev.holdpoint.core.flow.pullrequest.MergeFlow;
import dev.holdpoint.core.flow.pullrequest.MergeStep;
import dev.holdpoint.core.flow.pullrequest.OtherEdits;
import dev.holdpoint.core.flow.pullrequest.PullRequestFlow;
import dev.holdpoint.core.flow.pullrequest.PullRequestStep;
import dev.holdpoint.core.flow.pullrequest.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each expectation of these transcripts lists all steps of one reconcile. */
class PullRequestTranscriptTest {
    @TestFactory
    Stream<DynamicTest> a_change_is_shown_as_written() {
        return play(
                "pull-request.txt",
                PullRequestStep.class,
                PullRequestStep.Last.class,
                (facts, steps) -> PullRequestFlow.decide(facts.pullRequest(), steps));
    }

    @TestFactory
    Stream<DynamicTest> the_intake_decides_as_written() {
        return play(
                "intake.txt",
                IntakeStep.class,
                IntakeStep.Last.class,
                (facts, steps) -> IntakeFlow.decide(facts.intake(), steps));
    }

    @TestFactory
    Stream<DynamicTest> edits_are_merged_as_written() {
        return play(
                "merge.txt",
                MergeStep.class,
                MergeStep.Last.class,
                (facts, steps) -> MergeFlow.decide(facts.merge(), steps));
    }

    @ParameterizedTest
    @CsvSource({
        "README.md, false",
        "app/src/Main.java, false",
        "app/.gitignore, false",
        ".github/workflows/ci.yml, true",
        ".gitlab-ci.yml, true",
        "ci/deploy.YAML, true",
        "Jenkinsfile, true",
        "ci/deploy.Jenkinsfile, true",
        "renovate.json5, true",
        "docs/CODEOWNERS, true",
        "app/.claude/settings.json, true",
        ".mcp.json, true",
        "AGENTS.md, true",
        "holdpoint/roster.yaml, true",
        "new/main.tf.json, true",
        ".gitignore/hook, true"
    })
    void some_files_are_merged_only_by_a_person(String path, boolean person) {
        assertThat(OtherEdits.needPerson(path, 0100644)).isEqualTo(person);
        assertThat(OtherEdits.needPerson(path, 0)).as("removed").isEqualTo(person);
        assertThat(OtherEdits.needPerson(path, 0120000)).as("as a link").isTrue();
        assertThat(OtherEdits.needPerson(path, 0100755)).as("as an executable").isTrue();
    }

    private static <S> Stream<DynamicTest> play(
            String file, Class<S> type, Class<? extends S> last, BiFunction<PullRequestFacts, Replies<S>, S> flow) {
        List<Transcript.Line> lines = Transcript.read(FlowTranscriptTest.transcript(file));
        assertThat(lines.stream().flatMap(line -> Stream.of(line.expected().split("\\W+", -1))))
                .as("every step is in %s", file)
                .containsAll(names(type).toList());
        return lines.stream()
                .map(line -> DynamicTest.dynamicTest(file + ":" + line.number(), () -> {
                    PullRequestFacts facts = new PullRequestFacts(line.facts());
                    List<String> taken = new ArrayList<>();
                    Replies.run(
                            (Replies<S> steps) -> flow.apply(facts, steps),
                            (S step) -> {
                                taken.add(show(step).replaceAll("\\w+=", "").replace("[]", ""));
                                return facts.reply(step.toString().replaceFirst("\\[.*", ""));
                            },
                            last);
                    assertThat(String.join(" ", taken))
                            .as("%s line %d", file, line.number())
                            .isEqualTo(line.expected());
                }));
    }

    private static Stream<String> names(Class<?> type) {
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants()).map(Object::toString);
        }
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(PullRequestTranscriptTest::names)
                : Stream.of(type.getSimpleName());
    }

    /** Every wait of a merge has the same reason, and links to the extra pull request that its message names. */
    private static String show(Object step) {
        if (!(step instanceof MergeStep.Wait wait)) {
            return step.toString();
        }
        Hold hold = wait.hold();
        assertThat(hold.cause())
                .isEqualTo(WaitReason.MERGE.cause().at(Optional.of("/pull/8").filter(hold.because()::contains)));
        return step.toString().replace(", cause=" + hold.cause(), "");
    }
}

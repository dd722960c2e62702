package dev.holdpoint.core.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

class FlowTranscriptTest {
    static Path transcript(String name) {
        try {
            return Path.of(FlowTranscriptTest.class.getResource("/flow/" + name).toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @TestFactory
    Stream<DynamicTest> the_controller_decides_as_written() {
        return Transcript.read(transcript("controller.txt")).stream()
                .map(line -> DynamicTest.dynamicTest(
                        "controller.txt:" + line.number(),
                        () -> assertThat(show(
                                        Flow.decide(Transcript.controller(line.facts()), Transcript.now(line.facts()))))
                                .as("controller.txt line %d, facts %s", line.number(), line.facts())
                                .isEqualTo(line.expected())));
    }

    @TestFactory
    Stream<DynamicTest> the_attestor_decides_as_written() {
        return Transcript.read(transcript("attestor.txt")).stream()
                .map(line -> DynamicTest.dynamicTest(
                        "attestor.txt:" + line.number(),
                        () -> assertThat(show(AttestFlow.decide(Transcript.attestor(line.facts()))))
                                .as("attestor.txt line %d, facts %s", line.number(), line.facts())
                                .isEqualTo(line.expected())));
    }

    @Test
    void edits_that_are_refused_with_other_findings_get_a_new_round() {
        var facts = Map.of("stage", "REFUSED", "source", "refused:edit-outside-stack ci.yml", "edited", "yes");

        assertThat(show(Flow.decide(Transcript.controller(facts), Transcript.now(facts))))
                .isEqualTo("BeginPlanning[round=2] | the edits have changed | holdpoint");
    }

    @Test
    void a_round_that_cannot_be_counted_waits_for_the_next_one() {
        var facts = Map.of("stage", "AWAITING_APPROVAL", "stale", "the plan of this round is gone", "count", "none");

        assertThat(show(AttestFlow.decide(Transcript.attestor(facts))))
                .isEqualTo("Wait | the plan of this round is gone | holdpoint");
    }

    @Test
    void every_step_and_every_stage_is_in_a_transcript() {
        Set<String> seen = new HashSet<>();
        List.of("controller.txt", "attestor.txt")
                .forEach(name -> Transcript.read(transcript(name)).forEach(line -> {
                    seen.add(line.expected().split("[\\[ |]", 2)[0]);
                    seen.add(line.facts().getOrDefault("stage", "NEW"));
                }));
        for (Class<?> step : Stream.of(Step.class, AttestStep.class)
                .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
                .toList()) {
            Class<?>[] below = step.isSealed() ? step.getPermittedSubclasses() : new Class<?>[] {step};
            assertThat(seen).contains(Stream.of(below).map(Class::getSimpleName).toArray(String[]::new));
        }
        for (FlowPhase stage : FlowPhase.values()) {
            assertThat(seen).contains(stage.name());
        }
    }

    private static String show(FlowDecision<?> decision) {
        String step = decision.step().toString().replaceFirst("^(\\w+)\\[\\]$", "$1");
        return step + " | " + decision.because() + " | " + decision.next().word()
                + decision.obstacle().map(it -> " | " + it).orElse("")
                + (decision.cause().reason() == WaitReason.of(decision.next())
                        ? ""
                        : " | for " + decision.cause().reason().word())
                + decision.cause().blocker().map(it -> " behind " + it).orElse("");
    }
}

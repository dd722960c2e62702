package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.api.StagingSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes each production stack wait for the staging stack of the same name, where that wait tests something and can end. */
final class StagingPairs {
    private StagingPairs() {}

    /**
     * Sets {@code staging}.
     *
     * @param eligible whether production may wait for this stack
     * @return by production stack, a sentence that says what it waits for, or what is missing
     */
    static Map<String, String> connect(List<StackDraft> drafts, BiPredicate<String, StackSpec> eligible) {
        List<StackDraft> staging = drafts.stream()
                .filter(it -> it.spec.stage == Stage.Staging && it.reasons.isEmpty() && eligible.test(it.name, it.spec))
                .toList();
        Map<String, String> notes = new TreeMap<>();
        for (StackDraft draft : drafts) {
            if (draft.spec.stage == Stage.Production && !staging.isEmpty()) {
                List<StackDraft> partners = staging.stream()
                        .filter(it -> Stages.withoutStage(it.name).equals(Stages.withoutStage(draft.name)))
                        .toList();
                Optional<String> missing = missing(draft, partners);
                if (missing.isEmpty()) {
                    draft.spec.staging = new StagingSpec();
                    draft.spec.staging.stack = partners.getFirst().name;
                }
                notes.put(
                        draft.name,
                        missing.map(why -> "does not wait: " + why)
                                .orElseGet(() -> "waits for " + draft.spec.staging.stack));
            }
        }
        return notes;
    }

    private static Optional<String> missing(StackDraft production, List<StackDraft> partners) {
        if (partners.size() != 1) {
            return Optional.of((partners.isEmpty() ? "no staging stack has" : "several staging stacks have")
                    + " a matching name; name one in `staging`");
        }
        StackDraft staging = partners.getFirst();
        if (production.inputs.stream()
                        .filter(staging.inputs::contains)
                        .noneMatch(file -> file.matches(".*\\.(tf|tofu)(\\.json)?"))
                && Collections.disjoint(production.moduleSources, staging.moduleSources)) {
            return Optional.of("it shares no module with " + staging.name);
        }
        if (staging.upstreams().stream().anyMatch(it -> it.stack.equals(production.name))) {
            return Optional.of(staging.name + " depends on it");
        }
        return Optional.of(Stream.of(production, staging)
                        .filter(it -> !it.providersLocked)
                        .map(it -> it.name)
                        .collect(Collectors.joining(" and ")))
                .filter(names -> !names.isEmpty())
                .map(names -> "commit the .terraform.lock.hcl of " + names + ", then set `staging`");
    }
}

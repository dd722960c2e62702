package dev.holdpoint.cli.init;

import dev.holdpoint.cli.ci.CiFinding;
import dev.holdpoint.cli.ci.CiFinding.CiRemedy;
import dev.holdpoint.core.text.CommandText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints the CI files that need an edit. Those with the same remedy are listed together. */
record CiReport(List<CiFinding> findings, boolean observe) {
    private static final int WIDTH = 110;

    void print(InitContext context) {
        if (findings.isEmpty()) {
            return;
        }
        context.say("");
        context.say(
                "CI files that run Terraform or react to Holdpoint's pushes. They can run unreviewed code with their credentials:");
        if (observe) {
            context.say(
                    "Your pipeline goes on while stacks observe, so remove nothing now. Keep its jobs from running for Holdpoint's own branches and tags.");
        }
        Map<CiRemedy, List<CiFinding>> byRemedy = findings.stream()
                .collect(Collectors.groupingBy(CiFinding::remedy, LinkedHashMap::new, Collectors.toList()));
        byRemedy.forEach((remedy, places) -> {
            context.say("");
            places.forEach(finding -> context.say("  " + finding.place() + ": " + finding.problem()));
            CommandText.wrap(remedy.text(), WIDTH).forEach(line -> context.say("    " + line));
            remedy.filter().lines().forEach(line -> context.say("      " + line));
        });
    }

    Optional<String> step() {
        return findings.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        observe
                                ? "Keep the CI files that are listed above from running for Holdpoint's own branches and tags (docs/start/observe.md#your-pipeline)."
                                : "Edit the CI files that are listed above (docs/install/adopt-a-repository.md#your-existing-ci).");
    }
}

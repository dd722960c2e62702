package dev.holdpoint.cli.init;

import dev.holdpoint.cli.adopt.AdoptText;
import dev.holdpoint.cli.ci.CiFinding;
import dev.holdpoint.cli.ci.CiFinding.CiRemedy;
import dev.holdpoint.core.text.CommandText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints the CI files that need an edit. Those with the same remedy are listed together. */
record CiReport(List<CiFinding> findings, boolean observe) {
    private static final int WIDTH = 110;
    private static final int MAX_LINES = 14;
    private static final int MAX_FILES = 3;

    void print(InitReport out) {
        if (findings.isEmpty()) {
            return;
        }
        String keep =
                "Your pipeline goes on while stacks observe, so remove nothing now. Keep its jobs from running for Holdpoint's own branches and tags.";
        List<String> lines = new ArrayList<>(
                List.of(
                        "",
                        "CI files that run Terraform or react to Holdpoint's pushes. They can run unreviewed code with their credentials:"));
        if (observe) {
            lines.addAll(CommandText.wrap(keep, WIDTH));
        }
        Map<CiRemedy, List<CiFinding>> byRemedy = findings.stream()
                .collect(Collectors.groupingBy(CiFinding::remedy, LinkedHashMap::new, Collectors.toList()));
        byRemedy.forEach((remedy, places) -> {
            lines.add("");
            places.forEach(finding -> lines.add("  " + finding.place() + ": " + finding.problem()));
            CommandText.wrap(remedy.text(), WIDTH).forEach(line -> lines.add("    " + line));
            remedy.filter().lines().forEach(line -> lines.add("      " + line));
        });
        List<String> files = findings.stream().map(CiFinding::file).distinct().toList();
        out.fold(
                lines,
                MAX_LINES,
                InitReport.paragraph(
                        "CI files that can run unreviewed code with their credentials, because they run Terraform or react to Holdpoint's pushes: "
                                + AdoptText.some(files, MAX_FILES)
                                + ". The details (--details) have the edit for each."));
    }

    Optional<String> step() {
        return findings.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        observe
                                ? "Keep those CI files from running for Holdpoint's own branches and tags (docs/start/observe.md#your-pipeline)."
                                : "Edit the CI files (docs/install/adopt-a-repository.md#your-existing-ci).");
    }
}

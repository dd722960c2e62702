package dev.holdpoint.cli.doctor;

import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Sorts the findings of {@code doctor} by urgency, and decides whether it passes.
 *
 * @param strict whether the steps before production count as failures
 */
public record DoctorReport(List<Finding> findings, boolean strict) {
    public boolean passes() {
        return findings.stream().noneMatch(this::fails);
    }

    private boolean fails(Finding finding) {
        return strict ? !finding.well() : isBroken(finding);
    }

    private static boolean isBroken(Finding finding) {
        return !finding.well() && !finding.beforeProduction();
    }

    /** Leaves out the warnings and todos, if they do not fail. */
    public DoctorReport withoutAdvice() {
        return new DoctorReport(
                findings.stream()
                        .filter(it -> it.remedy().isEmpty() || fails(it))
                        .toList(),
                strict);
    }

    /** The most urgent section is last, where it stays on the screen. */
    public String sections() {
        String later = lines(it -> it.remedy().isPresent() && !isBroken(it));
        String broken = lines(DoctorReport::isBroken);
        String text = lines(it -> it.remedy().isEmpty())
                + (later.isEmpty() ? "" : "\nBefore production:\n" + later)
                + (broken.isEmpty() ? "\nNothing is broken.\n" : "\nBroken:\n" + broken);
        if (findings.stream().noneMatch(Finding::beforeProduction)) {
            return text;
        }
        return text
                + (strict
                        ? "The steps before production count as failures with --strict, and once a policy pins the release.\n"
                        : "`holdpoint doctor --strict` fails until each todo is done.\n");
    }

    /** The selected findings with their remedies, in their own order. A finding of several stacks is printed once. */
    public String lines(Predicate<Finding> selected) {
        Map<Block, List<Finding>> groups = findings.stream()
                .filter(selected)
                .collect(Collectors.groupingBy(
                        it -> new Block(
                                mark(it), it.common().map(Finding.Common::what).orElse(it.what()), it.remedy()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return groups.entrySet().stream()
                .map(group -> group.getKey().text(group.getValue()))
                .collect(Collectors.joining());
    }

    private record Block(String mark, String what, Optional<String> remedy) {
        String text(List<Finding> members) {
            List<String> stacks = members.stream()
                    .flatMap(it -> it.common().stream())
                    .map(Finding.Common::stack)
                    .toList();
            String said = stacks.size() > 1
                    ? what + "\n     " + stacks.size() + " stacks: " + String.join(", ", stacks)
                    : members.getFirst().what();
            return "%-4s %s\n".formatted(mark, said)
                    + remedy.map(it -> "     → " + it + "\n").orElse("");
        }
    }

    private String mark(Finding finding) {
        if (!finding.well()) {
            return fails(finding) ? "!!" : "todo";
        }
        return finding.remedy().isPresent() ? "warn" : "ok";
    }
}

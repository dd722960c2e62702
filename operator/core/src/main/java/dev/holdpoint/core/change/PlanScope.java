package dev.holdpoint.core.change;

import java.util.ArrayList;
import java.util.List;

/** The part of a stack that a plan covers. Only repairs cover less than the whole. */
public record PlanScope(List<String> targets, Refresh refresh) {
    public static final PlanScope WHOLE = new PlanScope(List.of(), Refresh.NORMAL);
    public static final int MAX_TARGETS = 32;

    public enum Refresh {
        NORMAL,
        ONLY,
        SKIP
    }

    public PlanScope {
        targets = targets.stream().distinct().sorted().toList();
    }

    public boolean isWhole() {
        return equals(WHOLE);
    }

    /** Whether the apply leaves part of the configuration out. */
    public boolean isPartial() {
        return !targets.isEmpty() || refresh == Refresh.ONLY;
    }

    /** The engine's options. */
    public List<String> flags() {
        List<String> flags = new ArrayList<>();
        targets.forEach(target -> flags.add("-target=" + target));
        switch (refresh) {
            case NORMAL -> {}
            case ONLY -> flags.add("-refresh-only");
            case SKIP -> flags.add("-refresh=false");
        }
        return flags;
    }

    /** A finding for each target that is not an address. */
    public List<EditFinding> findings() {
        return targets.stream()
                .flatMap(target -> ReplaceAddresses.problemAsTarget(target)
                        .map(
                                why -> invalid(
                                        EditRules.printable(target),
                                        "cannot be a target: " + why + ".",
                                        "Name each resource or module as a plan prints it, such as aws_instance.web or module.app[\"blue\"]."))
                        .stream())
                .toList();
    }

    public static EditFinding invalid(String place, String saw, String remedy) {
        return new EditFinding("plan-options", place, saw, remedy);
    }
}

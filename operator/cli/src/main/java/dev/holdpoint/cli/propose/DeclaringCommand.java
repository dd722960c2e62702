package dev.holdpoint.cli.propose;

import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.cli.ShellWord;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Repeats a {@code propose} command with the declaration that its refusal asks for. */
public final class DeclaringCommand {
    private static final Pattern FLAG = Pattern.compile("--expect ([a-z]+)=([0-9]{1,9})");

    private DeclaringCommand() {}

    /** The values for {@code --expect} that the findings ask for. If they are of several stacks, the highest count of each effect. */
    public static List<String> expected(List<FindingStatus> findings) {
        // One declaration covers all stacks, so the flags for one would declare the undoing in another.
        if (findings.stream().anyMatch(it -> "emergency-undone".equals(it.rule))) {
            return List.of();
        }
        Map<String, Integer> counts = new LinkedHashMap<>();
        findings.stream()
                .filter(it -> "undeclared-effect".equals(it.rule))
                .flatMap(it -> FLAG.matcher(String.valueOf(it.remedy)).results())
                .forEach(flag -> counts.merge(flag.group(1), Integer.valueOf(flag.group(2)), Math::max));
        return counts.entrySet().stream()
                .map(it -> it.getKey() + "=" + it.getValue())
                .toList();
    }

    /**
     * @param arguments of the refused command, without {@code holdpoint}
     * @return empty unless undeclared effects are the only reason for the refusal
     */
    static Optional<String> of(List<String> arguments, List<FindingStatus> findings) {
        List<FindingStatus> refusals =
                findings.stream().filter(it -> "refuse".equals(it.severity)).toList();
        if (refusals.isEmpty() || !refusals.stream().allMatch(it -> "undeclared-effect".equals(it.rule))) {
            return Optional.empty();
        }
        StringJoiner line = new StringJoiner(" ").add("holdpoint");
        for (Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            String word = words.next();
            if (word.equals("--expect")) {
                words.next();
            } else if (!word.startsWith("--expect=") && !word.equals("--new")) {
                line.add(ShellWord.of(word.replaceAll("\\R", " ")));
            }
        }
        return Optional.of(expected(findings))
                .filter(all -> !all.isEmpty())
                .map(all -> line + " --expect " + String.join(" --expect ", all));
    }
}

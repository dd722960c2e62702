package dev.holdpoint.cli.propose;

import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.cli.ShellWord;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Repeats a {@code propose} command with the declaration that its refusal asks for. */
final class DeclaringCommand {
    private static final Pattern FLAGS = Pattern.compile("`((?:--expect [a-z]+=[0-9]+ ?)+)`");

    private DeclaringCommand() {}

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
        return FLAGS.matcher(String.valueOf(refusals.getFirst().remedy))
                .results()
                .findFirst()
                .map(flags -> line + " " + flags.group(1));
    }
}

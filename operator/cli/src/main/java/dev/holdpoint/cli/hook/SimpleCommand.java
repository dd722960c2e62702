package dev.holdpoint.cli.hook;

import java.util.ArrayList;
import java.util.List;

/** One program with its arguments, after quotes, redirections and leading assignments are removed. */
final class SimpleCommand {
    final List<String> words = new ArrayList<>();

    /** Here-documents and here-strings. A here-document is read only after the line of its command has ended. */
    final List<String> input = new ArrayList<>();

    /** The assignments before the program. */
    final List<String> environment = new ArrayList<>();

    /** The targets of {@code >}. */
    final List<String> overwritten = new ArrayList<>();

    /** Whether the command is in a function's definition, where its arguments are not known yet. */
    boolean inFunction;

    /** The command before this one in a pipeline, or null. */
    SimpleCommand pipedFrom;

    /** The texts that the command line itself shows to be this command's standard input. */
    List<String> visibleInput() {
        if (!input.isEmpty() || pipedFrom == null || pipedFrom.words.isEmpty()) {
            return input;
        }
        List<String> source = pipedFrom.words;
        return switch (source.getFirst()) {
            case "cat" -> pipedFrom.input;
            case "echo", "printf" -> {
                int first = 1;
                while (first < source.size() - 1 && source.get(first).matches("-[neE]+|%s(\\\\n)?")) {
                    first++;
                }
                yield List.of(
                        String.join(" ", source.subList(first, source.size())).replace("\\n", "\n"));
            }
            default -> List.of();
        };
    }
}

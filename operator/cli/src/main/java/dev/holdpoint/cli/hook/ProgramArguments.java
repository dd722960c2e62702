package dev.holdpoint.cli.hook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The arguments of a program. */
record ProgramArguments(List<String> words) {
    /** Whether one of the flags is given, alone or as {@code FLAG=true}. */
    boolean has(String... flags) {
        for (String flag : flags) {
            if (words.contains(flag) || words.contains(flag + "=true")) {
                return true;
            }
        }
        return false;
    }

    /** Whether a flag of one letter is given, alone or in a cluster such as {@code -rd}. */
    boolean hasLetter(char letter) {
        return words.stream().anyMatch(word -> word.indexOf(letter) > 0 && word.matches("-[a-zA-Z]+"));
    }

    /** The last value of one of the options, given as {@code OPTION VALUE}, {@code OPTION=VALUE} or {@code -oVALUE}. */
    Optional<String> value(String... options) {
        for (int i = words.size() - 1; i >= 0; i--) {
            String word = words.get(i);
            for (String option : options) {
                if (word.equals(option)) {
                    return Optional.of(at(words, i + 1));
                }
                if (word.startsWith(option + "=")) {
                    return Optional.of(word.substring(option.length() + 1));
                }
                if (option.length() == 2 && word.startsWith(option)) {
                    return Optional.of(word.substring(2));
                }
            }
        }
        return Optional.empty();
    }

    /** The words that are neither options nor values of options. */
    List<String> operands(Predicate<String> takesValue) {
        List<String> operands = new ArrayList<>();
        boolean isValue = false;
        for (String word : words) {
            if (word.startsWith("-")) {
                isValue = !word.contains("=") && takesValue.test(word);
            } else if (isValue) {
                isValue = false;
            } else if (!word.isEmpty()) {
                operands.add(word);
            }
        }
        return operands;
    }

    /** The word at an index, or the empty string after the last one. */
    static String at(List<String> words, int index) {
        return index < words.size() ? words.get(index) : "";
    }

    static List<String> startingAt(List<String> words, int index) {
        return words.subList(Math.min(index, words.size()), words.size());
    }
}

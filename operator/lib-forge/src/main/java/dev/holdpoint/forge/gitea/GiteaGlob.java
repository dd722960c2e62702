package dev.holdpoint.forge.gitea;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Gitea's patterns for required checks: {@code *}, {@code ?}, {@code [a-z]}, {@code [!a-z]}, {@code {a,b}} and backslash escapes. */
final class GiteaGlob {
    private GiteaGlob() {}

    /** Empty for an invalid pattern, which Gitea ignores. A star matches slashes too. */
    static Optional<Pattern> compile(String glob) {
        StringBuilder regex = new StringBuilder();
        int braces = 0;
        for (int at = 0; at < glob.length(); at++) {
            char next = glob.charAt(at);
            if (next == '\\' && at + 1 < glob.length()) {
                regex.append(literal(glob.charAt(++at)));
            } else if (next == '*') {
                regex.append(regex.toString().endsWith(".*") ? "" : ".*");
            } else if (next == '?') {
                regex.append('.');
            } else if (next == '[') {
                int end = glob.indexOf(']', at);
                if (end < 0) {
                    return Optional.empty();
                }
                regex.append(characterClass(glob.substring(at + 1, end)));
                at = end;
            } else if (next == '{') {
                braces++;
                regex.append("(?:");
            } else if (braces > 0 && (next == ',' || next == '}')) {
                braces -= next == '}' ? 1 : 0;
                regex.append(next == '}' ? ')' : '|');
            } else {
                regex.append(literal(next));
            }
        }
        try {
            return Optional.of(Pattern.compile(regex.toString(), Pattern.DOTALL));
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    private static String characterClass(String members) {
        boolean negated = members.startsWith("!");
        return members.substring(negated ? 1 : 0)
                .chars()
                .mapToObj(member -> member == '-' ? "-" : literal((char) member))
                .collect(Collectors.joining("", negated ? "[^" : "[", "]"));
    }

    private static String literal(char character) {
        return "\\u%04x".formatted((int) character);
    }
}

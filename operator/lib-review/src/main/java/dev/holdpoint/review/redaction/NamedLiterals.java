package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the literals in a file that only their name makes suspicious, such as that of {@code password}. */
final class NamedLiterals {
    /** A value without quotes is bounded, because each name inside it starts another search. */
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?<![\\w:/-])([\\w-]{3,80}+)[\"']?[ \\t]*+(?:=|:(?=[ \"]))[ \\t]*+(?:\"([^\"\\s]++)\"|'([^'\\s]++)'|([^\\s\"']{1,256}+)[ \\t]*+$)");

    /** Gives its name to the {@code default} or {@code value} in the same block. */
    private static final Pattern LABEL = Pattern.compile("\\b(?:variable|name\"?\\s*+[=:])\\s*+\"?([\\w/.-]{1,80}+)");

    /** In {@code secret_prefix} or {@code token_url}, the last word says what the value is. */
    private static final Pattern LAST_WORD = Pattern.compile(
            "(?i)(?:pass(?:word|wd|phrase)?|pwd|secret|token|key|string|secret_(?:data|value))(?:_wo)?$");

    private static final Pattern PASSWORD = Pattern.compile("(?i)pass|pwd");
    private static final Pattern REFERENCE = Pattern.compile("^(?:arn:|[.~]*+/|projects/|alias/|ENC\\[)|://");
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_./:-]++\\d?");

    /** In other files, a value without quotes is an expression. */
    private static final Pattern BARE_VALUES = Pattern.compile("\\.(?:ya?ml|env|sh|ini|properties|conf)(?:\\.\\w++)?$");

    private static final int SHORTEST = 6;

    private NamedLiterals() {}

    /** The indexes of the lines that have one. */
    static List<Integer> in(String path, List<String> lines) {
        boolean bare = BARE_VALUES.matcher(path).find();
        List<Integer> found = new ArrayList<>();
        String label = "";
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher labelled = LABEL.matcher(line);
            String named = labelled.find() ? labelled.group(1) : label;
            if (ASSIGNMENT
                    .matcher(line)
                    .results()
                    .anyMatch(it -> (bare || it.group(4) == null) && isSuspicious(it, named))) {
                found.add(i);
            }
            label = line.endsWith("}") || line.endsWith("},") ? "" : named;
        }
        return found;
    }

    private static boolean isSuspicious(MatchResult assignment, String label) {
        String name = (assignment.group(1).matches("default|value") ? label : assignment.group(1)).replace('-', '_');
        String value = IntStream.of(2, 3, 4)
                .mapToObj(assignment::group)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        return value.length() >= SHORTEST
                && LAST_WORD.matcher(name).find()
                && NamedSecrets.isSecret(Map.of(name, new Value.Text(value)), name)
                && !CredentialFormats.isPlaceholder(value)
                && !REFERENCE.matcher(value).find()
                && (PASSWORD.matcher(name).find() || !IDENTIFIER.matcher(value).matches());
    }
}

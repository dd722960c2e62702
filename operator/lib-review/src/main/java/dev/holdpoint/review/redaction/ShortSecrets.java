package dev.holdpoint.review.redaction;

import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.review.NestedJson;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The secrets that are too short for {@link Taint}. They would match by chance elsewhere, so they are masked only in findings about their resource. */
final class ShortSecrets {
    /** Masking any other number, such as a count, would give away that a secret equals it. */
    private static final Pattern NUMBER_IN_FINDING = Pattern.compile("(?<=\\b(?:from|to) )-?\\d++(?:\\.\\d++)?");

    private static final Pattern PORT_IN_FINDING = Pattern.compile("(?<=\\bports? |\\bports \\d{1,5} to )\\d++");

    private static final Pattern PORTS = Pattern.compile("\\+?\\d{1,5}(?:[-, ]++\\d{1,5})*+");
    private static final Pattern QUOTE = Pattern.compile("`([^`]*+)`");
    private static final Pattern WORD = Pattern.compile("[^\\s,=]++");

    /** In lower case, because rules normalize what they quote. */
    private final Map<String, Set<String>> byAddress = new HashMap<>();

    /** By type, because one finding can sum up several rules of a firewall. */
    private final Map<String, Set<String>> ports = new HashMap<>();

    /** @param secret of any length, since a document or a range of ports has short parts */
    void add(PlannedAction action, String secret) {
        Stream.concat(
                        Stream.of(secret),
                        NestedJson.parse(secret).stream()
                                .flatMap(it -> NestedJson.scalars(it).stream())
                                .filter(it -> !it.equals("*")))
                .filter(it -> it.length() < Taint.SHORTEST)
                .forEach(it -> put(byAddress, action.address(), it.toLowerCase(Locale.ROOT)));
        if (PORTS.matcher(secret.strip()).matches()) {
            for (String digits : secret.strip().split("[-, ]+")) {
                put(ports, action.type(), String.valueOf(Integer.parseInt(digits)));
            }
        }
    }

    private static void put(Map<String, Set<String>> index, String key, String value) {
        index.computeIfAbsent(key, any -> new HashSet<>()).add(value);
    }

    boolean contains(String address, String text) {
        return byAddress.getOrDefault(address, Set.of()).contains(text.toLowerCase(Locale.ROOT));
    }

    /** A finding's description without its resource's secrets. Rules quote every value except numbers. */
    String saw(Finding finding) {
        Predicate<String> secret = word -> contains(finding.address(), word);
        String text = QUOTE.matcher(wholeQuotes(finding, finding.saw()))
                .replaceAll(quote -> Matcher.quoteReplacement("`" + mask(WORD, quote.group(1), secret) + "`"));
        return mask(
                NUMBER_IN_FINDING,
                mask(PORT_IN_FINDING, text, ports.getOrDefault(finding.type(), Set.of())::contains),
                secret);
    }

    /** Leaves the words of a command alone. */
    String wholeQuotes(Finding finding, String text) {
        return QUOTE.matcher(text)
                .replaceAll(quote -> contains(finding.address(), quote.group(1)) ? "`" + Taint.MASK + "`" : "$0");
    }

    private static String mask(Pattern parts, String text, Predicate<String> secret) {
        return parts.matcher(text).replaceAll(part -> secret.test(part.group()) ? Taint.MASK : "$0");
    }
}

package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A database gets another major version of its engine. Clouds write versions as {@code 13.14}, {@code POSTGRES_16}, {@code
 * 8.0.mysql_aurora.3.04.0} or {@code OpenSearch_2.11}.
 */
public final class MajorVersion {
    private static final Pattern VERSION =
            Pattern.compile("(engine|database|redis|sql|kafka|elasticsearch|mongo_db_major)_version");

    /** Elsewhere it is that of a chart, or of a text that somebody keeps. */
    private static final Pattern DATABASE = Pattern.compile("sql|maria|mongo|redis|database");

    /** Of these 8.0 and 8.4 are as far from each other as 13 and 14 of the others. */
    private static final Pattern BY_TWO = Pattern.compile("mysql|maria|neptune", Pattern.CASE_INSENSITIVE);

    private static final Pattern NUMBER = Pattern.compile("\\d++");

    /** What is longer is no version, and nobody may read what it is. */
    private static final int LONGEST = 60;

    private MajorVersion() {}

    /**
     * Which attribute goes from what to what, for people; empty when none does.
     *
     * @param before without marks of what is sensitive
     * @param after likewise; a version that is not known yet may be any
     */
    public static Optional<String> changed(String type, Value before, Value after) {
        return before instanceof Value.Fields(var old)
                ? old.keySet().stream()
                        .filter(name -> VERSION.matcher(name).matches()
                                || (name.equals("version")
                                        && DATABASE.matcher(type).find()))
                        .filter(name -> differs(
                                type + word(before, "engine"),
                                word(before, name),
                                after.at(name).getFirst()))
                        .findFirst()
                        .map(name -> "`" + name + "` changes from " + FindingPhrases.quoted(word(before, name)) + " to "
                                + after.at(name)
                                        .getFirst()
                                        .plain()
                                        .map(FindingPhrases::quoted)
                                        .orElse("one that is known only after apply"))
                : Optional.empty();
    }

    private static String word(Value resource, String name) {
        return resource.at(name).getFirst().plain().orElse("");
    }

    private static boolean differs(String engine, String before, Value after) {
        int parts = BY_TWO.matcher(engine + before).find() ? 2 : 1;
        List<String> old = numbers(before, parts);
        List<String> now = numbers(after.plain().orElse(""), parts);
        return !old.isEmpty()
                && (after instanceof Value.Unknown
                        || IntStream.range(0, Math.min(old.size(), now.size()))
                                .anyMatch(i -> !old.get(i).equals(now.get(i))));
    }

    private static List<String> numbers(String version, int most) {
        return version.length() > LONGEST
                ? List.of()
                : NUMBER.matcher(version)
                        .results()
                        .limit(most)
                        .map(MatchResult::group)
                        .toList();
    }
}

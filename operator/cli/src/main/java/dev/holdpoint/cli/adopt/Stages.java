package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.Stage;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a stack's stage from the names of its folders and environment. Production, the strictest, wins any doubt. */
final class Stages {
    private static final Set<String> PRODUCTION = Set.of("prod", "production", "prd");
    private static final Set<String> STAGING = Set.of(
            "staging", "stage", "stg", "preprod", "nonprod", "nonproduction", "preproduction", "uat", "integration");
    private static final Set<String> DEVELOPMENT = Set.of("dev", "development", "sandbox", "test", "testing", "qa");

    /** Top-level domains that are also stages. */
    private static final Pattern DOMAIN = Pattern.compile("(?i).*[a-z0-9]\\.(dev|qa|test)\\.?");

    private static final Set<String> ZONE_FOLDERS = Set.of("dns", "domains", "zones");

    private Stages() {}

    /** Only a whole name lowers the stage, or its last word: dev-desktops may well be production. */
    static Stage of(List<String> names) {
        if (names.stream().flatMap(name -> words(name).stream()).anyMatch(PRODUCTION::contains)) {
            return Stage.Production;
        }
        List<String> whole =
                names.stream().map(name -> String.join("", words(name))).toList();
        // The other names of a zone's stack, such as its Atlantis project, usually repeat the domain.
        boolean isZone = names.stream().anyMatch(name -> DOMAIN.matcher(name).matches())
                || IntStream.range(1, names.size())
                        .anyMatch(i -> ZONE_FOLDERS.contains(names.get(i - 1))
                                && words(names.get(i)).size() > 1);
        List<String> last = names.stream()
                .map(name -> words(name).getLast())
                .filter(word -> !isZone || !word.equals("dev"))
                .toList();
        if (whole.stream().anyMatch(STAGING::contains) || last.contains("staging")) {
            return Stage.Staging;
        }
        return whole.stream().anyMatch(DEVELOPMENT::contains) || last.contains("dev")
                ? Stage.Development
                : Stage.Production;
    }

    /** The stage that one of the names is as a whole; empty if none is. */
    static Optional<Stage> stated(List<String> names) {
        List<String> stages = names.stream()
                .filter(name -> words(name).size() == 1 && isEnvironment(name))
                .toList();
        return stages.isEmpty() ? Optional.empty() : Optional.of(of(stages));
    }

    /** The words that the stacks of one service have in common across production and staging. */
    static List<String> withoutStage(String name) {
        return words(name).stream()
                .filter(word -> !PRODUCTION.contains(word) && !STAGING.contains(word))
                .toList();
    }

    static boolean isEnvironment(String name) {
        return words(name).stream()
                .anyMatch(word -> PRODUCTION.contains(word) || STAGING.contains(word) || DEVELOPMENT.contains(word));
    }

    private static List<String> words(String name) {
        return List.of(name.toLowerCase(Locale.ROOT)
                .replaceAll("(non|pre)[-_]prod", "$1prod")
                .split("[^a-z0-9]+", -1));
    }
}

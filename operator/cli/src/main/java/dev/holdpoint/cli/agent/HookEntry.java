package dev.holdpoint.cli.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holdpoint's hook in an agent's settings.
 *
 * @param group the JSON pointer to the object with its matcher
 * @param path the JSON pointer to the object with its command
 */
record HookEntry(String group, String path, String command) {
    private static final Pattern PLAIN =
            Pattern.compile("('[^']*'(?:\\\\''[^']*')*|[^\\s'\"]+) hook [a-z]+(?: --user)?(?: \\|\\| .*)?");

    static List<HookEntry> in(JsonConfig config, AgentFiles place) {
        List<HookEntry> all = new ArrayList<>();
        int groups = config.at(place.event()).size();
        for (int i = 0; i < groups; i++) {
            String group = place.event() + "/" + i;
            Stream.concat(
                            Stream.of(group),
                            IntStream.range(0, config.at(group + "/hooks").size())
                                    .mapToObj(n -> group + "/hooks/" + n))
                    .map(path -> new HookEntry(
                            group, path, config.at(path + "/command").asText()))
                    .filter(entry -> entry.command.toLowerCase(Locale.ROOT).contains("holdpoint")
                            && entry.command.contains(" hook " + place.agent()))
                    .forEach(all::add);
        }
        return all;
    }

    /** The program, unless the user has put a launcher or other commands around it. */
    Optional<String> program() {
        Matcher plain = PLAIN.matcher(command);
        return plain.matches()
                ? Optional.of(plain.group(1).replaceAll("^'|'$", "").replace("'\\''", "'"))
                : Optional.empty();
    }
}

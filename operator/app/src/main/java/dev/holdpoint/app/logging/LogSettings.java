package dev.holdpoint.app.logging;

import dev.holdpoint.ports.Stalled;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.event.Level;

/** The level and format that the environment asks for. */
record LogSettings(Level level, LogFormat format) {
    private static final String LEVEL = "HOLDPOINT_LOG_LEVEL";
    private static final String FORMAT = "HOLDPOINT_LOG_FORMAT";
    private static final int OFF = Integer.MAX_VALUE;

    /** Libraries that are too noisy at INFO. simplelogger.properties has the same list for the CLI, with the reasons. */
    private static final Map<String, Integer> QUIET = Map.of(
            "io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils",
            Level.ERROR.toInt(),
            "io.fabric8.kubernetes.client.internal.KubeConfigUtils",
            OFF,
            "org.apache.sshd",
            OFF,
            "org.eclipse.jetty",
            Level.WARN.toInt());

    static LogSettings of(Map<String, String> environment) {
        return new LogSettings(
                choice(environment, LEVEL, "logLevel", List.of(Level.INFO, Level.ERROR, Level.WARN, Level.DEBUG)),
                choice(environment, FORMAT, "logFormat", List.of(LogFormat.values())));
    }

    /** The lowest level that a logger writes. Libraries never get DEBUG, at which they log tokens and Secrets. */
    int threshold(String logger) {
        if (logger.startsWith("dev.holdpoint.")) {
            return level.toInt();
        }
        return QUIET.entrySet().stream()
                .filter(quiet -> logger.startsWith(quiet.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Math.max(level.toInt(), Level.INFO.toInt()), Math::max);
    }

    /** @param choices the default first */
    private static <T extends Enum<T>> T choice(
            Map<String, String> environment, String variable, String chartValue, List<T> choices) {
        String value = environment.getOrDefault(variable, "").strip();
        return choices.stream()
                .filter(choice -> value.isEmpty() || choice.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> new Stalled(variable + " is \"" + value + "\"; set the chart value " + chartValue
                        + " to one of "
                        + choices.stream()
                                .map(choice -> choice.name().toLowerCase(Locale.ROOT))
                                .collect(Collectors.joining(", "))));
    }
}

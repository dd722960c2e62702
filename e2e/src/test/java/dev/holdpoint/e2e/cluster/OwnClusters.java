package dev.holdpoint.e2e.cluster;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names of clusters that belong to a test run: by them the next one knows what a killed one has left behind. */
final class OwnClusters {
    /** Others are of people, who may end a name with a number as well. */
    private static final Pattern NAME = Pattern.compile(
            "(?:test|path|adopt|modules|repos|example|first|aside|journeys|aws|bare|down|static|older|upgrade|settings|processes)-(\\d+)");

    private OwnClusters() {}

    /** The one cluster of this kind that this JVM starts. */
    static String name(String kind) {
        String name = kind + "-" + ProcessHandle.current().pid();
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "nobody would stop the cluster " + name + " after a killed test run: add its kind to OwnClusters");
        }
        return name;
    }

    /** Whether the test run that started it is gone. */
    static boolean isAbandoned(String name) {
        Matcher own = NAME.matcher(name);
        return own.matches() && ProcessHandle.of(Long.parseLong(own.group(1))).isEmpty();
    }
}

package dev.holdpoint.runner.check;

import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Explains a failed DNS lookup by naming the pod's resolvers, whose address a NetworkPolicy must allow.
 *
 * @param file in the format of {@code resolv.conf}
 */
public record NameServers(Path file) {
    public static final NameServers OF_POD = new NameServers(Path.of("/etc/resolv.conf"));

    public static final String REMEDY =
            "allow UDP and TCP port 53 to that resolver in the chart value runs.egress (docs/install/cluster-settings.md#networks)";

    /** Java passes on only the C library's text for {@code EAI_AGAIN}. */
    public static boolean isUnanswered(UnknownHostException failure) {
        return String.valueOf(failure.getMessage()).contains("Temporary failure");
    }

    public String explain(String host, UnknownHostException failure) {
        return "the resolver " + addresses() + (isUnanswered(failure) ? " does not answer for " : " does not know ")
                + host;
    }

    String addresses() {
        try {
            List<String> all = Files.readAllLines(file).stream()
                    .map(line -> line.strip().split("\\s+"))
                    .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                    .map(words -> words[1])
                    .toList();
            return all.isEmpty() ? "(none in " + file + ")" : String.join(", ", all);
        } catch (IOException e) {
            return "(cannot read " + file + ")";
        }
    }
}

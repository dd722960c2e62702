package dev.holdpoint.e2e.journey;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The requests of the operator and the attestor in a period, as the API server's audit log has them. Watches and leases do not count.
 *
 * @param counts by role, verb and resource
 */
record AuditedRequests(SortedMap<String, Integer> counts) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, String> ROLES = Map.of(
            "system:serviceaccount:holdpoint-system:controller",
            "operator",
            "system:serviceaccount:holdpoint-system:attestor",
            "attestor");

    /** Also reads the files into which the API server has rotated its log. */
    static AuditedRequests since(Instant start, Path log) throws IOException {
        SortedMap<String, Integer> counts = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(log.getParent(), "audit*.log")) {
            for (Path file : files) {
                try (Stream<String> lines = Files.lines(file)) {
                    // The last line may be half written.
                    for (String line : lines.filter(
                                    it -> it.contains("serviceaccount:holdpoint-system:") && it.endsWith("}}"))
                            .toList()) {
                        JsonNode event = JSON.readTree(line);
                        String role = ROLES.get(event.at("/user/username").asText());
                        String verb = event.path("verb").asText();
                        if (role != null
                                && !verb.equals("watch")
                                && Instant.parse(event.path("requestReceivedTimestamp")
                                                .asText())
                                        .isAfter(start)) {
                            counts.merge(
                                    String.join(
                                            " ",
                                            role,
                                            verb,
                                            event.at("/objectRef/resource").asText()),
                                    1,
                                    Integer::sum);
                        }
                    }
                }
            }
        }
        return new AuditedRequests(counts);
    }

    int of(String role) {
        return counts.entrySet().stream()
                .filter(it -> it.getKey().startsWith(role + " "))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }
}

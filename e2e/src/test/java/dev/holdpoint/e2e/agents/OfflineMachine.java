package dev.holdpoint.e2e.agents;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts programs with only the given variables, and with no network but the test's own servers.
 *
 * @param home its folder {@code bin} is first on the PATH
 * @param servers by IP address; without a port, that of HTTPS
 */
public record OfflineMachine(AgentPrograms programs, Path home, Map<String, String> variables, List<URI> servers) {
    /** The same machine with further variables and one more server. */
    OfflineMachine with(Map<String, String> more, URI server) {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(more);
        return new OfflineMachine(
                programs,
                home,
                all,
                Stream.concat(servers.stream(), Stream.of(server)).toList());
    }

    ProcessBuilder prepare(Path folder, List<String> command) throws IOException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("HOME", home.toString());
        environment.put("LANG", "C.UTF-8");
        environment.put("TMPDIR", Files.createDirectories(home.resolve("tmp")).toString());
        environment.put(
                "PATH",
                home.resolve("bin") + ":" + programs.agents() + ":"
                        + programs.node().getParent() + ":/usr/bin:/bin");
        Object addresses = servers.stream()
                .map(url -> Map.of("host", url.getHost(), "port", url.getPort() < 0 ? 443 : url.getPort()))
                .toList();
        ProcessBuilder builder = new ProcessBuilder(
                programs.node().toString(),
                AgentPrograms.RESOURCES.resolve("offline.js").toString(),
                "outside",
                Files.createTempDirectory(home, ".").toString(),
                ModelProtocol.json(Map.of("servers", addresses, "environment", environment, "command", command)));
        builder.environment().keySet().retainAll(Set.of("PATH"));
        return builder.directory(folder.toFile()).redirectErrorStream(true);
    }
}

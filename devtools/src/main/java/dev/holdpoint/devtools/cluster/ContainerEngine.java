package dev.holdpoint.devtools.cluster;

import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that this machine has a Docker Engine that can run k3s, and whose containers can reach this machine. */
public final class ContainerEngine {
    /** The first run pulls the image. */
    private static final Duration FIRST_RUN = Duration.ofMinutes(5);

    private static final Pattern GATEWAY = Pattern.compile("\"Gateway\":\"([0-9.]+)\"");
    private static final Pattern SUBNET = Pattern.compile("\"Subnet\":\"([0-9.]+\\.)([0-9]+)/");

    private ContainerEngine() {}

    /** Why k3s cannot run here; empty when it can. */
    public static Optional<String> trouble(String image) {
        return trouble("docker", image);
    }

    /** Ends with a privileged run, because {@code docker info} also answers where privileged containers are forbidden. */
    public static Optional<String> trouble(String docker, String image) {
        Command.Result engine = Command.of(docker, "info", "--format", "{{.OperatingSystem}} {{.SecurityOptions}}")
                .withUserEnvironment()
                .attempt();
        if (engine.exit() == 127) {
            return Optional.of("there is no `docker` on the PATH");
        }
        Command.Result bridge = Command.of(docker, "network", "inspect", "--format", "{{json .IPAM.Config}}", "bridge")
                .withUserEnvironment()
                .attempt();
        if (!bridge.ok()) {
            return Optional.of("Docker does not answer: " + lastLine(bridge.output()));
        }
        // Their bridge can have the same gateway as a Docker Engine that is installed beside them.
        if (engine.output().contains("Docker Desktop") || engine.output().contains("name=rootless")) {
            return Optional.of("pods under Docker Desktop or rootless Docker cannot reach the servers on this machine");
        }
        Optional<String> gateway = gateway(bridge.output());
        if (gateway.filter(ContainerEngine::isOfThisMachine).isEmpty()) {
            return Optional.of("pods could not reach the Git server, because the gateway of Docker's network `bridge` ("
                    + gateway.orElse("none") + ") is not an address of this machine, as with a remote engine");
        }
        Command.Result run = Command.of(docker, "run", "--rm", "--privileged", "--entrypoint", "/bin/true", image)
                .within(FIRST_RUN)
                .withUserEnvironment()
                .attempt();
        return run.ok()
                ? Optional.empty()
                : Optional.of("a privileged container of " + image + " does not run: " + lastLine(run.output()));
    }

    /**
     * Until its first restart, Docker names only the subnet, whose first address is then the gateway.
     *
     * @see <a href="https://github.com/moby/moby/issues/26799">Missing Gateway field</a>
     */
    private static Optional<String> gateway(String json) {
        Matcher named = GATEWAY.matcher(json);
        if (named.find()) {
            return Optional.of(named.group(1));
        }
        Matcher subnet = SUBNET.matcher(json);
        return subnet.find()
                ? Optional.of(subnet.group(1) + (Integer.parseInt(subnet.group(2)) + 1))
                : Optional.empty();
    }

    private static boolean isOfThisMachine(String address) {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .anyMatch(own -> own.getHostAddress().equals(address));
        } catch (SocketException e) {
            throw new UncheckedIOException("cannot list the addresses of this machine", e);
        }
    }

    /** Docker ends some errors with advice to read its help. */
    private static String lastLine(String output) {
        return output.lines()
                .filter(line -> !line.isBlank() && !line.contains("--help"))
                .reduce((a, b) -> b)
                .orElse("it said nothing");
    }
}

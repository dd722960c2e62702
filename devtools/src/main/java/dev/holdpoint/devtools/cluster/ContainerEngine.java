package dev.holdpoint.devtools.cluster;

import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A container engine of this machine that can run privileged containers, which k3s needs. */
public final class ContainerEngine {
    /** The first run pulls the image. */
    private static final Duration FIRST_RUN = Duration.ofMinutes(5);

    private ContainerEngine() {}

    /**
     * Why k3s cannot run here; empty when it can. Found out by a real privileged run, since {@code docker info} answers
     * as well where privileged containers are forbidden.
     */
    public static Optional<String> trouble(String image) {
        Command.Result client = Command.of("docker", "version", "--format", "{{.Server.Version}}")
                .attempt();
        if (client.exit() == 127) {
            return Optional.of("there is no `docker` on the PATH");
        }
        if (!client.ok()) {
            return Optional.of("no container engine answers: " + lastLine(client.output()));
        }
        Command.Result bridge = Command.of(
                        "docker",
                        "network",
                        "inspect",
                        "--format",
                        "{{range .IPAM.Config}}{{.Gateway}} {{end}}",
                        "bridge")
                .attempt();
        if (!bridge.ok() || !hasAddress(bridge.output())) {
            return Optional.of("pods could not reach the Git server, because the gateway of Docker's network `bridge` ("
                    + lastLine(bridge.output()).strip()
                    + ") is no address of this machine, as with Docker Desktop, rootless Docker or a remote engine");
        }
        Command.Result run = Command.of("docker", "run", "--rm", "--privileged", "--entrypoint", "/bin/true", image)
                .within(FIRST_RUN)
                .attempt();
        return run.ok()
                ? Optional.empty()
                : Optional.of("a privileged container of " + image + " does not run: " + lastLine(run.output()));
    }

    /** Whether a network interface of this machine has one of the IPv4 addresses in the text. */
    public static boolean hasAddress(String text) {
        List<String> words = List.of(text.strip().split("\\s+"));
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .anyMatch(address -> words.contains(address.getHostAddress()));
        } catch (SocketException e) {
            throw new UncheckedIOException("cannot list the addresses of this machine", e);
        }
    }

    private static String lastLine(String output) {
        return output.lines()
                .filter(line -> !line.isBlank())
                .reduce((a, b) -> b)
                .orElse("it said nothing");
    }
}

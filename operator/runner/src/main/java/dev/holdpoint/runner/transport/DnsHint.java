package dev.holdpoint.runner.transport;

import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunClient;
import dev.holdpoint.runner.check.NameServers;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * A {@link RunClient} that names the pod's resolver in a failure, if the last DNS lookup of this process failed. Java's sockets drop
 * the resolver's error, so the failure itself says only that a server does not answer.
 */
public record DnsHint(RunClient line) implements RunClient {
    private static volatile Optional<String> lastLookup = Optional.empty();

    static void resolved() {
        lastLookup = Optional.empty();
    }

    static void failed(String host, UnknownHostException failure, NameServers servers) {
        lastLookup = Optional.of("DNS: " + servers.explain(host, failure)
                + (NameServers.isUnanswered(failure) ? "; " + NameServers.REMEDY : ""));
    }

    @Override
    public Optional<RunApi.Assignment> assignment() {
        return line.assignment();
    }

    @Override
    public RunApi.Receipt deliver(RunApi.Delivery delivery) {
        return line.deliver(
                delivery instanceof RunApi.Delivery.Failed(var why)
                        ? new RunApi.Delivery.Failed(
                                why + lastLookup.map(hint -> " (" + hint + ")").orElse(""))
                        : delivery);
    }
}

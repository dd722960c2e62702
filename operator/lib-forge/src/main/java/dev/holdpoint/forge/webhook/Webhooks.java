package dev.holdpoint.forge.webhook;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for webhooks while at least one repository has a webhook secret. Requests never cause a read of a Secret or a KMS call. */
public final class Webhooks implements AutoCloseable {
    /** The port that the chart's Services and NetworkPolicies name. */
    public static final int PORT = 8090;

    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);

    private final InetSocketAddress address;
    private final String role;
    private final Function<ChangeRepository, Optional<String>> secretOf;
    private final Runnable poll;
    private volatile Map<String, WebhookSecret> secrets = Map.of();
    private Set<String> logged = Set.of();
    private Optional<WebhookServer> server = Optional.empty();

    /** @param poll run for each authentic delivery; must not block */
    public Webhooks(
            InetSocketAddress address,
            String role,
            Function<ChangeRepository, Optional<String>> secretOf,
            Runnable poll) {
        this.address = address;
        this.role = role;
        this.secretOf = secretOf;
        this.poll = poll;
    }

    /** Reads the secrets of these repositories again, and opens or closes the port. */
    public synchronized void reload(List<ChangeRepository> repositories) {
        secrets = read(repositories);
        if (secrets.isEmpty()) {
            close();
        } else if (server.isEmpty()) {
            server = Optional.of(new WebhookServer(address, role, () -> secrets, poll));
            LOG.info("webhooks port={} listening", server.get().port());
        }
    }

    private Map<String, WebhookSecret> read(List<ChangeRepository> repositories) {
        Map<String, WebhookSecret> read = new HashMap<>();
        Set<String> failures = new HashSet<>();
        for (ChangeRepository repository : repositories) {
            String name = repository.getMetadata().getName();
            try {
                Optional.ofNullable(repository.getSpec().forge)
                        .flatMap(forge ->
                                secretOf.apply(repository).map(secret -> new WebhookSecret(forge.type, secret)))
                        .ifPresent(secret -> read.put(name, secret));
            } catch (Stalled | Unavailable e) {
                failures.add("repository=" + name + " off: " + e.getMessage());
            }
        }
        failures.stream()
                .filter(failure -> !logged.contains(failure))
                .forEach(failure -> LOG.warn("webhooks {}", failure));
        logged = failures;
        return Map.copyOf(read);
    }

    /** Empty while the port is closed. */
    public synchronized OptionalInt port() {
        return server.stream().mapToInt(WebhookServer::port).findFirst();
    }

    @Override
    public synchronized void close() {
        server.ifPresent(WebhookServer::close);
        server = Optional.empty();
    }
}

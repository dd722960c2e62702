package dev.holdpoint.app.credentials;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.GitLogin;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An apply run's Git credential. The run can wait for the attestor longer than a GitHub App's token lasts, so it asks the
 * operator for the current credential every few minutes for as long as it reads Git.
 */
public final class ReaderLogin implements GitLogins {
    static final Duration RENEW_AFTER = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(ReaderLogin.class);

    private final Supplier<Optional<GitLogin>> operator;
    private final LongSupplier clock;
    private Optional<GitLogin> login;
    private long askedAt;

    /**
     * @param login empty in a sidecar that restarted after its gate was asked
     * @param clock as {@link System#nanoTime}
     */
    public ReaderLogin(Optional<GitLogin> login, Supplier<Optional<GitLogin>> operator, LongSupplier clock) {
        this.login = login;
        this.operator = operator;
        this.clock = clock;
        this.askedAt = clock.getAsLong();
    }

    @Override
    public synchronized void check(ChangeRepository repository) {
        String name = repository.getMetadata().getName();
        if (login.isEmpty()) {
            throw new Stalled(
                    "this run cannot read " + name + " any more: its sidecar restarted after its gate was asked");
        }
        if (!login.get().url().equals(repository.getSpec().url)) {
            throw new Stalled(
                    "the Git credential of this run is for " + login.get().url() + ", and the ChangeRepository " + name
                            + " names another URL; correct the one that is wrong");
        }
    }

    @Override
    public synchronized GitLogin login(ChangeRepository repository) {
        if (login.isPresent() && clock.getAsLong() - askedAt >= RENEW_AFTER.toNanos()) {
            renew();
        }
        check(repository);
        return login.orElseThrow();
    }

    /** An operator that restarted no longer answers this pod. The old credential may still be valid. */
    private void renew() {
        try {
            operator.get().ifPresent(renewed -> login = Optional.of(renewed));
        } catch (Unavailable | Stalled e) {
            LOG.warn("reader credential not renewed: {}", e.getMessage());
        }
        askedAt = clock.getAsLong();
    }
}

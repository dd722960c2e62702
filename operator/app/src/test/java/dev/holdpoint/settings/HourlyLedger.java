package dev.holdpoint.settings;

import dev.holdpoint.core.ledger.CheckpointNeeds;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.ports.git.Ledger;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A real ledger of the shop, in whose every hour people sign one thing. */
final class HourlyLedger implements AutoCloseable {
    private final GitShop git;
    private final JGitRepository repository;
    private final GitLedger ledger;
    private History history;
    private int hours;

    HourlyLedger(Path folder) {
        git = new GitShop(folder);
        repository = git.repository();
        ledger = new GitLedger(repository, git.shop.root(), git.shop.key("attestor"));
        history = ledger.read(Optional.empty());
        git.shop.founding().forEach(this::append);
    }

    static Instant hour(int number) {
        return Shop.NOW.plus(Duration.ofHours(number));
    }

    Shop shop() {
        return git.shop;
    }

    History history() {
        return history;
    }

    /** In the same hour. */
    void append(Fact fact) {
        history = ledger.append(history, Ledger.Draft.of(hour(hours), fact)).orElseThrow();
    }

    /** An hour later, a checkpoint that carries as little as it may. */
    void checkpoint() {
        hours++;
        history = ledger.checkpoint(hour(hours), CheckpointNeeds.since(hour(hours)))
                .orElseThrow();
    }

    /** An hour later. */
    <T extends HasMetadata> T sign(T object) {
        hours++;
        append(git.shop.settings(object, "ada", "ben"));
        return object;
    }

    @Override
    public void close() {
        repository.close();
    }
}

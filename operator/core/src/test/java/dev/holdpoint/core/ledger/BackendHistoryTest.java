package dev.holdpoint.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.InterventionRequest.Action;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.backend.LockKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each mode must be the same from the whole ledger and from a checkpoint. */
class BackendHistoryTest {
    private static final String ADDRESS = "s3://states/shop";
    private static final List<LockKind> FILE = List.of(LockKind.FILE);

    private final Book book = new Book().add(Book.settings(1));
    private Instant now = Book.NOON;

    private void recorded(BackendMode mode) {
        book.add(new BackendRecorded(Book.STACK, ADDRESS, FILE, mode, Optional.of(Book.digest("state"))), now);
    }

    private void signed(Action action, String target) {
        SignedTag tag = new SignedTag("refs/tags/" + book.entries.size(), Book.bytes("tag"));
        book.add(new Intervention(action, "ada", target, Optional.empty(), new Intervention.Evidence.Tag(tag)), now);
    }

    private void assertMode(String address, List<LockKind> locks, BackendMode expected) {
        now = now.plusSeconds(3600);
        book.add(Checkpoint.after(book.history(), "a".repeat(40), CheckpointNeeds.since(now)), now);
        assertThat(List.of(book.history(), ((Chain.Result.Sound) Chain.resume(book.entries.getLast())).history()))
                .extracting(it -> new BackendHistory(it.proven())
                        .standing(Book.STACK, address, locks)
                        .mode())
                .containsOnly(expected);
    }

    @Test
    void only_a_later_resume_that_names_the_stack_ends_a_loss() {
        recorded(BackendMode.KEPT);
        signed(Action.RESUME, Book.STACK);
        assertMode(ADDRESS, FILE, BackendMode.KEPT);

        recorded(BackendMode.LOCK_LOST);
        signed(Action.RESUME, "*");
        signed(Action.RESUME, "another");
        assertMode(ADDRESS, FILE, BackendMode.LOCK_LOST);

        signed(Action.RESUME, Book.STACK);
        signed(Action.PAUSE, "*");
        assertMode(ADDRESS, FILE, BackendMode.CLAIMING);
    }

    @Test
    void another_address_or_kind_of_lock_is_claimed_again_but_a_new_lock_ends_no_loss() {
        List<LockKind> both = List.of(LockKind.values());
        recorded(BackendMode.KEPT);
        assertMode("s3://states/moved", FILE, BackendMode.CLAIMING);
        assertMode(ADDRESS, both, BackendMode.CLAIMING);

        recorded(BackendMode.FOREIGN_WRITE);
        assertMode(ADDRESS, both, BackendMode.FOREIGN_WRITE);
    }
}

package dev.holdpoint.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.InterventionRequest;
import dev.holdpoint.core.backend.BackendMode;
import dev.holdpoint.core.backend.BackendStanding;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Entries that must not be taken for more than they say about a backend. */
class BackendRestartsTest {
    private static final String ADDRESS = "s3://states/shop";

    private static Fact backend(BackendMode mode) {
        return new BackendRecorded(Book.STACK, ADDRESS, List.of(), mode, Optional.of(Book.digest("object")));
    }

    private static BackendStanding standing(Book book) {
        return new BackendHistory(book.history().proven()).standing(Book.STACK, ADDRESS, List.of());
    }

    @Test
    void a_foreign_write_before_the_first_claim_does_not_skip_the_check_of_plan_access() {
        assertThat(standing(new Book().add(backend(BackendMode.FOREIGN_WRITE))).started())
                .isFalse();
        assertThat(standing(new Book().add(backend(BackendMode.KEPT)).add(backend(BackendMode.FOREIGN_WRITE)))
                        .started())
                .isTrue();
    }

    @Test
    void an_apply_after_a_release_needs_another_write_before_the_next_release() {
        Book book = new Book().add(backend(BackendMode.RELEASED));
        assertThat(standing(book).mode()).isEqualTo(BackendMode.RELEASED);

        book.add(Book.vote("ada", Decision.APPROVE, 1))
                .add(Book.approved(1, 1, "ada"))
                .add(new PodIntended(Book.place(1), "pod-1"))
                .add(Book.applied(1));
        assertThat(standing(book).mode()).isEqualTo(BackendMode.CLAIMING);
    }

    @Test
    void a_resume_that_was_signed_before_a_loss_does_not_end_it() {
        Book book = new Book().add(backend(BackendMode.KEPT));
        InterventionRequest resume = new InterventionRequest(
                InterventionRequest.Action.RESUME, Book.STACK, book.history().head(), "");
        assertThat(new Interventions(book.history()).isCurrent(resume)).isTrue();
        assertThat(new Interventions(book.add(backend(BackendMode.LOCK_LOST)).history()).isCurrent(resume))
                .isFalse();
    }
}

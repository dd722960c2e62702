package dev.holdpoint.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each answer must be the same from the whole ledger and from a checkpoint. */
class TakeInsTest {
    private static final Instant LATER = Book.NOON.plusSeconds(3600);
    private static final OutsideState IMPORT = OutsideState.imported(Book.digest("upload"));

    private final Book book = new Book().add(Book.settings(1));
    private long orders;

    private void apply(Optional<OutsideState> outside) {
        String uid = "change-" + ++orders;
        PlanApproved approved = CheckpointTest.order(uid, orders, Tier.HIGH, Optional.empty());
        book.add(approved)
                .add(new PodIntended(approved.place(), "pod"))
                .add(new ChangeEnded(
                        ChangeEnded.End.APPLIED,
                        new ChangeEnded.Subject("agents/" + uid, uid, 1),
                        Optional.of(new ChangeEnded.Order(approved.place(), approved.plan())),
                        Optional.of(new ChangeEnded.StateMove("lineage", orders, orders + 1)),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        outside));
    }

    private List<TakeIns> readers() {
        book.add(Checkpoint.after(book.history(), "a".repeat(40), CheckpointNeeds.since(LATER)), LATER);
        return List.of(
                new TakeIns(book.history()),
                new TakeIns(((Chain.Result.Sound) Chain.resume(book.entries.getLast())).history()));
    }

    @Test
    void the_import_stays_known_after_later_applies() {
        apply(Optional.of(IMPORT));
        apply(Optional.empty());
        apply(Optional.empty());

        assertThat(readers()).allSatisfy(reader -> {
            assertThat(reader.last(Book.STACK)).hasValue(new TakeIns.Named(4, Book.STACK, "agents/change-1", IMPORT));
            assertThat(reader.last("another")).isEmpty();
        });
    }

    @Test
    void a_take_in_replaces_the_import_and_can_name_a_missing_object() {
        OutsideState missing = new OutsideState(Optional.empty(), true, Optional.of(12L));
        apply(Optional.of(IMPORT));
        apply(Optional.of(missing));
        apply(Optional.empty());

        assertThat(readers())
                .allSatisfy(reader -> assertThat(reader.last(Book.STACK).map(TakeIns.Named::outside))
                        .hasValue(missing));
    }
}

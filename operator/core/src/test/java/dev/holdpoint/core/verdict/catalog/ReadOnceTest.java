package dev.holdpoint.core.verdict.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a judgement remembers of the documents in a plan. */
class ReadOnceTest {
    private final List<String> read = new ArrayList<>();
    private final Catalog catalog = Catalog.of(List.of(), this::read, this::read);

    private Optional<Value> read(String text) {
        read.add(text.substring(0, 1));
        return Optional.of(new Value.Text(text));
    }

    @Test
    void one_judgement_reads_a_text_once_and_the_next_one_reads_it_again() {
        String values = "a".repeat(1_000);
        Catalog first = catalog.readingOnce();
        assertThat(first.template(values)).isEqualTo(first.template("a".repeat(1_000)));
        assertThat(read).containsExactly("a");
        assertThat(catalog.readingOnce().template(values)).contains(new Value.Text(values));
        assertThat(read).containsExactly("a", "a");
    }

    @Test
    void json_alone_is_another_reading_than_all_that_people_write() {
        Catalog once = catalog.readingOnce();
        once.template("a".repeat(1_000));
        once.document("a".repeat(1_000));
        assertThat(read).containsExactly("a", "a");
    }

    /** Whoever writes a plan does not choose how much memory that takes. */
    @Test
    void of_long_ones_the_last_four_are_remembered() {
        Catalog once = catalog.readingOnce();
        List.of("a", "b", "a", "c", "d", "a", "e", "b", "a").forEach(letter -> once.template(letter.repeat(1 << 20)));
        assertThat(read).containsExactly("a", "b", "c", "d", "e", "a");
    }
}

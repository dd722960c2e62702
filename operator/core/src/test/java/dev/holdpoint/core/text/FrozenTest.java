package dev.holdpoint.core.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FrozenTest {
    private static final int NAMES = 2_000;

    /** Each with each would be two million. */
    private static final int FEW = 100 * NAMES;

    private int comparisons;

    /** As texts of {@code Aa} and {@code BB} are: all with one hash, and in an order. */
    private final class Name implements Comparable<Name> {
        private final int number;

        Name(int number) {
            this.number = number;
        }

        @Override
        public int compareTo(Name other) {
            comparisons++;
            return Integer.compare(number, other.number);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && compareTo(name) == 0;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    private List<Name> names() {
        return IntStream.range(0, NAMES).mapToObj(Name::new).toList();
    }

    @Test
    void names_with_one_hash_are_not_compared_each_with_each() {
        assertThat(Frozen.set(names()).containsAll(names())).isTrue();
        assertThat(comparisons).isLessThan(FEW);
    }

    @Test
    void nor_are_they_as_keys() {
        Map<Name, String> entries = new TreeMap<>();
        names().forEach(name -> entries.put(name, ""));
        comparisons = 0;
        assertThat(Frozen.map(entries).keySet().containsAll(names())).isTrue();
        assertThat(comparisons).isLessThan(FEW);
    }

    @Test
    void nobody_changes_a_copy() {
        List<String> words = new ArrayList<>(List.of("b", "a", "b"));
        Set<String> copy = Frozen.set(words);
        words.clear();
        assertThat(copy).containsExactly("b", "a");
        assertThatThrownBy(copy::clear).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(Frozen.map(Map.of("a", "b"))::clear).isInstanceOf(UnsupportedOperationException.class);
    }
}

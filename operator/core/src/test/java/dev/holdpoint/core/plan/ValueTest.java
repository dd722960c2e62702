package dev.holdpoint.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ValueTest {
    private static final Value WORD = new Value.Text("word");

    @Test
    void fields_are_a_map_like_any_other_in_the_order_of_their_names() {
        Map<String, Value> given = new TreeMap<>(Comparator.reverseOrder());
        given.putAll(Map.of("a", WORD, "b", Value.nothing(), "c", Value.unknown()));
        Map<String, Value> entries = Value.Fields.of(given).entries();

        assertThat(entries.keySet()).containsExactly("a", "b", "c");
        assertThat(entries).isEqualTo(given).hasSameHashCodeAs(given).doesNotContainKey("d");
        assertThat(entries)
                .isNotEqualTo(
                        Value.Fields.of(Map.of("a", WORD, "b", WORD, "c", WORD)).entries());
        assertThatThrownBy(entries::clear).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void items_do_not_follow_the_list_that_they_were_made_of() {
        List<Value> given = new ArrayList<>(List.of(WORD));
        Value.Many many = new Value.Many(given);
        given.clear();
        assertThat(many.items()).containsExactly(WORD);
    }

    @Test
    void marks_go_at_any_depth_and_stay_in_the_value_that_was_asked() {
        Value plain = Value.Fields.of(Map.of("a", new Value.Many(List.of(WORD, WORD))));
        Value marked = Value.Fields.of(Map.of("a", new Value.Many(List.of(WORD, new Value.Secret(WORD)))));

        assertThat(marked.bare()).isEqualTo(plain);
        assertThat(Marks.secrets(marked)).containsExactly("word");
        assertThat(plain.bare()).isSameAs(plain);
    }
}

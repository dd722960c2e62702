package dev.holdpoint.reconcile.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.review.derive.RoundSources;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PreviewCacheTest {

    @Test
    void the_key_has_a_component_for_every_input_of_a_derivation() {
        assertThat(names(PreviewCache.Key.class)).isEqualTo(names(RoundSources.class));
    }

    private static List<String> names(Class<?> type) {
        return Stream.of(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
    }
}

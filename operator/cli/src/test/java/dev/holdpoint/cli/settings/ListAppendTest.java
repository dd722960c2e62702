package dev.holdpoint.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ListAppendTest {
    private static final List<?> BEN = List.of(Map.of("name", "ben"));

    @Test
    void comments_indentation_and_line_ends_stay() {
        String text =
                "spec:\r\n  version: 1\r\n  people: # all\r\n    - name: ada # lead\r\n  # next\r\n  solo: false\r\n";

        assertThat(ListAppend.append(text, 0, "people", BEN))
                .contains(text.replace("  # next", "    - name: ben\r\n  # next"));
    }

    @Test
    void a_list_that_is_absent_or_in_brackets_is_written_anew() {
        assertThat(ListAppend.append("spec:\n  version: 1\n", 0, "people", BEN))
                .contains("spec:\n  version: 1\n  people:\n  - name: ben\n");
        assertThat(ListAppend.append("spec:\n  version: 1\n  people: [{name: ada}]\n", 0, "people", BEN))
                .contains("spec:\n  version: 1\n  people:\n  - name: ada\n  - name: ben\n");
    }
}

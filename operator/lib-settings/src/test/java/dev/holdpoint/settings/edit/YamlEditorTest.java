package dev.holdpoint.settings.edit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.settings.YamlDocuments;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlEditorTest {
    private static List<JsonNode> read(String text) {
        return YamlDocuments.read(text).orThrow();
    }

    /** A semicolon stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '~', textBlock = """
            a: 1 # 🔒;# next;b: 'x';               => a: 2 # 🔒;# next;b: 'x';
            a: '🔒 # no';b: 1                      => a: '🔒 # no';b: 2;
            a: # all;    - x # lead;# next;b: 1;   => a: # all;    - x # lead;    - z;# next;b: 1;
            a:;- x # gone;# stays - here;- z # z;  => a:;# stays - here;- z # z;
            a:;  # on b;  b: 1;                    => a:;  c: 2;  # on b;  b: 1;
            a:;- k: x # x;  v: [1, 2];             => a:;- k: x # x;  v: [1];  w: 3;- k: z;b: 1;
            a: [] # none;                          => a: # none;- x;
            a:;b: 1;                               => a: x;b: 1;
            a:;  # why;  c: |;    # text;b: 1;     => ~# why;b: 1;~
            a: {b: 1, c: 2, d: 3} # flow;          => a: {c: 5, "e": ["x"]} # flow;
            {"a": [1, 2], "b": 1}                  => {"a": [0, 1]};
            a: [1, # one;  2];                     => a: [1 # one;   ];
            a: |+;  x;;                            => a: |+;  x;;b: 1;
            a: |;  x;;                             => a: |;  x;b: 1;;
            a: |;  x                               => a: x;b: 1;
            a: 1;    # deep;                       => a: 1;"b": "x\\n";    # deep;
            ---;---;a: 1;...;---;a: 1;---;         => ---;---;a: 1;...;---;a: 2;---;
            kind: List;items:;- a: 1;- a: 1;       => kind: List;items:;- a: 1;- b: 2;  a: 1;
            """)
    void only_the_difference_is_written(String before, String after) {
        for (String newline : before.contains(";") ? List.of("\n", "\r\n") : List.of("\n")) {
            String expected = after.replace(";", newline);
            assertThat(YamlEditor.edit(before.replace(";", newline), read(expected)))
                    .contains(expected);
        }
    }

    @Test
    void any_value_becomes_any_other_in_each_style() {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            Object old = Map.of("spec", value(random, 3));
            List<JsonNode> wanted = List.of(SettingsYaml.tree(Map.of("spec", value(random, 3))));
            String block = SettingsYaml.text(List.of("top"), old);
            for (String text : List.of(
                    block,
                    "\uFEFF" + block.strip(),
                    block.replace("\n", "\r"),
                    SettingsYaml.tree(old).toPrettyString().replace("\n", " # c\n"))) {
                assertThat(YamlEditor.edit(text, wanted).map(YamlEditorTest::read))
                        .as("%s to %s", text, wanted)
                        .contains(wanted);
            }
        }
    }

    private static Object value(Random random, int depth) {
        if (depth == 0 || random.nextInt(6) == 0) {
            return List.of(1, "no", "a # 🔒", "- x\n# y\n", "").get(random.nextInt(5));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        random.ints(random.nextInt(5), 0, 3).forEach(name -> fields.put("k" + name, value(random, depth - 1)));
        return random.nextInt(3) == 0 ? List.copyOf(fields.values()) : fields;
    }

    @Test
    void a_text_that_would_get_other_values_is_not_edited() {
        assertThat(YamlEditor.edit("? a\n: 1\n", read("a: 2"))).isEmpty();
    }
}

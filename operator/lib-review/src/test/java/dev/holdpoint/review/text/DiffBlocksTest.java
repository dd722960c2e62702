package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiffBlocksTest {
    private static String block(String address, int lines) {
        return "  # " + address + " will be created\n  # (a remark)\n+ resource {\n" + "+     size = 1\n".repeat(lines)
                + "+ }\n\n";
    }

    @Test
    void an_address_selects_a_resource_its_instances_or_a_module() {
        DiffBlocks diff = DiffBlocks.of(
                block("a.b[0]", 1) + block("a.bc", 1) + block("module.m.a.b", 1) + "  # a.old has moved to a.new\n");

        assertThat(diff.at("a.b").blocks()).containsExactly(block("a.b[0]", 1));
        assertThat(diff.at("module.m").blocks()).containsExactly(block("module.m.a.b", 1));
        assertThat(diff.at("a.new")).isEqualTo(diff.at("a.old"));
    }

    @ParameterizedTest
    @CsvSource({"1, 5000, 1", "3, 5000, 3", "100, 20, 100", "5000, 3, 100"})
    void a_long_diff_keeps_its_first_attributes_and_many_addresses(int resources, int lines, int named) {
        String whole = IntStream.range(0, resources)
                .mapToObj(i -> block("a.b" + i, lines))
                .collect(Collectors.joining());

        String shown = DiffBlocks.of(DiffBlocks.of(whole).within(65_536)).within(8_000);

        assertThat(shown)
                .hasSizeLessThanOrEqualTo(8_000)
                .contains("size = 1", "a.b" + (named - 1) + " will")
                .containsOnlyOnce("Shortened");
        assertThat(DiffBlocks.of(shown).isShortened()).isTrue();
    }

    @Test
    void a_folded_resource_has_the_diff_that_it_shares() {
        String folded =
                block("a.b", 1).stripTrailing() + "\n  # (same diff: a.c[0], name = \"x\")\n  # (same diff: a.de)\n";
        DiffBlocks diff = DiffBlocks.of(folded + block("a.d", 1));

        assertThat(diff.at("a.c").blocks()).containsExactly(folded);
        assertThat(diff.at("a.de").blocks()).containsExactly(folded);
        assertThat(diff.at("a.d").blocks()).containsExactly(block("a.d", 1));
    }
}

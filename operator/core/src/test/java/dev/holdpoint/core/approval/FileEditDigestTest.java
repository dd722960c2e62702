package dev.holdpoint.core.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Versions of a file are written with a bar between them, and a semicolon for a line end. */
class FileEditDigestTest {
    private static FileLines version(String text) {
        return FileLines.of(Optional.of(text.strip())
                .filter(it -> !it.equals("none"))
                .map(it -> it.replace(";", "\n").getBytes(StandardCharsets.UTF_8)));
    }

    private static List<FileLines> versions(String texts) {
        return Stream.of(texts.split("\\|")).map(FileEditDigestTest::version).toList();
    }

    private static FileEditDigest edit(String texts) {
        return FileEditDigest.between(
                        "a b.tf", versions(texts).getFirst(), versions(texts).getLast())
                .orElseThrow();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            as it is,                    a=1;b=1 | a=2;b=1, a=1;b=1 | a=2;b=1,                     0-1
            after another edit,          a=1;b=1 | a=2;b=1, a=1;b=1 | a=1;b=2 | a=2;b=2,           1-2
            squashed with another edit,  a=1;b=1 | a=2;b=1, a=1;b=1 | a=2;b=2,                     0-1
            in two commits,              a=1;b=1 | a=2;b=2, a=1;b=1 | a=2;b=1 | a=2;b=2,           0-2
            formatted,                   a=1;b=1 | a=2;b=1, a=1;b=1 | a   = 2;;b = 1,              0-1
            another value is no match,   a=1;b=1 | a=2;b=1, a=1;b=1 | a=3;b=1,                     no
            reverted,                    a=1;b=1 | a=2;b=1, a=1;b=1 | a=2;b=1 | a=1;b=1,           no
            reverted under another edit, a=1;b=1 | a=2;b=1, a=1;b=1 | a=2;b=1 | a=2;b=2 | a=1;b=2, no
            reverted and corrected,      a=1;b=1 | a=2;b=1, a=1;b=1 | a=2;b=1 | a=1;b=1 | a=3;b=1, no
            reverted and made again,     a=1;b=1 | a=2;b=1, a=1;b=1 | a=2;b=1 | a=1;b=1 | a=2;b=1, 2-3
            reverted in part,            a=1;b=1 | a=2;b=2, a=1;b=1 | a=2;b=2 | a=1;b=2,           0-1
            altered afterwards,          a=1;b=1 | a=2;b=1, a=1;b=1 | a=2;b=1 | a=3;b=1,           0-1
            a new file,                  none | a=1,        none | a=1,                            0-1
            a new file that is deleted,  none | a=1,        none | a=1 | none,                     no
            a deleted file,              a=1 | none,        a=1 | a=1;b=1 | none,                  1-2
            swapped lines,               a=1;b=1 | b=1;a=1, a=1;b=1 | b=1;a=1,                     0-1
            swapped back,                a=1;b=1 | b=1;a=1, a=1;b=1 | b=1;a=1 | a=1;b=1,           no
            """)
    void an_edit_is_found_until_it_is_reverted(String name, String edit, String history, String expected) {
        assertThat(edit(edit)
                        .findIn(versions(history))
                        .map(it -> it.before() + "-" + it.after())
                        .orElse("no"))
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            renamed,                      a=1;b=1;c=1 | none, none | a=1;b=1;c=1, true
            renamed and altered,          a=1;b=1;c=1 | none, none | a=1;b=1;c=2, true
            one line of it,               a=1;b=1;c=1 | a=1;b=1, d=1 | d=1;c=1,   true
            copied,                       a=1;b=1;c=1 | a=1;b=1;c=1, none | a=1;b=1;c=1, false
            reverted beside a like edit,  a=1;b=1;c=1 | none, none | a=1;d=1;e=1, false
            the other file had the lines, a=1;b=1;c=1 | none, a=1;b=1 | a=1;b=1;d=1, false
            """)
    void lines_have_moved_if_another_file_gains_most_of_those_that_are_lost(
            String name, String own, String other, boolean moved) {
        assertThat(edit("none | a=1;b=1;c=1")
                        .lostBetween(versions(own).getFirst(), versions(own).getLast())
                        .filter(lost -> lost.isMostlyMadeBy(
                                versions(other).getFirst(), versions(other).getLast()))
                        .isPresent())
                .isEqualTo(moved);
    }

    @Test
    void the_ledger_reads_back_what_it_wrote_and_nothing_else() {
        RejectedEdit edit = new RejectedEdit(List.of("prod"), List.of(edit("a=1 | a=2;b=1"), edit("a=1 | none")));

        assertThat(RejectedEdit.parse(edit.render())).isEqualTo(edit);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RejectedEdit.parse("file a.tf\n".getBytes(StandardCharsets.UTF_8)));
    }
}

package dev.holdpoint.e2e.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.holdpoint.core.scan.AddedBlocks;
import dev.holdpoint.devtools.git.GitRole;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.reconcile.commits.MergeRule;
import dev.holdpoint.reconcile.commits.ThreeWayMerge;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Merges blocks that two sides add at one place, with the real line merge. */
class AddedBlocksTest {
    private static final String OLD = block("old");
    private static final String END = "\n" + block("end");
    private static final String A = "\n" + block("a");
    private static final String B = "\n" + block("b");
    private static final String C = "\n" + block("c");

    private static GitScene scene;
    private static JGitRepository repository;

    @BeforeAll
    static void start(@TempDir Path folder) {
        scene = new GitScene(folder);
        repository = scene.repository(GitRole.OPERATOR);
    }

    @AfterAll
    static void end() {
        repository.close();
        scene.close();
    }

    private static String block(String name) {
        return "resource \"terraform_data\" \"%s\" {\n  input = \"%s\"\n}\n".formatted(name, name);
    }

    private static Optional<String> merge(String ancestor, String base, String source) {
        return AddedBlocks.merge(bytes(ancestor), bytes(base), bytes(source), repository::mergeText)
                .map(it -> new String(it, StandardCharsets.UTF_8));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Both sides insert their text between the same two parts. */
    private static Arguments between(String name, String above, String base, String source, String below) {
        return arguments(
                name, above + below, above + base + below, above + source + below, above + base + source + below);
    }

    static Stream<Arguments> additions() {
        String heredoc = "\noutput \"b\" {\n  value = <<-EOT\n}\n\nresource \"terraform_data\" \"a\" {\n  EOT\n}\n";
        String edited = OLD.replace("= \"old\"", "= \"größer\"");
        return Stream.of(
                between("at the end", OLD, A, B, ""),
                between("between blocks", OLD, A, B, END),
                between("at the top", "", block("a") + "\n", block("b") + "\n", OLD),
                between("below a header", "# Licence\n\n", block("a") + "\n", block("b") + "\n", OLD),
                between("without blank lines", OLD, block("a"), block("b"), ""),
                between("several", OLD, A + C, B + END, ""),
                between("after repeated blocks", "locals {}\n\nlocals {}\n", A, B, ""),
                between("with comments", OLD, "\n# A\n// more" + A, "\n/*\n * B\n */" + B + "# after B\n", ""),
                between("with equal comments", OLD, "\n# Server" + A, "\n# Server" + B, "\n# Server" + END),
                between("above a last comment", OLD, A, B, "\n/*\n * End\n */\n"),
                between("with a block in a heredoc", OLD, A, heredoc, ""),
                between(
                        "each kind",
                        OLD,
                        "\nvariable \"x\" {}\ndata \"t\" \"x\" {}\n",
                        "\noutput \"x\" { value = 1 } # one\nmodule x {\n}\nresource \"t\" \"x\" {}\n",
                        ""),
                arguments("in a new file", "", block("a"), block("b"), block("a") + B),
                arguments(
                        "at two places",
                        OLD + C,
                        OLD + A + C + END,
                        OLD + B + C + heredoc,
                        OLD + A + B + C + END + heredoc),
                arguments("with an edit elsewhere", OLD, OLD + A, edited + B, edited + A + B),
                arguments("with trimmed blank lines", OLD + "\n\n", OLD + A, OLD + B, OLD + A + B),
                arguments("with a block that is merged already", OLD, OLD + A + C, OLD + A + B, OLD + A + C + B));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("additions")
    void both_additions_are_kept_once_however_the_file_is_saved(
            String name, String ancestor, String base, String source, String merged) {
        for (UnaryOperator<String> saved : List.<UnaryOperator<String>>of(
                text -> text,
                text -> text.replace("\n", "\r\n"),
                text -> "\uFEFF" + text,
                String::stripTrailing,
                text -> text.replace("\n", "\r\n").stripTrailing())) {
            String expected = saved.apply(merged);
            assertThat(merge(saved.apply(ancestor), saved.apply(base), saved.apply(source)))
                    .as(name)
                    .contains(expected);
            assertThat(merge(saved.apply(ancestor), expected, saved.apply(source)))
                    .as("%s, merged again", name)
                    .contains(expected);
        }
    }

    @Test
    void the_sides_may_end_their_lines_differently() {
        assertThat(merge(OLD.strip(), OLD + A, (OLD + B).strip())).contains(OLD + A + B);
        String windows = OLD.replace("\n", "\r\n");
        assertThat(merge(windows.strip(), windows + A, windows.strip() + "\n" + B))
                .contains(windows.strip() + "\n" + A + B);
    }

    static Stream<Arguments> conflicts() {
        return Stream.of(
                arguments("one address, two bodies", OLD + A, OLD + A.replace("= \"a\"", "= 1")),
                arguments("one address, quoted and not", OLD + "module x {}\n", OLD + "module \"x\" {}\n"),
                arguments("one address at two places", block("b") + "\n" + OLD + A, OLD + B),
                arguments("one block with two comments", OLD + "\n# Yours" + A, OLD + "\n# Mine" + A),
                arguments("locals", OLD + A, OLD + "\nlocals {}\n"),
                arguments("a provider beside a resource", OLD + A + "\nprovider \"aws\" {}\n", OLD + B),
                arguments("a moved block", OLD + A, OLD + B + "\nmoved {\n  from = a.a\n  to = a.b\n}\n"),
                arguments("only a comment", OLD + A, OLD + "\n# Note\n"),
                arguments("the neighbour is removed", block("a"), OLD + B),
                arguments(
                        "one line is edited twice",
                        OLD.replace("= \"old\"", "= 1") + A,
                        OLD.replace("= \"old\"", "= 2") + B),
                arguments("the line endings are converted", OLD + A, (OLD + B).replace("\n", "\r\n")),
                arguments("half a block", OLD + A, OLD + "\nresource \"terraform_data\" \"b\" {\n"),
                arguments("a comment that is left open", OLD + A + "/*\n", OLD + B + "# */\n"),
                arguments("an argument", OLD + A, OLD + B + "count = 1\n"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("conflicts")
    void anything_else_still_conflicts(String name, String one, String other) {
        assertThat(merge(OLD, one, other)).as(name).isEmpty();
        assertThat(merge(OLD, other, one)).as(name).isEmpty();
    }

    @Test
    void an_edited_comment_at_the_place_conflicts() {
        assertThat(merge(OLD + "# End\n", OLD + A + "# End\n", OLD + B + "# The end\n"))
                .isEmpty();
    }

    @Test
    void only_a_proposals_configuration_files_are_merged_so() {
        List<String> files = List.of("a.tf", "b.tofu", "c.hcl", "d.tftpl");
        files.forEach(file -> scene.put(file, OLD));
        scene.commit("Start");
        scene.git("branch", "side");
        String base = append(files, A);
        scene.git("checkout", "-q", "side");
        String side = append(files, B);
        scene.git("push", "-q", "-f", "origin", "main", "side:holdpoint/side");
        repository.fetch();

        assertThat(ThreeWayMerge.of(repository, MergeRule.PROPOSAL, base, side)
                        .orElseThrow()
                        .conflicts())
                .containsExactly("c.hcl", "d.tftpl");
        assertThat(ThreeWayMerge.of(repository, base, side).orElseThrow().conflicts())
                .containsExactly("a.tf", "b.tofu", "c.hcl", "d.tftpl", "new.tf");
    }

    private static String append(List<String> files, String block) {
        files.forEach(file -> scene.put(file, OLD + block));
        scene.put("new.tf", block);
        scene.commit("Append");
        return scene.git("rev-parse", "HEAD");
    }
}

package dev.holdpoint.e2e.policies;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.GitSource;
import dev.holdpoint.api.Holdpoint;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.e2e.cluster.ClusterExtension;
import dev.holdpoint.e2e.cluster.TestCluster;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@ExtendWith(ClusterExtension.class)
class KindsTest {
    @Test
    void a_real_api_server_serves_all_kinds(TestCluster test) {
        assertThat(test.installer()
                        .getApiResources(Holdpoint.GROUP + "/" + Holdpoint.VERSION)
                        .getResources())
                .filteredOn(kind -> !kind.getName().contains("/"))
                .hasSize(10);
    }

    /** What an agent gets back is all that it can mend its request by. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("malformed")
    void a_malformed_change_is_refused_with_the_path_of_its_field(
            String what, Consumer<ChangeSpec> spoil, String path, String says, TestCluster test) {
        InfrastructureChange change = ChangeObjects.of("malformed", Cast.AGENT, "shop");
        spoil.accept(change.getSpec());

        Attempt answer = Attempt.of(
                () -> Cast.of(test).claude().resource(change).dryRun().create());
        answer.mustBreak(path);
        answer.mustBreak(says);
    }

    static Stream<Arguments> malformed() {
        return Stream.of(
                malformed(
                        "both sources",
                        spec -> spec.source.git = branch("refs/heads/agents/x"),
                        "spec.source",
                        "exactly one of"),
                malformed(
                        "a pushed branch without a name",
                        spec -> {
                            spec.source.files = null;
                            spec.source.git = new GitSource();
                        },
                        "spec.source.git",
                        "set ref"),
                malformed("no source", spec -> spec.source.files = null, "spec.source", "exactly one of"),
                malformed(
                        "65 files",
                        spec -> spec.source.files = Collections.nCopies(65, spec.source.files.getFirst()),
                        "spec.source.files",
                        "must have at most 64 items"),
                malformed(
                        "two files that are too much together",
                        spec -> {
                            spec.source.files.getFirst().content = "x".repeat(180_000);
                            spec.source.files = Collections.nCopies(2, spec.source.files.getFirst());
                        },
                        "spec.source",
                        "256 KiB in total"),
                malformed(
                        "a branch that is no agent's",
                        spec -> {
                            spec.source.files = null;
                            spec.source.git = branch("refs/heads/main");
                        },
                        "spec.source.git.ref",
                        "^refs/heads/agents/"),
                malformed(
                        "two stacks",
                        spec -> spec.stacks = List.of("shop", "bank"),
                        "spec.stacks",
                        "must have at most 1 item"),
                malformed("no title", spec -> spec.title = null, "spec.title", "Required value"),
                malformed(
                        "an edit without an operation",
                        spec -> spec.source.files = List.of(edit("stacks/shop/main.tf")),
                        "spec.source.files[0].operation",
                        "Required value"),
                malformed(
                        "a new file without content",
                        spec -> spec.source.files.getFirst().content = null,
                        "spec.source.files[0]",
                        "one of content"),
                malformed(
                        "a new file with two contents",
                        spec -> spec.source.files.getFirst().contentBase64 = "IyBub25l",
                        "spec.source.files[0]",
                        "one of content"),
                malformed(
                        "a file that goes and gets content",
                        spec -> spec.source.files.getFirst().operation = EditOperation.Delete,
                        "spec.source.files[0]",
                        "Delete takes neither"),
                malformed("a title of a page", spec -> spec.title = "x".repeat(201), "spec.title", "Too long"));
    }

    private static Arguments malformed(String what, Consumer<ChangeSpec> spoil, String path, String says) {
        return Arguments.of(what, spoil, path, says);
    }

    private static GitSource branch(String ref) {
        GitSource git = new GitSource();
        git.ref = ref;
        return git;
    }

    private static FileEditSpec edit(String path) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = path;
        return edit;
    }
}

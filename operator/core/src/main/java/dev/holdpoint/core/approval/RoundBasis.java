package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.Finding;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts of a round that its statement lacks and that a later round needs in order to keep its approvals. The ledger has
 * them only for stacks whose policies keep approvals. Every digest is of published text.
 *
 * @param planned when the plan was published, in whole seconds
 * @param baseCommit the parent of the change commit
 * @param sourceCommit the pushed commit that has the edits; empty for inline edits
 * @param baseTree digest of the stack's inputs at the base commit
 * @param tree digest of the stack's inputs at the change commit
 * @param findings from {@link #digestOf}
 */
public record RoundBasis(
        Instant planned,
        String baseCommit,
        Optional<String> sourceCommit,
        Sha256 baseTree,
        Sha256 tree,
        Sha256 findings) {
    private static final Pattern LINE_AND_COLUMN = Pattern.compile("(:[0-9]+){1,2}$");

    /** Names a verdict's redacted findings. Line numbers are left out, because another change may insert lines above. */
    public static Sha256 digestOf(List<Finding> findings) {
        String text = findings.stream()
                .map(it -> Stream.of(
                                it.rule(),
                                it.severity().word(),
                                it.tier().name(),
                                LINE_AND_COLUMN.matcher(it.address()).replaceFirst(""),
                                it.effect(),
                                it.saw())
                        .map(part -> part.length() + ":" + part)
                        .collect(Collectors.joining()))
                .sorted()
                .collect(Collectors.joining("\n", "holdpoint findings v1\n", ""));
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8));
    }
}

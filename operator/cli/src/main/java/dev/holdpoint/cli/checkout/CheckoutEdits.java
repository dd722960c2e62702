package dev.holdpoint.cli.checkout;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.cli.adopt.CheckoutStatus;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.InputPaths;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.review.scan.StaticScan;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Applies the operator's edit rules to the inputs that differ between two checkouts, as it would to a pull request. */
final class CheckoutEdits {
    private CheckoutEdits() {}

    static List<EditFinding> judge(Path base, Path head, StackSpec stack) throws IOException {
        Function<String, List<TreeEntry>> before = files(base);
        Function<String, List<TreeEntry>> after = files(head);
        Map<String, Integer> touched = new TreeMap<>();
        List<EditFinding> findings = new ArrayList<>();
        try {
            Set<String> inputs = inputs(before, stack);
            inputs.addAll(inputs(after, stack));
            for (String path : inputs) {
                Optional<TreeEntry> now = file(after, path);
                if (!Arrays.equals(content(file(before, path)), content(now)) && !isInSubmodule(head, path)) {
                    touched.put(path, now.map(TreeEntry::mode).orElse(0));
                    now.ifPresent(file -> findings.addAll(
                            file.content().length > Tree.MAX_FILE
                                    ? List.of(EditRules.tooLarge(path))
                                    : EditRules.content(path, file.content())));
                }
            }
            if (!touched.isEmpty()) {
                findings.addAll(0, EditRules.judge(touched, StackScope.of(stack, touched.keySet(), before, after)));
            }
            return findings;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Function<String, List<TreeEntry>> files(Path root) throws IOException {
        return RepositoryIndex.of(root, CheckoutStatus.of(root).ignored())::list;
    }

    /** By their paths in the repository, which differ from those in a run for links and Terragrunt sources. */
    private static Set<String> inputs(Function<String, List<TreeEntry>> files, StackSpec stack) {
        Set<String> listed = new TreeSet<>();
        InputPaths used = StaticScan.inputs(
                        path -> {
                            List<TreeEntry> entries = files.apply(path);
                            entries.forEach(entry -> listed.add(entry.rawPath()));
                            return entries;
                        },
                        stack)
                .used();
        listed.removeIf(path -> !used.contains(path));
        return listed;
    }

    /** The operator sees a submodule's commit, and no edits of its files. */
    private static boolean isInSubmodule(Path root, String path) {
        return Stream.iterate(
                        new File(root.toFile(), path), folder -> !folder.equals(root.toFile()), File::getParentFile)
                .anyMatch(folder -> new File(folder, ".git").exists());
    }

    private static Optional<TreeEntry> file(Function<String, List<TreeEntry>> files, String path) {
        return files.apply(path).stream()
                .filter(entry -> entry.rawPath().equals(path))
                .findFirst();
    }

    private static byte[] content(Optional<TreeEntry> file) {
        return file.map(TreeEntry::content).orElse(null);
    }
}

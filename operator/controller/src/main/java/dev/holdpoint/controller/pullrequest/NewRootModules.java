package dev.holdpoint.controller.pullrequest;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.MovedRoot;
import dev.holdpoint.core.scan.RootFolders;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Body;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.review.scan.ConfigurationParser;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.review.text.NewRootNotice;
import dev.holdpoint.settings.RecordedStack;
import dev.holdpoint.settings.TextEncoding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the root modules and Terragrunt units that a pull request adds or removes, and tells people how to update the stacks. */
final class NewRootModules {
    private static final String UNIT = "terragrunt.hcl";
    private static final Pattern CONFIGURATION =
            Pattern.compile("(?s)(.*/)?([^./][^/]*\\.(tf|tofu)(\\.json)?|terragrunt\\.hcl)");
    private static final Set<String> DECLARATIONS = Set.of("variable", "locals", "terraform");

    /** Bounds the work for a pull request that anyone may have opened. */
    private static final int MAX_FILES = 200;

    private final IntakeSubject subject;
    private final Repository repository;
    private final List<String> withoutStack = new ArrayList<>();
    private boolean hasNewStack;
    private final boolean editsRetired;

    /** By stack, the new folder of its root module; empty if that is deleted. */
    private final SortedMap<String, Optional<String>> removed = new TreeMap<>();

    NewRootModules(
            IntakeSubject subject, String baseHead, SortedSet<String> edited, List<AffectedStacks.Affected> affected) {
        this.subject = subject;
        this.repository = subject.context().repository();
        Map<String, List<String>> added = edited.stream()
                .filter(CONFIGURATION.asMatchPredicate())
                .limit(MAX_FILES)
                .filter(path -> repository.file(baseHead, path).isEmpty())
                .collect(Collectors.groupingBy(NewRootModules::folder, TreeMap::new, Collectors.toList()));
        Set<String> called = new HashSet<>();
        added.forEach((folder, files) -> {
            if (repository.tree(baseHead, folder).stream()
                    .map(TreeEntry::rawPath)
                    .anyMatch(path -> folder(path).equals(folder)
                            && CONFIGURATION.matcher(path).matches())) {
                return;
            }
            if (affected.stream().anyMatch(it -> folder.equals(it.stack().spec().path))) {
                hasNewStack = true;
            } else if (isRoot(
                    folder,
                    files,
                    called,
                    affected.stream().anyMatch(it -> it.inputs().containsAll(files)))) {
                withoutStack.add(folder);
            }
        });
        withoutStack.removeAll(called);
        for (AffectedStacks.Affected stack : affected) {
            StackSpec spec = stack.stack().spec();
            List<String> roots = Stream.concat(
                            Stream.of(Objects.requireNonNullElse(spec.path, "")),
                            Stream.ofNullable(spec.movedFrom)
                                    .filter(any -> StackScope.isMoving(spec, path -> repository.tree(baseHead, path))))
                    .toList();
            roots.stream()
                    .filter(root ->
                            edited.stream().anyMatch(path -> folder(path).equals(root)) && hasRoot(baseHead, root))
                    .findFirst()
                    .filter(any -> roots.stream().noneMatch(root -> hasRoot(subject.source(), root)))
                    .ifPresent(root -> removed.put(stack.stack().name(), successor(baseHead, root)));
        }
        editsRetired = RecordedStack.besides("", subject.context().history().proven()).stream()
                .map(RecordedStack::spec)
                .anyMatch(it -> !it.active()
                        && edited.stream().anyMatch(path -> folder(path).equals(it.path)));
    }

    private boolean hasRoot(String commit, String folder) {
        return MovedRoot.hasRoot(repository.tree(commit, folder), folder);
    }

    /** The new root module that has most of this folder's files. */
    private Optional<String> successor(String baseHead, String root) {
        List<String> targets = repository
                .renames(repository.mergeBase(baseHead, subject.source()).orElse(baseHead), subject.source())
                .entrySet()
                .stream()
                .filter(it -> folder(it.getKey()).equals(root))
                .map(it -> folder(it.getValue()))
                .toList();
        return withoutStack.stream()
                .filter(targets::contains)
                .max(Comparator.comparingInt(it -> Collections.frequency(targets, it)));
    }

    boolean removesRoot() {
        return !removed.isEmpty();
    }

    /**
     * @param called receives the folders that this one uses as modules
     * @param used whether a stack has these files among its inputs, as it has all files below its own folder
     */
    private boolean isRoot(String folder, List<String> files, Set<String> called, boolean used) {
        boolean backend = false;
        boolean content = false;
        boolean provider = false;
        for (String file : files) {
            for (Block block : blocks(file)) {
                backend |= block.type().equals("terraform")
                        && block.body().blocks().stream()
                                .anyMatch(it -> it.type().matches("backend|cloud"));
                provider |= block.type().equals("provider");
                content |= file.endsWith(UNIT)
                        ? block.type().matches("include|terraform")
                        : !DECLARATIONS.contains(block.type());
                block.body()
                        .attribute("source")
                        .flatMap(it -> it.value().literal())
                        .filter(source -> (folder + "/" + source).matches("[ -~]*") && source.startsWith("."))
                        .map(source -> Path.of(folder, source).normalize().toString())
                        .filter(it -> !it.equals(folder))
                        .ifPresent(called::add);
            }
        }
        return !RootFolders.isRolesModule(
                        folder, path -> repository.file(subject.source(), path).isPresent())
                && (backend
                        ? !RootFolders.isExample(folder)
                        : content
                                && (provider || !used)
                                && !RootFolders.isInModulesFolder(folder)
                                && !RootFolders.isExampleOrTest(folder));
    }

    private List<Block> blocks(String file) {
        return repository
                .file(subject.source(), file)
                .flatMap(bytes -> TextEncoding.decode(bytes) instanceof Parsed.Ok<String>(var text)
                        ? ConfigurationParser.parse(file, text)
                        : Optional.empty())
                .map(Body::blocks)
                .orElse(List.of());
    }

    private static String folder(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    boolean needStacks() {
        return !withoutStack.isEmpty();
    }

    /** Writes the comment, and replaces it once the stacks exist. */
    void comment() {
        if (removesRoot()) {
            subject.notice(NewRootNotice.removed(removed));
        } else if (needStacks()) {
            subject.notice(NewRootNotice.needsStack(
                    withoutStack, subject.context().settings().repository().getSpec(), subject.source()));
        } else if ((hasNewStack || editsRetired)
                && subject.discussion()
                        .forge()
                        .comment(subject.pull().number(), Optional.empty(), NewRootNotice.MARKER)
                        .isPresent()) {
            subject.notice(hasNewStack ? NewRootNotice.ADDED : NewRootNotice.RESOLVED);
        }
    }
}

package dev.holdpoint.reconcile.commits;

import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.AskedEdit;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.EditFinding;
import dev.holdpoint.core.change.EditRules;
import dev.holdpoint.core.change.EditScope;
import dev.holdpoint.core.change.FileEdit;
import dev.holdpoint.core.change.InlineEdits;
import dev.holdpoint.core.change.ReplaceAddresses;
import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.core.change.Requested;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.intake.Requester;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitDraft.FileWrite;
import dev.holdpoint.ports.git.Refs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.review.scan.StackScope;
import dev.holdpoint.settings.RecordedStack;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Builds the commit with a change's edits. It is pure except for reading the repository: the same change, base and
 * source give the same commit.
 */
public final class ChangeBuilder {
    private final Repository repository;
    private final CommitDraft.Ident committer;
    private final StackSpec stack;
    private final List<RecordedStack> others;

    /**
     * @param committer the operator; the draft is unsigned, so that a role without its key can build and compare it
     * @param stack decides whether an edit may move a Git submodule, or be in a local module outside the signed folders
     */
    public ChangeBuilder(Repository repository, CommitDraft.Ident committer, StackSpec stack) {
        this(repository, committer, stack, List.of());
    }

    /** @param others the stacks whose root modules the change may edit too */
    public ChangeBuilder(
            Repository repository, CommitDraft.Ident committer, StackSpec stack, List<RecordedStack> others) {
        this.others = others;
        this.stack = stack;
        this.repository = repository;
        this.committer = committer;
    }

    /**
     * Builds or refuses.
     *
     * @param target where it shall go; {@link BaseBranch#head} the first time, the recorded base when built again
     * @param refs what the last fetch saw
     */
    public BuildResult build(InfrastructureChange change, BaseBranch target, Refs refs) {
        ChangeSpec spec = change.getSpec();
        List<EditFinding> findings = new ArrayList<>();
        if (spec.baseBranch != null && !spec.baseBranch.equals(target.branch())) {
            findings.add(new EditFinding(
                    "base-branch",
                    printable(spec.baseBranch),
                    "changes of this repository go to " + target.branch() + ".",
                    "Leave baseBranch out."));
        }
        if (refs.at(target.ref())
                .filter(head -> repository.contains(head, target.base()))
                .isEmpty()) {
            findings.add(new EditFinding(
                    "base-rewritten",
                    target.branch(),
                    "the base branch was rewritten and no longer holds the commit that this change stands on.",
                    "To plan on the new base, "
                            + ChangeOrigin.of(change).requested().planAgain() + "."));
        }
        Edits edits = edits(change, target, refs);
        findings.addAll(ReplaceAddresses.findings(spec.replace));
        findings.addAll(PlanScopes.findings(spec));
        findings.addAll(edits.findings());
        if (!findings.isEmpty()) {
            return new BuildResult.Refused(findings.stream().distinct().toList());
        }
        return new BuildResult.Ready(draft(change, target, edits), target.base(), edits.source(), edits.emails());
    }

    /** What shall be written, or objections. */
    private record Edits(
            SortedMap<String, FileWrite> writes,
            Optional<String> source,
            Set<String> emails,
            List<EditFinding> findings) {
        static Edits refused(List<EditFinding> findings) {
            return new Edits(new TreeMap<>(), Optional.empty(), Set.of(), findings);
        }
    }

    private Edits edits(InfrastructureChange change, BaseBranch target, Refs refs) {
        Edits none = new Edits(new TreeMap<>(), Optional.empty(), Set.of(), List.of());
        return switch (ChangeOrigin.of(change)) {
            case ChangeOrigin.Files inline -> merged(change, inline.files(), target);
            case ChangeOrigin.Branch(var git) ->
                pushed(
                        new PushedEdits(repository, refs, target, Requested.BRANCH, MergeRule.of(change)).read(git),
                        target);
            case ChangeOrigin.PullRequest pull -> ofPullRequest(change, pull, target, refs);
            case ChangeOrigin.Unapplied unapplied -> none;
            case ChangeOrigin.Base base -> none;
        };
    }

    /** The retry of a change that only replaces resources edits no file. Nor does the follow-up for a stack whose edits were merged with another stack. */
    private Edits ofPullRequest(
            InfrastructureChange change, ChangeOrigin.PullRequest pull, BaseBranch target, Refs refs) {
        ChangeSpec spec = change.getSpec();
        PushedEdits.Reading reading = new PushedEdits(repository, refs, target, pull.requested(), MergeRule.of(change))
                .read(pull, spec.requester);
        return reading.merge().filter(merge -> merge.edits().isEmpty()).isPresent()
                        && (spec.replace != null || pull.isGrouped())
                ? new Edits(
                        new TreeMap<>(),
                        reading.merge().map(ThreeWayMerge::source),
                        reading.emails(),
                        reading.findings())
                : pushed(reading, target);
    }

    /** The target with the local modules and other root modules that these edits may touch. */
    private BaseBranch withModules(BaseBranch target, Map<String, FileWrite> writes) {
        Function<StackSpec, EditScope> scopes = spec -> StackScope.of(
                spec,
                writes.keySet(),
                path -> repository.tree(target.base(), path),
                new EditedTree(repository, target.base(), writes)::list);
        EditScope own =
                StackScope.followsCalls(stack) || stack.movedFrom != null ? scopes.apply(stack) : target.scope();
        return new BaseBranch(
                target.branch(),
                target.base(),
                others.stream()
                        .map(RecordedStack::spec)
                        .filter(other -> writes.keySet().stream()
                                .anyMatch(path -> StackScope.editsOtherRoot(stack, other, List.of(path))
                                        && differs(target, path, writes.get(path))))
                        .map(scopes)
                        .reduce(own, EditScope::and));
    }

    /** An unchanged file is in no diff, so nothing would check the requester against the stack whose folders it opened. */
    private boolean differs(BaseBranch target, String path, FileWrite write) {
        return !(write instanceof FileWrite.Put put)
                || repository
                        .file(target.base(), path)
                        .filter(before -> Arrays.equals(before, put.content()))
                        .isEmpty();
    }

    /** Inline edits are whole files. They become a commit where they were made, which is merged like a pushed one. */
    private Edits merged(InfrastructureChange change, List<FileEditSpec> files, BaseBranch target) {
        String fork = InlineBase.of(change).orElse(target.base());
        if (!repository.contains(target.base(), fork)) {
            if (files.stream().allMatch(file -> file.operation == EditOperation.Create)) {
                // New files can undo nothing.
                return inline(files, withModules(target, intended(files)));
            }
            return Edits.refused(List.of(new EditFinding(
                    "base-rewritten",
                    target.branch(),
                    "the edits were made on commit " + fork + ", which is not on the base branch.",
                    "Rebase your checkout on " + target.branch() + ", and " + Requested.PROPOSAL.planAgain() + ".")));
        }
        // A revision can come too late to keep the change that it supersedes from being applied.
        List<AppliedMerge> earlier = Optional.ofNullable(change.getSpec().supersedes)
                .map(name -> new ChangeId(change.getMetadata().getNamespace(), name))
                .map(id -> AppliedMerge.of(repository, id.toString(), fork, target.base()))
                .orElse(List.of());
        SortedMap<String, Integer> since = repository.touched(fork, target.base());
        if (earlier.isEmpty()
                && since.size() <= Repository.MAX_TOUCHED
                && files.stream().noneMatch(file -> ThreeWayMerge.meets(since, file.path))) {
            return inline(files, withModules(target, intended(files)));
        }
        BaseBranch then = new BaseBranch(target.branch(), fork, target.scope());
        Edits made = inline(files, withModules(then, intended(files)));
        if (!made.findings().isEmpty()) {
            return made;
        }
        String source = repository.write(draft(change, then, made));
        List<EditFinding> takenBack = AppliedMerge.findings(earlier, source, target.base());
        if (!takenBack.isEmpty()) {
            return Edits.refused(takenBack);
        }
        ThreeWayMerge merge = ThreeWayMerge.from(repository, MergeRule.of(change), fork, target.base(), source)
                .orElseThrow();
        List<EditFinding> findings =
                new ArrayList<>(new MergeConflicts(merge, fork, target).findings(Requested.PROPOSAL));
        if (!merge.edits().isEmpty()) {
            findings.addAll(rules(merge, target));
        }
        SortedMap<String, FileWrite> writes = merge.writes();
        // The search for credentials reads the contents from the writes.
        writes.replaceAll((path, write) ->
                write instanceof FileWrite.CopyFrom ? made.writes().get(path) : write);
        return new Edits(writes, Optional.empty(), Set.of(), findings);
    }

    /** The inline edits, assuming that each replaced or deleted file exists. Only files in the scope may be looked up. */
    private static Map<String, FileWrite> intended(List<FileEditSpec> files) {
        Set<String> present = files.stream()
                .filter(file -> file.operation != EditOperation.Create)
                .map(file -> file.path)
                .collect(Collectors.toSet());
        Map<String, FileWrite> writes = new TreeMap<>();
        if (InlineEdits.read(files.stream().map(ChangeBuilder::asked).toList(), present)
                instanceof InlineEdits.Sound(var edits)) {
            edits.forEach((path, edit) -> writes.put(path, write(edit, TreeEntry.REGULAR)));
        }
        return writes;
    }

    private Edits inline(List<FileEditSpec> files, BaseBranch target) {
        Map<String, Integer> before =
                before(target, files.stream().map(file -> file.path).toList());
        return switch (InlineEdits.read(files.stream().map(ChangeBuilder::asked).toList(), before.keySet())) {
            case InlineEdits.Refused refused -> Edits.refused(refused.findings());
            case InlineEdits.Sound sound -> {
                SortedMap<String, FileWrite> writes = new TreeMap<>();
                Map<String, Integer> touched = new TreeMap<>();
                List<EditFinding> findings = new ArrayList<>();
                sound.edits().forEach((path, edit) -> {
                    if (edit instanceof FileEdit.Replace && before.get(path) == TreeEntry.LINK) {
                        findings.add(new EditFinding(
                                "edit-not-a-file",
                                printable(path),
                                "it is a symbolic link.",
                                "Edit the file that it points to."));
                    }
                    writes.put(path, write(edit, before.getOrDefault(path, TreeEntry.REGULAR)));
                    touched.put(path, edit instanceof FileEdit.Delete ? 0 : TreeEntry.REGULAR);
                    content(edit).ifPresent(bytes -> findings.addAll(EditRules.content(path, bytes)));
                });
                findings.addAll(rules(touched, before, target));
                yield new Edits(writes, Optional.empty(), Set.of(), findings);
            }
        };
    }

    private Edits pushed(PushedEdits.Reading reading, BaseBranch target) {
        if (reading.merge().isEmpty()) {
            return Edits.refused(reading.findings());
        }
        ThreeWayMerge merge = reading.merge().get();
        List<EditFinding> findings = new ArrayList<>(reading.findings());
        findings.addAll(rules(merge, target));
        return new Edits(merge.writes(), Optional.of(merge.source()), reading.emails(), findings);
    }

    private List<EditFinding> rules(ThreeWayMerge merge, BaseBranch target) {
        SortedMap<String, FileWrite> writes = merge.writes();
        BaseBranch scoped = withModules(target, writes);
        List<EditFinding> findings = new ArrayList<>(rules(merge.edits(), before(scoped, writes.keySet()), scoped));
        merge.edits().forEach((path, mode) -> {
            if (mode == TreeEntry.REGULAR || mode == TreeEntry.EXECUTABLE) {
                findings.addAll(merge.content(path)
                        .map(bytes -> EditRules.content(path, bytes))
                        .orElseGet(() -> List.of(EditRules.tooLarge(path))));
            }
        });
        return findings;
    }

    /** The files on the base, with their modes: of the stack's folder, and of the shared folders that are edited. */
    private Map<String, Integer> before(BaseBranch target, Collection<String> edited) {
        return target.scope().folders().stream()
                .filter(folder -> folder.equals(target.scope().stackPath())
                        || edited.stream().anyMatch(path -> RepoPath.isWithin(path, folder)))
                .flatMap(folder -> repository.tree(target.base(), folder).stream())
                .collect(Collectors.toMap(TreeEntry::rawPath, TreeEntry::mode, (one, other) -> one));
    }

    private List<EditFinding> rules(Map<String, Integer> touched, Map<String, Integer> before, BaseBranch target) {
        Map<String, Integer> judged = new TreeMap<>(touched);
        judged.replaceAll((path, mode) ->
                stack.moduleDownloads != null && mode == TreeEntry.SUBMODULE && mode.equals(before.get(path))
                        ? Integer.valueOf(TreeEntry.REGULAR)
                        : mode);
        List<EditFinding> findings = new ArrayList<>(EditRules.judge(judged, target.scope()));
        Map<String, Integer> after = new HashMap<>(before);
        touched.forEach((path, mode) -> {
            if (mode == 0) {
                after.remove(path);
            } else {
                after.put(path, mode);
            }
        });
        findings.addAll(EditRules.collisions(after.keySet()));
        return findings;
    }

    private CommitDraft draft(InfrastructureChange change, BaseBranch target, Edits edits) {
        Requester requester = new Requester(change.getSpec().askedBy());
        return new CommitDraft(
                List.of(target.base()),
                Optional.of(target.base()),
                edits.writes(),
                new CommitDraft.Ident(requester.authorName(), requester.authorEmail()),
                committer,
                Instant.parse(change.getMetadata().getCreationTimestamp()),
                ChangeMessage.of(change),
                Optional.empty());
    }

    private static AskedEdit asked(FileEditSpec edit) {
        AskedEdit.Operation operation = switch (edit.operation) {
            case Create -> AskedEdit.Operation.CREATE;
            case Replace -> AskedEdit.Operation.REPLACE;
            case Delete -> AskedEdit.Operation.DELETE;
        };
        return new AskedEdit(
                edit.path, operation, Optional.ofNullable(edit.content), Optional.ofNullable(edit.contentBase64));
    }

    private static FileWrite write(FileEdit edit, int mode) {
        return switch (edit) {
            case FileEdit.Create create -> new FileWrite.Put(create.content(), TreeEntry.REGULAR);
            case FileEdit.Replace replace -> new FileWrite.Put(replace.content(), mode);
            case FileEdit.Delete delete -> new FileWrite.Remove();
        };
    }

    private static Optional<byte[]> content(FileEdit edit) {
        return switch (edit) {
            case FileEdit.Create create -> Optional.of(create.content());
            case FileEdit.Replace replace -> Optional.of(replace.content());
            case FileEdit.Delete delete -> Optional.empty();
        };
    }

    static String printable(String raw) {
        return EditRules.printable(raw);
    }
}

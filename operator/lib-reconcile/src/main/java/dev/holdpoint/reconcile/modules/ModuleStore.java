package dev.holdpoint.reconcile.modules;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.PackageFiles;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitDraft.FileWrite;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.reconcile.commits.PreviewCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A branch of the stack's repository with a copy of each pinned module, in a folder named by its digest. Apply pods read it,
 * and it keeps a baseline's modules after their tags have moved. Nobody trusts the branch: readers check the digest.
 */
public final class ModuleStore {

    private ModuleStore() {}

    static Optional<List<TreeEntry>> read(ChangeContext context, Sha256 digest) {
        return head(context)
                .map(head ->
                        PackageFiles.within(digest.hex(), context.repository().tree(head, digest.hex())))
                .filter(files -> ModulePackage.digest(files).equals(digest));
    }

    private static Optional<String> head(ChangeContext context) {
        if (context.refs().unread().containsKey(RefNames.MODULE_DOWNLOADS)) {
            throw new Stalled("downloaded modules cannot be read: "
                    + context.refs().unread().get(RefNames.MODULE_DOWNLOADS) + "; delete the branch "
                    + RefNames.MODULE_DOWNLOADS);
        }
        return context.refs().at(RefNames.MODULE_DOWNLOADS);
    }

    /**
     * The push that stores what a change commit pins; empty if all of it is stored. It is made with the review, so a private
     * module is copied only for a change that was allowed to be planned.
     */
    public static Optional<RefMove> update(ChangeContext context, String commit, SshSigner operator) {
        if (context.settings().stack().getSpec().moduleDownloads == null) {
            return Optional.empty();
        }
        List<ModulePin> missing = ModulePins.of(context.repository(), commit).all().stream()
                .filter(pin -> read(context, pin.digest()).isEmpty())
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> head = head(context);
        // A folder with other content means that somebody edited the branch, which then starts anew.
        boolean edited = head.filter(it -> missing.stream()
                        .anyMatch(pin -> !context.repository()
                                .tree(it, pin.digest().hex())
                                .isEmpty()))
                .isPresent();
        Optional<String> parent = edited ? Optional.empty() : head;
        SortedMap<String, FileWrite> writes = new TreeMap<>();
        for (ModulePin pin :
                edited ? ModulePins.of(context.repository(), commit).all() : missing) {
            PackageFiles.under(pin.digest().hex(), PinnedModules.files(context, pin))
                    .forEach(file -> writes.put(
                            file.rawPath(),
                            new FileWrite.Put(file.content(), file.isLink() ? TreeEntry.LINK : TreeEntry.REGULAR)));
        }
        CommitDraft draft = new CommitDraft(
                parent.stream().toList(),
                parent,
                writes,
                PreviewCommit.OPERATOR,
                PreviewCommit.OPERATOR,
                Instant.parse(context.change().getMetadata().getCreationTimestamp()),
                "Store downloaded modules\n\n"
                        + missing.stream().map(ModulePin::text).sorted().collect(Collectors.joining("\n")),
                Optional.of(operator));
        return Optional.of(new RefMove(
                RefNames.MODULE_DOWNLOADS,
                head,
                Optional.of(context.repository().write(draft))));
    }
}

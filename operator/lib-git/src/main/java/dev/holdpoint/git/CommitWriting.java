package dev.holdpoint.git;

import dev.holdpoint.ports.git.CommitDraft;
import java.io.IOException;
import java.util.Optional;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;

/** Writes a commit and its trees into a local store. */
final class CommitWriting {
    private CommitWriting() {}

    static String write(BoundedRepository into, OlderHistory history, CommitDraft draft) throws IOException {
        try (ObjectInserter inserter = into.newObjectInserter()) {
            ObjectId tree = history.readFiles(inserter::newReader, reader -> {
                Optional<ObjectId> root = draft.tree().isPresent()
                        ? Optional.of(LocalReading.treeOf(reader, draft.tree().get()))
                        : Optional.empty();
                return new TreeEditing(new TreeReading(reader), commit -> LocalReading.treeOf(reader, commit), inserter)
                        .edit(root, draft.writes());
            });
            ObjectId commit = inserter.insert(Constants.OBJ_COMMIT, CommitBytes.of(draft, tree));
            inserter.flush();
            return commit.name();
        }
    }
}

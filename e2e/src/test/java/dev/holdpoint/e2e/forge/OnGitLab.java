package dev.holdpoint.e2e.forge;

import dev.holdpoint.ports.forge.Forge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The set-up of a test of the GitLab adapter alone: a project with one merge request by the operator. */
abstract class OnGitLab {
    static final String BRANCH = "holdpoint/agents/a+b";
    static final long NUMBER = 1;

    @TempDir
    Path folder;

    GitLabRepository hosted;
    FakeGitLabProject project;
    Forge operator;
    Forge attestor;

    private int commits;

    /** Returns the head of the merge request. */
    String start(GitLabRepository repository) throws IOException {
        hosted = repository;
        project = hosted.project;
        operator = hosted.forge("operator");
        attestor = hosted.forge("attestor");
        push("ada", "main");
        String head = push("operator", BRANCH);
        operator.open(BRANCH, "main", "A change", "");
        return head;
    }

    /** Adds a commit with new content to a branch, which starts from {@code main}. Much faster than a clone and a push. */
    String push(String account, String branch) throws IOException {
        Optional<String> parent = project.head(branch).or(() -> project.head("main"));
        String commit = commit(parent.stream().toList());
        project.push(hosted.account(account), branch, commit);
        return commit;
    }

    String commit(List<String> parents) throws IOException {
        try (Repository git = new FileRepositoryBuilder()
                        .setGitDir(hosted.folder().toFile())
                        .build();
                ObjectInserter objects = git.newObjectInserter()) {
            TreeFormatter tree = new TreeFormatter();
            tree.append(
                    "main.tf",
                    FileMode.REGULAR_FILE,
                    objects.insert(Constants.OBJ_BLOB, Constants.encode("# " + ++commits)));
            CommitBuilder commit = new CommitBuilder();
            commit.setTreeId(objects.insert(tree));
            commit.setParentIds(parents.stream().map(ObjectId::fromString).toList());
            commit.setAuthor(new PersonIdent("ada", "ada@shop.example"));
            commit.setCommitter(commit.getAuthor());
            ObjectId id = objects.insert(commit);
            objects.flush();
            return id.name();
        }
    }

    @AfterEach
    void close() {
        hosted.close();
    }
}

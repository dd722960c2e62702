package dev.holdpoint.app.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.app.credentials.ReaderLogin;
import dev.holdpoint.app.roles.Adapters;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.RefScope;
import dev.holdpoint.ports.run.RunPaths;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodDependenciesTest {
    private final RunPaths paths = new RunPaths(Path.of("/"));
    private final Adapters.Git git = PodDependencies.git(
            new ReaderLogin(Optional.empty(), Optional::empty, System::nanoTime), paths, "payments", "chg");

    @Test
    void an_apply_run_sees_the_base_branch_the_ledger_shared_modules_and_its_own_change() {
        ChangeRepository repository = new ChangeRepository();
        repository.setSpec(new RepositorySpec());
        repository.getSpec().baseBranch = "main";

        RefScope scope = git.scope().apply(repository);

        assertThat(scope.names())
                .containsExactly(
                        "refs/heads/main",
                        "refs/heads/holdpoint-ledger",
                        "refs/heads/holdpoint/payments/chg",
                        "refs/heads/holdpoint/_applied");
        assertThat(scope.prefixes()).containsExactly("refs/heads/modules/", "refs/tags/holdpoint/payments/chg/");
    }

    /** A fuller one would have the pod evicted in the middle of its apply. Collecting garbage writes everything again. */
    @Test
    void what_it_may_fetch_fits_twice_into_its_volume_for_git_objects() {
        assertThat(git.folder()).isEqualTo(paths.gitObjects());
        assertThat(2
                        * (git.limits().transfer()
                                + 2 * git.limits().untrustedRefs().together()))
                .isLessThan((long) RunPaths.GIT_OBJECTS_MIB << 20);
    }

    @Test
    void what_can_be_reviewed_can_be_applied() {
        assertThat(git.limits()).isEqualTo(GitRemote.Limits.USUAL);
    }
}

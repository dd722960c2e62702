package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.init.RosterAddCommand;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Settings by pull request on the fake GitLab. */
@InPodLane
class GitLabSettingsTest extends SettingsContract {
    GitLabSettingsTest() {
        super(GitLabRepository::premium);
    }

    @Override
    void adjust(HasMetadata document) {
        if (document instanceof ChangeRepository repository) {
            repository.getSpec().forge.url = hosted.gitUrl();
            repository.getSpec().caBundle = ((GitLabRepository) hosted).gitlab.server.caBundle();
        }
    }

    @Test
    void roster_add_asks_for_a_token_if_the_stored_login_is_only_for_git() throws Exception {
        WorkingCopy clone = cloneAs("ada");
        clone.git(
                "config",
                "credential.helper",
                "!f() { echo username=ada; echo password=" + tokenWith("write_repository") + "; }; f");

        Cli refused = run(clone, "ada", "", RosterAddCommand::new, "mallory");
        assertThat(refused.output()).contains("scope read_user", "--token-file");
        assertThat(refused.exit()).isEqualTo(2);

        Path token = Files.writeString(pods.resolve("token"), tokenWith("read_user"));
        assertThat(run(clone, "ada", "", RosterAddCommand::new, "mallory", "--token-file", token.toString())
                        .output())
                .contains("mallory has no SSH key on the forge");
    }

    private String tokenWith(String scope) {
        GitLabRepository repository = (GitLabRepository) hosted;
        return repository
                .gitlab
                .server
                .issue(repository.account("ada"), true, Set.of(scope), Instant.MAX)
                .secret();
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaUser;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A change on a real Gitea, with the checks that need Gitea's own rendering and settings. */
@ExtendWith(GiteaExtension.class)
class GiteaPullRequestTest extends PullRequestContract {
    private GiteaUser admin;
    private String repo;

    GiteaPullRequestTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @BeforeEach
    void logIn() {
        GiteaRepository repository = (GiteaRepository) hosted;
        admin = repository.gitea.admin();
        repo = repository.repo;
    }

    @Override
    void checkMergedPage() {
        assertThat(shop.page().mergeCommit()).contains(shop.world.git.atServer("rev-parse", "main"));
        assertThat(admin.get(repo + "/pulls/" + shop.number() + "/files").findValuesAsText("filename"))
                .containsExactly("shop/more.tf");
    }

    @Override
    void createFirstIssue() {
        admin.post(repo + "/issues", Map.of("title", "An issue"));
    }

    @Override
    void checkRenderedText() {
        for (String markdown : List.of(shop.page().body(), shop.comment())) {
            assertThat(admin.attempt("POST", repo + "/markdown", Map.of("Text", markdown, "Mode", "comment"))
                            .body())
                    .contains("closes #1")
                    .doesNotContain("<a ", "<img", "<h1");
        }
        assertThat(admin.get(repo + "/issues/1/timeline"))
                .as("references to the issue")
                .isEmpty();
        assertThat(admin.get(repo + "/issues?state=all&mentioned_by=dora")).isEmpty();
    }

    @Test
    void a_merge_that_gitea_detects_by_itself_keeps_the_pull_requests_files() throws IOException {
        shop().published();
        runApplyPod();

        Wait.until("Gitea detects the merge", Duration.ofSeconds(60), () -> {
            shop.roles.attest();
            shop.roles.control();
            return shop.page().state() == PullRequestState.Merged;
        });

        checkMergedPage();
    }

    @Test
    void where_the_forge_does_not_allow_marking_it_merged_it_is_closed_and_says_what_to_enable() throws IOException {
        shop().published();
        admin.send(
                "PATCH",
                repo,
                Map.of("has_pull_requests", true, "allow_manual_merge", false, "autodetect_manual_merge", false));

        apply();

        assertThat(shop.status().message).isEqualTo("applied and merged");
        assertThat(shop.page().state()).isEqualTo(PullRequestState.Closed);
        assertThat(shop.comment())
                .contains("merged as " + shop.world.git.atServer("rev-parse", "main"), "Manually merged");
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.forge.github.GitHubApp;
import dev.holdpoint.forge.github.GitHubCredential;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.forge.Forge;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@InPodLane
class GitHubAppTest extends OnForge {
    private static final String PEM = FakeGitHubApps.pem(FakeGitHubApps.KEY);

    private GitHubRepository repository;
    private GitHubApp app;

    GitHubAppTest() {
        super(GitHubRepository::withApps);
    }

    @BeforeEach
    void createApp() {
        repository = (GitHubRepository) hosted;
        app = repository.app("operator", PEM);
    }

    @Test
    void a_token_is_renewed_before_it_expires_and_outlasts_a_short_outage() {
        String token = app.token();
        hosted.advance(Duration.ofMinutes(49));
        assertThat(app.token()).isEqualTo(token);

        hosted.advance(Duration.ofMinutes(2));
        hosted.failWith(502);
        assertThat(app.token()).isEqualTo(token);
        hosted.advance(Duration.ofMinutes(6));
        assertThatThrownBy(app::token).isInstanceOf(Unavailable.class);

        hosted.failWith(0);
        assertThat(app.token()).isNotEqualTo(token);
    }

    @Test
    void a_revoked_installation_token_is_replaced_and_a_revoked_personal_one_is_reported() {
        Forge forge = repository.forgeWith(() -> app);
        forge.listOpen();
        hosted.advance(Duration.ofMinutes(1));

        repository.server.revoke(app.token());
        assertThat(forge.listOpen()).isEmpty();

        repository.server.revoke(hosted.token("ben"));
        assertThatThrownBy(hosted.forge("ben")::listOpen)
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("Bad credentials", "docs/install/forges.md#github")
                .hasMessageNotContaining(hosted.token("ben"));
    }

    @Test
    void the_first_token_is_used_only_once_github_knows_it() throws IOException {
        repository.github.latency = Duration.ofSeconds(2);
        repository.github.apps.replication = Duration.ofSeconds(5);
        WorkingCopy ada = cloneAs("ada").commit("README", "Shop");

        String login = "https://" + GitHubApp.GIT_USER + ":" + app.token() + "@";
        ada.git("push", hosted.gitUrl().replace("https://", login), "HEAD:refs/heads/main");

        assertThat(repository.forgeWith(() -> app).listOpen()).isEmpty();
        assertThat(hosted.requests())
                .filteredOn(it -> it.endsWith("/access_tokens"))
                .hasSize(1);
    }

    @Test
    void a_new_token_that_one_server_accepted_and_the_next_refuses_is_tried_again() {
        repository.github.latency = Duration.ofSeconds(1);
        String token = app.token();
        repository.server.hide(token, Duration.ofSeconds(3));

        assertThat(repository.forgeWith(() -> app).listOpen()).isEmpty();

        assertThat(app.token()).isEqualTo(token);
    }

    @Test
    void the_previous_token_is_used_while_its_successor_is_new() {
        String previous = app.token();
        repository.github.apps.replication = Duration.ofSeconds(5);
        hosted.advance(Duration.ofMinutes(51));

        assertThat(app.token()).isEqualTo(previous);
        hosted.advance(Duration.ofSeconds(10));

        assertThat(app.token()).isNotEqualTo(previous);
        assertThat(repository.forgeWith(() -> app).listOpen()).isEmpty();
    }

    @Test
    void the_read_token_can_fetch_but_not_push() throws IOException {
        WorkingCopy ada = cloneAs("ada").commit("README", "Shop");
        String url = hosted.gitUrl().replace("https://", "https://" + GitHubApp.GIT_USER + ":TOKEN@");

        assertThatThrownBy(() -> ada.git("push", url.replace("TOKEN", app.readToken()), "HEAD:refs/heads/main"))
                .hasMessageContaining("403");
        ada.git("push", url.replace("TOKEN", app.token()), "HEAD:refs/heads/main");
        assertThat(ada.git("ls-remote", url.replace("TOKEN", app.readToken()))).contains(ada.head());
    }

    @Test
    void the_key_is_read_as_people_store_it() {
        String pkcs8 = PEM.lines().findFirst().orElseThrow().replace("RSA ", "") + "\n"
                + Base64.getMimeEncoder()
                        .encodeToString(FakeGitHubApps.KEY.getPrivate().getEncoded()) + "\n"
                + PEM.lines().toList().getLast().replace("RSA ", "");
        assertThat(PEM).contains("BEGIN RSA");

        for (String pem : List.of(
                pkcs8, "\uFEFF" + PEM.replace("\n", "\r\n"), PEM.replace("\n", "\\n"), PEM.replace('\n', ' '))) {
            assertThat(repository.app("operator", pem).token()).isNotEmpty();
        }
    }

    @Test
    void a_wrong_key_says_what_to_do() {
        for (String pem : List.of("", PEM.substring(0, 500), PEM.replaceFirst("\n.*\n", "\n"))) {
            assertThatThrownBy(() -> repository.app("operator", pem))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContaining("whole .pem file");
        }
        assertThatThrownBy(repository.app("operator", FakeGitHubApps.pem(FakeGitHubApps.newKey()))::token)
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("only if the private key belongs to GitHub App");
        assertThatThrownBy(repository.forgeWith(() -> new GitHubCredential.Token("ghs_x"))::listOpen)
                .isInstanceOf(Stalled.class)
                .hasMessageContaining("the App's id and private key");
    }

    @Test
    void a_clock_that_is_three_minutes_off_and_a_given_installation_work() {
        FakeGitHubApps.App installed =
                repository.github.apps.of(repository.server.account("operator")).orElseThrow();
        for (int minutes : List.of(-3, 3)) {
            GitHubApp skewed = new GitHubApp(
                    repository.address(),
                    installed.id() + "\n",
                    Optional.of(installed.installation()),
                    PEM,
                    Optional.of(repository.server.trust()),
                    Clock.offset(repository.server.clock(), Duration.ofMinutes(minutes)));
            assertThat(skewed.token()).isNotEmpty();
        }
        assertThat(hosted.requests()).noneMatch(request -> request.endsWith("/installation"));
    }
}

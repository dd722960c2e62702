package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StackState;
import dev.holdpoint.api.StackStateSpec;
import dev.holdpoint.app.roles.WiredRoles;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContextLoader;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Repositories of a real Gitea and of the fake GitHub on one installation, through the wiring that reads the roles' Git Secrets. */
@ExtendWith(GiteaExtension.class)
final class SeveralRepositoriesTest {
    private static final String BANK = "bank";

    /** The second repository's operator. Its tokens can be revoked without harm to other tests. */
    private static final String BANK_OPERATOR = "bank-operator";

    @TempDir
    private Path folder;

    private GiteaServer gitea;
    private GiteaRepository shop;
    private GiteaRepository bank;
    private GitShop bankGit;
    private ShopWorld world;
    private WiredRoles roles;

    @BeforeEach
    void install(GiteaExtension.Running running) throws IOException, InterruptedException {
        gitea = running.server();
        shop = new GiteaRepository(running);
        bank = new GiteaRepository(running);
        gitea.admin()
                .send(
                        "PUT",
                        bank.repo + "/collaborators/"
                                + gitea.user(BANK_OPERATOR).name(),
                        Map.of("permission", "write"));
        gitea.admin()
                .send(
                        "PUT",
                        bank.repo + "/collaborators/" + gitea.user("reader").name(),
                        Map.of("permission", "read"));
        gitea.admin().send("PATCH", bank.repo, Map.of("private", true));
        GitShop git = git(shop, "shop");
        git.shop.adjust = this::onGitea;
        world = new ShopWorld(git);
        bankGit = git(bank, BANK);
        new WorkingCopy(bank, "ada", folder)
                .commit("shop/main.tf", "locals {}\n")
                .push("main");
        secret("operator-git", "url", shop.gitUrl(), "username", "operator", "password", shop.token("operator"));
        secret("operator-git", "reader-username", "mallory", "reader-password", shop.token("mallory"));
        secret("attestor-git", "url", shop.gitUrl(), "username", "attestor", "password", shop.token("attestor"));
        roles = new WiredRoles(world, folder);
        addBank();
    }

    /** The roles are running already. */
    private void addBank() throws IOException, InterruptedException {
        secret("operator-git", "bank.url", bank.gitUrl(), "bank.username", BANK_OPERATOR);
        secret("operator-git", "bank.password", newToken("first-" + bank.name));
        secret("operator-git", "bank.reader-username", "reader", "bank.reader-password", bank.token("reader"));
        secret("attestor-git", "bank.url", bank.gitUrl(), "bank.username", "attestor");
        secret("attestor-git", "bank.password", bank.token("attestor"));
        addStack(repository(BANK, bank.gitUrl()));
        recordUntil(bankGit, "InfrastructureStack");
    }

    /** Installs a repository with one stack of the same name. */
    private void addStack(ChangeRepository repository) {
        String name = repository.getMetadata().getName();
        InfrastructureStack stack = world.shop.stack(1);
        stack.getMetadata().setName(name);
        stack.getSpec().repository = name;
        stack.getSpec().accounts.plan = name;
        stack.getSpec().accounts.apply = name;
        StackState state = new StackState();
        state.getMetadata().setName(name);
        state.getMetadata().setNamespace("holdpoint-state");
        state.setSpec(new StackStateSpec());
        state.getSpec().stack = name;
        state.getSpec().applyAccount = name;
        world.install(repository, world.shop.signed(stack, "ada", "ben"), state);
    }

    @AfterEach
    void close() {
        world.close();
        shop.close();
        bank.close();
    }

    @Test
    void two_repositories_work_at_once_each_with_its_own_credentials_and_beside_a_70_mb_file() throws IOException {
        WorkingCopy other = new WorkingCopy(shop, "carl", folder);
        other.commit("dump.sql", "0".repeat(70_000_000)).push("feature/dump");
        WiredChange inShop = new WiredChange(world, roles, world.git, Shop.STACK);
        WiredChange inBank = new WiredChange(world, roles, bankGit, BANK);
        inShop.publish();
        inBank.publish();
        assertThat(shop.page(inShop.status().pullRequest.number).author()).isEqualTo(shop.id("operator"));
        assertThat(bank.page(inBank.status().pullRequest.number).author()).isEqualTo(bank.id(BANK_OPERATOR));

        approve(bank, inBank);
        inShop.attest();
        assertThat(inShop.status().phase).isEqualTo(Phase.AwaitingApproval);
        approve(shop, inShop);

        assertThat(inShop.reader()).contains(new GitLogin(shop.gitUrl(), "mallory", shop.token("mallory")));
        assertThat(inBank.reader()).contains(new GitLogin(bank.gitUrl(), "reader", bank.token("reader")));
        assertThat(List.of(inShop.readByApplyPod(), inBank.readByApplyPod()))
                .hasOnlyElementsOfType(ChangeContextLoader.Found.Set.class);
    }

    @Test
    void a_rotated_token_needs_no_restart() throws IOException, InterruptedException {
        WiredChange change = new WiredChange(world, roles, bankGit, BANK);
        change.publish();
        long number = change.status().pullRequest.number;
        String before = bank.comments(number).getFirst();
        approve(bank, change);

        asBankOperator("DELETE", "/first-" + bank.name, "");
        // The repository is private, so the comment follows the approval only if Git and the API both take the token.
        change.syncPullRequest();
        assertThat(bank.comments(number)).containsExactly(before);

        secret("operator-git", "bank.password", newToken("second-" + bank.name));
        change.syncPullRequest();
        assertThat(bank.comments(number)).singleElement().isNotEqualTo(before);
    }

    @Test
    void a_server_that_never_answers_keeps_nothing_out_of_the_other_ledgers() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String url = "https://127.0.0.1:" + silent.getLocalPort() + "/shop/dead.git";
            secret("attestor-git", "a-dead.url", url, "a-dead.username", "attestor", "a-dead.password", "none");
            world.install(
                    repository("a-dead", url),
                    world.shop.signed(world.shop.guard(1, "terraform_data.a"), "ada", "ben"));
            roles.recorder.record();
            silent.setSoTimeout(120_000);
            try (Socket waiting = silent.accept()) {
                waiting.setSoTimeout(200);
                assertThatThrownBy(() -> waiting.getInputStream().readAllBytes())
                        .as("the recorder returned while its request was still open")
                        .isInstanceOf(SocketTimeoutException.class);
                recordUntil(world.git, "DeletionGuard");
            }
        }
    }

    @Test
    void a_repository_on_github_needs_only_an_app_for_each_role() throws IOException {
        try (GitHubRepository hub = GitHubRepository.withApps(Files.createDirectory(folder.resolve("github")))) {
            hub.advance(Duration.between(hub.server.now(), Instant.now()));
            new WorkingCopy(hub, "ada", folder)
                    .commit("shop/main.tf", "locals {}\n")
                    .push("main");
            for (String role : List.of("operator", "attestor")) {
                long app = hub.github
                        .apps
                        .of(hub.server.account(role))
                        .orElseThrow()
                        .id();
                secret(role + "-git", "hub.url", hub.gitUrl(), "hub.github-app-id", String.valueOf(app));
                secret(role + "-git", "hub.github-app-private-key", FakeGitHubApps.pem(FakeGitHubApps.KEY));
            }
            ChangeRepository repository = repository("hub", hub.gitUrl());
            repository.getSpec().caBundle = Files.readString(hub.caFile());
            repository.getSpec().forge.type = ForgeType.GitHub;
            addStack(world.shop.signed(repository, "ada", "ben"));
            GitShop git = git(hub, "hub");
            recordUntil(git, "InfrastructureStack");

            WiredChange change = new WiredChange(world, roles, git, "hub");
            change.publish();
            assertThat(hub.page(change.status().pullRequest.number).author()).isEqualTo(hub.id("operator"));

            Repository inPod = roles.applyPod(Optional.of(roles.reader(repository)), "agents", "hub")
                    .repositories()
                    .apply(repository);
            Optional<String> main = inPod.fetch().at("refs/heads/main");
            assertThat(inPod.push(List.of(new RefMove("refs/heads/by-reader", Optional.empty(), main))))
                    .isInstanceOf(PushResult.Denied.class);
        }
    }

    private void approve(GiteaRepository hosted, WiredChange change) {
        hosted.review("ada", change.status().pullRequest.number, HostedRepository.ReviewAction.APPROVE);
        change.attest();
        assertThat(change.status().phase).as(change.status().message).isEqualTo(Phase.Approved);
    }

    private void recordUntil(GitShop git, String kind) {
        Wait.until("the ledger has a " + kind, Duration.ofMinutes(2), () -> {
            roles.recorder.record();
            return !git.atServer("for-each-ref", "refs/heads/holdpoint-ledger").isEmpty()
                    && git.atServer("log", "-p", "holdpoint-ledger").contains(kind);
        });
    }

    private GitShop git(HostedRepository hosted, String name) throws IOException {
        return new GitShop(
                Files.createDirectory(folder.resolve(name)),
                Optional.of(new GitShop.Hosted(hosted.folder(), hosted.remote("attestor"), hosted.cloning("ada"))));
    }

    private ChangeRepository repository(String name, String url) {
        ChangeRepository repository = world.shop.repository(1, "attestor");
        repository.getMetadata().setName(name);
        repository.getSpec().url = url;
        return world.shop.signed(repository, "ada", "ben");
    }

    private void onGitea(HasMetadata settings) {
        if (settings instanceof ApproverRoster roster) {
            roster.getSpec().people.forEach(person -> {
                ForgeAccountSpec account = new ForgeAccountSpec();
                account.forge = gitea.host();
                account.id = shop.id(person.name);
                person.forgeAccounts = List.of(account);
            });
        } else if (settings instanceof ChangeRepository repository) {
            repository.getSpec().url = shop.gitUrl();
            repository.getSpec().caBundle = gitea.caBundle();
            repository.getSpec().forge = new ForgeSpec();
            repository.getSpec().forge.type = ForgeType.Gitea;
        } else if (settings instanceof InfrastructureStack stack) {
            stack.getSpec().forgeReviews = ForgeReviews.Count;
        }
    }

    private void secret(String name, String... keysAndValues) throws IOException {
        Path mount = Files.createDirectories(folder.resolve(name));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            Path written = Files.writeString(folder.resolve("value"), keysAndValues[i + 1]);
            Files.move(written, mount.resolve(keysAndValues[i]), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private String newToken(String name) throws IOException, InterruptedException {
        ObjectMapper json = new ObjectMapper();
        String request = json.writeValueAsString(
                Map.of("name", name, "scopes", List.of("write:repository", "write:issue", "read:user")));
        return json.readTree(asBankOperator("POST", "", request)).path("sha1").asText();
    }

    /** Gitea manages tokens only for a login by password. */
    private String asBankOperator(String method, String token, String body) throws IOException, InterruptedException {
        String login = BANK_OPERATOR + ":" + gitea.password(BANK_OPERATOR);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(gitea.url() + "/api/v1/users/" + BANK_OPERATOR + "/tokens" + token))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(Trust.context(gitea.caBundle()))
                .build()) {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
            return response.body();
        }
    }
}

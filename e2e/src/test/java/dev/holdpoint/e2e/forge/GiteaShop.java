package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.GiteaForge;
import dev.holdpoint.git.GitRemote;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.Forge;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The real controller, attestor and apply gate, in process, on a new repository of a real Gitea. Ada and Ben have keys, and Ben owns
 * the agent; Carl and Dora only review; Mallory has an account and is not on the roster.
 */
final class GiteaShop implements AutoCloseable {
    static final String BRANCH = "holdpoint/agents/more-memory";
    private static final AtomicInteger REPOSITORIES = new AtomicInteger();

    final GiteaServer gitea;
    final FaultyProxy proxy;
    final ShopWorld world;
    final ShopAtWork roles;
    final String repo;
    private final String name = "infra-" + REPOSITORIES.incrementAndGet();

    /** The clock by which a rate limit ends. */
    Instant forgeTime = Shop.NOW;

    /** @param adjust edits the settings after the forge is put in */
    GiteaShop(GiteaExtension.Running running, Path folder, Consumer<HasMetadata> adjust) throws IOException {
        gitea = running.server();
        proxy = new FaultyProxy(running);
        repo = "/repos/shop/" + name;
        gitea.createRepository("shop", name, List.of("operator", "attestor", "ada", "ben", "carl", "dora"));
        GitRemote remote = new GitRemote(
                gitea.url() + "/shop/" + name + ".git",
                Optional.of(gitea.caBundle()),
                Optional.empty(),
                Optional.of(new GitRemote.Credential("operator", gitea.token("operator"))),
                GitRemote.Limits.USUAL);
        GitShop git = new GitShop(
                folder,
                Optional.of(new GitShop.Hosted(
                        gitea.repositoryFolder("shop", name),
                        remote,
                        List.of(
                                "-c",
                                "http.sslCAInfo=" + running.authority().certificateFile(),
                                "https://ada:" + gitea.token("ada") + "@" + gitea.host() + "/shop/" + name + ".git"))));
        git.shop.adjust = settings -> {
            withForge(settings);
            adjust.accept(settings);
        };
        world = new ShopWorld(git);
        Forge operator = forge("operator");
        Forge attestor = forge("attestor");
        roles = new ShopAtWork(world, Shop.NOW, any -> operator, any -> attestor);
    }

    Forge forge(String account) {
        return new GiteaForge(
                new ForgeAddress("https://" + proxy.host(), "shop", name),
                gitea.token(account),
                Optional.of(Trust.context(gitea.caBundle())),
                ((InstantSource) () -> forgeTime).withZone(ZoneOffset.UTC));
    }

    private void withForge(HasMetadata settings) {
        if (settings instanceof ApproverRoster roster) {
            List<PersonSpec> people = new ArrayList<>(roster.getSpec().people);
            for (String reviewer : List.of("carl", "dora")) {
                PersonSpec person = new PersonSpec();
                person.name = reviewer;
                person.emails = List.of(reviewer + "@shop.example");
                people.add(person);
            }
            people.forEach(person -> {
                ForgeAccountSpec account = new ForgeAccountSpec();
                account.forge = proxy.host();
                account.id = gitea.user(person.name).id();
                person.forgeAccounts = List.of(account);
            });
            roster.getSpec().people = people;
        } else if (settings instanceof ChangeRepository repository) {
            repository.getSpec().forge = new ForgeSpec();
            repository.getSpec().forge.type = ForgeType.Gitea;
        } else if (settings instanceof InfrastructureStack stack) {
            stack.getSpec().forgeReviews = ForgeReviews.Count;
        }
    }

    /** Takes the stack's opt-in to forge reviews back. */
    static void tagsOnly(HasMetadata settings) {
        if (settings instanceof InfrastructureStack stack) {
            stack.getSpec().forgeReviews = null;
        }
    }

    /** The agent's change, planned and on its pull request. */
    GiteaShop published() {
        roles.publish();
        roles.syncPullRequest();
        return this;
    }

    ChangeStatus status() {
        return roles.change().getStatus();
    }

    /** The API path of the change's pull request. */
    String pull() {
        return repo + "/pulls/" + status().pullRequest.number;
    }

    JsonNode pullRequest() {
        return gitea.admin().get(pull());
    }

    List<JsonNode> comments() {
        return gitea.admin()
                .get(repo + "/issues/" + status().pullRequest.number + "/comments")
                .valueStream()
                .toList();
    }

    /** The text of the only comment. */
    String comment() {
        List<JsonNode> comments = comments();
        assertThat(comments).hasSize(1);
        return comments.getFirst().path("body").asText();
    }

    /** The state of Holdpoint's status on a commit. */
    String commitStatus(String commit) {
        JsonNode status =
                gitea.admin().get(repo + "/commits/" + commit + "/status").at("/statuses/0");
        assertThat(status.path("context").asText()).isEqualTo("holdpoint");
        return status.path("status").asText();
    }

    long approve(String person) {
        return review(person, "APPROVED", status().plan.head);
    }

    long review(String person, String event, String commit) {
        return gitea.user(person).review(pull(), event, commit, "Seen.");
    }

    /** For each vote in the status, its decision or the rule by which it does not count. */
    Map<String, String> votes() {
        return Objects.requireNonNullElse(status().votes, List.<VoteStatus>of()).stream()
                .collect(Collectors.toMap(
                        vote -> vote.person,
                        vote -> vote.decision == null ? vote.finding.replaceFirst(":.*", "") : vote.decision,
                        (one, other) -> one + "+" + other));
    }

    /** The apply pod starts, is named in the ledger, and asks whether it may apply. */
    ApplyGate.Opening release() {
        roles.name(ShopAtWork.POD);
        return roles.open(roles.assignment());
    }

    /** A person commits to the stack on the base branch, which starts a new round. */
    void moveTheBase() {
        Processes.must(world.clone, "sh", "-c", "git pull -q origin main && echo '# more' >>shop/main.tf");
        world.commit("ada", "Another edit");
        Processes.must(world.clone, "git", "push", "-q", "origin", "HEAD:main");
    }

    @Override
    public void close() {
        world.close();
        proxy.close();
    }
}

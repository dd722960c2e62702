package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.PersonSpec;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The real controller, attestor and apply gate, in process, on a new repository of a forge. Ada and Ben have keys, and Ben owns
 * the agent; Carl and Dora only review; Mallory has an account and is not on the roster.
 */
final class ForgeShop implements AutoCloseable {
    /** The branch of the pull request that Holdpoint opens for the agent's change. */
    static final String BRANCH = "holdpoint/_pr/agents/more-memory";

    final HostedRepository hosted;
    final ShopWorld world;
    ShopAtWork roles;

    /**
     * @param hosted empty; closed with the shop
     * @param adjust edits the settings after the forge is put in
     */
    ForgeShop(HostedRepository hosted, Path folder, Consumer<HasMetadata> adjust) {
        this.hosted = hosted;
        GitShop git = new GitShop(
                folder,
                Optional.of(new GitShop.Hosted(hosted.folder(), hosted.remote("operator"), hosted.cloning("ada"))));
        git.shop.adjust = settings -> {
            withForge(settings);
            adjust.accept(settings);
        };
        world = new ShopWorld(git);
        restartRoles();
    }

    /** Starts operator and attestor anew, with nothing in memory. */
    void restartRoles() {
        Forge operator = hosted.forge("operator");
        Forge attestor = hosted.forge("attestor");
        roles = new ShopAtWork(world, Shop.NOW, any -> operator, any -> attestor);
    }

    /** Restarts the roles. An event in the returned queue happens after the attestor has fetched from Git. */
    Queue<Runnable> beforeTheAttestorReadsReviews() {
        Forge operator = hosted.forge("operator");
        Forge real = hosted.forge("attestor");
        Queue<Runnable> events = new ConcurrentLinkedQueue<>();
        Forge attestor = (Forge) Proxy.newProxyInstance(
                Forge.class.getClassLoader(), new Class<?>[] {Forge.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("reviews")) {
                        Optional.ofNullable(events.poll()).ifPresent(Runnable::run);
                    }
                    return method.invoke(real, arguments);
                });
        roles = new ShopAtWork(world, Shop.NOW, any -> operator, any -> attestor);
        return events;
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
                account.forge = hosted.host();
                account.id = hosted.id(person.name);
                person.forgeAccounts = List.of(account);
            });
            roster.getSpec().people = people;
        } else if (settings instanceof ChangeRepository repository) {
            repository.getSpec().forge = new ForgeSpec();
            repository.getSpec().forge.type = hosted.type();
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
    ForgeShop published() {
        roles.publish();
        roles.syncPullRequest();
        return this;
    }

    ChangeStatus status() {
        return roles.change().getStatus();
    }

    /** The number of the change's pull request. */
    long number() {
        return status().pullRequest.number;
    }

    /** The branch of the pull request that shows the change. */
    String branch() {
        return PlanHeads.isOnSource(roles.change())
                ? roles.change().getSpec().source.pullRequest.branch
                : status().pullRequest.branch;
    }

    /** Signs the settings that {@code init} writes. */
    static void asTeam(HasMetadata settings) {
        if (settings instanceof ChangeRepository repository) {
            repository.getSpec().forge.branchRules = BranchRules.All;
            repository.getSpec().forge.merge = MergeMode.PullRequest;
        }
    }

    HostedRepository.PullRequestPage page() {
        return hosted.page(number());
    }

    /** The agent's next version of its change, with this content of its file. */
    InfrastructureChange revise(String content) {
        return revise("less-memory", content);
    }

    InfrastructureChange revise(String name, String content) {
        InfrastructureChange next = new InfrastructureChange();
        next.getMetadata().setNamespace("agents");
        next.getMetadata().setName(name);
        next.setSpec(roles.change().getSpec());
        next.getSpec().supersedes = roles.change().getMetadata().getName();
        next.getSpec().source.files.getFirst().content = content;
        return world.kube.client().resource(next).create();
    }

    /** The text of the only comment. */
    String comment() {
        List<String> comments = hosted.comments(number());
        assertThat(comments).hasSize(1);
        return comments.getFirst();
    }

    void approve(String person) {
        hosted.review(person, number(), HostedRepository.ReviewAction.APPROVE);
    }

    void requestChanges(String person) {
        hosted.review(person, number(), HostedRepository.ReviewAction.REQUEST_CHANGES);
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

    /** Plans that are published from now on have this time. Otherwise they are older than every review. */
    void datePlans(Instant time) {
        world.kube.whenCreated(object -> {
            if (object.path("kind").asText().equals("InfrastructurePlan")) {
                object.withObject("/metadata")
                        .put(
                                "creationTimestamp",
                                time.truncatedTo(ChronoUnit.SECONDS).toString());
            }
            return object;
        });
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
        hosted.close();
    }
}

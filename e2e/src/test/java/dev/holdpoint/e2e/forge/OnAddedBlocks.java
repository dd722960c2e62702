package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.KeptTier;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Proposals that add resources at the end of one file, on stacks that keep approvals. */
abstract class OnAddedBlocks extends OnSeveralStacks {
    static final String FILE = "dns/main.tf";

    OnAddedBlocks(HostedRepository.Factory factory) {
        super(factory);
    }

    static String block(String resource) {
        return "\n# The %s server.\nresource \"terraform_data\" \"%s\" {\n  input = \"%s\"\n}\n"
                .formatted(resource, resource, resource);
    }

    void start(Consumer<HasMetadata> adjust) throws IOException {
        install(false, true, adjust.andThen(settings -> {
            if (settings instanceof ChangePolicy policy) {
                policy.getSpec().edition = 2;
                policy.getSpec().keepApprovals = List.of(KeptTier.Low, KeptTier.Normal);
            }
        }));
    }

    /** Proposes a file as it is on main now, with one more resource. The change has the resource's name. */
    void append(String path, String resource) {
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName(resource);
        ChangeSpec spec = new ChangeSpec();
        spec.title = "Add " + resource;
        spec.reasoning = "It is needed.";
        spec.stacks = List.of("dns");
        spec.requester = Shop.AGENT;
        spec.source = inline(onMain(path) + block(resource));
        spec.source.baseCommit = git("rev-parse", "main");
        FileEditSpec file = spec.source.files.getFirst();
        file.path = path;
        change.setSpec(spec);
        shop.world.install(change);
    }

    String onMain(String path) {
        return git("show", "main:" + path).stripTrailing() + "\n";
    }

    ChangeStatus status(String change) {
        return Objects.requireNonNullElseGet(
                shop.world.changes().find("agents", change).orElseThrow().getStatus(), ChangeStatus::new);
    }

    /** The status of the change, or those of its members if it is split. */
    List<ChangeStatus> parts(String change) {
        ChangeStatus status = status(change);
        if (status.members == null || status.members.stream().anyMatch(it -> it.change == null)) {
            return List.of(status);
        }
        return status.members.stream()
                .map(it -> it.change.split("/"))
                .map(id -> shop.world.changes().find(id[0], id[1]).orElseThrow().getStatus())
                .map(it -> Objects.requireNonNullElseGet(it, ChangeStatus::new))
                .toList();
    }

    void awaitCounted(String... changes) throws Exception {
        stacks.workUntil(
                "the reviews",
                () -> Stream.of(changes)
                        .flatMap(change -> parts(change).stream())
                        .allMatch(it -> it.phase == Phase.AwaitingApproval && it.round.equals(it.countedRound)));
    }

    void click(String change) {
        hosted.advance(Duration.ofMinutes(1));
        hosted.review("carl", status(change).pullRequest.number, HostedRepository.ReviewAction.APPROVE);
    }

    void awaitMerged(String change) throws Exception {
        stacks.workUntil("the merge of " + change, () -> {
            assertThat(parts(change))
                    .allSatisfy(it -> assertThat(it.phase).as(it.message).isNotEqualTo(Phase.Refused));
            return parts(change).stream().allMatch(it -> it.outcome != null && it.outcome.merged != null)
                    && status(change).pullRequest.state != PullRequestState.Open;
        });
    }

    /** Two proposals add a resource each, and Carl approves each once, before either is applied. */
    void applyBoth(String path) throws Exception {
        // The first apply also creates the stack's other resources, which would change the effects of an open plan.
        append(path, "first");
        awaitCounted("first");
        click("first");
        awaitMerged("first");
        String before = onMain(path);
        append(path, "web");
        append(path, "db");
        awaitCounted("web", "db");
        stacks.playing = run -> false;
        for (String change : List.of("web", "db")) {
            click(change);
            stacks.workUntil(
                    "its place", () -> parts(change).stream().allMatch(it -> it.line != null && it.line.since != null));
        }
        stacks.playing = run -> true;
        awaitMerged("web");
        awaitMerged("db");

        assertThat(onMain(path)).isEqualTo(before + block("web") + block("db"));
        assertThat(stacks.state("dns")).contains("\"web\"", "\"db\"");
        assertThat(verifyLedger()).contains("SOUND");
    }

    /** The forge squashes both pull requests, and the operator may not push to main. */
    void squashBoth(String path) throws Exception {
        start(ForgeShop::asTeam);
        hosted.protect(new HostedRepository.Protection(List.of(), 1, false, true, false));
        String before = git("rev-parse", "main");

        applyBoth(path);

        assertThat(hosted.pullRequests())
                .hasSize(3)
                .allSatisfy(pull -> assertThat(hosted.page(pull).state()).isEqualTo(PullRequestState.Merged));
        assertThat(git("rev-list", "--count", before + "..main")).isEqualTo("3");
    }
}

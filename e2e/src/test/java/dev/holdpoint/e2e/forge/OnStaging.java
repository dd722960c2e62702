package dev.holdpoint.e2e.forge;

import dev.holdpoint.api.ChangeSource;
import dev.holdpoint.api.ChangeSpec;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EditOperation;
import dev.holdpoint.api.FileEditSpec;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.api.StagingSpec;
import dev.holdpoint.api.StagingState;
import dev.holdpoint.e2e.runner.EnginePods;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The set-up of a test in which the stack prod names the stack stage, and both call one module. */
abstract class OnStaging extends OnSeveralStacks {

    static final String CALL = "module \"tags\" {\n  source = \"../modules/tags\"\n}\n";

    OnStaging(HostedRepository.Factory factory) {
        super(factory);
    }

    /** @param soak null for none */
    void installStaging(String first, String soak) throws IOException {
        installStaging(first, soak, prod -> {}, settings -> {});
    }

    void installStaging(String first, String soak, Consumer<StackSpec> prod, Consumer<HasMetadata> adjust)
            throws IOException {
        String engine = EnginePods.engineDigest();
        shop(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().triggers = List.of(StackTrigger.PullRequest);
                stack.getSpec().sharedPaths = List.of("modules");
                stack.getSpec().engine.sha256 = engine;
            }
            adjust.accept(settings);
        });
        cloneAs("ada")
                .commit(MODULE, module("nobody", "10.0.0.0/24"))
                .commit("prod/main.tf", CALL)
                .commit("stage/main.tf", CALL)
                .push("main");
        stacks = new SeveralStacks(shop, pods);
        stacks.addStack("stage", stack -> {});
        stacks.addStack("prod", stack -> {
            stack.staging = new StagingSpec();
            stack.staging.stack = first;
            stack.staging.soak = soak;
            prod.accept(stack);
        });
    }

    /** The agent asks for one stack alone, and Carl approves its plan. */
    void approved(String change, String stack, Map<String, String> files) throws Exception {
        InfrastructureChange object = new InfrastructureChange();
        object.getMetadata().setNamespace("agents");
        object.getMetadata().setName(change);
        object.setSpec(new ChangeSpec());
        object.getSpec().title = "Tag everything";
        object.getSpec().reasoning = "For the cost report.";
        object.getSpec().stacks = List.of(stack);
        object.getSpec().requester = Shop.AGENT;
        object.getSpec().source = new ChangeSource();
        object.getSpec().source.files = files.entrySet().stream()
                .map(file -> edit(file.getKey(), file.getValue()))
                .toList();
        shop.world.kube.client().resource(object).create();
        approveRound(change, 1);
    }

    private static FileEditSpec edit(String path, String content) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = path;
        edit.operation = path.endsWith("main.tf") ? EditOperation.Replace : EditOperation.Create;
        edit.content = content;
        return edit;
    }

    void approveRound(String change, int round) throws Exception {
        stacks.workUntil("round " + round + " of " + change, () -> {
            ChangeStatus status = status(change);
            return status != null
                    && status.phase == Phase.AwaitingApproval
                    && status.round == round
                    && status.pullRequest != null
                    && status.pullRequest.comment != null
                    && new PlanHeads(shop.world.context(find(change)), shop.world.changes())
                            .showedPlan(hosted.page(status.pullRequest.number).headCommit(), Instant.MAX);
        });
        hosted.advance(Duration.ofMinutes(1));
        hosted.review("carl", status(change).pullRequest.number, HostedRepository.ReviewAction.APPROVE);
    }

    private InfrastructureChange find(String change) {
        return shop.world.changes().find("agents", change).orElseThrow();
    }

    ChangeStatus status(String change) {
        return find(change).getStatus();
    }

    void awaitHeld(String change, StagingState state, String words) throws Exception {
        stacks.workUntil(
                words,
                () -> status(change).message.startsWith("approved, and waiting for staging")
                        && status(change).message.contains(words)
                        && status(change).staging.state == state);
    }

    void awaitMerged(String change) throws Exception {
        stacks.workUntil("the merge of " + change, () -> status(change).pullRequest.state == PullRequestState.Merged);
    }

    String comment(String change) {
        return hosted.comments(status(change).pullRequest.number).getFirst();
    }
}

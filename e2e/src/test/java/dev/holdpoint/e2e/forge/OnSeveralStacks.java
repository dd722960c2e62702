package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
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
import dev.holdpoint.api.UpstreamSpec;
import dev.holdpoint.cli.ledger.VerifyCommand;
import dev.holdpoint.e2e.runner.EnginePods;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.context.ChangeGroup;
import dev.holdpoint.reconcile.pullrequest.PlanHeads;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The set-up of a test in which a pull request edits a module that the stacks app, dns and network share. */
abstract class OnSeveralStacks extends OnForge {

    static final String MODULE = "modules/tags/main.tf";
    static final String BRANCH = "feature/tags";
    static final List<String> STACKS = List.of("app", "dns", "network");

    static final String CALL = "module \"tags\" {\n  source = \"../modules/tags\"\n}\n";
    private static final String OUTPUT = "output \"subnet\" {\n  value = module.tags.subnet\n}\n";
    private static final String READER = """
            data "terraform_remote_state" "network" {
              backend = "s3"
              config  = { bucket = "states", key = "network" }
            }
            resource "terraform_data" "server" {
              input = data.terraform_remote_state.network.outputs.subnet
            }
            """;

    @TempDir
    Path pods;

    SeveralStacks stacks;
    long number;

    /** Of the agent's change. */
    String name;

    OnSeveralStacks(HostedRepository.Factory factory) {
        super(factory);
    }

    static String module(String owner, String subnet) {
        return """
                resource "terraform_data" "tags" {
                  input = "%s"
                }
                output "subnet" {
                  value = "%s"
                }
                """.formatted(owner, subnet);
    }

    /** @param reads whether app reads an output of network */
    void install(boolean reads, Consumer<HasMetadata> adjust) throws IOException {
        install(reads, false, adjust);
    }

    /** The stacks as {@code holdpoint adopt} writes them: with capabilities and without a trigger. */
    void installAdopted(boolean reads) throws IOException {
        install(reads, true, settings -> {});
    }

    void install(boolean reads, boolean adopted, Consumer<HasMetadata> adjust) throws IOException {
        String engine = EnginePods.engineDigest();
        shop(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().triggers = adopted ? null : List.of(StackTrigger.PullRequest);
                stack.getSpec().sharedPaths = List.of("modules");
                stack.getSpec().engine.sha256 = engine;
            }
            adjust.accept(settings);
        });
        String baseline = withMoreFiles(cloneAs("ada"))
                .commit(MODULE, module("nobody", "10.0.0.0/24"))
                .commit("app/main.tf", CALL + (reads ? READER : ""))
                .commit("dns/main.tf", CALL)
                .commit("network/main.tf", CALL + OUTPUT)
                .push("main");
        stacks = new SeveralStacks(shop, pods);
        CapabilitiesSpec capabilities = new CapabilitiesSpec();
        capabilities.baseline = baseline;
        Consumer<StackSpec> common = stack -> {
            stack.capabilities = adopted ? capabilities : null;
            adjustStack(stack);
        };
        stacks.addStack("network", common.andThen(stack -> stack.outputConsumers = List.of("app")));
        stacks.addStack("dns", common);
        stacks.addStack("app", stack -> {
            common.accept(stack);
            UpstreamSpec network = new UpstreamSpec();
            network.stack = "network";
            network.address = "s3 states/network";
            if (reads) {
                stack.upstreams = List.of(network);
                stack.capabilities = capabilities;
            }
        });
    }

    /** Adds to the files that the stacks are installed with. */
    WorkingCopy withMoreFiles(WorkingCopy first) {
        return first;
    }

    /** Edits one of the three stacks before it is signed. Its path is its name. */
    void adjustStack(StackSpec stack) {}

    /** Dora opens a pull request that gives the module this text. */
    void open(String branch, String module) throws IOException {
        cloneAs("dora").commit(MODULE, module).push(branch);
        number = hosted.open("dora", branch, "Tag everything", "For the cost report.");
    }

    /** Waits until the pull request's head shows the plan of each of these stacks, and the comment asks for approval. */
    void awaitReviews(String branch, int sequence, List<String> names) throws IOException, InterruptedException {
        stacks.workUntil("the reviews", () -> {
            Map<String, InfrastructureChange> changes = stacks.changes(number, sequence);
            return changes.keySet().containsAll(names)
                    && names.stream().map(changes::get).allMatch(change -> isShown(branch, change))
                    && hosted.page(number).headCommit().equals(git("rev-parse", branch));
        });
        // GitHub's and GitLab's adapters do not count an approval that follows a push at once.
        hosted.advance(Duration.ofMinutes(1));
    }

    private boolean isShown(String branch, InfrastructureChange change) {
        if (ChangeGroup.phase(change) != Phase.AwaitingApproval
                || change.getStatus().pullRequest == null
                || change.getStatus().pullRequest.planShownAt == null) {
            return false;
        }
        ChangeContext context = shop.world.context(change);
        context.repository().bring(context.refs(), "refs/heads/" + branch);
        return new PlanHeads(context, shop.world.changes()).showedPlan(git("rev-parse", branch), Instant.MAX);
    }

    void approve(String person) {
        hosted.review(person, number, HostedRepository.ReviewAction.APPROVE);
    }

    void awaitMerge() throws IOException, InterruptedException {
        stacks.workUntil(
                "the merge",
                () -> hosted.page(number).state() == PullRequestState.Merged
                        && stacks.changes().stream()
                                .allMatch(change -> change.getStatus().phase != Phase.Applied
                                        || (change.getStatus().outcome.merged != null
                                                && change.getStatus().pullRequest.state != PullRequestState.Open)));
    }

    Map<String, Phase> phases(int sequence) {
        return stacks.changes(number, sequence).values().stream()
                .collect(Collectors.toMap(ChangeGroup::stack, ChangeGroup::phase));
    }

    ChangeStatus status(int sequence, String stack) {
        return stacks.changes(number, sequence).get(stack).getStatus();
    }

    String git(String... arguments) {
        return shop.world.git.atServer(arguments);
    }

    /** How many commits the base branch has gained on its own line. */
    int mergesSince(String commit) {
        return Integer.parseInt(git("rev-list", "--count", "--first-parent", commit + "..main"));
    }

    /** Verifies the ledger as {@code holdpoint verify} does, from a clone. */
    String verifyLedger() throws IOException {
        StringWriter out = new StringWriter();
        int exit = new CommandLine(new VerifyCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(
                        "--repo",
                        cloneAs("ada").folder.toString(),
                        "--root",
                        shop.world.shop.root().hex());
        assertThat(exit).as(out.toString()).isZero();
        return out.toString();
    }

    static ChangeSource inline(String module) {
        FileEditSpec edit = new FileEditSpec();
        edit.path = MODULE;
        edit.operation = EditOperation.Replace;
        edit.content = module;
        ChangeSource source = new ChangeSource();
        source.files = List.of(edit);
        return source;
    }

    /** The agent names one stack, and does not know of the others. */
    void request(String changeName, ChangeSource source) throws Exception {
        request(changeName, source, spec -> {});
    }

    void request(String changeName, ChangeSource source, Consumer<ChangeSpec> edit) throws Exception {
        name = changeName;
        InfrastructureChange change = new InfrastructureChange();
        change.getMetadata().setNamespace("agents");
        change.getMetadata().setName(name);
        change.setSpec(new ChangeSpec());
        change.getSpec().title = "Tag everything";
        change.getSpec().reasoning = "For the cost report.";
        change.getSpec().stacks = List.of("dns");
        change.getSpec().requester = Shop.AGENT;
        change.getSpec().source = source;
        edit.accept(change.getSpec());
        shop.world.kube.client().resource(change).create();
        stacks.workUntil(
                "the pull request",
                () -> parent() != null && parent().pullRequest != null && parent().pullRequest.number != null);
        number = parent().pullRequest.number;
    }

    ChangeStatus parent() {
        return shop.world.changes().find("agents", name).orElseThrow().getStatus();
    }

    String branch() {
        return "holdpoint/_pr/agents/" + name;
    }

    void awaitEnd(Phase phase) throws Exception {
        stacks.workUntil(
                phase.name(), () -> parent().phase == phase && parent().pullRequest.state != PullRequestState.Open);
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.TierName;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.approval.PauseCommand;
import dev.holdpoint.cli.state.StateCli;
import dev.holdpoint.cli.state.StateRestoreCommand;
import dev.holdpoint.core.apply.ApplyOutcome;
import dev.holdpoint.core.ledger.TakeIns;
import dev.holdpoint.e2e.runner.RestoreShop;
import dev.holdpoint.e2e.runner.ShopEngine;
import dev.holdpoint.e2e.runner.Tofu;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.runner.ApplyGate;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a take-in, only its pull request applies. The command, roles, gate and engine are real; the forge is the fake GitHub. */
class TakeInHoldTest extends OnTriggeredStack {
    private static final String ON_CALL = "carl@shop.example";
    private static final String BASE = "resource \"terraform_data\" \"web\" {\n  input = \"small\"\n}\n";
    private static final String EDITED = BASE.replace("small", "large");

    @TempDir
    private Path folder;

    private byte[] rendered;
    private long named;
    private Optional<UserSession.Keyboard> keyboard = Optional.empty();

    TakeInHoldTest() {
        super(GitHubRepository::withApps);
    }

    @BeforeEach
    void takeIn() throws IOException {
        install(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().requesters = List.of(Shop.AGENT, ON_CALL);
            } else if (settings instanceof ApproverRoster roster) {
                roster.getSpec().people.stream()
                        .filter(it -> it.name.equals("carl"))
                        .forEach(it -> it.accounts = List.of(ON_CALL));
            }
        });
        cloneAs("ada").commit("shop/main.tf", BASE).push("main");
        shop.world.stored(applyOutside("main.tf", BASE));
        String outside = applyOutside("main.tf", EDITED);
        cloneAs("carl").commit("shop/main.tf", EDITED).push("night");
        named = hosted.open("carl", "night", "Larger web", "Applied at night.");

        shop.world.kube.client().resource(RestoreShop.operator()).create();
        shop.world.kube.whenCreated(object -> {
            if (object.path("kind").asText().equals("SelfSubjectReview")) {
                object.withObject("/status/userInfo").put("username", ON_CALL);
            }
            return object;
        });
        takeIn(outside, named);
        assertThat(awaited()).containsExactly(named);
    }

    private void takeIn(String state, long pull) throws IOException {
        Files.writeString(folder.resolve("outside.tfstate"), state);
        requestTakeIn("take-in-" + pull, "https://github.example/shop/infra/pull/" + pull + "/files");
        planAndApprove();
        assertThat(shop.comment()).contains("Pull request " + pull + " has the outside edits");
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
        shop.roles.name(ShopAtWork.POD);
        assertThat(gate().open(rendered).toString()).contains("the state is stored");
        settle();
    }

    @Test
    void another_change_waits_and_the_named_pull_request_ends_the_wait() throws IOException {
        long other = open("dora");
        followPullRequest(other);
        planAndApprove();
        assertHeld();

        followPullRequest(named);
        planAndApprove();
        applyAndMerge(named);
        attestUntil("the end in the ledger", () -> awaited().isEmpty());
    }

    @Test
    void only_a_resume_that_names_the_stack_releases_another_change() throws IOException {
        followPullRequest(open("dora"));
        planAndApprove();

        assertThat(resume()).contains("still waits for pull request " + named, "holdpoint resume " + Shop.STACK);
        shop.roles.attest();
        assertHeld();

        keyboard = Optional.of((prompt, hidden) -> "");
        assertThat(resume(Shop.STACK)).contains("This resume ends that wait", "Nothing was signed");
        assertThat(awaited()).containsExactly(named);

        keyboard = Optional.empty();
        assertThat(resume(Shop.STACK)).startsWith("Warning: after its take-in");
        attestUntil("the order", () -> shop.status().phase == Phase.Approved);
    }

    @Test
    void a_merge_by_a_person_releases_other_changes() throws IOException {
        hosted.merge("ada", named);

        followPullRequest(open("dora"));
        planAndApprove();

        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
    }

    @Test
    void a_take_in_is_refused_if_its_pull_request_cannot_have_the_edits() throws IOException {
        Files.writeString(folder.resolve("outside.tfstate"), applyOutside("main.tf", BASE.replace("small", "huge")));
        cloneAs("dora").commit("other/README", "Typo\n").push("docs");
        long docs = hosted.open("dora", "docs", "Fix a typo", "");
        hosted.merge("ada", docs);
        hosted.merge("ada", named);

        for (long number : List.of(docs, 999L)) {
            String problem = number == docs ? "is already merged" : "does not exist";
            requestTakeIn("take-in-" + number, Long.toString(number));
            shop.roles.control();
            shop.roles.control();
            assertThat(shop.status().phase).isEqualTo(Phase.Refused);
            assertThat(shop.status().findings.getFirst().saw).contains("pull request " + number + ", which " + problem);
        }

        requestTakeIn("merged-by-hand", Long.toString(named));
        planAndApprove();
    }

    private void requestTakeIn(String name, String pullRequest) throws IOException {
        Cli opened = Cli.run(
                new StateRestoreCommand(),
                Shop.STACK,
                "--file",
                folder.resolve("outside.tfstate").toString(),
                "--pull-request",
                pullRequest,
                "-n",
                "agents",
                "--name",
                name,
                "--wait",
                "0",
                "--kubeconfig",
                StateCli.on(shop.world.kube, folder).kubeconfig().toString());
        assertThat(opened.exit()).as(opened.output()).isZero();
        follow(shop.world.changes().find("agents", name).orElseThrow());
    }

    @Test
    void a_named_pull_request_that_lacks_a_second_emergency_is_tier_high() throws IOException {
        long second = secondEmergency(false);

        followPullRequest(named);
        plan();
        sync();

        assertThat(shop.status().tier).isEqualTo(TierName.High);
        assertThat(shop.comment())
                .contains(
                        "Undoes changes made outside Holdpoint",
                        "take-in-" + second,
                        "`terraform_data.standby` (delete)",
                        "put the edits of all of them into")
                .doesNotContain("-expect");
    }

    @Test
    void a_pull_request_with_the_edits_of_both_emergencies_ends_both_waits() throws IOException {
        long second = secondEmergency(true);

        followPullRequest(second);
        planAndApprove();
        assertThat(shop.status().findings).extracting(it -> it.rule).doesNotContain("emergency-undone");
        applyAndMerge(second);

        attestUntil("the end of both waits", () -> awaited().isEmpty());
    }

    @Test
    void after_a_resume_a_plan_that_undoes_the_emergency_is_tier_high() throws IOException {
        resume(Shop.STACK);
        assertThat(awaited()).isEmpty();

        followPullRequest(open("dora"));
        plan();
        sync();

        assertThat(shop.status().tier).isEqualTo(TierName.High);
        assertThat(shop.comment()).contains("(pull request " + named + "): `terraform_data.web` (update)");
    }

    /** Adds a resource on top of the first emergency, and returns the pull request that its take-in names. */
    private long secondEmergency(boolean withFirstEdit) throws IOException {
        String standby = BASE.replace("web", "standby");
        Files.write(
                folder.resolve("laptop/terraform.tfstate"),
                shop.world
                        .ports()
                        .stateStore()
                        .bytes(shop.roles.state().current().orElseThrow()));
        String outside = applyOutside("standby.tf", standby);
        var clone = cloneAs("dora").commit("shop/standby.tf", standby);
        if (withFirstEdit) {
            clone.commit("shop/main.tf", EDITED);
        }
        clone.push("second-night");
        long pull = hosted.open("dora", "second-night", "A standby", "Applied at night.");
        takeIn(outside, pull);
        assertThat(awaited()).containsExactly(named, pull);
        return pull;
    }

    private void applyAndMerge(long pull) {
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Approved);
        shop.roles.name(ShopAtWork.POD);
        ApplyGate gate = gate();
        assertThat(gate.open(rendered)).isInstanceOf(ApplyGate.Opening.Go.class);
        long serial = shop.roles.state().current().orElseThrow().serial;
        gate.finish(new ApplyOutcome.Applied(serial, serial));
        shop.world.runs.pods.clear();
        shop.world.runs.sights.clear();
        settleUntil("the merge", () -> hosted.page(pull).state() == PullRequestState.Merged);
    }

    private void assertHeld() {
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
        assertThat(shop.status().waiting.reason).as(shop.status().message).isEqualTo("TakeIn");
        sync();
        assertThat(shop.comment()).contains("pull request " + named, "holdpoint resume " + Shop.STACK);
    }

    private String resume(String... stack) throws IOException {
        Path clone = Files.createTempDirectory(folder, "clone");
        Processes.must(clone, "git", "clone", "-q", hosted.folder().toString(), ".");
        Cli run = Cli.run(
                new PauseCommand(Cli.session(Map.of(), keyboard), false),
                Stream.concat(
                                Stream.of(stack),
                                Stream.of(
                                        "--repo",
                                        clone.toString(),
                                        "--key",
                                        shop.world.shop.keyFile("ada").toString(),
                                        "--timeout",
                                        "0"))
                        .toArray(String[]::new));
        shop.roles.recordPauses();
        return run.output();
    }

    private void followPullRequest(long number) {
        Supplier<Optional<InfrastructureChange>> change = () -> changes().stream()
                .filter(it -> it.getSpec().source.pullRequest.number == number)
                .findFirst();
        takeInUntil("a change", () -> change.get().isPresent());
        follow(change.get().orElseThrow());
    }

    private void plan() {
        shop.roles.plan(
                given -> ShopEngine.run(folder, RunKind.PLAN, given, given.state(), Optional.empty()), this::render);
    }

    private void planAndApprove() {
        plan();
        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.AwaitingApproval);
        shop.roles.render(this::render);
        awaitHead();
        shop.roles.vote("ada", 1, "approve");
        shop.roles.vote("ben", 1, "approve");
        shop.roles.attest();
    }

    private Delivery render(Assignment given) {
        Delivery.Rendered product =
                (Delivery.Rendered) ShopEngine.run(folder, RunKind.RENDER, given, Optional.empty(), given.plan());
        rendered = product.json();
        return product;
    }

    private ApplyGate gate() {
        return shop.roles.gate(
                shop.roles.with(shop.world.ports().plans(), shop.world.ports().stateStore()),
                shop.roles.assignment(),
                () -> {});
    }

    private Set<Long> awaited() {
        return new TakeIns(shop.world.context(shop.roles.change()).history()).awaited(Shop.STACK);
    }

    private String applyOutside(String file, String configuration) throws IOException {
        Path laptop = Files.createDirectories(folder.resolve("laptop"));
        Files.writeString(laptop.resolve(file), configuration);
        Tofu.run(laptop, "apply", "-auto-approve", "-input=false");
        return Tofu.run(laptop, "state", "pull");
    }
}

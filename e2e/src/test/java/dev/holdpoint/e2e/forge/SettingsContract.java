package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.UserSession;
import dev.holdpoint.cli.admin.SettingsApproveCommand;
import dev.holdpoint.cli.admin.SettingsInGit;
import dev.holdpoint.cli.admin.StackMoveCommand;
import dev.holdpoint.cli.admin.StackRetireCommand;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Settings change by pull request, with the CLI in people's clones. */
abstract class SettingsContract extends OnSeveralStacks {
    private static final String FILE = SettingsInGit.FOLDER + "shop-prod.yaml";

    private SettingsInGit settings;

    SettingsContract(HostedRepository.Factory factory) {
        super(factory);
    }

    @BeforeEach
    void optIn() throws IOException {
        install(false, document -> {
            SettingsInGit.optIn(document);
            adjust(document);
        });
        settings = new SettingsInGit(shop.world);
        settings.merge(
                "shop-prod.yaml", SettingsInGit.yaml(shop.world.shop.signed(shop.world.shop.stack(1), "ada", "ben")));
    }

    /** Edits a document before it is signed. */
    void adjust(HasMetadata document) {}

    /** Runs a command with this person's key, while the roles work. */
    private Cli run(String person, String typed, Function<UserSession, Object> command, String... words)
            throws Exception {
        return run(cloneAs(person), person, typed, command, words);
    }

    Cli run(WorkingCopy clone, String person, String typed, Function<UserSession, Object> command, String... words)
            throws Exception {
        clone.git("config", "user.name", person);
        clone.git("config", "user.email", person + "@shop.example");
        // Not in the common pool, whose one thread the Kubernetes client needs on a small machine.
        CompletableFuture<Cli> running = CompletableFuture.supplyAsync(
                () -> Cli.run(
                        command.apply(new UserSession(
                                Map.of(
                                        "HOME",
                                        pods.toString(),
                                        "GIT_SSL_CAINFO",
                                        hosted.caFile().toString()),
                                InstantSource.system(),
                                new BufferedReader(new StringReader(typed)))),
                        Stream.concat(
                                        Stream.of(words),
                                        Stream.of(
                                                "--repo",
                                                clone.folder.resolve("shop").toString(),
                                                "--key",
                                                shop.world.shop.keyFile(person).toString()))
                                .toArray(String[]::new)),
                Thread.ofPlatform()::start);
        String base = git("rev-parse", "main");
        while (!running.isDone()) {
            stacks.work();
            if (!base.equals(git("rev-parse", "main"))) {
                settings.deliver();
            }
            Thread.sleep(500);
        }
        System.err.println(running.get().output());
        return running.get();
    }

    private Cli approve(String person, long pull, String typed) throws Exception {
        return run(person, typed, SettingsApproveCommand::new, String.valueOf(pull));
    }

    private String awaitComment(long pull, String text) throws Exception {
        stacks.workUntil(text, () -> hosted.comments(pull).toString().contains(text));

        return hosted.comments(pull).getFirst();
    }

    private void edit(WorkingCopy clone, String from, String to) throws IOException {
        clone.commit(FILE, Files.readString(clone.folder.resolve(FILE)).replace(from, to))
                .push(BRANCH);
    }

    @Test
    void of_two_competing_pull_requests_the_second_fails() throws Exception {
        assertThat(run("ada", "y\n", StackRetireCommand::new, "dns").exit()).isEqualTo(3);
        assertThat(run("ada", "y\n", StackRetireCommand::new, "dns").output()).contains("has a pull request already");
        assertThat(run("ada", "y\n", StackMoveCommand::new, "dns", "zones").exit())
                .isEqualTo(3);
        List<Long> pulls = hosted.pullRequests().stream().sorted().toList();

        assertThat(approve("ben", pulls.getFirst(), "y\n").exit()).isZero();

        awaitComment(pulls.getLast(), "version 2 is in force");
        assertThat(approve("ben", pulls.getLast(), "y\n").exit()).isEqualTo(4);
        assertThat(settings.stack("dns").retired).isTrue();
        assertThat(git("branch", "--list", "holdpoint-settings/*"))
                .contains("move")
                .doesNotContain("retire");
        verifyLedger();
    }

    @Test
    void an_agents_push_after_a_signature_voids_it_and_disposable_production_waits_a_day() throws Exception {
        WorkingCopy agent = cloneAs(HostedRepository.BOT);
        edit(agent, "stage: Production", "stage: Production\n  workspace: blue");
        number = hosted.open(HostedRepository.BOT, BRANCH, "Tidy up", "Nothing to see.");
        approve("ada");
        approve("ben");
        awaitComment(number, "2 more signatures");
        assertThat(approve("ada", number, "y\n").exit()).isEqualTo(3);
        awaitComment(number, "1 more signature");

        edit(agent.checkout(BRANCH), "stage: Production", "stage: Staging\n  disposable: {until: '2027-01-31'}");
        assertThat(awaitComment(number, "2 more signatures"))
                .contains("becomes disposable", "24 hours after the merge");
        assertThat(approve("ben", number, "y\n").output()).contains("nothing was signed");
        assertThat(approve("ben", number, "shop-prod\n").output()).contains("needed, by ada");
        awaitComment(number, "1 more signature");
        assertThat(approve("ada", number, "shop-prod\n").exit()).isEqualTo(3);
        awaitComment(number, "**Signed.** A person merges");

        hosted.merge("ada", number);
        settings.deliver();
        assertThat(settings.stack(Shop.STACK).disposable).isNull();
        shop.world.now = shop.world.now.plus(Duration.ofDays(1));
        settings.deliver();
        assertThat(settings.stack(Shop.STACK).disposable).isNotNull();
    }

    @Test
    void signed_settings_bring_no_other_file_to_the_base_branch() throws Exception {
        String head = cloneAs("dora")
                .commit(FILE, settings.signed(shop.world.shop.stack(2), "ada", "ben"))
                .commit("dns/more.tf", "locals {}\n")
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "Both", "");

        assertThat(awaitComment(number, "cannot come into force")).contains("dns/more.tf");
        stacks.workUntil("the status", () -> hosted.status(head).equals(Optional.of(Forge.CommitStatus.State.FAILURE)));
        assertThat(stacks.changes()).isEmpty();
    }

    @Test
    void a_second_copy_of_a_document_from_an_old_commit_is_not_merged() throws Exception {
        WorkingCopy agent = cloneAs(HostedRepository.BOT);
        String copy = Files.readString(agent.folder.resolve(FILE));
        agent.git("reset", "-q", "--hard", "HEAD^");
        agent.commit(SettingsInGit.FOLDER + "copy.yaml", copy).push("holdpoint-settings/copy");
        agent.git("push", "-q", "origin", "HEAD:refs/holdpoint/_settings/copy");
        stacks.workUntil("the pull request", () -> !hosted.pullRequests().isEmpty());

        assertThat(awaitComment(hosted.pullRequests().getFirst(), "cannot come into force"))
                .contains("is in both");
    }

    @Test
    void a_required_review_is_named_and_the_last_signer_is_told_that_people_must_act() throws Exception {
        hosted.protect(new HostedRepository.Protection(List.of(), 1, false, false, false));
        run("ada", "y\n", StackRetireCommand::new, "dns");
        number = hosted.pullRequests().getFirst();
        assertThat(awaitComment(number, "1 more signature")).contains("requires 1 approving review");

        Cli last = run("ben", "y\n", SettingsApproveCommand::new, String.valueOf(number), "--timeout", "1");

        assertThat(last.exit()).as(last.output()).isEqualTo(3);
        assertThat(last.output()).contains("not merged yet");
        assertThat(awaitComment(number, "**Signed.**")).contains("requires 1 approving review");
        assertThat(hosted.page(number).reviewers()).contains(hosted.id("ada"), hosted.id("ben"));
        approve("carl");
        stacks.workUntil("the merge", () -> hosted.page(number).state() == PullRequestState.Merged);
    }
}

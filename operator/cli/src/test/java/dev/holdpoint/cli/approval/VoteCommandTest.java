package dev.holdpoint.cli.approval;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.TestUser;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.CombinedStatement;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.ledger.Fact;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("slow")
class VoteCommandTest {
    private static final String TAGS = "refs/tags/holdpoint/agents/more-memory/r1/";

    @TempDir
    Path folder;

    private GitShop git;
    private Path clone;
    private String digits;

    @BeforeEach
    void publish() throws IOException {
        git = new GitShop(folder);
        clone = git.clone("ada-clone");
        // git tells the time of a round by nobody's clock but ours, and this command reads the real one.
        String expires = Instant.now()
                .plus(Duration.ofDays(1))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        String template = new String(git.shop.template(1).render(), StandardCharsets.US_ASCII)
                .replaceFirst("Expires: .*", "Expires: " + expires);
        Path page = Files.createDirectories(clone.resolve(".holdpoint/changes/agents/more-memory"));
        Files.write(page.resolve("REVIEW.md"), Shop.REVIEW);
        Files.writeString(page.resolve("APPROVE.txt"), template);
        Files.writeString(page.resolve("plan.json"), plan("humans", ""));
        digits = git.shop.template(1).pins().plan().hex().substring(0, 12);
        git("config", "user.name", "Ada");
        git("config", "user.email", "ada@shop.example");
        push();
        // What a git that nobody has set up would do, whatever this machine's own configuration says.
        git("config", "gpg.format", "openpgp");
        git("config", "gpg.program", openPgp().toString());
        git("config", "user.signingkey", "");
        git("config", "gpg.ssh.defaultKeyCommand", "");
    }

    private void push() {
        git("add", "-A");
        git("-c", "commit.gpgsign=false", "commit", "-q", "-m", "preview");
        git("push", "-q", "origin", "HEAD:refs/heads/holdpoint/agents/more-memory");
    }

    /** As {@code PlanSummary} writes it, shortened. */
    private static String plan(String verdict, String refusedBy) {
        return """
                {"format": "holdpoint.dev/plan/v1", "verdict": "%s", "refusedBy": [%s], "changes": [{"verdict": "x"}]}
                """.formatted(verdict, refusedBy);
    }

    private String git(String... words) {
        return Processes.must(clone, command(words));
    }

    private static String[] command(String... words) {
        String[] all = new String[words.length + 1];
        all[0] = "git";
        System.arraycopy(words, 0, all, 1, words.length);
        return all;
    }

    @Test
    void the_review_of_a_stack_that_observes_cannot_be_approved() throws IOException {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        Files.delete(clone.resolve(".holdpoint/changes/agents/more-memory/APPROVE.txt"));
        push();

        Cli run = vote("approve");

        assertThat(run.exit()).isEqualTo(Exit.REFUSED);
        assertThat(run.output()).contains("only observes", "nothing can be approved");
        assertThat(pushed()).isEmpty();
    }

    private Cli vote(String decision) {
        return vote(decision, "agents/more-memory", clone);
    }

    private Cli vote(String decision, String change, Path repository) {
        return Cli.run(
                new VoteCommand(decision), change, "--as", "ada", "--repo", repository.toString(), "--plan", digits);
    }

    /** Signs whatever it is given, as gpg would. */
    private Path openPgp() throws IOException {
        return script("gpg", """
                cat > /dev/null
                echo '[GNUPG:] SIG_CREATED D 1 8 00 0 0' >&2
                printf -- '-----BEGIN PGP SIGNATURE-----\\n\\naGk=\\n-----END PGP SIGNATURE-----\\n'
                """);
    }

    private Path script(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String pushed() {
        return Processes.must(git.server, command("for-each-ref", "--format=%(refname)", "refs/tags/"));
    }

    private String local() {
        return git("for-each-ref", "--format=%(refname)", "refs/tags/");
    }

    @Test
    void a_git_that_signs_with_openpgp_by_default_makes_an_ssh_signed_vote() {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        Cli cli = vote("approve");
        assertThat(cli.output()).contains("approve signed and pushed as tag holdpoint/agents/more-memory/r1/ada/1");
        assertThat(cli.exit()).isEqualTo(Exit.DONE);
        assertThat(pushed()).isEqualTo(TAGS + "ada/1\n");
        assertThat(Processes.must(git.server, command("cat-file", "tag", TAGS + "ada/1")))
                .contains("Decision: approve\n", "-----BEGIN SSH SIGNATURE-----");
        assertThat(vote("withdraw").output()).contains("withdraw signed and pushed as tag", "/ada/2");
    }

    @Test
    void an_approval_of_data_loss_is_signed_only_after_the_address_is_typed() throws IOException {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        Path statement = clone.resolve(".holdpoint/changes/agents/more-memory/APPROVE.txt");
        Files.writeString(
                statement, Files.readString(statement).replace("Decision:\n", "Destroys: a.db\nDecision:\nConfirm:\n"));
        push();

        assertThat(approve("", "--plan", digits).output()).contains("nothing was typed for a.db", "add --confirm a.db");
        assertThat(approve(digits + "\nyes\n").exit()).isEqualTo(Exit.REFUSED);
        assertThat(approve("", "--plan", digits, "--confirm", "a.db2").output()).contains("does not name: a.db");
        assertThat(local() + pushed()).isEmpty();

        assertThat(approve(digits + "\r\na.db\r\n").exit()).isEqualTo(Exit.DONE);
        assertThat(approve("", "--plan", digits, "--confirm", "a.db").exit()).isEqualTo(Exit.DONE);
        assertThat(Processes.must(git.server, command("cat-file", "tag", TAGS + "ada/1")))
                .contains("Decision: approve\nConfirm: a.db\n-----BEGIN");
        assertThat(vote("reject").exit()).isEqualTo(Exit.DONE);
    }

    private Cli approve(String typed, String... flags) {
        List<String> words = new ArrayList<>(List.of("agents/more-memory", "--as", "ada", "--repo", clone.toString()));
        words.addAll(List.of(flags));
        InputStream terminal = System.in;
        System.setIn(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8)));
        try {
            return Cli.run(new VoteCommand("approve"), words.toArray(String[]::new));
        } finally {
            System.setIn(terminal);
        }
    }

    @Test
    void a_mistyped_change_is_bad_input_and_a_remote_that_is_away_is_not() throws IOException {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        Cli mistyped = vote("approve", "agents/more-memroy", clone);
        assertThat(mistyped.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(mistyped.output()).contains("there is no change agents/more-memroy at origin");

        git("remote", "set-url", "origin", folder.resolve("away").toString());
        assertThat(vote("approve").exit()).isNotEqualTo(Exit.BAD_INPUT);
    }

    @Test
    void a_pull_requests_number_is_resolved_before_anything_is_signed() {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        git(
                "-c",
                "commit.gpgsign=false",
                "commit",
                "-q",
                "--allow-empty",
                "-m",
                "Plan\n\nHoldpoint-Change: agents/more-memory");
        git("push", "-q", "origin", "HEAD:refs/pull/7/head", "HEAD:refs/heads/holdpoint/_pr/agents/more-memory");

        assertThat(vote("approve", "7", clone).output())
                .startsWith("Pull request 7 is the change agents/more-memory.\n");
        assertThat(pushed()).isEqualTo(TAGS + "ada/1\n");
    }

    @Test
    void a_folder_that_is_no_clone_is_named() throws IOException {
        Path elsewhere = Files.createDirectories(folder.resolve("elsewhere"));
        Cli cli = vote("approve", "agents/more-memory", elsewhere);
        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(cli.output()).contains(elsewhere + " is no clone with a remote named origin", "--repo");
    }

    @Test
    void on_a_refused_plan_nothing_is_signed_because_no_vote_would_count() throws IOException {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        Files.writeString(
                clone.resolve(".holdpoint/changes/agents/more-memory/plan.json"),
                plan("refused", "\"guarded\", \"stateful-destroy\""));
        push();
        for (String decision : List.of("approve", "reject", "withdraw")) {
            Cli cli = vote(decision);
            assertThat(cli.exit()).as(decision).isEqualTo(Exit.REFUSED);
            assertThat(cli.output())
                    .contains("round 1 of agents/more-memory is refused by guarded, stateful-destroy")
                    .contains("there is nothing to " + decision)
                    .contains("nothing was pushed");
        }
        assertThat(local() + pushed()).isEmpty();
    }

    private TestUser user() {
        return new TestUser(folder.resolve("home"));
    }

    /** As the command is printed, from a subfolder of the clone and without a terminal. */
    private Cli pasted(String... flags) {
        List<String> words = new ArrayList<>(List.of(
                "agents/more-memory",
                "--plan",
                digits,
                "--repo",
                clone.resolve(".holdpoint").toString()));
        words.addAll(List.of(flags));
        return Cli.run(new VoteCommand("approve", user().at(Instant.now(), "")), words.toArray(String[]::new));
    }

    @Test
    void the_person_and_the_key_are_found_on_the_roster_without_any_git_setup() throws IOException {
        git.append(git.shop.founding().toArray(Fact[]::new));
        user().withKey(git.shop.keyFile("mallory"), "id_ed25519").withKey(git.shop.keyFile("ada"), "work key");
        git("config", "user.name", "");
        assertThat(pasted().output()).contains("signed and pushed", "/r1/ada/1");

        git("config", "user.signingkey", "0xDEADBEEF");
        assertThat(pasted().output()).as("beside an OpenPGP key").contains("/r1/ada/2");
        assertThat(pushed().lines()).containsExactly(TAGS + "ada/1", TAGS + "ada/2");
    }

    @Test
    void keys_of_two_people_need_a_choice() throws IOException {
        git.append(git.shop.founding().toArray(Fact[]::new));
        user().withKey(git.shop.keyFile("ada"), "a").withKey(git.shop.keyFile("ben"), "b");
        assertThat(pasted().output()).contains("keys of ada and ben", "--as");
        assertThat(pasted("--as", "ben").output()).contains("/r1/ben/1");
        assertThat(pasted("--key", git.shop.keyFile("ada").toString()).output()).contains("/r1/ada/1");
        git("config", "user.signingkey", git.shop.keyFile("ben") + ".pub");
        assertThat(pasted().output()).contains("/r1/ben/2");
    }

    @Test
    void a_literal_key_and_a_command_that_names_one_serve_as_well() {
        git.append(git.shop.founding().toArray(Fact[]::new));
        git("config", "user.signingkey", git.shop.key("ada").key().line());
        assertThat(signer("--repo", clone.toString()).person()).isEqualTo("ada");
        git("config", "user.signingkey", "");
        git("config", "gpg.ssh.defaultKeyCommand", "ssh-add -L");
        assertThat(signer("--repo", clone.toString(), "--as", "ada").key()).isEmpty();
    }

    private TagSigner signer(String... flags) {
        return CommandLine.populateCommand(new SignerOptions(), flags).signer(user().at(Instant.now(), ""));
    }

    @Test
    void without_a_key_on_the_roster_nothing_is_signed() throws IOException {
        user().withKey(git.shop.keyFile("mallory"), "id_ed25519");
        assertThat(pasted().output()).contains("has no roster", "--as and --key");
        git.append(git.shop.founding().toArray(Fact[]::new));
        Cli cli = pasted();
        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(cli.output()).contains("nor a key in ~/.ssh is on the roster", "--key");
        assertThat(local() + pushed()).isEmpty();
    }

    @Test
    void a_tag_that_would_not_count_is_deleted_and_not_pushed() throws IOException {
        git("config", "user.signingkey", git.shop.keyFile("ada").toString());
        Path junk = script("junk", "for last; do :; done\necho junk > \"$last.sig\"\n");
        git("config", "gpg.ssh.program", junk.toString());
        Cli cli = vote("approve");
        assertThat(cli.output()).contains("git made a tag that would not count", "is deleted again");
        assertThat(cli.exit()).isEqualTo(Exit.REFUSED);
        assertThat(local() + pushed()).isEmpty();
    }

    @Test
    void a_key_that_git_cannot_use_is_told_in_git_s_own_words() throws IOException {
        Path none = Files.writeString(folder.resolve("none"), "no key\n");
        git("config", "user.signingkey", none.toString());
        Cli cli = vote("approve");
        assertThat(cli.output()).contains(none.toString(), "nothing was pushed");
        // Which of the two depends on the version of git: 2.39 makes the tag without a signature.
        assertThat(cli.exit()).isIn(Exit.BAD_INPUT, Exit.REFUSED);
        assertThat(local() + pushed()).isEmpty();
    }

    @Test
    void a_vote_that_cannot_be_pushed_does_not_stay_for_the_next_push_of_all_tags() throws IOException {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        Path hook = git.server.resolve("hooks/pre-receive");
        Files.writeString(hook, "#!/bin/sh\necho 'tags are closed to you' >&2\nexit 1\n");
        Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwx------"));
        Cli refused = vote("reject");
        assertThat(refused.output())
                .contains(
                        "Stalled: git could not push your signature",
                        "tags are closed to you",
                        "Its tag is deleted again");
        assertThat(local() + pushed()).isEmpty();

        Files.delete(hook);
        git("remote", "set-url", "--push", "origin", folder.resolve("away").toString());
        assertThat(vote("reject").output()).contains("Unavailable: git could not push your signature");
        assertThat(local() + pushed()).isEmpty();
    }

    /** The server has the vote, and then the line breaks: whoever is told otherwise would believe that it does not count. */
    @Test
    void a_vote_that_arrived_is_said_to_be_pushed_though_its_answer_was_lost() throws IOException {
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        Path breaks = script("receive", "git-receive-pack \"$@\"\nexit 1\n");
        git("config", "remote.origin.receivepack", breaks.toString());
        Cli cli = vote("approve");
        assertThat(cli.output()).contains("approve signed and pushed as tag");
        assertThat(local()).isEqualTo(pushed()).isEqualTo(TAGS + "ada/1\n");
    }

    /** A second change, which differs from the first in its name. Returns the statement for both. */
    private CombinedStatement publishAnother() throws IOException {
        Path first = clone.resolve(".holdpoint/changes/agents/more-memory");
        Path second = copy(first, "more-disk");
        git("add", "-A");
        git("-c", "commit.gpgsign=false", "commit", "-q", "-m", "another preview");
        git("push", "-q", "origin", "HEAD:refs/heads/holdpoint/agents/more-disk");
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        return new CombinedStatement(List.of(section(first, "HEAD^"), section(second, "HEAD")));
    }

    private CombinedStatement.Section section(Path page, String commit) throws IOException {
        return new CombinedStatement.Section(
                ApprovalStatement.parse(Files.readAllBytes(page.resolve("APPROVE.txt")))
                        .orThrow(),
                git("rev-parse", commit).strip());
    }

    private Cli approveBoth(String second, String plan) {
        return Cli.run(
                new VoteCommand("approve"),
                "agents/more-memory",
                second,
                "--as",
                "ada",
                "--repo",
                clone.toString(),
                "--plan",
                plan);
    }

    @Test
    void one_signature_covers_several_changes() throws Exception {
        CombinedStatement both = publishAnother();
        Cli cli = approveBoth("agents/more-disk", both.digest().hex().substring(0, 12));
        assertThat(cli.exit()).as(cli.output()).isEqualTo(Exit.DONE);
        for (CombinedStatement.Section round : both.sections()) {
            String ref = round.statement().tagPrefix() + "ada/1";
            byte[] raw = new Clone(git.server).tag(ref).orElseThrow();
            assertThat(raw).isEqualTo(new Clone(git.server).tag(TAGS + "ada/1").orElseThrow());
            VoteVerifier.Known known = new VoteVerifier.Known(
                    round.statement(),
                    Optional.empty(),
                    Optional.of(round.previewCommit()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
            assertThat(VoteVerifier.inspect(known, new SignedTag(ref, raw), Instant.now())
                            .finding())
                    .isEmpty();
        }
    }

    @Test
    void several_changes_are_signed_only_with_the_digest_of_them_all() throws IOException {
        String digest = publishAnother().digest().hex();
        Cli onePlan = approveBoth("agents/more-disk", digits);
        assertThat(onePlan.exit()).isEqualTo(Exit.REFUSED);
        assertThat(onePlan.output()).contains("does not begin the digest of these plans");
        assertThat(approveBoth("agents/more-memory", digest).exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(approveBoth("agents/more-dsik", digest).exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(pushed() + local()).isEmpty();
    }

    private static Path copy(Path page, String name) throws IOException {
        Path copy = Files.createDirectories(page.resolveSibling(name));
        for (String file : List.of("REVIEW.md", "APPROVE.txt", "plan.json")) {
            Files.writeString(
                    copy.resolve(file),
                    Files.readString(page.resolve(file))
                            .replace("agents/more-memory", page.getParent().getFileName() + "/" + name));
        }
        return copy;
    }

    @Test
    void the_number_of_a_pull_request_signs_a_hundred_plans_and_pushes_all_tags_or_none() throws IOException {
        Path page = Files.move(
                        clone.resolve(".holdpoint/changes/agents"),
                        clone.resolve(".holdpoint/changes/holdpoint-agents"))
                .resolve("more-memory");
        String branch = "HEAD:refs/heads/holdpoint/holdpoint-agents/";
        List<String> push = new ArrayList<>(List.of("push", "-q", "origin", branch + "pr-7-1-later-0000abcd"));
        List<Path> pages = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            pages.add(copy(page, "pr-7-1-team" + i + "-0000abcd"));
            push.add(branch + pages.getLast().getFileName());
        }
        git("add", "-A");
        git("-c", "commit.gpgsign=false", "commit", "-q", "-m", "previews");
        git(push.toArray(String[]::new));
        git("config", "user.signingkey", git.shop.keyFile("ada") + ".pub");
        List<CombinedStatement.Section> rounds = new ArrayList<>();
        for (Path one : pages) {
            rounds.add(section(one, "HEAD"));
        }
        String[] arguments = {
            "7",
            "--as=ada",
            "--repo=" + clone,
            "--plan=" + new CombinedStatement(rounds).digest().hex()
        };

        git(
                "config",
                "gpg.ssh.program",
                script("once", "mkdir \"$0.used\" && exec ssh-keygen \"$@\"\n").toString());
        assertThat(Cli.run(new VoteCommand("approve"), arguments).output())
                .contains("3 signatures", "nothing was pushed");
        assertThat(pushed() + local()).isEmpty();

        git("config", "--unset", "gpg.ssh.program");
        assertThat(Cli.run(new VoteCommand("approve"), arguments).output())
                .contains("later-0000abcd has no plan, and is left out", "pushed as tags of 100 changes");
        assertThat(rounds)
                .allSatisfy(round -> assertThat(new Clone(git.server)
                                .tag(round.statement().tagPrefix() + "ada/1")
                                .orElseThrow())
                        .asString()
                        .contains(round.statement().digest().hex()));
    }
}

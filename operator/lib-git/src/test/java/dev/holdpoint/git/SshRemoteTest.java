package dev.holdpoint.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.ports.git.CommitDraft;
import dev.holdpoint.ports.git.CommitStyle;
import dev.holdpoint.ports.git.PushResult;
import dev.holdpoint.ports.git.RefMove;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Processes;
import dev.holdpoint.testing.Shop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An SSH remote that is not itself, does not know us, or is not well: each failure says who must act. */
@Tag("slow")
@Tag("release")
class SshRemoteTest {
    private static final GitRemote.Limits HASTY = new GitRemote.Limits(
            Duration.ofSeconds(1), Duration.ofSeconds(2), 1 << 16, 1 << 20, 9, GitRemote.Guests.USUAL);

    private Path folder;
    private GitShop shop;
    private SshGit server;
    private UnaryOperator<String> shell = command -> command;
    private int caches;

    @BeforeEach
    void start(@TempDir Path temporary) {
        folder = temporary;
        shop = new GitShop(folder);
        server = new SshGit(folder.resolve("ssh"), (user, command) -> shell.apply(command), "ed25519", "ecdsa");
    }

    @AfterEach
    void end() {
        server.close();
    }

    private GitRemote remote(Optional<String> hostKey, GitRemote.Credential who, GitRemote.Limits limits) {
        return new GitRemote(server.url(shop.server), Optional.empty(), hostKey, Optional.of(who), limits);
    }

    private GitRemote known(GitRemote.Credential who) {
        return remote(Optional.of(server.hostKey("ed25519")), who, GitRemote.Limits.USUAL);
    }

    private JGitRepository open(GitRemote remote) {
        return new JGitRepository(folder.resolve("cache-" + caches++), remote);
    }

    private void fetch(GitRemote remote) {
        try (JGitRepository repository = open(remote)) {
            repository.fetch();
        }
    }

    private String keyFile(String name, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("ssh-keygen", "-q", "-C", name, "-f", name));
        command.addAll(List.of(options));
        Processes.must(folder, command.toArray(String[]::new));
        return Files.readString(folder.resolve(name));
    }

    @Test
    void a_host_with_another_key_is_not_believed() throws IOException {
        keyFile("stranger", "-t", "ed25519", "-N", "");
        String other = Files.readString(folder.resolve("stranger.pub"));
        assertThatThrownBy(() -> fetch(remote(Optional.of(other), server.user("operator"), GitRemote.Limits.USUAL)))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(
                        server.url(shop.server),
                        "spec.hostKey",
                        fingerprint(server.hostKey("ed25519")),
                        fingerprint(other));
        assertThat(server.logins).hasValue(0);
    }

    private String fingerprint(String line) {
        return Processes.must(folder, line.getBytes(StandardCharsets.UTF_8), "ssh-keygen", "-lf", "-")
                .split(" ")[1];
    }

    @Test
    void a_host_with_many_keys_is_asked_for_the_one_that_the_settings_name() {
        for (String type : List.of("ecdsa", "ed25519")) {
            fetch(remote(Optional.of(server.hostKey(type)), server.user("operator"), GitRemote.Limits.USUAL));
        }
        assertThat(server.logins).hasValue(2);
    }

    @Test
    void without_a_host_key_nobody_is_called() {
        for (String none : new String[] {null, " \n"}) {
            assertThatThrownBy(() ->
                            open(remote(Optional.ofNullable(none), server.user("operator"), GitRemote.Limits.USUAL)))
                    .isInstanceOf(Stalled.class)
                    .hasMessageContainingAll("spec.hostKey", "docs/install/install-by-hand.md");
        }
    }

    /** As {@code ssh-keyscan} prints it, and cut in the middle. */
    @Test
    void a_host_key_that_cannot_be_read_says_what_to_write() {
        String line = server.hostKey("ed25519");
        for (String bad : List.of("git.example.com " + line, line.substring(0, 40), "AAAA")) {
            assertThatThrownBy(() -> open(remote(Optional.of(bad), server.user("operator"), GitRemote.Limits.USUAL)))
                    .as(bad)
                    .isInstanceOf(Stalled.class)
                    .hasMessageContainingAll("spec.hostKey", "TYPE BASE64");
        }
    }

    @Test
    void a_key_that_the_server_does_not_know_is_for_an_administrator() throws IOException {
        server.user("operator");
        String other = keyFile("other", "-t", "ed25519", "-N", "");
        assertThatThrownBy(() -> fetch(known(new GitRemote.Credential("operator", other))))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll(
                        "rejects Holdpoint's SSH key",
                        SshPrivateKey.parse(other).orThrow().key().fingerprint(),
                        "operator",
                        "ssh-privatekey")
                .hasMessageNotContaining("PRIVATE KEY");
    }

    @Test
    void a_key_that_cannot_be_used_says_why() throws IOException {
        String locked = keyFile("locked", "-t", "ed25519", "-N", "hunter2");
        assertThatThrownBy(() -> open(known(new GitRemote.Credential("operator", locked))))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("passphrase", "ssh-privatekey");
        assertThatThrownBy(() -> open(known(new GitRemote.Credential("operator", "hunter2"))))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("OPENSSH PRIVATE KEY", "ssh-privatekey")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void an_rsa_key_logs_in_as_well() throws IOException {
        String rsa = keyFile("rsa", "-t", "rsa", "-b", "3072", "-N", "");
        fetch(known(server.user("machine", rsa)));
        assertThat(server.logins).hasValue(1);
    }

    @Test
    void a_repository_that_is_not_there_is_for_an_administrator_in_the_words_of_the_server() {
        GitRemote elsewhere = new GitRemote(
                server.url(folder.resolve("none.git")),
                Optional.empty(),
                Optional.of(server.hostKey("ed25519")),
                Optional.of(server.user("operator")),
                GitRemote.Limits.USUAL);
        assertThatThrownBy(() -> fetch(elsewhere))
                .isInstanceOf(Stalled.class)
                .hasMessageContainingAll("none.git", "does not appear to be a git repository", "spec.url");
    }

    @Test
    void a_key_that_can_only_read_is_denied_in_the_words_of_the_server() {
        shell = command -> command.startsWith("git-receive-pack")
                ? "echo 'ERROR: this key is marked as read only.' >&2; exit 1"
                : command;
        try (JGitRepository repository = open(known(server.user("reader")))) {
            repository.fetch();
            CommitDraft.Ident ann = new CommitDraft.Ident("Ann", "ann@shop.example");
            String commit = repository.write(new CommitDraft(
                    List.of(), Optional.empty(), new TreeMap<>(), ann, ann, Shop.NOW, "Why", Optional.empty()));
            assertThat(repository.push(List.of(new RefMove("refs/heads/x", Optional.empty(), Optional.of(commit)))))
                    .isInstanceOfSatisfying(
                            PushResult.Denied.class,
                            denied -> assertThat(denied.why()).contains("marked as read only"));
        }
    }

    @Test
    void nobody_there_heals_with_time() {
        GitRemote remote = known(server.user("operator"));
        server.close();
        assertThatThrownBy(() -> fetch(remote))
                .isInstanceOf(Unavailable.class)
                .hasMessageContainingAll(remote.url(), "docs/install/cluster-settings.md");
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_host_that_takes_the_call_and_says_nothing_is_left_in_time() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            GitRemote remote = new GitRemote(
                    "ssh://127.0.0.1:" + silent.getLocalPort() + "/infra.git",
                    Optional.empty(),
                    Optional.of(server.hostKey("ed25519")),
                    Optional.of(server.user("operator")),
                    HASTY);
            assertThatThrownBy(() -> fetch(remote)).isInstanceOf(Unavailable.class);
        }
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_command_that_says_nothing_or_drips_is_left_in_time() {
        for (String never : List.of("exec cat 3>&1 >/dev/null", "printf 0fff; while sleep 0.1; do printf a; done")) {
            shell = command -> never;
            GitRemote remote = remote(Optional.of(server.hostKey("ed25519")), server.user("operator"), HASTY);
            assertThatThrownBy(() -> fetch(remote)).as(never).isInstanceOf(Unavailable.class);
        }
    }

    @Test
    void more_than_is_read_in_one_fetch_is_refused() throws IOException {
        byte[] noise = new byte[1 << 20];
        new Random(7).nextBytes(noise);
        Path work = shop.clone("work");
        Files.write(work.resolve("large.bin"), noise);
        Processes.must(work, "git", "add", "-A");
        Processes.must(
                work, "git", "-c", "user.name=Ann", "-c", "user.email=ann@shop.example", "commit", "-qm", "Large");
        Processes.must(work, "git", "push", "-q", "origin", "HEAD:main");
        GitRemote.Limits small = new GitRemote.Limits(
                Duration.ofSeconds(20), Duration.ofMinutes(1), 1 << 16, 64 << 20, 99, GitRemote.Guests.USUAL);
        GitRemote remote = remote(Optional.of(server.hostKey("ed25519")), server.user("operator"), small);
        assertThatThrownBy(() -> fetch(remote)).isInstanceOf(Stalled.class).hasMessageContaining("the fetch limit");
    }

    @Test
    void complaints_without_end_fill_no_memory_and_hold_up_nobody() {
        shell = command -> "yes complaint | head -c 5000000 >&2; " + command;
        fetch(known(server.user("operator")));
    }

    /** Roles look every two seconds, and need not log in each time. */
    @Test
    void one_login_serves_until_it_ends() {
        try (JGitRepository repository = open(known(server.user("operator")))) {
            for (int look = 0; look < 3; look++) {
                repository.fetch();
            }
            assertThat(server.logins).hasValue(1);
            server.dropLogins();
            repository.fetch();
            assertThat(server.logins).hasValue(2);
        }
    }

    @Test
    void a_new_key_is_used_at_the_next_fetch() {
        GitRemote.Credential first = server.user("operator");
        GitRemote.Credential[] current = {first};
        try (JGitRepository repository = new JGitRepository(
                folder.resolve("rotated"), known(first), RefScope.ALL, CommitStyle.DEFAULT, () -> current[0])) {
            repository.fetch();
            repository.fetch();
            assertThat(server.logins).hasValue(1);
            current[0] = server.user("successor");
            repository.fetch();
            assertThat(server.logins).hasValue(2);
        }
    }

    @Test
    void a_user_in_the_url_belongs_into_the_secret() {
        GitRemote remote = new GitRemote(
                server.url(shop.server).replace("ssh://", "ssh://git@"),
                Optional.empty(),
                Optional.of(server.hostKey("ed25519")),
                Optional.of(server.user("operator")),
                GitRemote.Limits.USUAL);
        assertThatThrownBy(() -> open(remote)).isInstanceOf(Stalled.class).hasMessageContaining("Secret");
    }
}

package dev.holdpoint.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.review.text.WaitStatuses;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages over HTTP, with a review and a ledger that the real roles wrote to Git. */
@Tag("slow")
@Tag("release")
class ConsolePagesTest {
    private static ConsoleShop shop;
    private static ConsoleServer server;
    private static String change;

    @BeforeAll
    static void start(@TempDir Path folder) {
        shop = new ConsoleShop(folder);
        server = shop.serve(0, Optional.empty());
        change = "/changes/" + ChangeRow.of(shop.work.change()).id();
    }

    @AfterEach
    void forget() {
        shop.more.clear();
    }

    @AfterAll
    static void stop() {
        server.close();
        shop.close();
    }

    private static String send(String method, String path, String host) throws IOException {
        shop.now = shop.now.plusSeconds(5);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            String request = method + " " + path + " HTTP/1.0\r\nHost: " + host + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String get(String path) throws IOException {
        return send("GET", path, "localhost:8090");
    }

    @Test
    void a_change_is_followed_from_its_review_to_the_ledger() throws IOException {
        assertThat(get("/")).contains("200 OK", "Waiting (1)", "href=\"" + change + "\"");
        assertThat(get(change))
                .contains("Awaiting approval", "<strong>Plan: ")
                .containsPattern("<pre><code>holdpoint approve \\S+ --plan [0-9a-f]{32}</code>");

        InfrastructureChange other = shop.work.change();
        other.getStatus().plan.review = "0".repeat(64);
        shop.more.add(other);
        assertThat(get(change)).contains("does not have the review").doesNotContain("<strong>Plan: ");
        shop.more.clear();

        shop.work.vote("ada", 1, "approve");
        shop.work.attest();
        shop.world.git.atServer("branch", "-D", shop.work.change().getStatus().branch.name);

        assertThat(get("/")).contains("No change is waiting for approval");
        assertThat(get(change))
                .contains(
                        "<strong>Plan: ", "ada approved round 1 with a signed tag", "Plan of round 1 approved by ada");
        assertThat(get("/ledger?q=ADA+approved&kind=vote")).contains("signatures verified", "1 to 1 of 1");
        assertThat(get("/ledger?q=nobody-of-this-name")).contains("No entries found");

        shop.world.git.atServer("update-ref", "refs/heads/holdpoint-ledger", "holdpoint-ledger~1");
        assertThat(get("/ledger")).contains("rewritten").doesNotContain("signatures verified", "<table");
    }

    @Test
    void a_blocked_change_links_to_its_blocker_which_waits_for_its_merge() throws IOException {
        String first = ChangeRow.of(shop.add("first", "First", Phase.Applied, "approvers"))
                .id();
        InfrastructureChange second = shop.add("second", "Second", Phase.Planning, "holdpoint");
        second.getStatus().message = "planned as soon as the stack is free";
        second.getStatus().waiting = WaitStatuses.write(
                        WaitReason.OTHER_CHANGE.cause().behind(first).at(Optional.of("https://git.example/7")))
                .orElseThrow();

        assertThat(get("/")).contains("href=\"/changes/" + first + "\"");
        assertThat(get("/changes/" + ChangeRow.of(second).id()))
                .contains(
                        "Waiting for another change",
                        "Blocked by <a href=\"/changes/" + first,
                        "href=\"https://git.example/7\"");
    }

    @Test
    void requesters_have_their_names_from_the_roster() throws IOException {
        String account = shop.work.change().getSpec().requester;
        String agent = account.substring(account.lastIndexOf(':') + 1) + " (agent)";

        for (String path : new String[] {"/changes", "/changes?q=(agent)", change}) {
            assertThat(get(path)).contains(agent).doesNotContain(account);
        }
    }

    @Test
    void text_of_requesters_stays_text() throws IOException {
        for (String title : ConsoleShop.HOSTILE_TITLES) {
            InfrastructureChange hostile = shop.add("hostile", title, Phase.AwaitingApproval, "approvers");
            hostile.getStatus().message = title;
            hostile.getStatus().pullRequest = new PullRequestStatus();
            hostile.getStatus().pullRequest.url = "javascript:alert(1)";
            for (String path : new String[] {
                "/", "/changes", "/changes/" + ChangeRow.of(hostile).id()
            }) {
                assertThat(get(path))
                        .contains("200 OK", "hostile")
                        .doesNotContain("<script", "<img src=x", "href=\"javascript", "\u202e", "\u001b");
            }
        }
        assertThat(get("/changes?q=%22%3E%3Cscript%3E&stack=%3Cscript%3E"))
                .contains("200 OK")
                .doesNotContain("<script");
    }

    @Test
    void a_token_in_a_title_is_neither_shown_nor_searchable() throws IOException {
        String token = "ghp_" + "R8kq2ZxV7mWb41LsTy9dNc3HfJ6aPu0GeX5o";
        shop.add("leak", "Rotate " + token + " today", Phase.Planning, "holdpoint");

        assertThat(get("/changes")).contains("Rotate (hidden) today").doesNotContain(token);
        assertThat(get("/changes?q=ghp_R8")).contains("No changes found");
    }

    @Test
    void lists_are_paged_and_keep_their_filters() throws IOException {
        for (int i = 0; i < 60; i++) {
            shop.add("old-" + i, "Old", Phase.Applied, "nobody");
        }

        assertThat(get("/changes?phase=Applied")).contains("1 to 50 of 60", "page&#x3D;2&amp;phase&#x3D;Applied");
        assertThat(get("/changes?phase=Applied&page=999"))
                .contains("51 to 60 of 60")
                .doesNotContain("rel=\"next\"");
        assertThat(get("/changes?page=-1&phase=Applied")).contains("1 to 50 of 60");
    }

    @Test
    void a_failed_apply_shows_each_part_of_its_status() throws IOException {
        InfrastructureChange failed = shop.add("failed", "Failed", Phase.Failed, "platform");
        failed.setStatus(new KubernetesSerialization().unmarshal("""
                phase: Failed
                round: 2
                previousRound: {round: 1, reason: The base moved., differences: [Now destroys `<db>`.]}
                findings: [{rule: stateful-destroy, severity: ask, saw: It stores data., remedy: [Keep it.]}]
                votes: [{person: ben, decision: none, finding: ben owns the agent}, {person: cleo, decision: approve, review: 3, keptFrom: 1}]
                staging: {message: Staging applied it.}
                recoveryPoints: [{address: aws_db_instance.a, state: Available, arn: snapshot-7}]
                order: {claimedAt: "2026-11-20T12:05:00Z"}
                progress: {failed: 1, resources: [{address: aws_db_instance.a, action: Delete, state: Failed, error: Denied}]}
                outcome: {result: PartlyDone, orphans: [aws_vpc.b]}
                """, ChangeStatus.class));
        String path = "/changes/" + ChangeRow.of(failed).id();

        assertThat(get(path))
                .contains(
                        "Review of round 2", "It stores data.", "Keep it.", "ben owns the agent", "Staging applied it.")
                .contains(
                        "kept from round 1", "snapshot-7", "Apply started", "0 done, 1 failed", "Denied", "aws_vpc.b");
        assertThat(get(path))
                .contains("Since round 1</h3>", "The base moved.", "Now destroys <code>&lt;db&gt;</code>.");
        assertThat(get(path + "?round=1"))
                .contains("A later round", "has no review in Git")
                .doesNotContain("Keep it.");

        failed.setStatus(new KubernetesSerialization()
                .unmarshal(
                        "phase: Open\nmembers: [{stack: a, change: b/c, phase: Planning}, {stack: d}]",
                        ChangeStatus.class));
        assertThat(get(path)).contains("href=\"/changes/b/c\"", "Not started");
    }

    @Test
    void a_stack_shows_its_lock_drift_guards_and_backups() throws IOException {
        shop.addTroubledStack();

        assertThat(get("/stacks?attention=1")).contains("Locked", "1 drifted", "Lifted", "Drill failed");
        assertThat(get("/stacks/payments-prod"))
                .contains("/changes/holdpoint-agents/rotate-certificates", "aws_security_group.db", "aws_db_*")
                .contains("aws_s3_bucket.exports", "cannot be decrypted");
        assertThat(get("/stacks/" + ChangeRow.of(shop.work.change()).stack())).contains("200 OK", "Unlocked", change);
    }

    @Test
    void a_stack_that_observes_says_so() throws IOException {
        shop.add("""
        kind: InfrastructureStack
        metadata: {name: web}
        spec: {version: 1, repository: REPOSITORY, observe: {backend: s3}}
        """);

        assertThat(get("/stacks/web"))
                .contains("Only observes", "from your s3 backend")
                .doesNotContain("no state yet");
    }

    @Test
    void it_only_reads_and_only_answers_as_localhost() throws IOException {
        assertThat(send("POST", change, "localhost")).startsWith("HTTP/1.1 405");
        assertThat(send("GET", "/", "console.example:8090"))
                .startsWith("HTTP/1.1 403")
                .doesNotContain(change);
        assertThat(get("/changes?q=%zz")).startsWith("HTTP/1.1 400").doesNotContain("Exception");
        for (String path : new String[] {"/changes/a/gone", "/stacks/gone", "/layout.mustache"}) {
            assertThat(get(path)).startsWith("HTTP/1.1 404").contains("Content-Security-Policy: default-src 'none'");
        }
    }
}

package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** An agent edits a module that several stacks use. */
class SharedEditTest extends OnSharedInstallation {
    private static final int STACKS = 12;

    /** Longer than a poll, and than the timer for a running Job. */
    private static final Duration WAITING = Duration.ofSeconds(6);

    @Test
    void one_review_applies_both_stacks_and_merges_once() throws IOException {
        takeStacks("several");
        editTheModule(2);
    }

    @Test
    void the_roles_send_a_bounded_number_of_requests_for_one_and_for_twelve_stacks() throws Exception {
        takeStacks("several");
        Instant start = Instant.now();

        write(folder + "/dev/api.tf", resource("api", "v1"));
        String pull = propose("Add the API");
        awaitPlan(pull, "2 to add");
        Set<String> waiting = whileWaiting();
        apply(pull);
        awaitEnds();
        AuditedRequests one = requests("one stack", start);

        branch(folder + "-teams");
        for (int team = 3; team <= STACKS; team++) {
            write(
                    folder + "/team" + team + "/dev/main.tf",
                    "module \"checkout\" {\n  source = \"../../modules/service\"\n}\n");
        }
        addStacks();
        branch(folder + "-all");
        start = Instant.now();
        editTheModule(STACKS);
        awaitEnds();
        AuditedRequests twelve = requests("twelve stacks", start);

        assertThat(twelve.of("operator")).isBetween(1, 600 * STACKS);
        assertThat(twelve.of("attestor")).isBetween(1, 330 * STACKS);
        assertThat(one.of("operator")).isBetween(1, 480);
        assertThat(one.of("attestor")).isBetween(1, 260);
        assertThat(waiting).isEmpty();
    }

    private AuditedRequests requests(String what, Instant start) throws IOException {
        AuditedRequests requests = AuditedRequests.since(start, site.cluster().auditLog());
        System.err.printf(
                "Requests for %s: operator %d, attestor %d: %s%n",
                what, requests.of("operator"), requests.of("attestor"), requests.counts());
        return requests;
    }

    /**
     * Wakes the change with a new annotation, twice. Returns the kinds of request that follow both times, because periodic tasks come once a
     * minute at most. The warm pool's pods ask for work all the time, which takes reviews of their tokens, pods and Jobs.
     */
    private Set<String> whileWaiting() throws IOException, InterruptedException {
        await(
                "the attestor counts approvals",
                () -> changes("status.countedRound").stream().noneMatch(String::isEmpty));
        Thread.sleep(WAITING);
        Set<String> both = afterWake();
        both.retainAll(afterWake());
        both.removeAll(Set.of("operator create tokenreviews", "operator get pods", "operator get jobs"));
        return both;
    }

    private Set<String> afterWake() throws IOException, InterruptedException {
        String change = changes("metadata.name").getLast();
        Instant start = Instant.now();
        admin.run("annotate", "ichg", change, "-n", "holdpoint-agents", "--overwrite", "woken=" + start);
        Thread.sleep(WAITING);
        return new TreeSet<>(requests("a change that waits", start).counts().keySet());
    }

    /** A field of each of this journey's changes that has a plan. */
    private List<String> changes(String field) {
        return admin.run(
                        "get",
                        "ichg",
                        "-n",
                        "holdpoint-agents",
                        "-o",
                        "jsonpath={range .items[?(@.status.plan)]}{.status.stack}={." + field + "}{'\\n'}{end}")
                .lines()
                .filter(line -> line.startsWith(folder + "-"))
                .map(line -> line.split("=", 2)[1])
                .toList();
    }

    private void awaitEnds() {
        await(
                "the ends are recorded",
                () -> changes("status.conditions[?(@.type=='Recorded')].status").stream()
                        .allMatch("True"::equals));
    }

    private void editTheModule(int stacks) throws IOException {
        String start = ada.type("git rev-parse HEAD").strip();
        String module = folder + "/modules/service/main.tf";
        edit(module, "512", "1024");

        String proposed = ada.type(AS_AGENT + " --title 'More memory'");
        String change = "ichg/" + found("Change: holdpoint-agents/(\\S+)", proposed);
        String pull = pullRequest(proposed);
        await("Ben is asked to review", () -> reviewRequests(pull).contains("ben"));
        awaitPlan(pull, "One approval covers all plans", "memory = 1024");
        // The first plan of a production stack is tier high.
        ben.type(command(pull, "holdpoint approve"));
        clickApprove(pull, "cleo");
        awaitMerge(pull);

        admin.run("wait", change, "-n", "holdpoint-agents", "--for=condition=Ready", "--timeout=100s");
        assertThat(admin.run(
                                "get",
                                change,
                                "-n",
                                "holdpoint-agents",
                                "-o",
                                "jsonpath={.status.phase}{range .status.members[*]} {.stack}={.phase}{end}")
                        .strip()
                        .split(" "))
                .contains("Superseded", stack + "=Applied", folder + "-prod=Applied")
                .filteredOn(it -> it.endsWith("=Applied"))
                .hasSize(stacks);
        assertThat(onMain(module)).isEqualTo(Files.readString(ada.checkout().resolve(module)));
        assertThat(ada.type("git log --first-parent --oneline " + start + "..origin/main"))
                .hasLineCount(1);
    }
}

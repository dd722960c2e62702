package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.reconcile.RequeueIntervals;
import dev.holdpoint.reconcile.runs.RunRoles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Counts the requests of ordinary pull requests for up to 30 stacks, from the push until all is cleaned up. */
class WidePullRequestTest extends OnSeveralStacks {
    /** The polls of the API grow with time, not with stacks. Those of Git are counted. */
    private static final Pattern POLL = Pattern.compile("sort=updated|matching-refs");

    private record Cost(int stacks, long calls, long writes, long conversations) {}

    WidePullRequestTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void a_further_stack_costs_few_requests() throws Exception {
        install(false, ForgeShop::asTeam);
        // All applies are due together.
        stacks.concurrentPlans = 30;
        stacks.restart();
        Cost one = measure("dns/more.tf", List.of("dns"));
        Cost three = measure(MODULE, STACKS);
        Cost thirty = measure(MODULE, addStacks(27));

        assertThat(List.of(three, thirty)).allSatisfy(wide -> {
            assertThat(wide.calls() - one.calls()).isLessThanOrEqualTo(10L * (wide.stacks() - 1));
            assertThat(wide.conversations() - one.conversations()).isLessThanOrEqualTo(8L * (wide.stacks() - 1));
        });
        assertThat(thirty.writes()).isLessThanOrEqualTo(60);
        assertThat(verifyLedger()).contains("SOUND");
    }

    /** Jobs, pods and tokens are scripted here, so their requests are counted only on pods. */
    @Test
    void the_roles_send_the_api_server_a_bounded_number_of_requests() throws Exception {
        install(false, ForgeShop::asTeam);
        assertRequests("dns/more.tf", List.of("dns"), 330, 155);
        assertRequests(MODULE, addStacks(9), 195, 180);
    }

    private void assertRequests(String file, List<String> names, int operatorPerStack, int attestorPerStack)
            throws Exception {
        stacks.work();
        Map<String, List<String>> requests = stacks.recordRequests();
        measure(file, names);
        requests.forEach((role, sent) ->
                System.out.println("API requests of " + role + " for " + names.size() + " stacks: " + sent.size()));
        assertThat(requests.get(RunRoles.OPERATOR).size()).isBetween(1, operatorPerStack * names.size());
        assertThat(requests.get(RunRoles.ATTESTOR).size()).isBetween(1, attestorPerStack * names.size());
    }

    @Test
    void a_change_that_waits_for_approval_costs_the_api_server_nothing() throws Exception {
        install(false, ForgeShop::asTeam);
        cloneAs("dora")
                .commit("dns/more.tf", "resource \"terraform_data\" \"more\" {}\n")
                .push(BRANCH);
        number = hosted.open("dora", BRANCH, "More", "");
        awaitReviews(BRANCH, 1, List.of("dns"));
        stacks.workUntil("the count", () -> status(1, "dns").countedRound != null);
        // The intake reads the pull request once more after the last comment.
        pollFor(Duration.ofSeconds(30));

        Map<String, List<String>> requests = stacks.recordRequests();
        stacks.wakeAll();
        pollFor(RequeueIntervals.BEHIND);

        assertThat(requests.values())
                .allSatisfy(ofRole -> assertThat(ofRole).allMatch(request -> request.contains("/leases")));
    }

    private void pollFor(Duration time) {
        for (Instant end = shop.world.now.plus(time); shop.world.now.isBefore(end); ) {
            stacks.poll();
        }
    }

    /** Returns all stacks. */
    private List<String> addStacks(int count) throws IOException {
        List<String> more = IntStream.range(0, count).mapToObj(i -> "team-" + i).toList();
        WorkingCopy copy = cloneAs("ada");
        for (String stack : more) {
            copy.commit(stack + "/main.tf", CALL);
        }
        copy.push("main");
        more.forEach(stack -> stacks.addStack(stack, spec -> {}));
        return Stream.concat(STACKS.stream(), more.stream()).toList();
    }

    private Cost measure(String file, List<String> names) throws Exception {
        stacks.work();
        int sent = hosted.requests().size();
        stacks.conversations.set(0);
        String branch = "feature/" + names.size();
        cloneAs("dora")
                .commit(file, module("team " + names.size(), "10.0.0.0/24"))
                .push(branch);
        number = hosted.open("dora", branch, "Tag everything", "For the cost report.");
        awaitReviews(branch, 1, names);
        stacks.workUntil(
                "the count",
                () -> stacks.changes(number, 1).values().stream().allMatch(it -> it.getStatus().countedRound != null));
        approve("carl");
        awaitMerge();
        stacks.workUntil(
                "the cleanup",
                () -> git("for-each-ref", "refs/heads/holdpoint/holdpoint-agents")
                        .isEmpty());

        assertThat(phases(1))
                .containsOnlyKeys(names)
                .allSatisfy((stack, phase) -> assertThat(phase).isEqualTo(Phase.Applied));
        assertThat(hosted.comments(number)).singleElement().asString().contains("**Applied**");
        List<String> requests = hosted.requests().stream()
                .skip(sent)
                .filter(it -> !POLL.matcher(it).find())
                .toList();
        assertThat(requests).filteredOn(it -> it.endsWith("/merge")).hasSize(1);
        Cost cost = new Cost(
                names.size(),
                requests.size(),
                requests.stream()
                        .filter(it -> !it.startsWith("GET") && !it.endsWith("/graphql"))
                        .count(),
                stacks.conversations.get());
        System.out.println(cost + " "
                + requests.stream()
                        .collect(Collectors.groupingBy(
                                it -> it.replaceAll("\\?.*|[0-9a-f]{40}|[0-9]+", ""),
                                TreeMap::new,
                                Collectors.counting())));
        return cost;
    }
}

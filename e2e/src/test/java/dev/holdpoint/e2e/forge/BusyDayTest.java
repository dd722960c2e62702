package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Agents edit shared files while people approve, reject, revise and close at random, and the roles restart. The roles, Git and the engine
 * are real. {@code -Dholdpoint.seeds=3,7} repeats those long days.
 */
class BusyDayTest extends OnBusyStacks {
    private static final int MAX_OPEN = 6;

    private final List<DayProposal> proposals = new ArrayList<>();
    private final Set<DayProposal> applied = new LinkedHashSet<>();
    private final List<String> story = new ArrayList<>();
    private Random random;

    BusyDayTest() {
        super(GitHubRepository::withApps);
    }

    @Test
    void a_short_day_loses_no_edit_and_no_decision() throws Exception {
        day(0, 14);
    }

    static IntStream seeds() {
        String given = System.getProperty("holdpoint.seeds");
        return given == null
                ? IntStream.rangeClosed(1, 20)
                : Stream.of(given.split(",")).mapToInt(Integer::parseInt);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_long_day_loses_no_edit_and_no_decision(int seed) throws Exception {
        day(seed, 24);
    }

    private void day(int seed, int actions) throws Exception {
        random = new Random(seed);
        String start = git("rev-parse", "main");
        morning();
        for (int i = 0; i < actions; i++) {
            act();
            work();
        }
        evening();

        assertThat(proposals)
                .as(story::toString)
                .allMatch(it -> applied.contains(it) || it.abandoned || it.rejected || hasConflict(it));
        assertThat(applied)
                .containsAll(proposals.subList(0, 2))
                .allMatch(one -> all(one, it -> it.phase == Phase.Applied));
        copy.git("fetch", "-q", "origin", "main");
        copy.git("checkout", "-q", "--detach", start);
        applied.forEach(it -> copy.git("cherry-pick", it.commit));
        assertThat(copy.git("diff", "HEAD", "FETCH_HEAD"))
                .as("main against Git's own merge of %s", applied)
                .isEmpty();
        assertThatFinalPlansAreEmpty();
        assertThat(verifyLedger()).contains("SOUND");
        System.out.printf("seed %d: %d proposals, %d applied; %s%n", seed, proposals.size(), applied.size(), story);
    }

    /** Every day has two applied edits of one file, and a signed rejection that their applies must not erase. */
    private void morning() throws Exception {
        for (int i = 0; i < 3; i++) {
            proposals.add(propose(AGENTS.get(i), i, file("app")));
        }
        awaitCounted(proposals.toArray(DayProposal[]::new));
        approve(proposals.get(0));
        approve(proposals.get(1));
        reject(proposals.get(2), true);
    }

    private void act() throws Exception {
        List<DayProposal> open = proposals.stream()
                .skip(3)
                .filter(it -> !it.abandoned && !applied.contains(it))
                .toList();
        List<DayProposal> waiting =
                open.stream().filter(it -> isCounted(it) || isRefused(it)).toList();
        int dice = random.nextInt(20);
        if (dice == 0) {
            story.add("restart");
            stacks.restart();
            for (DayProposal proposal : proposals) {
                proposal.restarted = true;
                // An unrecorded approval of an ended round is kept only by the attestor that verified that round.
                proposal.approved &= all(
                        proposal,
                        it -> it.line != null
                                || (it.phase == Phase.AwaitingApproval
                                        && it.round.equals(it.countedRound)
                                        && it.outdatedSince == null));
            }
        } else if ((dice < 5 || waiting.isEmpty()) && open.size() < MAX_OPEN) {
            proposals.add(propose(any(AGENTS), random.nextInt(RESOURCES), anyFiles()));
            story.add("propose " + proposals.getLast());
        } else if (!waiting.isEmpty()) {
            decide(any(waiting));
        }
    }

    private String[] anyFiles() {
        return switch (random.nextInt(8)) {
            case 0 -> new String[] {MODULE};
            case 1 -> new String[] {file("dns"), file("network")};
            default -> new String[] {file(any(STACKS))};
        };
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private boolean isRefused(DayProposal proposal) {
        return !all(proposal, it -> it.phase != Phase.Refused)
                && all(proposal, it -> it.pullRequest != null && it.pullRequest.number != null);
    }

    private boolean hasConflict(DayProposal proposal) {
        return !all(
                proposal,
                it -> it.findings == null
                        || it.findings.stream().noneMatch(finding -> finding.rule.equals("edit-conflict")));
    }

    private void decide(DayProposal proposal) throws Exception {
        int dice = random.nextInt(12);
        if (dice == 0) {
            story.add("close " + proposal.name);
            hosted.closePullRequest("carl", status(proposal).pullRequest.number);
            proposal.abandoned = true;
        } else if (dice < 3 || isRefused(proposal)) {
            proposals.add(revise(proposal, dice == 1));
            story.add("revise " + proposal.name + (dice == 1 ? " with the same effects as " : " as ")
                    + proposals.getLast().name);
        } else if (dice >= 6) {
            approve(proposal);
        } else if (!proposal.rejected) {
            reject(proposal, random.nextBoolean());
        } else {
            story.add("ben gives in on " + proposal.name);
            if (proposal.rejectionSigned) {
                sign("ben", proposal, random.nextBoolean() ? "approve" : "withdraw");
            } else {
                click("ben", proposal, HostedRepository.ReviewAction.APPROVE);
            }
            proposal.rejected = false;
        }
    }

    private void reject(DayProposal proposal, boolean signed) throws IOException {
        story.add("reject " + proposal.name + (signed ? " by tag" : ""));
        if (signed) {
            sign("ben", proposal, "reject");
        } else {
            click("ben", proposal, HostedRepository.ReviewAction.REQUEST_CHANGES);
        }
        proposal.rejected = true;
        proposal.rejectionSigned |= signed;
        proposal.approved = false;
    }

    /** Only Ada approves, so nobody overrules Ben. */
    private void approve(DayProposal proposal) throws IOException {
        List<String> plans =
                parts(proposal).stream().map(it -> it.getStatus().plan.digest).toList();
        if (proposal.approved || plans.equals(proposal.approvedPlans)) {
            return;
        }
        story.add("approve " + proposal.name);
        if (random.nextBoolean()) {
            sign("ada", proposal, "approve");
        } else {
            click("ada", proposal, HostedRepository.ReviewAction.APPROVE);
        }
        proposal.approvedPlans = plans;
        proposal.approved = !proposal.rejected && !proposal.restarted;
    }

    private void work() throws Exception {
        stacks.work();
        for (DayProposal proposal : proposals) {
            if (applied.contains(proposal)) {
                continue;
            }
            if (!all(proposal, it -> it.phase != Phase.Applied)) {
                assertThat(proposal.rejected)
                        .as("%s was applied against a rejection: %s", proposal, story)
                        .isFalse();
                applied.add(proposal);
            } else if (proposal.approved && !proposal.abandoned) {
                assertThat(parts(proposal))
                        .extracting(InfrastructureChange::getStatus)
                        .filteredOn(BusyDayTest::asksForApproval)
                        .extracting(it -> it.message)
                        .as("Ada was asked again for %s: %s", proposal, story)
                        .isEmpty();
            }
            proposal.approved |= !proposal.rejected && all(proposal, it -> it.line != null);
        }
    }

    private static boolean asksForApproval(ChangeStatus status) {
        return status.phase == Phase.AwaitingApproval
                && status.round.equals(status.countedRound)
                && status.outdatedSince == null
                && status.line == null
                && "approvers".equals(status.nextActor);
    }

    /** Ada approves all that is left, rejected or not, until each change has ended or waits for its requester. */
    private void evening() throws Exception {
        for (int turns = 0, quiet = 0; quiet < 3; turns++) {
            for (DayProposal proposal : proposals) {
                if (!proposal.abandoned && isCounted(proposal)) {
                    approve(proposal);
                }
            }
            work();
            // Nobody approves the other stacks of a proposal that its requester must correct.
            Set<String> returned = proposals.stream()
                    .filter(it -> hasConflict(it) && "requester".equals(status(it).nextActor))
                    .flatMap(it -> parts(it).stream())
                    .filter(it -> "approvers".equals(it.getStatus().nextActor))
                    .map(it -> it.getMetadata().getUid())
                    .collect(Collectors.toSet());
            List<String> unsettled = stacks.changes().stream()
                    .filter(it -> !returned.contains(it.getMetadata().getUid()))
                    .filter(it -> it.getStatus() == null
                            || !Set.of("nobody", "requester").contains(it.getStatus().nextActor))
                    .map(it -> it.getMetadata().getName() + ": "
                            + (it.getStatus() == null ? "new" : it.getStatus().message))
                    .toList();
            quiet = unsettled.isEmpty() ? quiet + 1 : 0;
            assertThat(turns)
                    .as("these never settle: %s after %s", unsettled, story)
                    .isLessThan(80);
        }
    }

    private void assertThatFinalPlansAreEmpty() throws Exception {
        List<DayProposal> plans = STACKS.stream()
                .map(it -> proposal(AGENTS.getFirst(), 0, "", file(it)))
                .toList();
        plans.forEach(plan -> create(plan, spec -> spec.source.reapply = true));
        stacks.workUntil("the final plans", () -> plans.stream().allMatch(it -> status(it).summary != null));
        assertThat(plans).extracting(it -> status(it).summary).containsOnly("+0 ~0 -0");
    }
}

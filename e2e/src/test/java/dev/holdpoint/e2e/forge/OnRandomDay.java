package dev.holdpoint.e2e.forge;

import static dev.holdpoint.e2e.forge.DayOracle.APPROVERS;
import static dev.holdpoint.e2e.forge.DayOracle.Decision.APPROVE;
import static dev.holdpoint.e2e.forge.DayOracle.Decision.REJECT;
import static dev.holdpoint.e2e.forge.DayOracle.Decision.WITHDRAW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.e2e.forge.DayOracle.Decision;
import dev.holdpoint.ports.forge.Forge;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Chooses by a seed what people do on a busy day. */
abstract class OnRandomDay extends OnEventfulDay {
    private static final int TURNS = 20;
    private static final int MAX_OPEN = 3;
    private static final int MAX_OPENED = 3;
    static final List<String> SIGNERS = List.of("ada", "ben");
    private static final Pattern COMMANDS = Pattern.compile("```sh\\s+(git .*?)```", Pattern.DOTALL);

    private final Set<String> answered = new HashSet<>();
    private Random random = new Random(0);

    /** The turns of the morning in which everybody waited for a take-in. */
    private int spent;

    /** Something that people can do to an open pull request. */
    private record Move(int weight, Predicate<DayPullRequest> possible, ThrowingConsumer<DayPullRequest> action) {}

    void randomMorning(int seed) throws Throwable {
        // The first numbers of neighbouring seeds are nearly equal.
        random = new Random(new Random(seed).nextLong());
        Map<String, Integer> starts = new HashMap<>();
        stacks.playing = run ->
                run.kind() != RunKind.APPLY || turn >= starts.computeIfAbsent(PendingRuns.job(run), job -> start(run));
        whileApplying = this::interfere;
        whileFailing = pull -> {
            if (!pull.emergency && random.nextInt(3) == 0) {
                amend(pull, "extended during the failing apply", addFile(firstStack(pull)));
            }
        };
        while (turn < TURNS + spent) {
            happen();
            List<DayPullRequest> open = open();
            if (open.size() < MAX_OPEN && pulls.size() < MAX_OPENED) {
                openAny();
            }
            for (DayPullRequest pull : open) {
                if (turn >= pull.restsUntil && !recover(pull) && !hurry(pull) && random.nextInt(3) > 0) {
                    move(pull);
                }
            }
            List<RunRequest> applies =
                    applyRuns().stream().filter(run -> !isCalm(run)).toList();
            if (!applies.isEmpty() && random.nextInt(10) == 0) {
                losePod(any(applies));
            } else if (random.nextInt(30) == 0) {
                restart();
            }
            work();
        }
        stacks.playing = run -> true;
        whileApplying = pull -> {
            if (!pull.emergency && !leadsToSoak(pull) && random.nextInt(4) == 0) {
                takeBack(pull);
            }
        };
    }

    /** Chooses the turn in which an apply pod starts, and whether its engine fails. */
    private int start(RunRequest run) {
        if (isCalm(run)) {
            return turn;
        }
        if (random.nextInt(4) == 0) {
            doomed.add(PendingRuns.job(run));
        }
        return turn + random.nextInt(3);
    }

    /** Nothing goes wrong with a take-in, or on the way to a soak. */
    private boolean isCalm(RunRequest run) {
        return revisionOf(changeOf(run))
                .map(this::pullOf)
                .map(this::leadsToSoak)
                .orElse(true);
    }

    private boolean leadsToSoak(DayPullRequest pull) {
        return events.contains(Event.SOAKS) && pull.hurried && pull.equals(pulls.getFirst());
    }

    /** The events that are not about one pull request. */
    private void happen() throws Exception {
        awaitSoak(changes);
        if (events.contains(Event.HAND_FIXES) && (turn == 0 || random.nextInt(8) == 0)) {
            fixByHand();
        }
        if (events.contains(Event.EMERGENCIES)) {
            onCall();
        }
        if (paused.isEmpty() && random.nextInt(12) == 0) {
            pause(anyStack());
        } else if (!paused.isEmpty() && random.nextInt(4) == 0) {
            resume(paused.iterator().next());
        }
    }

    /** With a soak, the first emergency meets a shared edit that staging has and production lacks. */
    private void onCall() throws Exception {
        String stack = busiestStack();
        long earlier = pulls.stream().filter(it -> it.emergency).count();
        boolean due = earlier == 0
                ? !events.contains(Event.SOAKS) || (!pulls.isEmpty() && isHalfApplied(pulls.getFirst()))
                : earlier == 1 && random.nextInt(12) == 0;
        if (!due || !isIdle(stack)) {
            return;
        }
        int start = turn;
        emergency(stack, random.nextInt(3) == 0 ? addFile(stack) : set(file(stack), random.nextInt(RESOURCES - 1)));
        spent += turn - start;
        // People get to the emergency's pull request later, and to another change of that stack at once.
        pulls.getLast().restsUntil = turn + 8 + random.nextInt(8);
        if (earlier == 0) {
            open(anyAuthor(), addFile(stack)).hurried = true;
        }
    }

    /** People hurry a pull request on. Returns false if they treat it like any other. */
    boolean hurry(DayPullRequest pull) throws Exception {
        pull.hurried &= !pull.has(Phase.Rejected) && !pull.has(Phase.Refused) && !pull.has(Phase.Failed);
        if (!pull.hurried || !pull.isCounted() || !isQuiet(pull)) {
            return pull.hurried;
        }
        if (pull.any(it -> it.waiting != null && it.waiting.reason.equals("TakeIn"))) {
            pull.hurried = random.nextInt(4) > 0 && paused.isEmpty();
            if (pull.hurried) {
                resume(busiestStack());
                pull.touched = turn;
            }
        } else if (pull.asksForApproval() && isHalfApplied(pull)) {
            rejectForProduction(pull);
        } else if (pull.asksForApproval()) {
            decide(nextApprover(pull), pull, APPROVE);
        }
        return true;
    }

    /** A plan of tier high needs a second person. */
    private String nextApprover(DayPullRequest pull) {
        List<String> silent = APPROVERS.stream()
                .filter(it -> !oracle.approvedLast(it, pull.last()))
                .toList();
        return any(silent.isEmpty() ? SIGNERS : silent);
    }

    /** The edit is on the base branch already, and somebody opens another change for production. */
    private void rejectForProduction(DayPullRequest followUp) throws IOException {
        reject(followUp);
        followUp.hurried = false;
        followUp.restsUntil = turn + 12;
        open(anyAuthor(), addFile(PRODUCTION)).hurried = true;
    }

    private Optional<String> anyAuthor() {
        return random.nextBoolean() ? agent() : Optional.empty();
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    Optional<String> agent() {
        return Optional.of(any(AGENTS));
    }

    /** Most edits meet in one stack. */
    private String anyStack() {
        return random.nextInt(4) == 0 ? any(STACKS) : busiestStack();
    }

    private String busiestStack() {
        if (events.contains(Event.SOAKS)) {
            return PRODUCTION;
        }
        return events.contains(Event.HAND_FIXES) ? WITH_DATABASE : "app";
    }

    private static String firstStack(DayPullRequest pull) {
        return stacksOf(pull.last()).findFirst().orElseThrow();
    }

    /** The last resource stays as it is, because its lines are next to the appended blocks. */
    private DayEdit anyEdit(String stack) {
        return random.nextBoolean() ? append(stack) : set(file(stack), random.nextInt(RESOURCES - 1));
    }

    private void openAny() throws IOException {
        Optional<String> author = anyAuthor();
        if (pulls.isEmpty()) {
            open(
                            author,
                            events.contains(Event.SOAKS)
                                    ? set(MODULE, random.nextInt(RESOURCES))
                                    : anyEdit(busiestStack()))
                    .hurried = true;
            return;
        }
        switch (random.nextInt(16)) {
            case 0 -> open(author, set(MODULE, random.nextInt(RESOURCES)));
            case 1 -> open(author, anyEdit("app"), set(file("network"), 0));
            default -> open(author, anyEdit(anyStack()));
        }
    }

    private void move(DayPullRequest pull) throws Throwable {
        Predicate<DayPullRequest> counted = DayPullRequest::isCounted;
        Predicate<DayPullRequest> blocked = counted.and(it -> it.has(Phase.Rejected));
        Predicate<DayPullRequest> unapplied =
                it -> it.hasNumber() && !it.claimed && !it.emergency && !it.has(Phase.Approved);
        Predicate<DayPullRequest> unopposed =
                it -> it.hasNumber() && oracle.objectors(it.number(), it.last()).isEmpty();
        List<Move> moves = Stream.of(
                        new Move(6, counted, it -> decide(any(APPROVERS), it, APPROVE)),
                        new Move(2, counted.and(unopposed), this::reject),
                        new Move(1, counted.and(unopposed), this::rejectAfterTwoApprovals),
                        new Move(2, counted.and(unapplied).and(unopposed), this::rejectDuringRevision),
                        new Move(1, unopposed.and(it -> !it.claimed), it -> click(anyReviewer(it), it, REJECT)),
                        new Move(3, blocked, this::overrule),
                        new Move(3, blocked, it -> giveIn(it, random.nextBoolean())),
                        new Move(2, counted.and(unapplied), this::revise),
                        new Move(
                                3,
                                unapplied
                                        .and(it -> oracle.wasRejected(it.number()))
                                        .and(counted),
                                this::revise),
                        new Move(1, counted.and(unapplied).and(it -> turn > TURNS / 2), this::close),
                        new Move(1, it -> !it.requests.isEmpty(), this::dismissRequests),
                        new Move(3, counted.negate(), it -> {}))
                .filter(it -> it.possible().test(pull))
                .flatMap(it -> Collections.nCopies(it.weight(), it).stream())
                .toList();
        any(moves).action().accept(pull);
    }

    /** GitHub lets nobody review their own pull request. */
    private String anyReviewer(DayPullRequest pull) {
        return pull.agent.isPresent() && random.nextInt(5) == 0 ? "dora" : any(APPROVERS);
    }

    void decide(String person, DayPullRequest pull, Decision decision) throws IOException {
        if (SIGNERS.contains(person) && random.nextBoolean()) {
            sign(person, pull, decision);
        } else {
            click(person, pull, decision);
        }
    }

    /** A tag rejects only one of the stacks. */
    private void reject(DayPullRequest pull) throws IOException {
        if (random.nextBoolean()) {
            sign(any(SIGNERS), pull, pull.last(), List.of(any(pull.counted())), REJECT);
        } else {
            click(anyReviewer(pull), pull, REJECT);
        }
    }

    private void rejectAfterTwoApprovals(DayPullRequest pull) throws IOException {
        List<String> people = new ArrayList<>(APPROVERS);
        Collections.shuffle(people, random);
        for (String person : people) {
            decide(person, pull, person.equals(people.getLast()) ? REJECT : APPROVE);
        }
    }

    /** The author revises while a reviewer reads. A tag is signed before the roles know of the revision, and a click may be later. */
    private void rejectDuringRevision(DayPullRequest pull) throws Exception {
        DayRevision read = pull.last();
        List<InfrastructureChange> plans = pull.counted();
        revise(pull);
        if (random.nextInt(3) == 0) {
            sign(any(SIGNERS), pull, read, plans, REJECT);
        } else {
            if (random.nextBoolean()) {
                work();
            }
            click(anyReviewer(pull), pull, read, REJECT);
        }
    }

    private void overrule(DayPullRequest pull) throws IOException {
        for (String person : APPROVERS) {
            if (!rejecters(pull).contains(person)) {
                decide(person, pull, APPROVE);
            }
        }
    }

    void giveIn(DayPullRequest pull, boolean withdraw) throws IOException {
        for (String person : rejecters(pull)) {
            if (SIGNERS.contains(person)) {
                // A withdrawal takes back the person's last vote, so an approver needs another for their earlier
                // rejection.
                if (withdraw && oracle.approvedLast(person, pull.last())) {
                    sign(person, pull, WITHDRAW);
                }
                sign(person, pull, withdraw ? WITHDRAW : APPROVE);
            } else if (withdraw || !APPROVERS.contains(person)) {
                unreject(person, pull);
            } else {
                click(person, pull, APPROVE);
            }
        }
    }

    private void revise(DayPullRequest pull) throws IOException {
        switch (random.nextInt(5)) {
            case 0, 1 -> rebase(pull, pull.last().edits(), "rebased");
            case 2 ->
                amend(
                        pull,
                        "revised with the same effects",
                        pull.last().edits().getFirst().commented());
            case 3 -> amend(pull, "extended", addFile(firstStack(pull)));
            default ->
                rebase(pull, List.of(anyEdit(pull.agent.isPresent() ? firstStack(pull) : anyStack())), "rewritten");
        }
    }

    private void close(DayPullRequest pull) {
        tell(pull, "closed");
        hosted.closePullRequest("carl", pull.number());
        pull.abandoned = true;
    }

    /** Happens while the pull request is applied. The roles notice it at once, or together with the outcome. */
    private void interfere(DayPullRequest pull) throws IOException {
        if (pull.emergency || leadsToSoak(pull)) {
            return;
        }
        switch (random.nextInt(8)) {
            case 0 -> amend(pull, "extended during the apply", addFile(firstStack(pull)));
            case 1 -> click(anyReviewer(pull), pull, REJECT);
            case 2 -> sign(any(SIGNERS), pull, pull.last(), pull.parts, REJECT);
            case 3, 4, 5 -> takeBack(pull);
            default -> {}
        }
        if (pull.touched == turn && random.nextBoolean()) {
            stacks.poll();
        }
    }

    /** An agent adds something else, because a proposal needs edits, and removes no resource, because it would have to declare that. */
    void takeBack(DayPullRequest pull) throws IOException {
        DayEdit reverted = pull.last().edits().getLast().reverted();
        if (pull.agent.isEmpty()) {
            amend(pull, "taken back during the apply", reverted);
        } else if (reverted.after().isPresent()) {
            amend(pull, "taken back during the apply", reverted, addFile(firstStack(pull)));
        }
    }

    /** The author does what Holdpoint asks for: resolves a conflict, retries, runs commands or merges. Returns whether there was any. */
    boolean recover(DayPullRequest pull) throws IOException {
        if (!isQuiet(pull) || !(pull.hasNumber() || pull.has(Phase.Refused))) {
            return false;
        }
        // Until the applied stacks are merged, an agent's revision would get a second pull request.
        if (pull.any(it -> it.phase == Phase.Applied && it.outcome.merged == null)) {
            return false;
        }
        // The plan of an agent's change would destroy what an emergency has added, until that edit is merged.
        if (pull.has(Phase.Refused)
                && pull.agent.isPresent()
                && !oracle.outside.standing().isEmpty()
                && events.contains(Event.EMERGENCIES)) {
            return false;
        }
        boolean held = pull.any(it -> it.waiting != null && it.waiting.reason.equals("BranchRules"));
        if (pull.has(Phase.Refused) || (held && pull.agent.isEmpty() && conflictsOnForge(pull))) {
            assertThat(!events.contains(Event.EMERGENCIES)
                            && pull.agent.isPresent()
                            && pull.last().edits().stream().allMatch(DayEdit::isAppended))
                    .as("whether %s was refused although it only appends blocks: %s", pull, unsettled())
                    .isFalse();
            List<DayEdit> left =
                    pull.claimed ? oracle.unapplied(pull.last()) : pull.last().edits();
            if (left.isEmpty()) {
                // The base branch has had all its edits, and a later pull request replaced one.
                close(pull);
            } else {
                rebase(pull, left, "rebased after a refusal or conflict");
            }
            return true;
        }

        if (pull.has(Phase.Failed) && !pull.any(it -> it.phase == Phase.Approved || it.phase == Phase.Applying)) {
            if (pull.agent.isPresent() && !pull.claimed && random.nextInt(3) == 0) {
                rebase(pull, pull.last().edits(), "proposed again after the failure");
            } else {
                tell(pull, "ada comments /holdpoint plan");
                hosted.comment("ada", pull.number(), "/holdpoint plan");
                pull.restsUntil = turn + 3;
            }
            return true;
        }
        return pull.agent.isEmpty() && pull.parts.isEmpty() && answerStatus(pull);
    }

    private boolean conflictsOnForge(DayPullRequest pull) {
        return ((GitHubRepository) hosted)
                .state.git.conflicts(
                        git("rev-parse", "main"), hosted.page(pull.number()).headCommit());
    }

    /** The head of Dora's pull request has no change. */
    private boolean answerStatus(DayPullRequest pull) {
        String head = hosted.page(pull.number()).headCommit();
        Forge.CommitStatus.State status = hosted.status(head).orElse(Forge.CommitStatus.State.PENDING);
        if (status == Forge.CommitStatus.State.PENDING || !answered.add(head)) {
            return false;
        }
        if (status == Forge.CommitStatus.State.SUCCESS) {
            tell(pull, "dora merges, because the status is green");
            hosted.merge("dora", pull.number());
        } else {
            List<String> comments = hosted.comments(pull.number());
            follow(
                    pull,
                    comments.reversed().stream()
                            .flatMap(it -> COMMANDS.matcher(it).results())
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("a red status without commands: " + comments))
                            .group(1));
        }
        return true;
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestState;
import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.api.Stage;
import dev.holdpoint.e2e.forge.DayOracle.Decision;
import dev.holdpoint.e2e.forge.DayOracle.Word;
import dev.holdpoint.e2e.forge.HostedRepository.ReviewAction;
import dev.holdpoint.ports.run.RunKind;
import dev.holdpoint.ports.run.RunRequest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The reviewers of a busy day, and the turns in which the roles work. Each apply is checked against the {@link DayOracle}. */
abstract class OnBusyDay extends OnDayAuthors {

    /** What people do while a pull request is {@code Applying}. */
    ThrowingConsumer<DayPullRequest> whileApplying = pull -> {};

    /** The same during an apply that fails. */
    ThrowingConsumer<DayPullRequest> whileFailing = pull -> {};

    /** All changes, as of the last turn. */
    List<InfrastructureChange> changes = List.of();

    /** By change and round, the people who objected when its pod was released. */
    private final Map<String, List<String>> objectors = new HashMap<>();

    private final Map<String, DayOracle.Release> releases = new HashMap<>();

    /** The Jobs whose engine fails. */
    final Set<String> doomed = new HashSet<>();

    private final Set<String> applied = new HashSet<>();
    private final List<Throwable> failuresInPods = new ArrayList<>();

    /** Each day has its own settings, so {@link #begin} installs. */
    @Override
    void createResources() {}

    /** Outside production a removal needs one approval too, so every plan has the oracle's quorum. */
    void begin(MergeMode merge, Consumer<HasMetadata> more) throws Exception {
        createResources(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().triggers = List.of(StackTrigger.PullRequest);
                stack.getSpec().stage = Stage.Development;
            } else if (settings instanceof ChangeRepository repository) {
                repository.getSpec().forge.merge = merge;
            }
            more.accept(settings);
        });
        dora = cloneAs("dora");
        oracle = new DayOracle(baseBranch());
        STACKS.forEach(stack -> oracle.sees(stack, infrastructure(stack)));
        stacks.onClaim = this::claimed;
        stacks.onPlan = run -> oracle.outside.planned(run.change().uid + " " + run.round());
        stacks.failing = run -> doomed.contains(PendingRuns.job(run));
        stacks.informerLag = Duration.ofSeconds(2);
    }

    /** By address, the values of a stack's resources. A {@code terraform_data} exists only in its state. */
    Map<String, String> infrastructure(String stack) {
        return inputs(stacks.state(stack));
    }

    static Map<String, String> inputs(String state) {
        Map<String, String> values = new HashMap<>();
        for (JsonNode resource :
                new KubernetesSerialization().unmarshal(state, JsonNode.class).path("resources")) {
            values.put(
                    (resource.has("module") ? resource.path("module").asText() + "." : "")
                            + resource.path("type").asText() + "."
                            + resource.path("name").asText(),
                    resource.at("/instances/0/attributes/input/value").asText());
        }
        return values;
    }

    /** Tags and clicks share the forge's clock, so that their times are in the order in which people acted. */
    @Override
    Instant signingTime() {
        hosted.advance(Duration.ofSeconds(15));
        return ((GitHubRepository) hosted).server.now();
    }

    /** Signs the plans that the pull request shows. */
    void sign(String person, DayPullRequest pull, Decision decision) throws IOException {
        sign(person, pull, pull.last(), pull.counted(), decision);
    }

    void sign(
            String person,
            DayPullRequest pull,
            DayRevision revision,
            List<InfrastructureChange> plans,
            Decision decision)
            throws IOException {
        assertThat(plans).as("the plans of %s", pull).isNotEmpty();
        say(pull, new Word(pull.numbers.get(revision), revision, person, decision, true));
        sign(person, plans, decision.name().toLowerCase(Locale.ROOT));
    }

    /** Reviews the pull request's head. */
    void click(String person, DayPullRequest pull, Decision decision) {
        click(person, pull, pull.last(), decision);
    }

    /** Reviews from a page that shows this revision. */
    void click(String person, DayPullRequest pull, DayRevision revision, Decision decision) {
        long number = pull.numbers.get(revision);
        Word word = new Word(number, revision, person, decision, false);
        say(pull, word);
        if (decision == Decision.REJECT) {
            pull.requests.add(word);
        }
        hosted.advance(Duration.ofMinutes(1));
        hosted.review(
                person,
                number,
                decision == Decision.APPROVE ? ReviewAction.APPROVE : ReviewAction.REQUEST_CHANGES,
                pull.heads.getOrDefault(revision, hosted.page(number).headCommit()));
    }

    /** Withdraws a rejection that was a click. */
    void unreject(String person, DayPullRequest pull) {
        say(pull, new Word(pull.number(), pull.last(), person, Decision.WITHDRAW, false));
        hosted.comment(person, pull.number(), "/holdpoint unreject");
    }

    /** Anyone who can push may dismiss a review, so the oracle does not hear of it. */
    void dismissRequests(DayPullRequest pull) {
        tell(pull, "the requests for changes are dismissed");
        pull.requests.forEach(it -> hosted.retractRejection(it.person(), it.pullRequest()));
        pull.requests.clear();
    }

    /** Of all pull requests that the author's revisions had. */
    List<String> rejecters(DayPullRequest pull) {
        return pull.numbers.values().stream()
                .flatMap(it -> oracle.rejecters(it).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private void say(DayPullRequest pull, Word word) {
        noteReleases();
        oracle.hear(word, turn, String.join("\n\n", hosted.comments(word.pullRequest())));
        pull.keepsApproval = !oracle.wasRejected(word.pullRequest()) && (pull.keepsApproval || !pull.disturbed);
        tell(
                pull,
                word.person()
                        + (word.signed() ? " signs " : " says ")
                        + word.decision()
                        + (word.revision().equals(pull.last())
                                ? ""
                                : " on " + word.revision().name()));
    }

    /** Call this before a person speaks, because a rejection that follows the release need not stop the apply. */
    private void noteReleases() {
        for (RunRequest run : applyRuns()) {
            InfrastructureChange change = changeOf(run);
            if (!objectors.containsKey(round(change))
                    && change.getStatus().approval != null
                    && revisionOf(change).isPresent()
                    && stacks.isReleased(change)) {
                releases.put(round(change), oracle.release(turn));
                objectors.put(
                        round(change),
                        oracle.objectors(
                                number(change).orElseThrow(), revisionOf(change).orElseThrow()));
            }
        }
    }

    List<RunRequest> applyRuns() {
        return stacks.runs.waiting().stream()
                .filter(it -> it.kind() == RunKind.APPLY)
                .toList();
    }

    InfrastructureChange changeOf(RunRequest run) {
        return shop.world.changes().byUid(run.change().uid).orElseThrow();
    }

    private static String round(InfrastructureChange change) {
        return change.getMetadata().getUid() + " " + change.getStatus().round;
    }

    private static Optional<Long> number(InfrastructureChange change) {
        return Optional.ofNullable(change.getSpec().source.pullRequest)
                .map(it -> it.number)
                .or(() -> Optional.ofNullable(change.getStatus().pullRequest).map(it -> it.number));
    }

    /** Runs in the pod's thread, which would swallow a failure. */
    private void claimed(RunRequest run) {
        try {
            noteReleases();
            Optional<DayRevision> revision = revisionOf(changeOf(run));
            if (revision.isEmpty()) {
                return;
            }
            DayPullRequest pull = pullOf(revision.get());
            boolean first = !pull.claimed && revision.get().equals(pull.last());
            if (stacks.failing.test(run)) {
                tell(pull, "the apply of " + run.stack() + " fails");
                pulls.forEach(DayPullRequest::disturb);
                if (first) {
                    whileFailing.accept(pull);
                }
                return;
            }
            pull.claimed = true;
            if (first) {
                whileApplying.accept(pull);
            }
        } catch (Throwable e) {
            failuresInPods.add(e);
        }
    }

    /** An apply pod is lost before it takes the lock. */
    void losePod(RunRequest run) {
        tell(pullOf(revisionOf(changeOf(run)).orElseThrow()), "the apply pod of " + run.stack() + " is lost");
        stacks.runs.end(run);
    }

    void restart() {
        story.add(turn + ": restart");
        stacks.restart();
        for (DayPullRequest pull : pulls) {
            pull.disturbed = true;
            // An unrecorded approval of an ended round is kept only by the attestor that verified that round.
            pull.keepsApproval &= !pull.any(it -> it.line == null);
        }
    }

    /** The runs and the roles take one turn. */
    void work() throws Exception {
        turn++;
        stacks.work();
        if (!failuresInPods.isEmpty()) {
            throw new AssertionError(failuresInPods.getFirst());
        }
        changes = stacks.changes().stream().filter(it -> it.getStatus() != null).toList();
        pulls.forEach(this::look);
        for (InfrastructureChange change : changes) {
            if (change.getStatus().phase == Phase.Applied && applied.add(round(change))) {
                revisionOf(change).ifPresent(revision -> checkApply(change, revision));
            }
        }
        if (!oracle.outside.standing().isEmpty() || open().stream().anyMatch(OnBusyDay::isHalfApplied)) {
            pulls.forEach(DayPullRequest::disturb);
        }
        for (DayPullRequest pull : pulls) {
            pull.keepsApproval &= !pull.has(Phase.Failed);
            assertThat(pull.keepsApproval && isQuiet(pull) && pull.asksForApproval())
                    .as(() -> pull + " asks for an approval that it has; " + leftOver())
                    .isFalse();
        }
    }

    /** Whether a shared edit has reached some stacks, and another one has failed or needs a new plan. */
    static boolean isHalfApplied(DayPullRequest pull) {
        return pull.claimed
                && pull.last().edits().stream().anyMatch(edit -> edit.file().equals(MODULE))
                && pull.any(
                        it -> it.phase != Phase.Approved && it.phase != Phase.Applying && it.phase != Phase.Applied);
    }

    private void look(DayPullRequest pull) {
        Map<String, InfrastructureChange> newest = new TreeMap<>();
        for (InfrastructureChange change : changes.stream()
                .sorted(Comparator.comparingInt(OnBusyDay::sequence))
                .toList()) {
            Optional<DayRevision> revision = revisionOf(change).filter(pull.revisions::contains);
            revision.ifPresent(it -> number(change).ifPresent(number -> pull.numbers.put(it, number)));
            if (revision.equals(Optional.of(pull.last())) && change.getStatus().members == null) {
                newest.put(change.getSpec().stacks.getFirst(), change);
            }
        }
        pull.parts = List.copyOf(newest.values());
    }

    private static int sequence(InfrastructureChange change) {
        return change.getSpec().source.pullRequest == null ? 0 : change.getSpec().source.pullRequest.sequence;
    }

    private void checkApply(InfrastructureChange change, DayRevision revision) {
        String stack = change.getSpec().stacks.getFirst();
        story.add(turn + ": " + revision.name() + " is applied to " + stack);
        assertThat(objectors.get(round(change)))
                .as("the people against whose rejection %s was applied", revision.name())
                .isEmpty();
        assertThat(oracle.isApproved(revision))
                .as("whether anybody approved %s", revision.name())
                .isTrue();
        oracle.applied(revision, stack);
        oracle.check(
                        new DayOracle.Apply(
                                round(change),
                                number(change).orElseThrow(),
                                revision,
                                stack,
                                releases.get(round(change))),
                        infrastructure(stack))
                .forEach(edit -> story.add(turn + ": it takes back " + edit.address()));
    }

    /** Whether the roles have had the time to poll for the last thing that people did. */
    boolean isQuiet(DayPullRequest pull) {
        return turn - pull.touched >= 2;
    }

    boolean isOpen(DayPullRequest pull) {
        return !pull.abandoned
                && (!pull.hasNumber() || hosted.page(pull.number()).state() == PullRequestState.Open);
    }

    List<DayPullRequest> open() {
        return pulls.stream().filter(this::isOpen).toList();
    }

    /** For a failure's message: the unsettled changes, and the last comment of each open pull request without its plan. */
    String leftOver() {
        return "unsettled: " + unsettled()
                + open().stream()
                        .filter(DayPullRequest::hasNumber)
                        .map(it -> "\n" + it + " is open: "
                                + hosted.comments(it.number()).reversed().stream()
                                        .findFirst()
                                        .orElse("")
                                        .split("<details>|### ", 2)[0])
                        .collect(Collectors.joining());
    }

    /** The changes that have not ended, or whose edits are not merged. */
    List<String> unsettled() {
        return changes.stream()
                .filter(it -> !isSettled(it.getStatus()))
                .map(it -> it.getMetadata().getName() + " " + it.getStatus().phase + ": " + it.getStatus().message)
                .toList();
    }

    private static boolean isSettled(ChangeStatus status) {
        return Set.of(Phase.Failed, Phase.Withdrawn, Phase.Superseded).contains(status.phase)
                || (status.phase == Phase.Applied && status.outcome.merged != null);
    }

    /** The files of the base branch, by path. */
    Map<String, String> baseBranch() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (String path : dora.checkout("main").git("ls-files").lines().toList()) {
            files.put(path, Files.readString(dora.folder.resolve(path)));
        }
        return files;
    }
}

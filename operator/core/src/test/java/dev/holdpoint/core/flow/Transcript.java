package dev.holdpoint.core.flow;

import dev.holdpoint.core.apply.StackMode;
import dev.holdpoint.core.change.Requested;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A golden transcript: lines of facts ({@code name=value}, kept until changed), each followed by the decision that must
 * come out ({@code -> Step | because | actor}). A line that starts with {@code ##} begins a new story from the defaults.
 */
final class Transcript {
    record Line(int number, Map<String, String> facts, String expected) {}

    private Transcript() {}

    static List<Line> read(Path file) {
        List<Line> lines = new ArrayList<>();
        Map<String, String> facts = new HashMap<>();
        int number = 0;
        try {
            for (String raw : Files.readAllLines(file)) {
                number++;
                String text = raw.strip();
                if (text.startsWith("##")) {
                    facts.clear();
                } else if (text.startsWith("->")) {
                    lines.add(new Line(
                            number, Map.copyOf(facts), text.substring(2).strip()));
                } else if (!text.isEmpty() && !text.startsWith("#")) {
                    for (String fact : text.split("\\s+(?=[a-z]+=)")) {
                        int at = fact.indexOf('=');
                        facts.put(fact.substring(0, at), fact.substring(at + 1));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }

    static ControllerSnapshot controller(Map<String, String> f) {
        CommonFacts change = change(f);
        FlowPhase phase = change.phase();
        SourceStatus source = source(f.getOrDefault("source", "built"));
        ApplyRun apply = apply(f.getOrDefault("apply", "none"));
        Optional<String> failure = Optional.ofNullable(f.get("failure"));
        if (f.containsKey("unsigned")) {
            return new ControllerSnapshot.Unverified(change, settings(f), failure);
        }
        if (phase == FlowPhase.APPROVED && !(apply instanceof ApplyRun.NotStarted)) {
            return new ControllerSnapshot.ApplyStarted(change, apply, "WINDOW".equals(f.get("cause")));
        }
        if (change.predatesGap() && !phase.isEnd()) {
            return new ControllerSnapshot.PredatesGap(change);
        }
        return switch (phase) {
            case NEW -> new ControllerSnapshot.Arrived(change, turn(f));
            case PENDING, OPEN ->
                turn(f) instanceof QueueTurn.Waiting waiting
                        ? new ControllerSnapshot.Queued(change, waiting)
                        : new ControllerSnapshot.Preparing(
                                change,
                                source,
                                Optional.of(run(f.getOrDefault("plan", "none"))),
                                position(f),
                                new LazyFact<>(ImportStatus.NotNeeded::new),
                                turn(f));
            case PLANNING -> planning(f, change, source);
            case REFUSED ->
                new ControllerSnapshot.Refused(
                        change, source, basis(f), replan(f), !"new".equals(f.get("refusal")), yes(f, "edited"));
            case DRAFTED -> new ControllerSnapshot.Drafted(change, source, basis(f));
            case REVIEWED -> new ControllerSnapshot.Reviewed(change, source, basis(f));
            case AWAITING_APPROVAL -> new ControllerSnapshot.AwaitingApproval(change, source, basis(f), replan(f));
            case REJECTED -> new ControllerSnapshot.Rejected(change, source, basis(f), replan(f));
            case APPROVED ->
                new ControllerSnapshot.Approved(change, source, basis(f), position(f), "unread".equals(f.get("pull")));
            case APPLYING -> new ControllerSnapshot.Applying(change);
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED ->
                new ControllerSnapshot.Ended(
                        change,
                        failure,
                        Optional.ofNullable(f.get("outcome")),
                        yes(f, "merged"),
                        yes(f, "recorded"),
                        yes(f, "cleaned"),
                        apply instanceof ApplyRun.Started,
                        "open".equals(f.get("pull")),
                        new LazyFact<>(() -> group(f)),
                        new LazyFact<>(() -> expensive(f, "queued").map(Instant::parse)));
        };
    }

    private static CommonFacts change(Map<String, String> f) {
        return new CommonFacts(
                FlowPhase.valueOf(f.getOrDefault("stage", "NEW")),
                Integer.parseInt(f.getOrDefault("round", "1")),
                switch (f.getOrDefault("edits", "pushed")) {
                    case "fixed" -> Requested.PROPOSAL;
                    case "pull-request" -> Requested.PULL_REQUEST;
                    default -> Requested.BRANCH;
                },
                f.containsKey("partial"),
                DraftState.valueOf(f.getOrDefault("draft", "NONE")),
                mode(f),
                Optional.ofNullable(f.get("withdrawal")),
                Optional.ofNullable(f.get("superseded")),
                Optional.ofNullable(f.get("expires")).map(Instant::parse),
                yes(f, "gap"),
                yes(f, "merged"));
    }

    private static ControllerSnapshot planning(Map<String, String> f, CommonFacts change, SourceStatus source) {
        return new ControllerSnapshot.Planning(
                change,
                source,
                basis(f),
                yes(f, "rejected"),
                new SplitView(
                        yes(f, "split"),
                        Optional.ofNullable(f.get("outcome")),
                        new LazyFact<>(() -> expensive(f, "members")
                                .map(why -> new Hold(why, Actor.APPROVERS, WaitReason.APPROVALS)))),
                position(f),
                new ImportStatus.NotNeeded(),
                new LazyFact<>(() ->
                        expensive(f, "permission").map(why -> new Hold(why, Actor.APPROVERS, WaitReason.PERMISSION))),
                turn(f),
                new ControllerSnapshot.PlanRuns(
                        run(f.getOrDefault("plan", "none")),
                        run(f.getOrDefault("render", "none")),
                        new LazyFact<>(() -> Integer.parseInt(f.getOrDefault("before", "0")))),
                new ControllerSnapshot.Review(
                        judgement(f.getOrDefault("judgement", "none")),
                        yes(f, "previewed"),
                        yes(f, "reported"),
                        Set.of("open", "unread").contains(f.getOrDefault("pull", "none")),
                        f.containsKey("group"),
                        new LazyFact<>(() -> expensive(f, "unplanned").stream().toList())));
    }

    private static QueuePosition position(Map<String, String> f) {
        return f.getOrDefault("lane", "clear").equals("clear")
                ? new QueuePosition.Clear()
                : new QueuePosition.Busy(
                        f.get("lane"),
                        WaitReason.valueOf(f.getOrDefault("cause", "OTHER_CHANGE"))
                                .cause());
    }

    private static QueueTurn turn(Map<String, String> f) {
        return switch (f.getOrDefault("position", "no")) {
            case "no" -> new QueueTurn.Granted();
            case "outside" -> new QueueTurn.Outside();
            default -> new QueueTurn.Waiting(Integer.parseInt(f.get("position")));
        };
    }

    private static ReplanTurn replan(Map<String, String> f) {
        return new ReplanTurn(
                yes(f, "placed"),
                new LazyFact<>(() -> expensive(f, "ahead")),
                Optional.ofNullable(f.get("outdated")).map(Instant::parse),
                yes(f, "requested"));
    }

    private static boolean yes(Map<String, String> f, String name) {
        return "yes".equals(f.get(name));
    }

    static AttestSnapshot attestor(Map<String, String> f) {
        FlowPhase phase = FlowPhase.valueOf(f.getOrDefault("stage", "NEW"));
        if (f.containsKey("unsigned")) {
            boolean stoppable = phase == FlowPhase.APPROVED || phase == FlowPhase.APPLYING;
            return new AttestSnapshot.Unverified(
                    phase, settings(f), stoppable ? Optional.of(stop(f)) : Optional.empty());
        }
        boolean granted = yes(f, "granted");
        boolean recorded = yes(f, "recorded");
        Optional<Long> order = Optional.ofNullable(f.get("order")).map(Long::valueOf);
        ApplyRun apply = apply(f.getOrDefault("apply", "none"));
        return switch (phase) {
            case NEW, PENDING, OPEN, PLANNING, REVIEWED, DRAFTED -> new AttestSnapshot.Early(phase, granted);
            case REFUSED -> new AttestSnapshot.Refused(granted, "new".equals(f.get("refusal")));
            case AWAITING_APPROVAL, REJECTED ->
                counting(f, new AttestSnapshot.OpenRound(phase, mode(f), granted), order);
            case APPROVED ->
                order.isEmpty()
                        ? new AttestSnapshot.Unordered(recorded)
                        : new AttestSnapshot.Ordered(
                                order.get(),
                                mode(f),
                                f.containsKey("withdrawal"),
                                Integer.parseInt(f.getOrDefault("unrecorded", "0")),
                                apply,
                                Optional.ofNullable(f.get("intent")),
                                expensive(f, "held").map(why -> new Hold(why, Actor.PLATFORM, WaitReason.PAUSE)),
                                Optional.ofNullable(f.get("rejection")),
                                stop(f));
            case APPLYING -> new AttestSnapshot.Applying(order, recorded, granted, apply, stop(f));
            case APPLIED, FAILED, WITHDRAWN, SUPERSEDED, EXPIRED, MERGED ->
                new AttestSnapshot.Ended(
                        phase, 1, order, granted, apply, recorded, yes(f, "merged"), yes(f, "unmerged"));
        };
    }

    private static AttestSnapshot counting(
            Map<String, String> f, AttestSnapshot.OpenRound round, Optional<Long> order) {
        AttestSnapshot.Count count = new AttestSnapshot.Count(
                Integer.parseInt(f.getOrDefault("unrecorded", "0")),
                ballot(f.getOrDefault("ballot", "0/2")),
                new RoundView(
                        List.of(),
                        yes(f, "answered"),
                        yes(f, "approvable"),
                        new LazyFact<>(() -> expensive(f, "ahead"))));
        Optional<String> stale = basis(f).stale();
        if (stale.isPresent()) {
            return "none".equals(f.get("count"))
                    ? new AttestSnapshot.Uncountable(round, stale.get())
                    : new AttestSnapshot.Outdated(round, stale.get(), count);
        }
        String derived = f.getOrDefault("derived", "none");
        return switch (derived) {
            case "none" -> new AttestSnapshot.Unrendered(round, run(f.getOrDefault("render", "none")));
            case "gone" -> new AttestSnapshot.BranchGone(round);
            default ->
                new AttestSnapshot.Rendered(
                        round, derived(derived), count, order, new LazyFact<>(() -> group(f).beforeOrder("app")));
        };
    }

    private static StopView stop(Map<String, String> f) {
        return new StopView(
                expensive(f, "stop").map(words -> new StopView.Stop(words, words.contains("kill"))),
                yes(f, "marked"),
                new LazyFact<>(() -> expensive(f, "request").isPresent()));
    }

    private static StackMode mode(Map<String, String> f) {
        return StackMode.valueOf(f.getOrDefault("mode", "ENFORCE"));
    }

    /** The value {@code unasked} fails a decision that reads the fact. */
    private static Optional<String> expensive(Map<String, String> f, String name) {
        if ("unasked".equals(f.get(name))) {
            throw new AssertionError("the decision read the expensive fact " + name);
        }
        return Optional.ofNullable(f.get(name)).filter(value -> !value.equals("no"));
    }

    /** For example {@code group=app:APPLIED,dns:APPLYING}. The change is for app, and applies end at the default time. */
    private static GroupFlow group(Map<String, String> f) {
        return new GroupFlow(expensive(f, "group").stream()
                .flatMap(all -> Stream.of(all.split(",")))
                .map(member -> member.split(":"))
                .map(it -> new GroupMember(
                        it[0],
                        GroupMember.Progress.valueOf(it[1]),
                        Set.of(),
                        Optional.of(now(Map.of())).filter(any -> it[1].equals("APPLIED")),
                        false,
                        Optional.empty()))
                .toList());
    }

    static Instant now(Map<String, String> f) {
        return Instant.parse(f.getOrDefault("now", "2026-11-20T12:00:00Z"));
    }

    private static UnverifiedSettings settings(Map<String, String> f) {
        return new UnverifiedSettings(f.get("unsigned"), Actor.PLATFORM);
    }

    private static Basis basis(Map<String, String> f) {
        return f.containsKey("stale") && !f.get("stale").equals("no") ? Basis.changed(f.get("stale")) : Basis.STANDS;
    }

    private static SourceStatus source(String text) {
        String[] parts = text.split(":", 2);
        return switch (parts[0]) {
            case "unbuilt" -> new SourceStatus.Unbuilt();
            case "built" -> new SourceStatus.Built("c1");
            case "moved" -> new SourceStatus.Moved(parts[1]);
            case "base" -> new SourceStatus.Moved("the base branch moved", true);
            case "refused" -> new SourceStatus.Refused(List.of(objection(parts[1])));
            default -> throw new IllegalArgumentException("source " + text);
        };
    }

    private static Run run(String text) {
        String[] parts = text.split(":", 3);
        return switch (parts[0]) {
            case "none" -> new Run.NotStarted(1);
            // queued:2:why is the second attempt; nothing after the last colon while nobody looked for a node
            case "queued" -> new Run.Queued(Integer.parseInt(parts[1]), Instant.EPOCH, parts[2]);
            case "denied" -> new Run.Queued(1, Instant.EPOCH, parts[1], true);
            case "running" -> new Run.Running(Integer.parseInt(parts[1]));
            case "delivered" -> new Run.Delivered();
            case "rejected" -> new Run.Rejected(List.of(objection(parts[1])));
            case "vanished" -> {
                // vanished:5/1:why is the fifth attempt, of which one failed; without a slash all did
                String[] attempts = parts[1].split("/", 2);
                yield new Run.Vanished(
                        Integer.parseInt(attempts[0]), Integer.parseInt(attempts[attempts.length - 1]), parts[2]);
            }
            // errored:3:why is the third attempt, and of all of them the engine said something like that
            case "errored" -> {
                int attempt = Integer.parseInt(parts[1]);
                yield new Run.Vanished(attempt, attempt, parts[2], List.of(objection(parts[2])));
            }
            // resting:3:2026-11-20T12:15:00Z why
            case "resting" -> {
                String[] words = parts[2].split(" ", 2);
                yield new Run.Resting(Integer.parseInt(parts[1]), Instant.parse(words[0]), words[1]);
            }
            case "stalled" -> new Run.Stalled(parts[1]);
            default -> throw new IllegalArgumentException("run " + text);
        };
    }

    private static Objection objection(String text) {
        return new Objection("", "", text, "");
    }

    private static Judgement judgement(String text) {
        String[] parts = text.split(":", 2);
        return switch (parts[0]) {
            case "none" -> new Judgement.None();
            case "refused" -> new Judgement.Refused(Integer.parseInt(parts[1]));
            case "elsewhere" -> new Judgement.HeldElsewhere(List.of(objection(parts[1])));
            case "asks" -> new Judgement.Asks(Integer.parseInt(parts[1]), "Normal");
            default -> throw new IllegalArgumentException("judgement " + text);
        };
    }

    private static ApplyRun apply(String text) {
        String[] parts = text.split(":", 2);
        String rest = parts.length == 1 ? "" : parts[1];
        return switch (parts[0]) {
            case "none" -> new ApplyRun.NotStarted();
            case "starting" -> {
                String[] words = rest.split(":", 3);
                yield new ApplyRun.Starting(words[0], words[1], Instant.parse(words[2]));
            }
            case "no-room" ->
                new ApplyRun.Starting("pod-1", "Insufficient memory", Instant.MAX, ApplyRun.Placement.NO_ROOM);
            case "requeuing" -> new ApplyRun.Requeuing(ApplyRun.Requeuing.Stage.valueOf(rest));
            case "stuck" -> {
                String[] words = rest.split(":", 2);
                yield new ApplyRun.Stuck(words[0], words[1]);
            }
            case "started" -> {
                String[] words = rest.split(":", 2);
                yield new ApplyRun.Started(
                        words[0], words.length == 1 ? Optional.empty() : Optional.of(Instant.parse(words[1])));
            }
            case "idle" -> {
                String[] words = rest.split(":", 2);
                yield new ApplyRun.Idle(words[0], Instant.parse(words[1]));
            }
            case "overdue" -> {
                String[] words = rest.split(":", 2);
                yield new ApplyRun.Overdue(words[0], Instant.parse(words[1]), 600);
            }
            case "finished" -> new ApplyRun.Finished(parts[1]);
            case "gone" -> new ApplyRun.Gone(parts[1], ApplyRun.Gone.Claim.NONE);
            case "gone-claimed" -> new ApplyRun.Gone(parts[1], ApplyRun.Gone.Claim.ENDED);
            case "gone-holding" -> new ApplyRun.Gone(parts[1], ApplyRun.Gone.Claim.HELD);
            case "leaving" -> new ApplyRun.Leaving("pod", Instant.parse(parts[1]), Optional.empty());
            case "lost" -> new ApplyRun.Leaving("pod", Instant.parse("2026-11-20T13:00:00Z"), Optional.of(parts[1]));
            case "unreachable" -> new ApplyRun.Unreachable("pod", parts[1]);
            default -> throw new IllegalArgumentException("apply " + text);
        };
    }

    private static PreviewCheck derived(String text) {
        String[] parts = text.split(":", 2);
        return switch (parts[0]) {
            case "same" -> new PreviewCheck.Same();
            case "differs" -> new PreviewCheck.Differs(parts[1]);
            default -> throw new IllegalArgumentException("derived " + text);
        };
    }

    private static BallotView ballot(String text) {
        if (text.startsWith("denied:")) {
            String[] people = text.substring("denied:".length()).split(" over ", 2);
            return new BallotView.Denied(people[0], people.length == 1 ? "" : people[1]);
        }
        if (text.startsWith("covered:")) {
            return new BallotView.Covered(text.substring("covered:".length()));
        }
        String[] parts = text.split("/", 2);
        int counted = Integer.parseInt(parts[0]);
        int required = Integer.parseInt(parts[1]);
        return counted >= required ? new BallotView.Granted(counted) : new BallotView.Pending(counted, required);
    }
}

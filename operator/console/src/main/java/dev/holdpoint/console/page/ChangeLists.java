package dev.holdpoint.console.page;

import dev.holdpoint.api.Phase;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.console.data.ClusterView;
import dev.holdpoint.console.data.RequesterNames;
import dev.holdpoint.core.flow.Actor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The two pages that list changes: open ones by who must act, and all of them with filters. */
public final class ChangeLists {
    private static final Comparator<ChangeRow> RISKIEST_THEN_OLDEST = Comparator.comparing(
                    ChangeRow::tier, Comparator.nullsLast(Comparator.reverseOrder()))
            .thenComparing(ChangeItem.NEWEST_FIRST.reversed());

    private record Queue(String heading, int count, List<ChangeItem> rows, String more) {}

    private ChangeLists() {}

    public static WebPage waiting(ClusterView cluster, RequesterNames names, Instant now) {
        List<ChangeRow> open = cluster.changes().stream()
                .filter(it -> !it.hasEnded())
                .sorted(RISKIEST_THEN_OLDEST)
                .toList();
        Queue approvals = queue("Waiting for approval", Actor.APPROVERS, open, names, now);
        List<Queue> others = Stream.of(
                        queue("Waiting for an administrator", Actor.PLATFORM, open, names, now),
                        queue("In progress", Actor.HOLDPOINT, open, names, now),
                        queue("Waiting for the requester", Actor.REQUESTER, open, names, now))
                .filter(it -> it.count() > 0)
                .toList();
        return WebPage.of(
                "waiting",
                "/",
                approvals.count() == 0 ? "Waiting" : "Waiting (" + approvals.count() + ")",
                Map.of("approvals", approvals, "others", others, "stacks", StackItem.needingAttention(cluster, now)));
    }

    private static Queue queue(String heading, Actor next, List<ChangeRow> open, RequesterNames names, Instant now) {
        List<ChangeRow> all =
                open.stream().filter(it -> next(it).equals(next.word())).toList();
        return new Queue(
                heading,
                all.size(),
                all.stream()
                        .limit(PageQuery.ROWS)
                        .map(it -> ChangeItem.of(it, names, now))
                        .toList(),
                all.size() > PageQuery.ROWS ? "/changes?next=" + next.word() : "");
    }

    /** An open change that names no person is with Holdpoint, also before the operator has seen it. */
    private static String next(ChangeRow change) {
        if (change.hasEnded()) {
            return Actor.NOBODY.word();
        }
        return change.nextActor().isEmpty() || change.nextActor().equals(Actor.NOBODY.word())
                ? Actor.HOLDPOINT.word()
                : change.nextActor();
    }

    public static WebPage all(ClusterView cluster, RequesterNames names, PageQuery query, Instant now) {
        List<ChangeRow> found = cluster.changes().stream()
                .filter(it -> query.allows(
                                "phase", it.merged() ? "Applied" : it.phase().name())
                        && query.allows("stack", it.stack())
                        && query.allows("next", next(it)))
                .filter(query.search(
                        it -> String.join(" ", it.id(), it.title(), it.stack(), it.requester(), names.of(it))))
                .sorted(ChangeItem.NEWEST_FIRST)
                .toList();
        List<Choice> phases = new ArrayList<>();
        for (Phase phase : Phase.values()) {
            phases.add(new Choice(phase.name(), Badge.words(phase), phase.name().equals(query.get("phase"))));
        }
        // The chosen stack may have been deleted since.
        Stream<String> stacks = Stream.concat(
                        cluster.stacks().stream().map(it -> it.getMetadata().getName()), Stream.of(query.get("stack")))
                .filter(it -> !it.isEmpty())
                .distinct()
                .sorted();
        return WebPage.of(
                "changes",
                "/changes",
                "Changes",
                Map.of(
                        "q", query.get("q"),
                        "phases", phases,
                        "stacks", Choice.among(stacks, query.get("stack")),
                        "actors", Choice.among(Stream.of(Actor.values()).map(Actor::word), query.get("next")),
                        "list", query.page(found, it -> ChangeItem.of(it, names, now))));
    }
}

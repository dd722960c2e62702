package dev.holdpoint.console.page;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.MemberStatus;
import dev.holdpoint.api.RecoveryPointState;
import dev.holdpoint.api.RecoveryPointStatus;
import dev.holdpoint.api.ResourceProgress;
import dev.holdpoint.api.VoteStatus;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.console.data.ClusterView;
import dev.holdpoint.console.data.GitMirrors;
import dev.holdpoint.console.data.GitSnapshot;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.review.text.ApproverCommand;
import dev.holdpoint.review.text.ChangeProgress;
import dev.holdpoint.review.text.NextCommand;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** One change: its review, approvals, apply, rounds and timeline. */
public final class ChangePage {
    /** A line of a short list: a name, a badge and an explanation. The link may be empty. */
    private record Line(String name, String href, Badge badge, String detail) {}

    /** What the change waits for. Each text may be empty, and the remedy null. */
    private record Notice(
            String actor, String message, String blocker, String blockerHref, String url, NextCommand remedy) {}

    private record Model(
            ChangeItem change,
            ChangeStatus status,
            Notice notice,
            boolean approvable,
            String command,
            ShownTime expires,
            ChangeRounds rounds,
            List<Line> votes,
            List<Line> members,
            List<Line> progress,
            List<Line> recoveryPoints,
            List<ChangeTimeline.Event> timeline,
            String supersedes,
            String supersedesHref,
            String gitProblem,
            String ledgerHref) {}

    private ChangePage() {}

    /** The query's {@code round} chooses whose review is shown. */
    public static WebPage of(
            ClusterView cluster, GitMirrors mirrors, String namespace, String name, PageQuery query, Instant now) {
        Optional<InfrastructureChange> found = cluster.change(namespace, name);
        if (found.isEmpty()) {
            return WebPage.message(
                    404,
                    "No such change",
                    "The cluster has no change " + new ChangeId(namespace, name)
                            + ". If it was deleted, the ledger still has its record.",
                    "/ledger?q=" + PageQuery.encoded(new ChangeId(namespace, name).toString()),
                    "Search the ledger");
        }
        InfrastructureChange change = found.get();
        ChangeRow row = ChangeRow.of(change);
        ChangeStatus status = Objects.requireNonNullElseGet(change.getStatus(), ChangeStatus::new);
        String repository =
                cluster.stack(row.stack()).map(it -> it.getSpec().repository).orElse("");
        GitSnapshot git = repository.isEmpty()
                ? new GitSnapshot(
                        Optional.empty(),
                        Optional.of("There is no stack " + row.stack() + ", so the repository is unknown."))
                : mirrors.of(repository);
        String uid = change.getMetadata().getUid();
        List<Proven> entries = git.entries().stream()
                .filter(it -> it.entry().field("Change-UID").equals(uid))
                .toList();
        ChangeProgress progress = ChangeProgress.of(status);
        boolean approvable = progress.needsApprovals();
        String supersedes = change.getSpec().supersedes;
        return WebPage.of(
                "change",
                "/changes",
                row.title(),
                new Model(
                        ChangeItem.of(row, mirrors.names(), now),
                        status,
                        notice(change, row),
                        approvable,
                        ApproverCommand.of(change).orElse(null),
                        approvable && status.plan != null ? ShownTime.of(status.plan.expires, now) : null,
                        ChangeRounds.of(row, status, git, entries, query.number("round")),
                        all(status.votes).map(ChangePage::vote).toList(),
                        all(status.members).map(ChangePage::member).toList(),
                        all(status.progress == null ? null : status.progress.resources)
                                .map(ChangePage::progress)
                                .toList(),
                        all(status.recoveryPoints).map(ChangePage::recovery).toList(),
                        ChangeTimeline.of(row, status, entries, now),
                        supersedes,
                        supersedes == null ? "" : PageLinks.change(new ChangeId(namespace, supersedes).toString()),
                        git.problem().orElse(""),
                        entries.isEmpty() ? "" : "/ledger?repository=" + PageQuery.encoded(repository) + "&q=" + uid));
    }

    private static Notice notice(InfrastructureChange change, ChangeRow row) {
        ChangeProgress progress = ChangeProgress.of(change);
        String blocker = progress.cause().blocker().orElse("");
        return new Notice(
                row.hasEnded() ? "" : row.nextActor(),
                progress.message(),
                blocker,
                PageLinks.change(blocker),
                progress.cause().url().map(PageLinks::external).orElse(""),
                NextCommand.remedy(change).orElse(null));
    }

    private static <T> Stream<T> all(List<T> list) {
        return list == null ? Stream.empty() : list.stream();
    }

    private static Line vote(VoteStatus vote) {
        if (vote.finding != null) {
            return new Line(vote.person, "", Badge.plain("Does not count"), vote.finding);
        }
        Badge badge = switch (String.valueOf(vote.decision)) {
            case "approve" -> Badge.good("Approved");
            case "reject" -> Badge.bad("Rejected");
            case "withdraw" -> Badge.plain("Withdrawn");
            default -> Badge.plain("Does not count");
        };
        String kept = vote.keptFrom == null ? "" : ", kept from round " + vote.keptFrom;
        return new Line(
                vote.person, "", badge, (vote.review == null ? "Signed tag" : "Review of the pull request") + kept);
    }

    private static Line member(MemberStatus member) {
        Badge badge = member.merged != null
                ? Badge.good("Merged")
                : Badge.plain(member.phase == null ? "Not started" : Badge.words(member.phase));
        return new Line(member.stack, PageLinks.change(member.change), badge, "");
    }

    private static Line progress(ResourceProgress resource) {
        String state = Badge.words(resource.state);
        Badge badge = switch (resource.state) {
            case Done -> Badge.good(state);
            case Failed, Incomplete -> Badge.bad(state);
            case InProgress -> Badge.busy(state);
            case Pending, NotStarted -> Badge.plain(state);
        };
        String action = resource.action == null ? "" : Badge.words(resource.action);
        return new Line(resource.address, "", badge, resource.error == null ? action : resource.error);
    }

    private static Line recovery(RecoveryPointStatus point) {
        String state = point.state == null ? "Unknown" : Badge.words(point.state);
        return new Line(
                point.address,
                "",
                point.state == RecoveryPointState.Available ? Badge.good(state) : Badge.warn(state),
                point.message == null ? point.arn : point.message);
    }
}

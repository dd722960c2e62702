package dev.holdpoint.controller;

import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.PermissionStatus;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.PlanAllowance;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.flow.Actor;
import dev.holdpoint.core.flow.Hold;
import dev.holdpoint.core.flow.WaitReason;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.text.CommandText;
import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.branch.KeptPermissions;
import dev.holdpoint.reconcile.context.ChangeContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Holds a plan back until a person has allowed the new or altered capabilities of its commit. */
final class CapabilityGate {

    private static final int MAX_FINDINGS = 50;
    private static final int MAX_PEOPLE = 256;
    private static final int MAX_NAMED = 8;
    private static final int MAX_MESSAGE = 2000;

    /** Leaves room in the message for the whole command. */
    private static final int MAX_QUOTED = 600;

    private final List<ScanFinding> altered;
    private final PlanAllowance allowance;
    private final String command;
    private final boolean byComment;
    private final List<String> ignored = new ArrayList<>();
    private final Optional<String> allowedBy;

    private CapabilityGate(
            ChangeContext context, ChangeBranch.Standing standing, List<ScanFinding> altered, Instant now) {
        this.altered = altered;
        this.allowance = standing.allowance(context);
        this.command = CommandText.allow(context.id().toString(), standing.changeCommit());
        this.byComment = context.settings().countsReviews() && allowance.admitsForge();
        this.allowedBy = KeptPermissions.allowances(context, standing, now).stream()
                .flatMap(one -> comment(context, one).or(() -> tag(context, one, now)).stream())
                .findFirst();
    }

    /** Empty if the commit needs no permission. */
    static Optional<CapabilityGate> of(ChangeContext context, ChangeBranch.Standing standing, Instant now) {
        List<ScanFinding> altered = standing.altered(context);
        return altered.isEmpty() ? Optional.empty() : Optional.of(new CapabilityGate(context, standing, altered, now));
    }

    private Optional<String> comment(ChangeContext context, PlanAllowance one) {
        return Optional.ofNullable(context.change().getStatus().pullRequest)
                .filter(pull -> byComment && one.commit().equals(pull.allowedCommit))
                .map(pull -> pull.allowedBy)
                .filter(allowance.eligible()::contains);
    }

    private Optional<String> tag(ChangeContext context, PlanAllowance one, Instant now) {
        for (SignedTag tag : context.repository().tags(context.refs(), one.ref())) {
            switch (one.verify(tag, now)) {
                case Parsed.Ok<String>(var person) -> {
                    return Optional.of(person);
                }
                case Parsed.Bad<String>(var reason) -> ignored.add(reason);
            }
        }
        return Optional.empty();
    }

    boolean isClosed() {
        return allowedBy.isEmpty();
    }

    /** The capabilities that need permission, and who can give it. */
    Hold waiting() {
        List<String> people = allowance.eligible();
        ScanFinding first = altered.getFirst();
        String what = "not planned yet: " + Excerpt.marked(first.place() + ": " + first.saw(), MAX_QUOTED)
                + (altered.size() > 1 ? " See status.permission for " + (altered.size() - 1) + " more." : "");
        if (people.isEmpty()) {
            return new Hold(
                    what
                            + " Nobody on the roster may allow it: that takes a person who may approve this change at tier high.",
                    Actor.PLATFORM,
                    WaitReason.PERMISSION);
        }

        String message =
                what + " An approver (" + String.join(", ", people.subList(0, Math.min(people.size(), MAX_NAMED)))
                        + (people.size() > MAX_NAMED ? ", ..." : "") + ") must allow this commit, "
                        + (byComment ? "with the comment `/holdpoint allow " + allowance.commit() + "` or " : "")
                        + "with `" + command + "`"
                        + (ignored.isEmpty() ? "" : ". A tag does not count: " + ignored.getFirst());
        return new Hold(Excerpt.marked(message, MAX_MESSAGE), Actor.APPROVERS, WaitReason.PERMISSION);
    }

    /** @param before the status so far; a wait goes on when a moved base branch gives the change another commit */
    PermissionStatus status(Optional<PermissionStatus> before, Instant now) {
        PermissionStatus status = new PermissionStatus();
        status.commit = allowance.commit();
        status.capabilities = altered.stream()
                .limit(MAX_FINDINGS)
                .map(CapabilityGate::finding)
                .toList();
        status.eligible = allowance.eligible().stream().limit(MAX_PEOPLE).toList();
        status.byComment = byComment;
        status.allowedBy = allowedBy.orElse(null);
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        if (isClosed()) {
            status.askedAt = before.filter(it -> it.allowedBy == null)
                    .map(it -> it.askedAt)
                    .orElse(time);
        } else {
            status.askedAt = before.map(it -> it.askedAt).orElse(null);
            status.allowedAt = before.map(it -> it.allowedAt).orElse(time);
        }
        return status;
    }

    private static FindingStatus finding(ScanFinding found) {
        FindingStatus finding = new FindingStatus();
        finding.rule = found.rule();
        finding.severity = "ask";
        finding.address = PlanReport.cut(found.place());
        finding.saw = PlanReport.cut(found.saw());
        finding.nextActor = Actor.APPROVERS.word();
        return finding;
    }
}

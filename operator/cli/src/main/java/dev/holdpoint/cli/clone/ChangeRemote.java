package dev.holdpoint.cli.clone;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.change.ChangeId;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.core.ledger.LedgerFolder;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.ports.Unavailable;
import dev.holdpoint.review.derive.PreviewOrigin;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.RosterHistory;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Fetches change branches and the roster into the user's clone. */
public record ChangeRemote(Clone local, String name) {
    private static final int NO_SUCH_REF = 2;

    public GitWork git() {
        return local.git();
    }

    /** The head of the change's branch, or its commit while that waits for permission and is on no branch. */
    public String fetch(ChangeId change) {
        return fetch(RefNames.branch(change))
                .or(() -> fetch(RefNames.held(change), "refs/holdpoint-remotes/" + name + "/" + change))
                .orElseThrow(() -> UserError.badInput("there is no change " + change + " at " + name
                        + "; it has ended, has no branch yet, or has another name"));
    }

    /** The same for several changes, in their order. One fetch is enough if each has a branch. */
    public Map<ChangeId, String> fetchAll(List<ChangeId> changes) {
        Stream<String> specs =
                changes.stream().map(it -> "+" + RefNames.branchRef(it) + ":" + tracking(RefNames.branch(it)));
        boolean fetched = changes.size() > 1
                && git().succeeds(Stream.concat(Stream.of("fetch", "-q", name), specs)
                        .toArray(String[]::new));
        Map<ChangeId, String> heads = new LinkedHashMap<>();
        changes.forEach(it -> heads.put(
                it, fetched ? local.commit(tracking(RefNames.branch(it))).orElseThrow() : fetch(it)));
        return heads;
    }

    private String tracking(String branch) {
        return "refs/remotes/" + name + "/" + branch;
    }

    /** The head of a branch, by its short name; empty if the remote has none. */
    public Optional<String> fetch(String branch) {
        return fetch(RefNames.HEADS + branch, tracking(branch));
    }

    private Optional<String> fetch(String ref, String tracked) {
        try {
            git().run("fetch", "-q", name, "+" + ref + ":" + tracked);
        } catch (Unavailable e) {
            if (git().attempt("ls-remote", "-q", "--exit-code", name, ref).exit() == NO_SUCH_REF) {
                return Optional.empty();
            }
            throw e;
        }
        return local.commit(tracked);
    }

    public boolean has(String ref) {
        return git().succeeds("ls-remote", "-q", "--exit-code", name, ref);
    }

    public boolean hasRound(ChangeId change, String head) {
        return git().succeeds("cat-file", "-e", head + ":" + change.folder() + "APPROVE.txt");
    }

    /** The statement of the round that is published at this head. */
    public ApprovalStatement round(ChangeId change, String head) {
        String file = head + ":" + change.folder() + "APPROVE.txt";
        if (!hasRound(change, head)) {
            if (git().succeeds("cat-file", "-e", head + ":" + change.folder() + "REVIEW.md")) {
                if (Sentences.isOfDraft(git().bytes("show", head + ":" + change.folder() + "REVIEW.md"))) {
                    throw UserError.refused(
                            change + " is a draft. It can be approved or rejected once its requester marks it ready");
                }
                throw UserError.refused(
                        "the stack of " + change
                                + " only observes: its review is advice, and nothing can be approved, rejected or applied. Merge or close its pull request as usual");
            }
            throw UserError.badInput(
                    change + " has no plan. Wait for its review; if it has a change per stack, name that of the stack");
        }
        return switch (ApprovalStatement.parse(git().bytes("show", file))) {
            case Parsed.Ok<ApprovalStatement>(var round)
            when change.equals(round.subject().id()) -> round;
            case Parsed.Ok<ApprovalStatement> other ->
                throw UserError.badInput("APPROVE.txt of " + change + " names another change");
            case Parsed.Bad<ApprovalStatement>(var why) ->
                throw UserError.badInput("APPROVE.txt of " + change + " cannot be read: " + why);
        };
    }

    /**
     * The ledger's latest roster. The ledger is not verified, because this roster only selects one of the user's own keys: the
     * cluster decides whether a signature counts.
     */
    public Optional<Roster> roster() {
        return fetch(RefNames.LEDGER_BRANCH)
                .flatMap(commit -> rosterEntry(commit)
                        .or(() -> new LedgerInClone(local, commit)
                                .recent()
                                .flatMap(it -> RosterHistory.at(it, it.head().hex()))));
    }

    /** The stack that a preview was planned for; empty for one of an early release. */
    public Optional<String> stackOf(String preview) {
        return PreviewOrigin.read(git().bytes("cat-file", "commit", preview)).map(PreviewOrigin::stack);
    }

    /** The ledger from its last checkpoint on, fetched now. Its signatures are not verified: the cluster decides what counts. */
    public History ledger() {
        String commit = fetch(RefNames.LEDGER_BRANCH)
                .orElseThrow(() -> UserError.badInput(name
                        + " has no branch holdpoint-ledger; go to a clone of the repository that Holdpoint manages"));
        return new LedgerInClone(local, commit)
                .recent()
                .orElseThrow(() ->
                        UserError.stalled("the branch holdpoint-ledger cannot be read; `holdpoint verify` says why"));
    }

    private Optional<Roster> rosterEntry(String commit) {
        return git().attempt(
                        "grep",
                        "--no-color",
                        "--full-name",
                        "-lE",
                        "^Settings-Kind: " + SignaturePolicy.ROSTER + "$",
                        commit,
                        "--",
                        ":(top,glob)" + LedgerFolder.ENTRIES + "/*-settings.txt")
                .output()
                .lines()
                .max(Comparator.naturalOrder())
                .map(entry -> git().bytes("show", entry.replaceFirst("\\.txt$", "/" + SettingsRecorded.TEXT)))
                .flatMap(canonical -> new CanonicalSettings().roster(canonical).ok());
    }
}

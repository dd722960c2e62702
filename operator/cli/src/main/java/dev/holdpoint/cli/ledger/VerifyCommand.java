package dev.holdpoint.cli.ledger;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.clone.LedgerInClone;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.LedgerGap;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.settings.audit.ApprovalProof;
import dev.holdpoint.settings.audit.DecisionAudit;
import dev.holdpoint.settings.audit.LedgerProof;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code verify}: the ledger and every decision in it, offline, from a clone. */
@Command(
        description = {
            "Verifies the ledger in a clone and every decision in it, without a cluster: links, signatures, settings,",
            "votes, quorums. Exit 0 if all are valid, 4 if not, 6 if no pinned fingerprint anchors the ledger."
        })
public final class VerifyCommand extends CliCommand {
    @Option(names = "--repo", paramLabel = "DIR", description = "a clone (default: this folder)")
    private Path folder = Path.of(".");

    @Option(names = "--remote", description = "the remote whose ledger branch is read (default: ${DEFAULT-VALUE})")
    private String remote = "origin";

    @Option(
            names = "--root",
            paramLabel = "FINGERPRINT",
            description = "the first roster's fingerprint, as pinned at installation")
    private String root;

    @Option(names = "--head", paramLabel = "DIGEST", description = "an entry that the ledger must contain")
    private String head;

    @Mixin
    private Results results = new Results();

    /**
     * {@code verify -o json}.
     *
     * @param result sound, unanchored or broken
     * @param entries how many, when they hold
     * @param head digest of the last one, in hexadecimal
     * @param brokenAt the first file or entry that does not hold
     * @param approvals whether each was signed by the person or witnessed by the attestor
     * @param gaps where entries were lost, oldest first; absent if none were
     */
    record Answer(
            String format,
            String result,
            Long entries,
            String head,
            String brokenAt,
            String why,
            List<ApprovalProof> approvals,
            List<Gap> gaps) {
        private static final String FORMAT = "holdpoint.dev/ledger/v1";
    }

    /** The last entry before a loss, the takeover's entry, and the digests of lost entries. */
    record Gap(long after, long continuesAt, List<String> abandoned) {
        static Gap of(LedgerGap gap) {
            return new Gap(
                    gap.surviving().number(),
                    gap.number(),
                    gap.abandoned().stream().map(it -> it.digest().hex()).toList());
        }
    }

    @Override
    protected int run() {
        Optional<Sha256> pinned = SettingsReader.digest("--root", root);
        Optional<Sha256> noted = SettingsReader.digest("--head", head);
        Clone clone = new Clone(folder);
        String commit = clone.ledger(remote)
                .orElseThrow(() -> UserError.badInput("there is no branch holdpoint-ledger in " + folder
                        + "; fetch it: git fetch " + remote + " holdpoint-ledger"));
        try {
            return switch (new LedgerInClone(clone, commit).prove(new LedgerProof(pinned), noted)) {
                case LedgerProof.Result.Broken(var file, var why) -> broken(file, why);
                case LedgerProof.Result.Sound sound -> sound(sound, pinned, noted);
            };
        } catch (Clone.Odd e) {
            return broken(e.file(), e.getMessage());
        }
    }

    private int broken(String file, String why) {
        results.print(
                terminal,
                new Answer(Answer.FORMAT, "broken", null, null, file, why, null, null),
                any -> terminal.say("BROKEN at " + file + ": " + why));
        return Exit.REFUSED;
    }

    private int sound(LedgerProof.Result.Sound sound, Optional<Sha256> pinned, Optional<Sha256> noted) {
        List<DecisionAudit.Objection> objections = DecisionAudit.of(sound.history(), sound.settings());
        if (!results.areJson()) {
            rows(sound, objections);
        }
        if (!objections.isEmpty()) {
            DecisionAudit.Objection first = objections.getFirst();
            return broken("entry " + first.entry(), first.why());
        }
        List<LedgerGap> gaps = sound.history().gaps().reversed();
        boolean anchored = pinned.isPresent() || noted.isPresent();
        if (results.areJson()) {
            terminal.json(new Answer(
                    Answer.FORMAT,
                    anchored ? "sound" : "unanchored",
                    (long) sound.history().proven().size(),
                    sound.history().head().hex(),
                    null,
                    null,
                    ApprovalProof.of(sound.history()),
                    gaps.isEmpty() ? null : gaps.stream().map(Gap::of).toList()));
        } else {
            List<ApprovalProof> approvals = ApprovalProof.of(sound.history());
            witnessed(approvals);
            kept(approvals);
            gaps.forEach(gap -> terminal.say("GAP: " + gap.words() + "."));
            conclude(sound, pinned, noted);
        }
        return anchored ? Exit.DONE : Exit.STALLED;
    }

    private void rows(LedgerProof.Result.Sound sound, List<DecisionAudit.Objection> objections) {
        for (Proven proven : sound.history().proven()) {
            terminal.say(LedgerTable.row(proven));
            objections.stream()
                    .filter(objection -> objection.entry() == proven.entry().number())
                    .forEach(objection -> terminal.say("       DOES NOT HOLD: " + objection.why()));
        }
    }

    private void witnessed(List<ApprovalProof> approvals) {
        long witnessed = approvals.stream()
                .filter(it -> it.proof().equals(ApprovalProof.WITNESSED))
                .count();
        if (witnessed > 0) {
            terminal.say("Approvals: " + (approvals.size() - witnessed) + " signed by the person, " + witnessed
                    + " given on the forge and proven only by the attestor's signature.");
        }
    }

    private void kept(List<ApprovalProof> approvals) {
        long kept = approvals.stream().filter(it -> it.keptFrom() != null).count();
        if (kept > 0) {
            terminal.say(
                    "Approvals kept from an earlier round: " + kept
                            + ". The ledger has no plan files, so only the attestor's signature proves that both plans had the same effects.");
        }
    }

    private void conclude(LedgerProof.Result.Sound sound, Optional<Sha256> pinned, Optional<Sha256> noted) {
        String what = sound.history().proven().size() + " entries, head "
                + sound.history().head();
        if (pinned.isEmpty() && noted.isEmpty()) {
            terminal.say("UNANCHORED: every link and decision in " + what
                    + " holds, but nothing from outside says that this is the ledger: give --root and --head");
            return;
        }
        terminal.say("SOUND: " + what);
        if (noted.isEmpty()) {
            terminal.say(
                    "  anchored at its root only: that later entries were cut off would be seen with --head alone");
        }
        if (pinned.isEmpty()) {
            terminal.say("  anchored at the head only: who made the first roster is not compared; give --root");
        }
    }
}

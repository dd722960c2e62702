package dev.holdpoint.cli.guard;

import dev.holdpoint.api.BackupRecord;
import dev.holdpoint.api.GuardLift;
import dev.holdpoint.api.LiftStatus;
import dev.holdpoint.cli.TimeFlag;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.verdict.input.DataWaiver;
import dev.holdpoint.core.verdict.input.TestedBackup;
import dev.holdpoint.review.text.Sentences;
import dev.holdpoint.settings.LiftHistory;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** Makes a lift from flags and answers, and refuses one that the rules would ignore. */
final class LiftOptions {
    private static final Pattern COPY = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/@+=,#?&%~-]{2,511}");

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description = "the backup that you tested, such as a snapshot's ARN or a dump's URL")
    private String copy;

    @Option(
            names = "--taken",
            paramLabel = "TIME",
            description = "when it was taken, as in 2026-12-20T02:00Z; it counts for three days")
    private String taken;

    @Option(
            names = "--restored",
            paramLabel = "TIME",
            description = "when you restored it as a test; `now` is a time too")
    private String restored;

    @Option(names = "--no-backup", description = "ask for no backup, because the change does not destroy the resource")
    private boolean noBackup;

    @Option(
            names = "--data-not-needed",
            paramLabel = "REASON",
            description =
                    "with --for: state that no backup exists, and why the data is not needed; in production this counts after 24 hours, except for queues and logs")
    private String notNeeded;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "when the lift ends (default: in three days; at most seven)")
    private String until;

    /** Refuses flags that would make the signer state something untrue or useless. */
    void check(List<LiftStatus> wanted) {
        boolean bound = wanted.getFirst().resource != null;
        List<String> data = wanted.stream()
                .filter(it -> it.needsBackup)
                .map(it -> it.address)
                .toList();
        if (notNeeded != null && (!bound || noBackup || namesBackup())) {
            throw UserError.badInput(
                    "--data-not-needed needs --for CHANGE, and cannot be combined with --backup or --no-backup");
        }
        if (bound && noBackup && !data.isEmpty()) {
            throw UserError.badInput("--no-backup says that nothing is destroyed, but this change destroys "
                    + Sentences.visible(String.join(", ", data))
                    + ". If that data is not needed, say why with --data-not-needed");
        }
        if (bound && namesBackup() && data.size() != 1) {
            throw UserError.badInput("--backup is for one resource, and " + data.size()
                    + " of this change need a backup. Leave it out, and answer for each");
        }
    }

    boolean waivesData() {
        return notNeeded != null;
    }

    boolean declinesBackup() {
        return noBackup;
    }

    private boolean namesBackup() {
        return copy != null || taken != null || restored != null;
    }

    /** Whether a lift that the file has already is the one asked for, so that its signatures can stay. */
    boolean isMetBy(GuardLift lift, boolean needsBackup, Instant now) {
        if (!isUnsetOr("--until", until, lift.until, now)) {
            return false;
        }
        BackupRecord backup = lift.backup;
        if (backup == null) {
            return lift.resource == null
                    ? !wantsBackup(needsBackup)
                    : !needsBackup
                            || (lift.dataNotNeeded != null
                                    && !namesBackup()
                                    && (notNeeded == null || notNeeded.strip().equals(lift.dataNotNeeded)));
        }
        return !noBackup
                && notNeeded == null
                && (copy == null || copy.equals(backup.copy))
                && isUnsetOr("--taken", taken, backup.taken, now)
                && isUnsetOr("--restored", restored, backup.restored, now)
                && new TestedBackup(
                                backup.copy,
                                TimeFlag.read("taken", backup.taken, now),
                                TimeFlag.read("restored", backup.restored, now))
                        .counts(now, now);
    }

    private static boolean isUnsetOr(String flag, String given, String written, Instant now) {
        return given == null || TimeFlag.read(flag, given, now).toString().equals(written);
    }

    /** @param ask prints a question and returns the answer, which is empty without a terminal */
    GuardLift lift(LiftStatus wanted, UnaryOperator<String> ask, InstantSource clock) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Instant end = until == null ? now.plus(TestedBackup.FRESH) : TimeFlag.read("--until", until, now);
        if (!end.isAfter(now) || end.isAfter(now.plus(LiftHistory.LONGEST))) {
            throw UserError.badInput("--until must be within the next seven days");
        }
        GuardLift lift = new GuardLift();
        lift.address = wanted.address;
        lift.effects = wanted.effects;
        lift.resource = wanted.resource;
        lift.attributes = wanted.attributes;
        lift.until = end.toString();
        if (wanted.resource == null ? !wantsBackup(wanted.needsBackup) : !wanted.needsBackup) {
            return lift;
        }
        if (wanted.resource == null || namesBackup() || (notNeeded == null && hasBackup(wanted.address, ask))) {
            lift.backup = backup(Sentences.visible(wanted.address), ask, clock);
            return lift;
        }
        lift.dataNotNeeded = notNeeded == null ? ask.apply("Why is its data not needed? ") : notNeeded.strip();
        if (!lift.dataNotNeeded.matches("\\P{C}{1,200}")) {
            throw UserError.badInput(
                    "nothing was lifted. Say in one line of at most 200 characters why the data is not needed");
        }
        if (wanted.waits && until == null) {
            lift.until = end.plus(DataWaiver.WAIT).toString();
        } else if (wanted.waits && !end.isAfter(now.plus(DataWaiver.WAIT))) {
            throw UserError.badInput(
                    "a lift without a backup counts only after 24 hours here, so --until must be later than that");
        }
        return lift;
    }

    private static boolean hasBackup(String address, UnaryOperator<String> ask) {
        String answer = ask.apply("Have you restored a backup of " + Sentences.visible(address) + " as a test? [y/n] ");
        if (!answer.matches("(?i)y|yes|n|no")) {
            throw UserError.badInput(
                    "nothing was lifted. Name a tested backup with --backup, --taken and --restored, or say why none is needed with --data-not-needed");
        }
        return answer.matches("(?i)y|yes");
    }

    private boolean wantsBackup(boolean needed) {
        boolean given = namesBackup();
        if (given && noBackup) {
            throw UserError.badInput("--no-backup cannot be combined with --backup, --taken or --restored");
        }
        return given || (needed && !noBackup);
    }

    private BackupRecord backup(String address, UnaryOperator<String> ask, InstantSource clock) {
        BackupRecord backup = new BackupRecord();
        backup.copy = answer(
                copy,
                ask,
                "Destroying " + address
                        + " needs a tested backup. Stop all writes, take one, and restore it elsewhere.\nWhere is the backup (ARN or URL)? ");
        if (!COPY.matcher(backup.copy).matches()) {
            throw UserError.badInput("--backup must be an ARN, URL or name of 3 to 512 characters, without spaces");
        }
        if (TestedBackup.isAutomatic(backup.copy) || backup.copy.startsWith("rds:")) {
            throw UserError.badInput(
                    backup.copy + " is an automatic backup, which is deleted with its resource. Take a manual one");
        }
        Instant made = TimeFlag.read(
                "--taken",
                answer(taken, ask, "When was it taken (as in " + clock.instant().truncatedTo(ChronoUnit.HOURS) + ")? "),
                clock.instant());
        Instant tested = TimeFlag.read(
                "--restored",
                answer(restored, ask, "When did you restore it as a test (a time, or now)? "),
                clock.instant());
        Instant now = clock.instant();
        if (!new TestedBackup(backup.copy, made, tested).counts(now, now)) {
            throw UserError.badInput(
                    "the backup must have been taken in the last three days, and restored between then and now ("
                            + now.truncatedTo(ChronoUnit.SECONDS) + ")");
        }
        backup.taken = made.toString();
        backup.restored = tested.toString();
        return backup;
    }

    private static String answer(String flag, UnaryOperator<String> ask, String question) {
        String text = flag == null ? ask.apply(question) : flag.strip();
        if (text.isEmpty()) {
            throw UserError.badInput(
                    "nothing was lifted. Name the backup with --backup, --taken and --restored, or pass --no-backup if the change does not destroy the resource");
        }
        return text;
    }
}

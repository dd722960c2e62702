package dev.holdpoint.cli.ledger;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Results;
import dev.holdpoint.cli.TimeFlag;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.Clone;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SignedTag;
import dev.holdpoint.core.approval.StepResult;
import dev.holdpoint.core.approval.VoteFinding;
import dev.holdpoint.core.approval.VoteVerifier;
import dev.holdpoint.core.change.RefNames;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vote verify}: one signed vote, step by step, with only what is at hand. */
@Command(
        name = "verify",
        description = {
            "Verifies one signed vote step by step. Steps that need the cluster are skipped.",
            "Exit 0 when no step fails, 4 when one does, 2 for bad input."
        })
public final class VoteVerifyCommand extends CliCommand {
    @Option(names = "--roster", required = true, paramLabel = "FILE", description = "the ApproverRoster as YAML")
    private Path rosterFile;

    @Option(names = "--template", required = true, paramLabel = "FILE", description = "APPROVE.txt, not filled in")
    private Path templateFile;

    @Option(names = "--at", paramLabel = "INSTANT", description = "verify as of this time (default: now)")
    private String at;

    @Parameters(index = "0", paramLabel = "REPO", description = "a clone with the tag")
    private Path repository;

    @Parameters(index = "1", paramLabel = "TAG", description = "as git tag -l prints it")
    private String tag;

    @Mixin
    private Results results = new Results();

    /**
     * {@code vote verify -o json}.
     *
     * @param next who must act when the vote does not count
     */
    record Answer(String format, boolean counts, List<Step> steps, String next) {
        static Answer of(VoteVerifier.Inspection inspection) {
            return new Answer(
                    "holdpoint.dev/vote/v1",
                    inspection.finding().isEmpty(),
                    inspection.steps().stream().map(Step::of).toList(),
                    inspection.finding().map(VoteVerifyCommand::next).orElse(null));
        }
    }

    /** One step of the verification, with the words of the text. */
    record Step(int number, String title, String status, String note) {
        static Step of(StepResult result) {
            return new Step(
                    result.step().number(),
                    result.step().title(),
                    word(result.status()).toLowerCase(Locale.ROOT),
                    result.note());
        }
    }

    @Override
    protected int run() {
        Roster roster = SettingsReader.read(rosterFile);
        ApprovalStatement template = ApprovalStatement.parse(SettingsReader.bytes(templateFile))
                .orThrow(reason -> UserError.badInput(templateFile + ": " + reason));
        String ref = tag.startsWith("refs/") ? tag : RefNames.TAGS + tag;
        SignedTag found = new SignedTag(ref, raw(ref));
        VoteVerifier.Known known = new VoteVerifier.Known(
                template, Optional.of(roster), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        VoteVerifier.Inspection inspection = VoteVerifier.inspect(known, found, instant());
        results.print(terminal, Answer.of(inspection), any -> print(inspection));
        return inspection.finding().isEmpty() ? Exit.DONE : Exit.REFUSED;
    }

    private void print(VoteVerifier.Inspection inspection) {
        for (StepResult step : inspection.steps()) {
            terminal.say("%2d %-36s %-12s %s"
                    .formatted(step.step().number(), step.step().title(), word(step.status()), step.note()));
        }
        inspection.finding().ifPresent(finding -> terminal.say("this vote does not count; next: " + next(finding)));
    }

    private static String next(VoteFinding finding) {
        return finding.nextActor().name().toLowerCase(Locale.ROOT);
    }

    private byte[] raw(String ref) {
        try {
            return new Clone(repository)
                    .tag(ref)
                    .orElseThrow(() -> UserError.badInput(repository + " has no annotated tag " + tag));
        } catch (Clone.Odd e) {
            throw UserError.badInput(e.file() + ": " + e.getMessage());
        }
    }

    private Instant instant() {
        return at == null ? Instant.now() : TimeFlag.read("--at", at, Instant.now());
    }

    private static String word(StepResult.Status status) {
        return switch (status) {
            case HOLDS -> "holds";
            case HOLDS_AS_FAR_AS_KNOWN -> "not judged";
            case NOT_ENFORCED -> "not enforced";
            case FAILS -> "FAILS";
            case NOT_REACHED -> "not reached";
        };
    }
}

package dev.holdpoint.cli.check;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.RosterSpec;
import dev.holdpoint.cli.InputFiles;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.core.approval.Electorate;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.settings.CanonicalSettings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The {@code --roster} option: checks whether the roster has as many eligible approvers as the verdict requires. */
final class PlanVoters {
    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description = "the ApproverRoster; shows who may approve, and whether there are enough of them")
    private Path roster;

    /** For people; empty without a roster. */
    List<String> remarks(Electorate.Question asked) {
        if (roster == null) {
            return List.of();
        }
        Roster read = read();
        if (asked.quorum().required() == 0) {
            return read.remarks();
        }
        Electorate who = Electorate.of(read, asked, Instant.now());
        String word = who.lacking()
                .map(why -> "nobody can get this plan approved: " + why)
                .orElseGet(() -> String.join(", ", who.people()) + " may approve it");
        return Stream.concat(Stream.of(word), read.remarks().stream()).toList();
    }

    /** The quorum under the roster; that of the policies without one. */
    Quorum effective(Quorum byPolicy) {
        return roster == null ? byPolicy : read().effective(byPolicy);
    }

    private Roster read() {
        ApproverRoster object = new ApproverRoster();
        object.setSpec(
                InputFiles.spec(roster, "ApproverRoster", RosterSpec.class).spec());
        return new CanonicalSettings()
                .roster(object)
                .orThrow(why -> UserError.badInput(roster + " has no valid roster: " + why));
    }
}

package dev.holdpoint.cli.admin;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.settings.SettingsReader;
import dev.holdpoint.core.approval.Roster;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignaturePolicy;
import dev.holdpoint.core.approval.Standing;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code settings verify}: whether each document has the signatures that it needs, and whose are missing. */
@Command(
        name = "verify",
        description = {
            "Checks that every document in the file has enough signatures, and lists whose are missing.",
            "Exit 0 when all have, 4 when not, 2 for bad input."
        })
public final class SettingsVerifyCommand extends CliCommand {
    @Option(names = "-f", required = true, paramLabel = "FILE", description = "YAML, one or more documents")
    private Path file;

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description = "the roster in force; without it a roster in the file is treated as the first one")
    private Path rosterFile;

    @Option(names = "--root", paramLabel = "FINGERPRINT", description = "the pinned fingerprint of the first roster")
    private String root;

    private final CanonicalSettings texts = new CanonicalSettings();

    @Override
    protected int run() {
        Optional<Sha256> pinned = SettingsReader.digest("--root", root);
        List<HasMetadata> objects = SettingsReader.objects(file);
        Optional<ApproverRoster> inForce = Optional.ofNullable(rosterFile).map(SettingsReader::roster);
        Optional<ApproverRoster> inFile = SettingsReader.roster(file, objects);
        if (inForce.isEmpty() && inFile.isEmpty()) {
            throw UserError.badInput("whose signatures count, a roster says: give the one in force with --roster");
        }
        boolean all = true;
        Optional<Roster> roster = inForce.map(object -> SettingsReader.read(rosterFile, object));
        if (inFile.isPresent()) {
            Roster next = SettingsReader.read(file, inFile.get());
            Standing standing = inForce.isPresent()
                    ? SignaturePolicy.nextRoster(
                            texts.document(inFile.get()), next, texts.document(inForce.get()), roster.orElseThrow())
                    : SignaturePolicy.firstRoster(
                            texts.document(inFile.get()),
                            next,
                            pinned.orElse(texts.document(inFile.get()).fingerprint()));
            all = say(texts.document(inFile.get()), standing, inForce.isEmpty() && pinned.isEmpty());
            // What follows a roster that is not in force is judged under the one that is.
            roster = all || roster.isEmpty() ? Optional.of(next) : roster;
        }
        for (HasMetadata object : objects) {
            if (!(object instanceof ApproverRoster)) {
                SettingsDocument document = texts.document(object);
                all &= say(document, SignaturePolicy.settings(document, Optional.empty(), roster.orElseThrow()), false);
            }
        }
        return all ? Exit.DONE : Exit.REFUSED;
    }

    private boolean say(SettingsDocument document, Standing standing, boolean unpinned) {
        terminal.say(document.id().toString());
        terminal.say("  fingerprint " + document.fingerprint());
        return switch (standing) {
            case Standing.InForce(var signers) -> {
                String signed =
                        signers.isEmpty() ? "it was in force already" : "signed by " + String.join(", ", signers);
                terminal.say("  "
                        + (unpinned
                                ? "signed by all its members; in force where this fingerprint is pinned" + " (--root)"
                                : "in force: " + signed));
                yield true;
            }
            case Standing.NotInForce(var reasons) -> {
                reasons.forEach(reason -> terminal.say("  not in force: " + reason));
                yield false;
            }
        };
    }
}

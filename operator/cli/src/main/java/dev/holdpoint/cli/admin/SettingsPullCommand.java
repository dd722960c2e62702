package dev.holdpoint.cli.admin;

import dev.holdpoint.cli.CliCommand;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.clone.CloneOptions;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.route.LedgerSettings;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.SettingsTree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.SettingsRecorded;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.proposal.SettingsSet;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code settings pull}: updates a folder from the ledger. */
@Command(
        name = "pull",
        description =
                "Writes the settings in force into a folder that lacks them or has older versions, from the verified ledger of your clone. Run it before an edit by hand, and before a recovery.")
public final class SettingsPullCommand extends CliCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "the folder that `holdpoint init` wrote (default: the settings folder of your clone)")
    private Path root;

    @Mixin
    private CloneOptions clone = new CloneOptions();

    @Override
    protected int run() {
        Optional<InstallFolder> named = Optional.ofNullable(root).map(InstallFolder::new);
        LedgerSettings ledger = LedgerSettings.of(
                clone, terminal, named.map(it -> it.chartValues().rosterPin()));
        Path folder = named.map(InstallFolder::settings)
                .orElseGet(() -> Path.of(ledger.remote().git().value("rev-parse", "--show-toplevel"), ledger.folder()));
        SettingsTree tree = new SettingsTree(
                folder,
                Files.exists(folder) ? SettingsBuffer.readAll(folder) : List.of(),
                ledger.inForce().people());
        List<HasMetadata> inForce = named.isPresent() ? ledger.inForce().all(HasMetadata.class) : ledger.deliverable();
        Set<Sha256> recorded = ledger.history().proven().stream()
                .flatMap(it -> it.fact() instanceof SettingsRecorded(var document)
                        ? Stream.of(document.fingerprint())
                        : Stream.empty())
                .collect(Collectors.toSet());
        Map<Boolean, List<HasMetadata>> edited = inForce.stream()
                .collect(Collectors.partitioningBy(it -> tree.find(it)
                        .filter(own -> !recorded.contains(
                                new CanonicalSettings().document(own.object()).fingerprint()))
                        .isPresent()));
        edited.get(true)
                .forEach(
                        it -> terminal.say(
                                "Kept " + SettingsSet.key(it) + " in "
                                        + tree.find(it).orElseThrow().file()
                                        + ", which has edits that were never in force. To discard them, delete it and run this again."));
        List<HasMetadata> newer = tree.catchUp(edited.get(false));
        SettingsBuffer.save(tree.touched());
        newer.forEach(it -> terminal.say("Wrote " + SettingsSet.key(it) + " version " + SettingsSet.version(it)));
        terminal.say(tree.touched().size() + (tree.touched().size() == 1 ? " file of " : " files of ") + folder
                + " changed.");
        return Exit.DONE;
    }
}

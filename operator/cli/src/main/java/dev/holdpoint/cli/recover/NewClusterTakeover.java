package dev.holdpoint.cli.recover;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.cli.AwsProfileOption;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.folder.ChartValues;
import dev.holdpoint.cli.folder.FolderSettings;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.cli.init.ReplacementSecrets;
import dev.holdpoint.cli.settings.SettingsReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Prepares the takeover by a new cluster: its signing keys, and the next version of each repository.
 *
 * @param secrets null for the default folder
 */
record NewClusterTakeover(
        UserTerminal terminal,
        Path root,
        Path stateKey,
        Path secrets,
        ReplacementSecrets replacement,
        AwsProfileOption aws) {
    void prepare(
            FolderSettings folder,
            RecoverySource source,
            TakeoverDraft.Decisions decisions,
            String key,
            boolean dryRun) {

        List<ChangeRepository> repositories = folder.all(ChangeRepository.class);
        List<TakeoverDraft> drafts = repositories.stream()
                .map(repository -> new TakeoverDraft(folder, repository, source, decisions, terminal::say))
                .toList();
        int undecided = drafts.stream().mapToInt(TakeoverDraft::undecided).sum();
        if (undecided > 0) {
            throw UserError.refused("nothing was written. Stacks that need your decision: " + undecided
                    + " (docs/operate/disaster-recovery.md).");
        }
        if (dryRun) {
            terminal.say("Nothing was written, because this is a dry run.");
            return;
        }
        if (decisions.amend().isEmpty()) {
            NewClusterKeys keys = keys(folder, key, drafts);
            drafts.forEach(draft -> draft.write(keys.operator(), keys.attestor()));
        } else {
            drafts.forEach(draft -> draft.write(
                    draft.versions().getLast().operatorKey, draft.versions().getLast().attestorKey));
        }
        String dir = ShellWord.of(root);
        terminal.say("");
        terminal.say("Next:");
        terminal.say("  1. Each settings signer reads the diff and runs: holdpoint settings sign -f " + dir);
        terminal.say("  2. On the new cluster: holdpoint install " + dir
                + (secrets == null ? "" : " --secrets " + ShellWord.of(secrets)));
        terminal.say("  3. holdpoint recover " + dir + " --state-key " + ShellWord.of(stateKey) + aws.flags());
    }

    private NewClusterKeys keys(FolderSettings folder, String key, List<TakeoverDraft> drafts) {
        ChartValues values = new InstallFolder(root).chartValues();
        PrivateFolder local = secrets == null
                ? PrivateFolder.of(values.rosterPin().hex(), terminal.user().environment())
                : new PrivateFolder(secrets);
        if (!Files.exists(local.secrets())) {
            ChangeRepository first = folder.all(ChangeRepository.class).getFirst();
            replacement.write(local, root, first, key, terminal);
            terminal.say("New signing keys and the tokens wait in " + local.secrets() + " until you install.");
            if (drafts.size() > 1) {
                terminal.say("warning: that file has the credentials of " + first.getSpec().url
                        + " only. Add those of the other repositories (docs/install/forges.md).");
            }
        }
        if (values.usesKms()) {
            terminal.say("warning: encrypt the values in " + local.secrets()
                    + " with your KMS key before you install (docs/security/keys.md).");
        }
        return NewClusterKeys.read(
                local.secrets(),
                SettingsReader.text(local.secrets()),
                drafts.stream().flatMap(draft -> draft.versions().stream()).toList());
    }
}

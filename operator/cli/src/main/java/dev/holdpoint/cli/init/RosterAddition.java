package dev.holdpoint.cli.init;

import dev.holdpoint.api.AgentSpec;
import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.settings.DocumentEditor;
import dev.holdpoint.cli.settings.SettingsBuffer;
import dev.holdpoint.cli.settings.UserKey;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.settings.CanonicalSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds authors and bots to the roster of an installation, as its next version. */
final class RosterAddition {
    private final InitContext context;
    private final DocumentEditor editor;
    private final UserKey key;
    private final String token;
    private final Contributors added;
    private final RepositorySpec repository;

    /** Looks the accounts up, and writes nothing. */
    RosterAddition(InitContext context, InstallFolder folder, RepositorySpec repository, Optional<UserKey> own) {
        this.context = context;
        SettingsBuffer file = SettingsBuffer.read(folder.roster());
        List<HasMetadata> objects = file.objects();
        ApproverRoster roster = objects.stream()
                .filter(ApproverRoster.class::isInstance)
                .map(ApproverRoster.class::cast)
                .findFirst()
                .orElseThrow();
        editor = new DocumentEditor(file, objects.indexOf(roster), roster);
        key = own.orElseThrow(() -> UserError.badInputLine(
                "--author and --bot edit the roster, and no key in ~/.ssh may sign it; name yours with --key, or ask "
                        + String.join(" or ", roster.getSpec().settingsSigners)));
        // The new signature would also cover anything that somebody else has put into the file.
        if (!editor.isSignedBy(key)) {
            throw UserError.badInputLine(folder.roster()
                    + " has no valid signature by your key; if you agree with that file, sign it: holdpoint settings sign -f "
                    + ShellWord.of(folder.roster()) + " --key " + ShellWord.of(key.file()));
        }
        if (repository.forge == null) {
            throw UserError.badInputLine("--author and --bot need a forge, and " + folder.repository() + " names none");
        }
        if (context.options().repo == null) {
            throw UserError.badInput(
                    "--author and --bot send a token to the forge, so name the repository with --repo");
        }
        token = GitUsers.lookupToken(context);
        if (roster.getSpec().version == 1 && !BaseCheckout.hasLedger(repository, Optional.of("reader:" + token))) {
            throw UserError.badInputLine(
                    "the first roster is pinned, so it must be installed before it gets a second version. Run `holdpoint install "
                            + ShellWord.of(folder.root()) + "`, then this command again");
        }
        ForgeDirectory forge = ForgeSite.at(
                        RepositoryUrl.parse(context.options().repo),
                        repository.forge.type,
                        Optional.ofNullable(repository.caBundle))
                .directory(token);
        Optional<String> caller = editor.roster().nameOf(key.key());
        this.repository = repository;
        added = Contributors.find(context, forge, roster.getSpec(), caller, List.of());
        ApproverRoster next = (ApproverRoster) editor.object();
        added.addTo(next.getSpec());
        new CanonicalSettings()
                .roster(next)
                .orThrow(reason -> UserError.badInputLine("these accounts make no valid roster: " + reason));
    }

    String token() {
        return token;
    }

    boolean isEmpty() {
        return added.isEmpty();
    }

    /** @param stacks a list of requesters that someone narrowed is not widened, but named */
    void summarize(List<InfrastructureStack> stacks) {
        context.say("");
        added.print(context, repository);
        for (AgentSpec bot : added.bots()) {
            String closed = stacks.stream()
                    .filter(stack -> Stream.ofNullable(stack.getSpec().requesters)
                            .flatMap(List::stream)
                            .noneMatch(it -> it.equals(bot.account)
                                    || (it.endsWith(":*") && bot.account.startsWith(it.substring(0, it.length() - 1)))))
                    .map(stack -> stack.getMetadata().getName())
                    .collect(Collectors.joining(", "));
            if (!closed.isEmpty()) {
                context.warn("Each push by this bot still needs permission on " + closed + ". To change that, add "
                        + bot.account + " to the stack's requesters with `holdpoint settings edit`.");
            }
        }
    }

    /** Returns the signatures that the new version lacks. */
    List<String> write() {
        long version = editor.people().getSpec().version + 1;
        ApproverRoster next = (ApproverRoster) new CanonicalSettings().unsigned(editor.people(), version);
        added.addTo(next.getSpec());
        editor.revise(next, key);
        SettingsBuffer.save(List.of(editor.buffer()));
        context.say("");
        context.say("Wrote and signed version " + version + " of " + editor.file() + ".");
        return editor.missing().stream()
                .limit(1)
                .map(reason -> "ApproverRoster " + editor.people().getMetadata().getName() + ": " + reason)
                .toList();
    }
}

package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.core.approval.SshPrivateKey;
import dev.holdpoint.core.approval.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A second key for the person who runs {@code init}, to keep offline. It is theirs and not a shared one, whose keeper could give two
 * signatures alone.
 */
record SpareKey(Path file, String text, SshPublicKey key) {
    /** Makes the key, but does not write it yet. */
    static Optional<SpareKey> offer(InitContext context, Team team, InstallFolder folder) {
        if (team.caller().isEmpty() && context.options().spareKey != null) {
            throw UserError.badInput("--spare-key is for an approver; say which one you are with --me");
        }
        return team.caller()
                .flatMap(any -> context.value(
                        context.options().spareKey,
                        "A lost key can freeze the settings. File for a spare key to keep offline",
                        Optional.of("none"),
                        "",
                        answer -> answer.matches("(?i)n|no|none")
                                ? Optional.empty()
                                : Optional.of(make(
                                        context.path(answer).toAbsolutePath().normalize(), folder))));
    }

    private static SpareKey make(Path file, InstallFolder folder) {
        NewFiles.demandAbsent(List.of(file), "name another file for the spare key");
        if (file.startsWith(folder.root().toAbsolutePath().normalize())
                || Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                        .anyMatch(it -> Files.exists(it.resolve(".git")))) {
            throw UserError.badInputLine(
                    "the spare key " + file + " could get into Git; name a file elsewhere, such as on a USB stick");
        }
        String text = RoleKeys.signingKey("spare");
        return new SpareKey(file, text, SshPrivateKey.parse(text).orThrow().key());
    }
}

package dev.holdpoint.cli.init;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.UserTerminal;
import dev.holdpoint.cli.folder.PrivateFolder;
import dev.holdpoint.forge.ForgeAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** Prepares the Secrets of a new cluster as {@code init} does: new signing keys, the saved state key, and forge tokens. */
public final class ReplacementSecrets {
    @Mixin
    private TokenOptions tokens = new TokenOptions();

    /**
     * Checks the tokens with the forge, and writes the folder's Secrets file.
     *
     * @param settings the folder that goes to Git
     * @param repository must be signed, because the tokens are sent to its URL
     * @param states the state key as PEM
     */
    public void write(
            PrivateFolder folder, Path settings, ChangeRepository repository, String states, UserTerminal terminal) {
        if (folder.root()
                .toAbsolutePath()
                .normalize()
                .startsWith(settings.toAbsolutePath().normalize())) {
            throw UserError.badInputLine("the private keys would be in " + folder.root()
                    + ", inside the folder that goes to Git; pass --secrets with a folder outside it");
        }
        if (repository.getSpec().forge == null) {
            throw UserError.badInputLine(
                    "the ChangeRepository has no spec.forge, so its tokens cannot be checked. Write " + folder.secrets()
                            + " yourself, with new signing keys (docs/operate/disaster-recovery.md).");
        }
        InitOptions options = new InitOptions();
        options.tokens = tokens;
        InitContext context = InitContext.of(options, terminal);
        ForgeSite site = new ForgeSite(
                RepositoryUrl.parse(
                        Objects.requireNonNullElse(repository.getSpec().forge.url, repository.getSpec().url)),
                repository.getSpec().forge.type,
                Optional.ofNullable(repository.getSpec().caBundle),
                ForgeAddress.of(repository));
        String secrets = new RoleKeys(states)
                .files(folder, repository.getSpec().url, GitUsers.of(context, site))
                .get(folder.secrets());
        NewFiles files = new NewFiles();
        files.addSecret(Map.of(folder.secrets(), secrets));
        Path ignore = folder.root().resolve(".gitignore");
        if (!Files.exists(ignore)) {
            files.addSecret(Map.of(ignore, folder.secrets().getFileName() + "\n"));
        }
        files.write();
    }
}

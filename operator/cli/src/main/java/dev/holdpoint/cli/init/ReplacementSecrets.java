package dev.holdpoint.cli.init;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.cli.install.PrivateFolder;
import dev.holdpoint.cli.settings.SettingsInput;
import dev.holdpoint.forge.ForgeAddress;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Prepares the Secrets of a new cluster as {@code init} does: new signing keys, the saved state key, and forge tokens. */
public final class ReplacementSecrets {

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "one forge token for both the operator and the attestor (default: $HOLDPOINT_TOKEN)")
    private Path tokenFile;

    @Option(
            names = "--operator-token-file",
            paramLabel = "FILE",
            description = "the operator's token (default: $HOLDPOINT_OPERATOR_TOKEN)")
    private Path operatorTokenFile;

    @Option(
            names = "--attestor-token-file",
            paramLabel = "FILE",
            description = "the attestor's token (default: $HOLDPOINT_ATTESTOR_TOKEN)")
    private Path attestorTokenFile;

    @Option(
            names = "--reader-token-file",
            paramLabel = "FILE",
            description = "the read-only token of apply runs (default: $HOLDPOINT_READER_TOKEN)")
    private Path readerTokenFile;

    @Option(names = "--operator-app", paramLabel = "ID=FILE", description = "the operator's GitHub App and its key")
    private String operatorApp;

    @Option(names = "--attestor-app", paramLabel = "ID=FILE", description = "the attestor's GitHub App and its key")
    private String attestorApp;

    /** The command's surroundings. */
    public record Terminal(
            Map<String, String> environment, SettingsInput files, PrintWriter out, Optional<Prompter> prompter) {}

    /**
     * Checks the tokens with the forge, and writes the folder's Secrets file.
     *
     * @param settings the folder that goes to Git
     * @param repository must be signed, because the tokens are sent to its URL
     * @param states the state key as PEM
     */
    public void write(
            PrivateFolder folder, Path settings, ChangeRepository repository, String states, Terminal terminal) {
        if (folder.root()
                .toAbsolutePath()
                .normalize()
                .startsWith(settings.toAbsolutePath().normalize())) {
            throw InitContext.wrong("the private keys would be in " + folder.root()
                    + ", inside the folder that goes to Git; pass --secrets with a folder outside it");
        }
        if (repository.getSpec().forge == null) {
            throw InitContext.wrong("the ChangeRepository has no spec.forge, so its tokens cannot be checked. Write "
                    + folder.secrets() + " yourself, with new signing keys (docs/operate/disaster-recovery.md).");
        }
        ProxyProperties.of(terminal.environment()).forEach(System.getProperties()::putIfAbsent);
        InitContext context = new InitContext(
                options(), terminal.environment(), terminal.files(), terminal.out(), terminal.prompter());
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

    private InitOptions options() {
        InitOptions options = new InitOptions();
        options.tokenFile = tokenFile;
        options.operatorTokenFile = operatorTokenFile;
        options.attestorTokenFile = attestorTokenFile;
        options.readerTokenFile = readerTokenFile;
        options.operatorApp = operatorApp;
        options.attestorApp = attestorApp;
        return options;
    }
}

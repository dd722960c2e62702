package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.folder.InstallFolder;
import dev.holdpoint.cli.folder.PrivateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The private folder of a run of {@code init}, checked to be where nothing gets committed. */
record SecretsPlace(PrivateFolder folder) {
    /** @param pin the fingerprint of the first roster */
    static SecretsPlace of(InitContext context, InstallFolder install, String pin) {
        Path given = context.options().secrets;
        PrivateFolder secrets = given == null ? PrivateFolder.of(pin, context.environment()) : new PrivateFolder(given);
        if (real(secrets.root()).startsWith(real(install.root()))) {
            throw UserError.badInputLine("the private keys would be in " + secrets.root()
                    + ", inside the folder that goes to Git; pass --secrets with a folder outside it");
        }
        if (given != null && isInCheckout(given)) {
            throw UserError.badInputLine(
                    "--secrets " + given
                            + " is inside a Git checkout, where the private keys could be committed; name a folder outside it, or leave the flag out");
        }
        return new SecretsPlace(secrets);
    }

    /** A {@code .gitignore}, for people who keep their home folder in Git. */
    Map<Path, String> ignoreFile() {
        Path file = folder.root().resolve(".gitignore");
        return isInCheckout(folder.root()) && !Files.exists(file) ? Map.of(file, "*\n") : Map.of();
    }

    private static boolean isInCheckout(Path path) {
        return Stream.iterate(real(path), Objects::nonNull, Path::getParent)
                .anyMatch(parent -> Files.exists(parent.resolve(".git")));
    }

    /** Follows the symbolic links in the part of the path that exists. */
    private static Path real(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            return real(absolute.getParent()).resolve(absolute.getFileName());
        }
    }
}

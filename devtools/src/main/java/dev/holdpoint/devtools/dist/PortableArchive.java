package dev.holdpoint.devtools.dist;

import java.nio.file.Path;
import java.util.List;

/** The CLI for any system with Java 21 or newer. It has no native program, so neither a runtime nor Helm. */
public final class PortableArchive {
    private PortableArchive() {}

    /**
     * Writes {@code holdpoint-VERSION-portable.zip} into the folder. It unpacks to {@code holdpoint-VERSION}.
     *
     * @param libraries whose licences it contains, as {@link Sbom#libraries} names them
     * @param staging a scratch folder, which receives the unpacked files too
     */
    public static Path write(Path root, ReleaseInfo release, List<String> libraries, Path staging) {
        Path home = staging.resolve("portable").resolve(release.name());
        CliArchive.copyCommonFiles(root, release, home);
        Licenses.copyOfLibraries(libraries, home.resolve("licenses/libraries"));
        Launchers.portable(home.resolve("bin"));
        return Archives.zip(home, staging.resolve(release.name() + "-portable.zip"));
    }
}

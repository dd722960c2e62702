package dev.holdpoint.providercache;

import dev.holdpoint.api.ProviderDownloads;
import dev.holdpoint.core.plan.ProgramLock.Program;
import dev.holdpoint.ports.ProviderCache;
import dev.holdpoint.ports.Stalled;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The release sites of Terraform, OpenTofu and Terragrunt: one folder per version, with a list of checksums. */
final class ReleaseSource {
    private final Program program;
    private final ReleaseSignature signature;
    private final URI folder;
    private final String checksums;
    private final String asset;

    ReleaseSource(ProviderDownloads settings, ReleaseSite site, Program program, String version) {
        this.program = program;
        this.signature = new ReleaseSignature(settings, site, program, version);
        String path = switch (program) {
            case TERRAFORM -> "terraform/";
            case TOFU -> "opentofu/opentofu/releases/download/v";
            case TERRAGRUNT -> "gruntwork-io/terragrunt/releases/download/v";
        };
        this.folder = Downloader.folder(Objects.requireNonNullElse(settings.releaseMirror, site.url()))
                .resolve(path + version + "/");
        String prefix = program.fileName() + "_" + version + "_";
        this.checksums = isZipped() ? prefix + "SHA256SUMS" : "SHA256SUMS";
        this.asset = isZipped()
                ? prefix + ProviderCache.PLATFORM + ".zip"
                : program.fileName() + "_" + ProviderCache.PLATFORM;
    }

    /** Only recent releases of Terragrunt have archives; all have the bare binary. */
    private boolean isZipped() {
        return program != Program.TERRAGRUNT;
    }

    /**
     * Empty if the version does not exist or has no build for this platform.
     *
     * @param pinned skips the signature
     */
    Optional<PackageSource.Location> locate(Downloader downloader, boolean pinned) {
        URI url = folder.resolve(checksums);
        return downloader
                .document(url)
                .flatMap(list -> checksum(list)
                        .map(sum -> new PackageSource.Location(
                                folder.resolve(asset),
                                List.of("zh:" + sum),
                                pinned ? PackageSource.PINNED : signature.check(downloader, url, list.content()))));
    }

    private Optional<String> checksum(Downloader.Document list) {
        List<String[]> lines = new String(list.content(), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.strip().split("\\s+\\*?", 2))
                .filter(words -> words.length == 2 && words[0].matches("[0-9a-f]{64}"))
                .toList();
        if (lines.isEmpty()) {
            throw list.invalid("for " + checksums + " is not a list of checksums");
        }
        return lines.stream()
                .filter(words -> words[1].equals(asset))
                .map(words -> words[0])
                .findFirst();
    }

    /** Moves the binary of a verified download into a new folder, where it is the only file. */
    void unpack(Path download, Path into, long maxBytes) throws IOException {
        Path binary = download;
        if (isZipped()) {
            Path all = download.resolveSibling("release");
            Unzip.into(all, download, maxBytes);
            binary = all.resolve(program.fileName());
            if (!Files.isRegularFile(binary)) {
                throw new Stalled(asset + " contains no file named " + program.fileName()
                        + "; correct the mirror, or name another version and sign the stack again");
            }
        }
        Files.move(binary, Files.createDirectories(into).resolve(program.fileName()));
    }
}

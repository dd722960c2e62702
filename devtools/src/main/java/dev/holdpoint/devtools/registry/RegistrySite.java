package dev.holdpoint.devtools.registry;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.plan.ProgramLock;
import dev.holdpoint.devtools.aws.ProviderPackage;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The files of a provider registry. Like the public ones, it links to release assets that redirect, and lists
 * the key that signed their checksums.
 *
 * @see <a href="https://opentofu.org/docs/internals/provider-registry-protocol/">the protocol</a>
 */
public record RegistrySite(Path folder) {
    /** A file with this ending contains the URL that the path without the ending redirects to. */
    public static final String REDIRECT = ".redirect";

    /** A file with this ending contains the {@code X-Terraform-Get} header of the path without the ending. */
    static final String MODULE_SOURCE = ".source";

    private static final String SERVICES = "{\"providers.v1\": \"/v1/providers/\", \"modules.v1\": \"/v1/modules/\"}";
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Publishes a version for this machine's platform, unless it is published already.
     *
     * @param source as {@code hashicorp/random}
     * @param unpacked folder with the provider's program
     */
    public void publish(String source, String version, Path unpacked) {
        Optional<String> earlier = TextFile.readIfThere(download(source, version));
        // A machine's cache may have a version that an earlier build published without a signature.
        if (earlier.filter(it -> it.contains("ascii_armor")).isPresent()) {
            return;
        }
        try {
            String name = zip(source, version).getFileName().toString();
            String sums = name.replace(ProviderPackage.platform() + ".zip", "SHA256SUMS");
            String release = "releases/" + source + "/";
            if (earlier.isEmpty()) {
                pack(unpacked, zip(source, version));
                list(source, version);
            }
            String shasum = Digest.of(zip(source, version));
            write(".well-known/terraform.json", SERVICES);
            write(release + name + REDIRECT, "/assets/" + source + "/" + name);
            writeSigned(release + sums, ".sig", shasum + "  " + name + "\n");
            ObjectNode answer = platform(JSON.createObjectNode())
                    .put("filename", name)
                    .put("download_url", "/" + release + name)
                    .put("shasums_url", "/" + release + sums)
                    .put("shasums_signature_url", "/" + release + sums + ".sig")
                    .put("shasum", shasum);
            answer.putArray("protocols").add("5.0");
            answer.putObject("signing_keys")
                    .putArray("gpg_public_keys")
                    .addObject()
                    .put("key_id", SiteKey.PUBLISHER.fingerprint().substring(24))
                    .put("ascii_armor", SiteKey.PUBLISHER.armored());
            write(folder.relativize(download(source, version)).toString(), answer.toString());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot publish " + source + " in " + folder, e);
        }
    }

    /**
     * Publishes a release under the paths that releases.hashicorp.com and GitHub use.
     *
     * @return the file that a download ends at
     */
    public Path publish(ProgramLock.Program program, String version, Path binary) throws IOException {
        String name = program.fileName();
        boolean bare = program == ProgramLock.Program.TERRAGRUNT;
        String release = switch (program) {
            case TERRAFORM -> "terraform/" + version + "/";
            case TOFU -> "opentofu/opentofu/releases/download/v" + version + "/";
            case TERRAGRUNT -> "gruntwork-io/terragrunt/releases/download/v" + version + "/";
        };
        String prefix = bare ? name + "_" : name + "_" + version + "_";
        String asset = prefix + ProviderPackage.platform() + (bare ? "" : ".zip");
        Path file = Files.createDirectories(folder.resolve("assets").resolve(release))
                .resolve(asset);
        if (bare) {
            Files.copy(binary, file, StandardCopyOption.REPLACE_EXISTING);
        } else {
            Path unpacked = Files.createTempDirectory(folder, "release");
            Files.copy(binary, unpacked.resolve(name));
            Files.writeString(unpacked.resolve("LICENSE"), "A licence.");
            pack(unpacked, file);
            FileTree.delete(unpacked);
        }
        write(release + asset + REDIRECT, "/assets/" + release + asset);
        writeSigned(
                release + (bare ? "" : prefix) + "SHA256SUMS",
                program == ProgramLock.Program.TERRAFORM ? ".sig" : ".gpgsig",
                "0".repeat(64) + "  " + prefix + "windows_386.zip\n" + Digest.of(file) + "  " + asset + "\n");
        return file;
    }

    /**
     * Publishes all versions of a module.
     *
     * @param source as {@code acme/network/aws}
     * @param versions has a folder for each version
     */
    public void publishModule(String source, Path versions) throws IOException {
        ObjectNode list = JSON.createObjectNode();
        ArrayNode listed = list.putArray("modules").addObject().putArray("versions");
        try (Stream<Path> folders = Files.list(versions)) {
            for (Path files : folders.sorted().toList()) {
                String release = source + "/" + files.getFileName();
                pack(files, folder.resolve("assets/" + release + ".zip"));
                write("v1/modules/" + release + "/download" + MODULE_SOURCE, "/assets/" + release + ".zip");
                listed.addObject().put("version", files.getFileName().toString());
            }
        }
        write("v1/modules/" + source + "/versions", list.toString());
        write(".well-known/terraform.json", SERVICES);
    }

    /** The zip of a version. */
    public Path zip(String source, String version) {
        String type = source.substring(source.indexOf('/') + 1);
        return folder.resolve("assets")
                .resolve(source)
                .resolve("terraform-provider-" + type + "_" + version + "_" + ProviderPackage.platform() + ".zip");
    }

    /** The document that names a version's zip and checksums. */
    public Path download(String source, String version) {
        return folder.resolve("v1/providers")
                .resolve(source)
                .resolve(version + "/download/" + ProviderPackage.platform().replace('_', '/'));
    }

    /** Adds or replaces a file. */
    public void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    private void writeSigned(String path, String ending, String text) throws IOException {
        write(path, text);
        Files.write(folder.resolve(path + ending), SiteKey.PUBLISHER.sign(text.getBytes(StandardCharsets.UTF_8)));
    }

    private void list(String source, String version) throws IOException {
        String path = "v1/providers/" + source + "/versions";
        ObjectNode list = (ObjectNode)
                JSON.readTree(TextFile.readIfThere(folder.resolve(path)).orElse("{}"));
        ObjectNode entry = list.withArray("versions").addObject().put("version", version);
        entry.putArray("protocols").add("5.0");
        platform(entry.putArray("platforms").addObject());
        write(path, list.toString());
    }

    private static ObjectNode platform(ObjectNode object) {
        String[] parts = ProviderPackage.platform().split("_", 2);
        return object.put("os", parts[0]).put("arch", parts[1]);
    }

    private static void pack(Path unpacked, Path zip) throws IOException {
        Files.createDirectories(zip.getParent());
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip), 1 << 16));
                Stream<Path> files = Files.walk(unpacked)) {
            out.setLevel(Deflater.BEST_SPEED);
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                ZipEntry entry = new ZipEntry(unpacked.relativize(file).toString());
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                out.putNextEntry(entry);
                Files.copy(file, out);
            }
        }
    }
}

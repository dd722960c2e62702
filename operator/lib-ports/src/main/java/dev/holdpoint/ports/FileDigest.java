package dev.holdpoint.ports;

import dev.holdpoint.core.digest.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;

/** Digests of files that are too large to be held in memory. */
public final class FileDigest {
    /**
     * Of our own image, whose root nobody can write. A JVM that has just started needs three to ten times as long for
     * the hundreds of megabytes of an engine and its providers, because it interprets at first.
     */
    private static final List<List<String>> PROGRAMS =
            // The first uses the processor's own instructions and takes a tenth of the second's time.
            List.of(List.of("/usr/bin/openssl", "dgst", "-sha256", "-r"), List.of("/usr/bin/sha256sum"));

    /** From here on a process costs less than it saves. */
    static final long LARGE = 8L << 20;

    private static final int BUFFER = 1 << 20;
    private static final int HEX_LENGTH = 64;

    private FileDigest() {}

    /** By a program of the image where there is one and the file is large, else in this process; the same digest. */
    public static Sha256 of(Path file) throws IOException {
        Optional<List<String>> program = Files.size(file) < LARGE
                ? Optional.empty()
                : PROGRAMS.stream()
                        .filter(words -> Files.isExecutable(Path.of(words.getFirst())))
                        .findFirst();
        return program.isPresent() ? by(program.get(), file) : here(file);
    }

    /** In this very process. */
    public static Sha256 here(Path file) throws IOException {
        try (DigestInputStream in =
                new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
            byte[] buffer = new byte[BUFFER];
            while (in.read(buffer) >= 0) {
                // the digest reads along
            }
            return Sha256.ofRaw(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform must have SHA-256", e);
        }
    }

    /** The file is its standard input, so no name of a file reaches a command line. */
    private static Sha256 by(List<String> program, Path file) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(program).redirectInput(file.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        Process process = builder.start();
        try (InputStream out = process.getInputStream()) {
            String said = new String(out.readAllBytes(), StandardCharsets.US_ASCII);
            int code = process.waitFor();
            if (code != 0) {
                throw new IOException(program + " ended with " + code + " while it read " + file);
            }
            return Sha256.tryParse(said.substring(0, Math.min(said.length(), HEX_LENGTH)))
                    .orElseThrow(() -> new IOException(program + " wrote no digest of " + file));
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + file + " was read", e);
        }
    }
}

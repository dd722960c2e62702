package dev.holdpoint.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;

/** The settings that docs/install/install-by-hand.md tells people to start from, with what they only outline filled in. */
public final class SampleSettings {
    /** In the order in which they are applied. */
    public static final List<String> FILES =
            List.of("10-roster.yaml", "20-repository.yaml", "30-policy.yaml", "40-stack.yaml", "50-guard.yaml");

    private static final String DIGEST = "e".repeat(64);

    /** Of 32 bytes, as engines write it. */
    private static final String HASH = "h1:" + "A".repeat(43) + "=";

    private SampleSettings() {}

    /**
     * One of the files.
     *
     * @param keys OpenSSH lines for the keys of this file, in its order
     */
    public static String filled(Path root, String file, List<String> keys) {
        String text = TextFile.readIfThere(
                        root.resolve("manifests/samples/settings").resolve(file))
                .orElseThrow()
                // What a comment offers is not filled in.
                .replaceAll("(?m)^ *#.*\\n", "")
                .replace("sha256:…", "sha256:" + DIGEST)
                .replace("h1:…", HASH)
                .replace("\"…\"", '"' + DIGEST + '"');
        for (String key : keys) {
            text = text.replaceFirst("ssh-ed25519 AAAA…[^\"]*", Matcher.quoteReplacement(key));
        }
        assertThat(text).as("%s has nothing else to fill in", file).doesNotContain("…");
        return text;
    }
}

package dev.holdpoint.devtools.image;

import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The image of a pod's sandbox: this machine's {@code sleep} with its libraries, which needs neither a registry nor a
 * compiler. Unlike Kubernetes' pause it reaps no processes, which only a pod with {@code shareProcessNamespace} needs.
 */
public final class PauseImage {
    public static final String NAME = "localhost/pause";

    private static final String SLEEP = "/bin/sleep";

    /** ldd prints a library as {@code NAME => PATH (ADDRESS)}, and the loader as {@code PATH (ADDRESS)}. */
    private static final Pattern LIBRARY = Pattern.compile("(/\\S+) (?:=> /\\S+ )?\\(0x");

    private final Cache cache;

    public PauseImage(Cache cache) {
        this.cache = cache;
    }

    public Path tar() {
        JibContainerBuilder image = Jib.fromScratch()
                .addFileEntriesLayer(Layers.file("sleep", Path.of(SLEEP), SLEEP))
                .setUser("65535:65535")
                .setEntrypoint(SLEEP, "infinity");
        // ldd fails for a static program, which needs nothing more.
        LIBRARY.matcher(Command.of("ldd", SLEEP).attempt().output())
                .results()
                .map(found -> found.group(1))
                .forEach(file -> image.addFileEntriesLayer(Layers.file("library", Path.of(file), file)));
        return LocalImage.write(
                Optional.empty(), image, NAME, cache.folder("images", "pause").resolve("pause.tar"));
    }
}

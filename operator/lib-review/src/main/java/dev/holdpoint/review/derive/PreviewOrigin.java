package dev.holdpoint.review.derive;

import dev.holdpoint.core.change.RefNames;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The trailers of a preview commit by which a clone finds the plan of a commit. No decision in the cluster reads them.
 *
 * @param source the commit whose edits were planned
 * @param baseRef the full name of the base branch
 */
public record PreviewOrigin(String stack, String source, String baseRef) {
    private static final String STACK = "Holdpoint-Stack";
    private static final String SOURCE = "Holdpoint-Source";
    private static final String BASE = "Holdpoint-Base";

    /** Empty for a commit that is no preview, or is one of format 13 or earlier. */
    public static Optional<PreviewOrigin> read(byte[] commit) {
        return trailer(commit, STACK, "[-a-z0-9.]+")
                .flatMap(stack -> trailer(commit, SOURCE, "[0-9a-f]{40}")
                        .flatMap(source -> trailer(commit, BASE, RefNames.HEADS + "[^\\p{Cntrl} :*]+")
                                .map(base -> new PreviewOrigin(stack, source, base))));
    }

    private static Optional<String> trailer(byte[] commit, String key, String form) {
        return Pattern.compile("(?md)^" + key + ": (" + form + ")$")
                .matcher(new String(commit, StandardCharsets.UTF_8))
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    public String trailers() {
        return STACK + ": " + stack + "\n" + SOURCE + ": " + source + "\n" + BASE + ": " + baseRef + "\n";
    }
}

package dev.holdpoint.review.scan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The versions that tfenv, tofuenv, tgenv, tenv, asdf and mise would select for a folder. */
public final class ToolVersions {
    private static final Pattern EXACT = Pattern.compile("v?([0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9})");

    private final Function<String, Optional<String>> files;
    private final Map<List<String>, List<Pin>> known = new HashMap<>();

    /** @param version as it is written, such as {@code 1.9} or {@code latest} */
    public record Pin(String file, String version) {}

    /** @param files the text of a file, by its path from the root of the repository */
    public ToolVersions(Function<String, Optional<String>> files) {
        this.files = files;
    }

    /**
     * The nearest exact version.
     *
     * @param tool {@code terraform}, {@code opentofu} or {@code terragrunt}
     */
    public Optional<String> version(String folder, String tool) {
        return pins(folder, tool).stream()
                .flatMap(pin -> exact(pin.version()).stream())
                .findFirst();
    }

    /** All pins of a tool, the nearest first. */
    public List<Pin> pins(String folder, String tool) {
        List<Pin> all = new ArrayList<>(known.computeIfAbsent(List.of(folder, tool), any -> in(folder, tool)));
        if (!folder.isEmpty()) {
            all.addAll(pins(folder.substring(0, Math.max(0, folder.lastIndexOf('/'))), tool));
        }
        return all;
    }

    private List<Pin> in(String folder, String tool) {
        // The name may have a backend, as in "aqua:hashicorp/terraform", and the value may be a list or a table.
        String mise = "[\"']?(?:[\\w-]+:[\\w-]+/)?" + tool
                + "[\"']?\\h*=\\h*(?:\\[\\s*)?(?:\\{[^}\\n]*?\\bversion\\h*=\\h*)?[\"']([^\"'\\n]+)";
        return Stream.concat(
                        Stream.of(
                                find(folder, "." + tool + "-version", "([^#\\s][^#\\r\\n]*)"),
                                find(folder, ".tool-versions", tool + "\\h+([^#\\s]+)")),
                        Stream.of(
                                        "mise.toml",
                                        ".mise.toml",
                                        ".config/mise.toml",
                                        ".config/mise/config.toml",
                                        ".mise/config.toml")
                                .map(file -> find(folder, file, mise)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Pin> find(String folder, String file, String line) {
        String path = folder.isEmpty() ? file : folder + "/" + file;
        return files.apply(path)
                .flatMap(text -> Pattern.compile("(?m)^\\x{FEFF}?+\\h*" + line)
                        .matcher(text)
                        .results()
                        .findFirst())
                .map(match -> new Pin(path, match.group(1).strip()));
    }

    /** The version without a leading v; empty for "latest" and other inexact ones. */
    public static Optional<String> exact(String written) {
        Matcher version = EXACT.matcher(written.strip());
        return version.matches() ? Optional.of(version.group(1)) : Optional.empty();
    }
}

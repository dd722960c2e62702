package dev.holdpoint.review.scan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The exact versions that tfenv, tofuenv, tgenv, tenv, asdf and mise would select for a folder. */
public final class ToolVersions {
    private static final Pattern EXACT = Pattern.compile("v?([0-9]{1,9}\\.[0-9]{1,9}\\.[0-9]{1,9})");

    private final Function<String, Optional<String>> files;
    private final Map<List<String>, Optional<String>> known = new HashMap<>();

    /** @param files the text of a file, by its path from the root of the repository */
    public ToolVersions(Function<String, Optional<String>> files) {
        this.files = files;
    }

    /** @param tool {@code terraform}, {@code opentofu} or {@code terragrunt} */
    public Optional<String> version(String folder, String tool) {
        Optional<String> here = known.computeIfAbsent(List.of(folder, tool), any -> in(folder, tool));
        return here.isPresent() || folder.isEmpty()
                ? here
                : version(folder.substring(0, Math.max(0, folder.lastIndexOf('/'))), tool);
    }

    private Optional<String> in(String folder, String tool) {
        String mise = "\"?" + tool + "\"?\\h*=\\h*[\"']([^\"']+)";
        return find(folder, "." + tool + "-version", "([^#\\s]+)")
                .or(() -> find(folder, ".tool-versions", tool + "\\h+([^#\\s]+)"))
                .or(() -> find(folder, "mise.toml", mise))
                .or(() -> find(folder, ".mise.toml", mise));
    }

    private Optional<String> find(String folder, String file, String line) {
        return files.apply(folder.isEmpty() ? file : folder + "/" + file)
                .flatMap(text -> Pattern.compile("(?m)^\\x{FEFF}?\\h*" + line)
                        .matcher(text)
                        .results()
                        .findFirst())
                .flatMap(match -> exact(match.group(1)));
    }

    /** The version without a leading v; empty for "latest" and other inexact ones. */
    public static Optional<String> exact(String written) {
        Matcher version = EXACT.matcher(written.strip());
        return version.matches() ? Optional.of(version.group(1)) : Optional.empty();
    }
}

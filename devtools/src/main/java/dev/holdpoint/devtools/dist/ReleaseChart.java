package dev.holdpoint.devtools.dist;

import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Helm chart with the release's version, and with its image as the default. */
final class ReleaseChart {
    private ReleaseChart() {}

    static void copy(Path projectRoot, ReleaseInfo release, Path target) {
        FileCopies.copy(projectRoot.resolve("charts/holdpoint"), target);
        set(target.resolve("Chart.yaml"), "version", release.version());
        set(target.resolve("Chart.yaml"), "appVersion", release.version());
        release.image().ifPresent(image -> set(target.resolve("values.yaml"), "image", image));
    }

    /** Edits the text, because a YAML library would drop the comments that document the values. */
    private static void set(Path file, String key, String value) {
        Matcher line = Pattern.compile("(?m)^" + key + ": .*$")
                .matcher(TextFile.readIfThere(file).orElseThrow());
        if (!line.find()) {
            throw new ClusterTrouble(
                    "charts/holdpoint/" + file.getFileName() + " has no top-level key " + key,
                    "Restore the file from Git.");
        }
        TextFile.write(file, line.replaceFirst(Matcher.quoteReplacement(key + ": \"" + value + "\"")));
    }

    /** Packages a chart that {@link #copy} wrote, and returns the package. */
    static Path pack(Path helm, Path chart, ReleaseInfo release, Path folder) {
        Command.of(helm.toString(), "package", chart.toString(), "--destination", folder.toString())
                .run();
        return folder.resolve(release.name() + ".tgz");
    }
}

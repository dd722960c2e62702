package dev.holdpoint.devtools.demo;

import dev.holdpoint.app.main.Holdpoint;
import dev.holdpoint.cli.ShellWord;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Images;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code holdpoint} command of the demo's people. It uses the class archive of the pods, and the demo's private home. */
final class DemoCli {
    private DemoCli() {}

    /** Writes it as a script. */
    static Path write(Path file, Images.Jvm jvm, Path root) {
        List<String> words =
                new ArrayList<>(List.of(jvm.runtime().resolve("bin/java").toString()));
        words.addAll(jvm.flags());
        words.addAll(List.of(
                "-Xmn16m",
                "-Xlog:disable",
                "-Xshare:auto",
                "-XX:SharedArchiveFile=" + jvm.classes(),
                "-Dholdpoint.home=" + root,
                "-Duser.home=" + System.getProperty("user.home"),
                "-cp",
                jvm.jar().toString(),
                Holdpoint.class.getName()));
        return TextFile.script(
                file,
                words.stream().map(ShellWord::of).collect(Collectors.joining(" ", "#!/bin/sh\nexec ", " \"$@\"\n")));
    }
}

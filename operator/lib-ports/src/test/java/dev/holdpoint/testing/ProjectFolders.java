package dev.holdpoint.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Folders of the checkout that is being tested. */
public final class ProjectFolders {
    public static final Path ROOT = Path.of(System.getProperty("holdpoint.root"));

    /** Recorded plans, states and reviews. */
    public static final Path TEST_DATA = ROOT.resolve("operator/lib-review/src/test/resources");

    private ProjectFolders() {}

    /** This folder, such as {@code src/main/java}, of each module under {@code operator/} that has one. */
    public static List<Path> inEachModule(String folder) throws IOException {
        try (Stream<Path> modules = Files.list(ROOT.resolve("operator"))) {
            return modules.map(module -> module.resolve(folder))
                    .filter(Files::isDirectory)
                    .sorted()
                    .toList();
        }
    }
}

package dev.holdpoint.cli.adopt;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Tests that adopt files which they write themselves. */
abstract class InNewRepository {
    @TempDir
    Path repository;

    @TempDir
    Path out;

    AdoptRun adopt(String... files) throws IOException {
        return AdoptRun.of(AdoptRun.write(repository, files), out);
    }
}

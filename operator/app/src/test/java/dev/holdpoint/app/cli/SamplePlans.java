package dev.holdpoint.app.cli;

import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;

/** The plans in {@code src/test/resources/plans}, as files that a command can be given. */
final class SamplePlans {
    private SamplePlans() {}

    /** @param name of the file, without {@code .json} */
    static String file(String name) {
        URL file = SamplePlans.class.getResource("/plans/" + name + ".json");
        try {
            return Path.of(file.toURI()).toString();
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }
}

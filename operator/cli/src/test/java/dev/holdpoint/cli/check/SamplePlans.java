package dev.holdpoint.cli.check;

import dev.holdpoint.testing.ProjectFolders;

/** The plans of the test data, as files that a command can be given. */
final class SamplePlans {
    private SamplePlans() {}

    /** @param name of the file, without {@code .json} */
    static String file(String name) {
        return ProjectFolders.TEST_DATA.resolve("plans/" + name + ".json").toString();
    }
}

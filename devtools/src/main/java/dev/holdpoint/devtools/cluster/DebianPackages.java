package dev.holdpoint.devtools.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Installs packages on this machine with {@code apt-get}. */
public final class DebianPackages {
    private DebianPackages() {}

    /** Whether this machine has {@code apt-get}, and this user may use it. */
    public static boolean canInstall() {
        return Files.isExecutable(Path.of("/usr/bin/apt-get")) && NodeRequirements.isRoot();
    }

    /** @param user who needs them, such as "a node" */
    public static void install(List<String> packages, String user, Progress progress) {
        if (packages.isEmpty()) {
            return;
        }
        String names = String.join(" ", packages);
        progress.step("installing Debian packages that " + user + " needs: apt-get install " + names, () -> {
            Command.of("apt-get", "update", "-q").attempt();
            List<String> words = new ArrayList<>(List.of("apt-get", "install", "-y", "-q", "--no-install-recommends"));
            words.addAll(packages);
            Command.of(words)
                    .with("DEBIAN_FRONTEND", "noninteractive")
                    .within(Duration.ofMinutes(10))
                    .run();
        });
    }
}

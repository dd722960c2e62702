package dev.holdpoint.devtools.cluster;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Installs system packages on this machine. */
public enum PackageManager {
    /** Debian and Ubuntu. */
    APT("apt-get", "--no-install-recommends"),
    /** Fedora. */
    DNF("dnf", "--setopt=install_weak_deps=False");

    private final String program;
    private final String onlyRequired;

    PackageManager(String program, String onlyRequired) {
        this.program = program;
        this.onlyRequired = onlyRequired;
    }

    boolean isOn(Host host) {
        return Files.isExecutable(host.root().resolve("usr/bin").resolve(program));
    }

    /** Whether this machine has it, and this user may use it. */
    public boolean canInstall() {
        return isOn(Host.THIS) && NodeRequirements.isRoot();
    }

    /** @param user who needs them, such as "a node" */
    public void install(List<String> packages, String user, Progress progress) {
        String names = String.join(" ", packages);
        progress.step("installing system packages that " + user + " needs: " + program + " install " + names, () -> {
            if (this == APT) {
                Command.of(program, "update", "-q").withUserEnvironment().attempt();
            }
            List<String> words = new ArrayList<>(List.of(program, "install", "-y", "-q", onlyRequired));
            words.addAll(packages);
            Command.of(words)
                    .withUserEnvironment()
                    .with("DEBIAN_FRONTEND", "noninteractive")
                    .within(Duration.ofMinutes(10))
                    .run();
        });
    }
}

package dev.holdpoint.devtools.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The system packages that a kubelet, containerd and the base image need.
 *
 * @param path the value of {@code PATH}
 */
public record NodePackages(Host host, String path) {
    static final NodePackages OF_THIS_MACHINE =
            new NodePackages(Host.THIS, System.getenv().getOrDefault("PATH", ""));

    private static final List<Program> PROGRAMS = List.of(
            new Program("containerd", "containerd", "containerd"),
            new Program("ctr", "containerd", "containerd"),
            new Program("runc", "runc", "runc"),
            new Program("debootstrap", "debootstrap", "debootstrap"),
            new Program("iptables", "iptables", "iptables-nft"),
            new Program("ip", "iproute2", "iproute"),
            // Approvals are signed with it. Git only recommends it.
            new Program("ssh-keygen", "openssh-client", "openssh-clients"));

    /** Debian's, Fedora's, and that of the plugins' own release. */
    private static final List<String> PLUGIN_FOLDERS = List.of("usr/lib/cni", "usr/libexec/cni", "opt/cni/bin");

    private static final String SYSTEM_PATH = "/usr/bin:/usr/sbin:/bin:/sbin:/usr/local/bin:/usr/local/sbin";

    /** Without it, debootstrap does not check Debian's signatures. Ubuntu lacks it. */
    private static final String KEYRING = "usr/share/keyrings/debian-archive-keyring.gpg";

    private record Program(String name, String onDebian, String onFedora) {}

    Optional<PackageManager> manager() {
        return Stream.of(PackageManager.values()).filter(it -> it.isOn(host)).findFirst();
    }

    /** Named as this machine's package manager names them, or else as Debian does. */
    public List<String> missing() {
        Optional<PackageManager> manager = manager();
        boolean fedora = manager.equals(Optional.of(PackageManager.DNF));
        List<String> missing = new ArrayList<>(PROGRAMS.stream()
                .filter(program -> !has(program.name()))
                .map(program -> fedora ? program.onFedora() : program.onDebian())
                .distinct()
                .toList());
        if (pluginFolder().isEmpty()) {
            missing.add("containernetworking-plugins");
        }
        if (manager.equals(Optional.of(PackageManager.APT))
                && !Files.exists(host.root().resolve(KEYRING))) {
            missing.add("debian-archive-keyring");
        }
        return missing;
    }

    boolean has(String program) {
        return Stream.of((path + ":" + SYSTEM_PATH).split(":", -1))
                .filter(folder -> folder.startsWith("/"))
                .anyMatch(folder -> Files.isExecutable(Path.of(host.root().toString(), folder, program)));
    }

    /** The folder of the CNI plugins. */
    Optional<Path> pluginFolder() {
        return PLUGIN_FOLDERS.stream()
                .map(host.root()::resolve)
                .filter(folder -> Files.isExecutable(folder.resolve("bridge")))
                .findFirst();
    }

    void install(List<String> packages, Progress progress) {
        if (!packages.isEmpty()) {
            manager()
                    .orElseThrow(() -> new ClusterTrouble(
                            "a node needs the packages " + String.join(", ", packages)
                                    + ", and this machine has neither apt-get nor dnf",
                            "Install them, and run the command again."))
                    .install(packages, "a node", progress);
        }
    }
}

package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a machine must have so that pods run on it, each condition with the sentence that says which one failed. */
public final class NodeRequirements {
    /** Programs and the Debian packages that bring them. */
    private static final Map<String, String> PACKAGES = new TreeMap<>(Map.of(
            "containerd", "containerd",
            "ctr", "containerd",
            "runc", "runc",
            "debootstrap", "debootstrap",
            "gcc", "gcc",
            "iptables", "iptables",
            "ip", "iproute2",
            // People sign by it. Git only recommends it, and nothing that is only recommended is installed here.
            "ssh-keygen", "openssh-client"));

    private static final List<Path> PLUGIN_FOLDERS = List.of(Path.of("/usr/lib/cni"), Path.of("/opt/cni/bin"));
    private static final List<Path> PROGRAM_FOLDERS = List.of(
            Path.of("/usr/bin"),
            Path.of("/usr/sbin"),
            Path.of("/bin"),
            Path.of("/sbin"),
            Path.of("/usr/local/bin"),
            Path.of("/usr/local/sbin"));

    private NodeRequirements() {}

    /** Changes nothing. */
    public static Pods probe() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return new Pods.DoNotRun("a kubelet needs Linux, this is " + System.getProperty("os.name"));
        }
        if (!isRoot()) {
            return new Pods.DoNotRun(
                    "kubelet and containerd need root, this is the user " + System.getProperty("user.name"));
        }
        if (!read(Path.of("/proc/filesystems")).contains("overlay")) {
            return new Pods.DoNotRun("containerd needs the overlay file system, /proc/filesystems does not list it");
        }
        if (!Files.isWritable(Path.of("/sys/fs/cgroup"))) {
            return new Pods.DoNotRun("the kubelet needs to make control groups, /sys/fs/cgroup is not writable");
        }
        List<String> missing = missingPackages();
        if (!missing.isEmpty() && !DebianPackages.canInstall()) {
            return new Pods.DoNotRun("these programs' packages are missing and there is no apt-get: " + missing);
        }
        return new Pods.Run();
    }

    static boolean isRoot() {
        return Command.of("id", "-u").attempt().output().strip().equals("0");
    }

    /** Installs what is missing, aloud. */
    public static void install(Progress progress) {
        DebianPackages.install(missingPackages(), "a node", progress);
    }

    /** Installs the one further program that kube-router needs. */
    static void installIpset(Progress progress) {
        DebianPackages.install(isInstalled("ipset") ? List.of() : List.of("ipset"), "a node", progress);
    }

    private static boolean isInstalled(String program) {
        return PROGRAM_FOLDERS.stream().anyMatch(folder -> Files.isExecutable(folder.resolve(program)));
    }

    static Path pluginFolder() {
        return PLUGIN_FOLDERS.stream()
                .filter(folder -> Files.isExecutable(folder.resolve("bridge")))
                .findFirst()
                .orElseThrow(() -> new ClusterTrouble(
                        "no CNI plugin `bridge` in " + PLUGIN_FOLDERS,
                        "Install containernetworking-plugins (Debian) or the CNI plugins' release."));
    }

    private static List<String> missingPackages() {
        List<String> missing = new ArrayList<>(PACKAGES.entrySet().stream()
                .filter(entry -> !isInstalled(entry.getKey()))
                .map(Map.Entry::getValue)
                .distinct()
                .toList());
        if (PLUGIN_FOLDERS.stream().noneMatch(folder -> Files.isExecutable(folder.resolve("bridge")))) {
            missing.add("containernetworking-plugins");
        }
        return missing;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

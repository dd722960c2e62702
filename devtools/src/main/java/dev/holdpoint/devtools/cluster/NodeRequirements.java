package dev.holdpoint.devtools.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The conditions under which a kubelet and containerd run on a machine. */
public final class NodeRequirements {
    private static final NodePackages PACKAGES = NodePackages.OF_THIS_MACHINE;

    /** The bits are those of capabilities(7). */
    private enum Capability {
        CAP_NET_ADMIN(12),
        CAP_SYS_ADMIN(21);

        private final int bit;

        Capability(int bit) {
            this.bit = bit;
        }
    }

    private NodeRequirements() {}

    /** Names the first condition that fails. Installs and changes nothing. */
    public static Pods probe() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return new Pods.DoNotRun("a kubelet needs Linux, this is " + System.getProperty("os.name"));
        }
        return probe(PACKAGES);
    }

    /** The same for the Linux machine of these packages. */
    public static Pods probe(NodePackages packages) {
        Host host = packages.host();
        if (!isRoot(host)) {
            return new Pods.DoNotRun(
                    "kubelet and containerd need root, this is the user " + System.getProperty("user.name"));
        }
        List<String> lacking = lackingCapabilities(host);
        if (!lacking.isEmpty()) {
            return new Pods.DoNotRun("kubelet and containerd set up networks and mounts, and this root lacks "
                    + String.join(" and ", lacking) + ", as in an unprivileged container");
        }
        if (!hasOverlay(host)) {
            return new Pods.DoNotRun("containerd needs the overlay file system, and this kernel does not have it");
        }
        if (!Files.isWritable(host.root().resolve("sys/fs/cgroup"))) {
            return new Pods.DoNotRun("the kubelet needs to make control groups, /sys/fs/cgroup is not writable");
        }
        List<String> missing = packages.missing();
        if (!missing.isEmpty() && packages.manager().isEmpty()) {
            return new Pods.DoNotRun(
                    "these packages are missing, and there is neither apt-get nor dnf to install them: "
                            + String.join(", ", missing));
        }
        return new Pods.Run();
    }

    static boolean isRoot() {
        return isRoot(Host.THIS);
    }

    /** The line has the real, the effective and two more user IDs. */
    private static boolean isRoot(Host host) {
        return status(host, "Uid:").filter(ids -> ids[2].equals("0")).isPresent();
    }

    private static List<String> lackingCapabilities(Host host) {
        long effective = status(host, "CapEff:")
                .map(mask -> Long.parseUnsignedLong(mask[1], 16))
                .orElse(0L);
        return Stream.of(Capability.values())
                .filter(capability -> (effective & (1L << capability.bit)) == 0)
                .map(Capability::name)
                .toList();
    }

    private static Optional<String[]> status(Host host, String field) {
        return TextFile.readIfThere(host.root().resolve("proc/self/status"))
                .orElse("")
                .lines()
                .filter(line -> line.startsWith(field))
                .map(line -> line.split("\\s+"))
                .findFirst();
    }

    /** Distributions build it as a module, which the kernel lists only after the first mount has loaded it. */
    private static boolean hasOverlay(Host host) {
        String release = Sysctls.read(host.root().resolve("proc/sys/kernel/osrelease"));
        return contains(host.root().resolve("proc/filesystems"), "overlay")
                || contains(host.root().resolve("lib/modules").resolve(release).resolve("modules.dep"), "/overlay.ko");
    }

    private static boolean contains(Path file, String text) {
        return TextFile.readIfThere(file).orElse("").contains(text);
    }

    /** Installs the missing packages, and says so. */
    public static void install(Progress progress) {
        PACKAGES.install(PACKAGES.missing(), progress);
    }

    /** Installs the one further program that kube-router needs. */
    static void installIpset(Progress progress) {
        PACKAGES.install(PACKAGES.has("ipset") ? List.of() : List.of("ipset"), progress);
    }

    static Path pluginFolder() {
        return PACKAGES.pluginFolder()
                .orElseThrow(
                        () -> new ClusterTrouble(
                                "this machine lacks the CNI plugin `bridge`",
                                "Install the package containernetworking-plugins, or unpack the CNI plugins' release into /opt/cni/bin."));
    }
}

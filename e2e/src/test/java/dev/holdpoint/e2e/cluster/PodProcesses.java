package dev.holdpoint.e2e.cluster;

import dev.holdpoint.devtools.install.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds the processes of a pod of the native cluster by their control group. */
public final class PodProcesses {
    private PodProcesses() {}

    /** The processes of the pod's containers. */
    public static List<ProcessHandle> of(String podUid) {
        return ProcessHandle.allProcesses()
                .filter(process -> belongs(process, podUid))
                .toList();
    }

    /** The processes of the running pods with this label. */
    public static List<ProcessHandle> running(Kubectl admin, String namespace, String label) {
        return admin.run(
                        "get",
                        "pod",
                        "-n",
                        namespace,
                        "-l",
                        label,
                        "-o",
                        "jsonpath={range .items[?(@.status.phase=='Running')]}{.metadata.uid}{'\\n'}{end}")
                .lines()
                .filter(uid -> !uid.isBlank())
                .flatMap(uid -> of(uid).stream())
                .toList();
    }

    /** Its words, separated by blanks; empty when it ended meanwhile. */
    public static String commandLine(ProcessHandle process) {
        return read(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                .orElse("")
                .replace('\0', ' ');
    }

    /** The process that holds the pod's network open is the kubelet's, not the pod's. */
    private static boolean belongs(ProcessHandle process, String podUid) {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        String cgroup = read(proc.resolve("cgroup")).orElse("");
        return (cgroup.contains("pod" + podUid) || cgroup.contains("pod" + podUid.replace('-', '_')))
                && !read(proc.resolve("comm")).orElse("").strip().equals("pause");
    }

    /** Empty for a process that ended meanwhile. */
    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

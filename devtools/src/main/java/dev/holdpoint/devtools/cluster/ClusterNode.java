package dev.holdpoint.devtools.cluster;

import java.nio.file.Path;
import java.util.List;

/** The node of a {@link NativeCluster}. */
sealed interface ClusterNode permits ContainerNode, ProcessNode {
    /** The names of its daemons. */
    List<String> daemons();

    /** Installs its programs, and says what it changes or does not protect. */
    void install(Progress progress);

    /** Starts the parts that need no API server. */
    void prepare(Progress progress);

    /** Returns when pods can be scheduled. */
    void start(Path adminKubeconfig);

    /** Ends its pods and its daemons, as far as they run. */
    void stop();
}

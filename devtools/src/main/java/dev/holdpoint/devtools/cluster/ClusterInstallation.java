package dev.holdpoint.devtools.cluster;

/**
 * The steps by which {@code dev up} installs software on a cluster, in order. They are idempotent: a second
 * {@code dev up} installs again.
 */
public interface ClusterInstallation {
    /** For a cluster that gets nothing. */
    ClusterInstallation NOTHING = new ClusterInstallation() {
        @Override
        public void surround(LocalCluster cluster) {}

        @Override
        public void prepare(LocalCluster cluster) {}

        @Override
        public void install(LocalCluster cluster) {}
    };

    /** What needs neither API server nor node, only the cluster's address and authority: done beside their start. */
    void surround(LocalCluster cluster);

    /** What needs no node, only an API server that answers, and {@link #surround}: done beside the node's start. */
    void prepare(LocalCluster cluster);

    /** The rest, which runs as pods; whoever starts the cluster calls it after {@link LocalCluster#up}. */
    void install(LocalCluster cluster);
}

package dev.holdpoint.devtools.cluster;

/** The TCP ports on a local cluster's node address. */
public final class NodePorts {
    public static final int API_SERVER = 443;
    public static final int GITEA = 3000;
    public static final int GITEA_PROXY = 3001;
    public static final int POSTGRES = 5432;
    public static final int GIT = 8418;
    public static final int REGISTRY = 8419;
    public static final int MINIO = 9000;
    public static final int KUBELET = 10250;

    private NodePorts() {}
}

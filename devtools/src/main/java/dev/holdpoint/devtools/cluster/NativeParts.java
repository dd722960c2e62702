package dev.holdpoint.devtools.cluster;

import java.nio.file.Path;

/** What the parts of one native cluster share. */
public record NativeParts(Path state, Site site, Authority authority, Daemons daemons, GoTools tools) {
    /** Writes the credentials with which the cluster's node signs in. */
    Path nodeKubeconfig() {
        ClientIdentity node = ClientIdentity.of("system:node:" + site.nodeName(), "system:nodes");
        return Kubeconfig.write(
                state.resolve("kubeconfigs/kubelet"),
                site.api(),
                authority.certificateFile(),
                node.user(),
                authority.node("kubelet-client", node));
    }
}

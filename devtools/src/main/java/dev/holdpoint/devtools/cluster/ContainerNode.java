package dev.holdpoint.devtools.cluster;

import dev.holdpoint.devtools.image.PauseImage;
import java.nio.file.Path;
import java.util.List;

/** A kubelet and a containerd on this machine, with their network and control groups. They need root. */
final class ContainerNode implements ClusterNode {
    private final Cache cache;
    private final Kubelet kubelet;
    private final NodeNetwork network;
    private final NodeCgroups cgroups;
    private final Sysctls sysctls = new Sysctls();
    private final Containerd containerd;
    private final KubeRouter kubeRouter;

    ContainerNode(NativeParts parts, Cache cache) {
        this.cache = cache;
        this.kubelet = new Kubelet(parts);
        this.kubeRouter = new KubeRouter(parts);
        this.network = new NodeNetwork(parts.state(), parts.site());
        this.cgroups = new NodeCgroups(parts.site());
        this.containerd = new Containerd(parts.state().resolve("containerd"), parts, network);
    }

    @Override
    public List<String> daemons() {
        return List.of("kubelet", "containerd");
    }

    @Override
    public void install(Progress progress) {
        NodeRequirements.install(progress);
        progress.say("the kubelet writes the kernel settings " + Sysctls.names()
                + " and files in /var/lib/kubelet; `dev down` puts the settings back");
        network.addAddress();
    }

    @Override
    public void prepare(Progress progress) {
        sysctls.remember();
        containerd.makeRunFolder();
        cgroups.make(progress);
        network.configurePods(progress);
        containerd.start();
        if (!containerd.has(Containerd.PAUSE_IMAGE)) {
            Path pause = new PauseImage(cache).tar();
            containerd.tag(containerd.importImage(pause, PauseImage.NAME), Containerd.PAUSE_IMAGE);
        }
    }

    @Override
    public void start(Path adminKubeconfig) {
        kubelet.start(containerd.socket());
        kubelet.awaitReady(adminKubeconfig);
    }

    void enforceNetworkPolicies(Path adminKubeconfig, Progress progress) {
        NodeRequirements.installIpset(progress);
        progress.step("starting kube-router", () -> kubeRouter.start(adminKubeconfig));
    }

    String importImage(Path tar, String name) {
        return containerd.importImage(tar, name);
    }

    @Override
    public void stop() {
        kubelet.stop();
        containerd.stop();
        kubelet.removeVolumes();
    }

    /** Undoes the changes to this machine, after every process of the cluster has ended. */
    void restoreMachine() {
        kubeRouter.removeRules();
        containerd.removeRunFolder();
        cgroups.remove();
        network.remove();
        sysctls.restore();
    }
}

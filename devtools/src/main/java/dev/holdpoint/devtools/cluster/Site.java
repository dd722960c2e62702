package dev.holdpoint.devtools.cluster;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Where on this machine one cluster lives: addresses, ports and names, all from one small number, so that clusters of
 * different state folders do not meet. Number 0 is the usual one: node and API at 10.96.0.1.
 *
 * @param number 0 to 15
 * @param onOwnAddress true for a node with containers, whose address is added to the loopback device; false for
 *     127.0.0.1
 */
public record Site(int number, boolean onOwnAddress) {
    static final int SITES = 16;

    private static final String LOOPBACK = " loopback";

    /** A wider route, such as the 10.0.0.0/8 of a VPN, does not show that an address is in use. */
    private static final int WIDEST_NETWORK = 12;

    /**
     * The recorded site of this state folder, or the first that is free; it is recorded then. A stopped cluster
     * keeps its site only if that is free and of the wanted kind.
     */
    public static Site of(Path state, boolean onOwnAddress) {
        Optional<Site> recorded = TextFile.readIfThere(state.resolve("site"))
                .map(Site::parse)
                .filter(site -> !new Daemons(state).names().isEmpty()
                        || (site.onOwnAddress() == onOwnAddress && site.isFree()));
        if (recorded.isPresent()) {
            return recorded.get();
        }
        Site free = IntStream.range(0, SITES)
                .mapToObj(number -> new Site(number, onOwnAddress))
                .filter(Site::isFree)
                .findFirst()
                .orElseThrow(() -> new ClusterTrouble(
                        "all " + SITES
                                + " places for a cluster on this machine are taken by other clusters, or by routes into 10.96.0.0/20 or 10.244.0.0/20",
                        "Stop clusters that you don't need: `./holdpoint dev down`, with their HOLDPOINT_CACHE."));
        free.recordIn(state);
        return free;
    }

    void recordIn(Path state) {
        TextFile.write(state.resolve("site"), number + (onOwnAddress ? "" : LOOPBACK));
    }

    /** Earlier releases recorded only the number, and gave root's clusters their own address. */
    private static Site parse(String text) {
        return new Site(
                Integer.parseInt(text.replace(LOOPBACK, "").strip()),
                !text.contains(LOOPBACK) && NodeRequirements.isRoot());
    }

    /** Whether any cluster of this machine has its run folder, whichever cache it belongs to. */
    static boolean anyRuns() {
        return IntStream.range(0, SITES)
                .mapToObj(number -> new Site(number, true).runFolder())
                .anyMatch(Files::exists);
    }

    private boolean isFree() {
        boolean addressFree = !onOwnAddress
                || Command.of("ip", "-o", "addr", "show", "dev", "lo")
                        .attempt()
                        .output()
                        .lines()
                        .noneMatch(line -> line.contains(" " + nodeAddress() + "/"));
        return addressFree
                && (!onOwnAddress || conflicts(Host.THIS.routes()).isEmpty())
                && !Files.exists(runFolder())
                && loopbackPorts().stream().allMatch(LoopbackPorts::isFree);
    }

    /** The routes to other networks that this site's addresses would hide. */
    public List<Host.Route> conflicts(List<Host.Route> routes) {
        return routes.stream()
                .filter(route -> !route.device().equals(bridge()) && route.prefix() >= WIDEST_NETWORK)
                .filter(route -> route.overlaps(serviceAddress(), 32) || route.overlaps(podGateway(), 24))
                .toList();
    }

    private List<Integer> loopbackPorts() {
        return onOwnAddress ? List.of(etcdPort(), etcdPeerPort()) : List.of(etcdPort(), etcdPeerPort(), apiPort());
    }

    /** Node address and API service address in one; no kube-proxy is needed. */
    String nodeAddress() {
        return onOwnAddress ? "10.96." + number + ".1" : "127.0.0.1";
    }

    /** First address of the service range: always in the API server's certificate. */
    String serviceAddress() {
        return "10.96." + number + ".1";
    }

    String serviceRange() {
        return "10.96." + number + ".0/24";
    }

    /** For kube-router, which exempts the service range from all policies; the real range contains the node's address. */
    String unusedServiceRange() {
        return "10.96." + number + ".255/32";
    }

    String podRange() {
        return "10.244." + number + ".0/24";
    }

    String podGateway() {
        return "10.244." + number + ".1";
    }

    public int apiPort() {
        return onOwnAddress ? NodePorts.API_SERVER : 6443 + number;
    }

    URI api() {
        return URI.create("https://" + nodeAddress() + (apiPort() == 443 ? "" : ":" + apiPort()));
    }

    public int etcdPort() {
        return 23790 + 2 * number;
    }

    int etcdPeerPort() {
        return etcdPort() + 1;
    }

    String nodeName() {
        return "holdpoint-" + number;
    }

    public String bridge() {
        return "holdpoint" + number;
    }

    String cgroup() {
        return "holdpoint-" + number;
    }

    /** Sockets; short, since a Unix socket's path has 107 bytes. */
    public Path runFolder() {
        return Path.of("/run/holdpoint-" + number);
    }
}

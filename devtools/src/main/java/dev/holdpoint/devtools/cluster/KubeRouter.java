package dev.holdpoint.devtools.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Enforces a native cluster's NetworkPolicies with kube-router's firewall, which k3s embeds too. Its rules match only the
 * addresses of that cluster's pods. Its chains have fixed names, so a machine has room for one such cluster.
 */
final class KubeRouter {
    private static final String NAME = "kube-router";
    private static final Pattern CHAIN = Pattern.compile("KUBE-(ROUTER|NWPLCY|POD-FW)-\\S+");
    private static final Pattern JUMP = Pattern.compile("-A (INPUT|FORWARD|OUTPUT) .* -j KUBE-ROUTER-\\S+");
    private static final Pattern SET = Pattern.compile("KUBE-(SRC|DST)-\\S+");
    private static final Path BRIDGE_FILTER = Path.of("/proc/sys/net/bridge");

    private final Site site;
    private final Daemons daemons;
    private final GoTools tools;

    /** Exists while the machine's kube-router rules are this cluster's, and outlives a killed process. */
    private final Path claim;

    KubeRouter(NativeParts parts) {
        this.site = parts.site();
        this.daemons = parts.daemons();
        this.tools = parts.tools();
        this.claim = parts.state().resolve("kube-router.rules");
    }

    void start(Path kubeconfig) {
        if (daemons.alive(NAME).isPresent()) {
            return;
        }
        Path program = tools.binary(GoTool.KUBE_ROUTER);
        if (!Files.exists(claim) && !chains(filterTable()).isEmpty()) {
            throw new ClusterTrouble(
                    "this machine already has firewall rules of a kube-router, which a second one would delete",
                    "Stop the cluster that enforces NetworkPolicies here, such as a k3s, and run this again.");
        }
        filterTheBridge();
        TextFile.write(claim, "");
        daemons.start(
                NAME,
                List.of(
                        program.toString(),
                        "--kubeconfig=" + kubeconfig,
                        "--run-firewall=true",
                        "--run-router=false",
                        "--run-service-proxy=false",
                        "--health-port=0",
                        "--service-cluster-ip-range=" + site.unusedServiceRange()),
                Map.of("NODE_NAME", site.nodeName()));
        Wait.until("kube-router has written its chains", Duration.ofMinutes(1), () -> {
            if (daemons.alive(NAME).isEmpty()) {
                throw new ClusterTrouble(
                        "kube-router ended; its last words:\n" + daemons.lastWords(NAME),
                        "See " + daemons.log(NAME) + ".");
            }
            return !chains(filterTable()).isEmpty();
        });
    }

    /** Traffic between pods reaches iptables only with this option. The CNI plugin adopts a bridge that exists. */
    private void filterTheBridge() {
        if (!Files.isDirectory(BRIDGE_FILTER)) {
            throw new ClusterTrouble(
                    "the kernel cannot filter bridged traffic: there is no " + BRIDGE_FILTER,
                    "Run `modprobe br_netfilter`, and run this again.");
        }
        String verb = Command.of("ip", "link", "show", site.bridge()).attempt().ok() ? "set" : "add";
        Command.of("ip", "link", verb, site.bridge(), "type", "bridge", "nf_call_iptables", "1")
                .run();
    }

    /** Call it after the process has ended. kube-router's own --cleanup-config would also delete other programs' IPVS services. */
    void removeRules() {
        if (!Files.exists(claim)) {
            return;
        }
        List<String> table = filterTable();
        List<String> chains = chains(table);
        TextFile.write(
                claim,
                Stream.of(
                                Stream.of("*filter"),
                                table.stream()
                                        .filter(JUMP.asMatchPredicate())
                                        .map(rule -> rule.replaceFirst("-A", "-D")),
                                chains.stream().map(chain -> "-F " + chain),
                                chains.stream().map(chain -> "-X " + chain),
                                Stream.of("COMMIT\n"))
                        .flatMap(lines -> lines)
                        .collect(Collectors.joining("\n")));
        Command.of("iptables-restore", "--wait", "--noflush", claim.toString()).run();
        // The kernel releases a set some moments after the rules that named it.
        sets().forEach(set -> Wait.until(
                "the IP set " + set + " is deleted",
                Duration.ofSeconds(20),
                () -> Command.of("ipset", "destroy", set).attempt().ok()));
        FileTree.delete(claim);
    }

    private static List<String> filterTable() {
        return Command.of("iptables-save", "-t", "filter").run().lines().toList();
    }

    private static List<String> chains(List<String> table) {
        return table.stream()
                .filter(line -> line.startsWith(":"))
                .map(line -> line.substring(1, line.indexOf(' ')))
                .filter(CHAIN.asMatchPredicate())
                .toList();
    }

    private static List<String> sets() {
        return Command.of("ipset", "list", "-name")
                .run()
                .lines()
                .filter(SET.asMatchPredicate())
                .toList();
    }
}

package dev.holdpoint.devtools.cluster;

import java.util.List;
import java.util.stream.Stream;

/**
 * Lets the pods of one bridge reach this machine and each other. ufw and firewalld block the first, and Docker's policy
 * for forwarded packets blocks the second. A firewall that filters nothing is left alone, and no change survives a reboot.
 *
 * @param prefix the words before each command, such as {@code ip netns exec NAME}; empty for this machine's firewall
 */
public record NodeFirewall(String bridge, List<String> prefix) {
    private static final String ZONE = "--zone=trusted";

    private record Rule(String chain, String match) {
        String words(String action) {
            return "iptables --wait " + action + " " + chain + " " + match + " -j ACCEPT";
        }
    }

    public NodeFirewall {
        prefix = List.copyOf(prefix);
    }

    /** The bridge need not exist yet. */
    public void open(Progress progress) {
        for (Rule rule : rules()) {
            if (filters(rule.chain()) && !succeeds(rule.words("-C"))) {
                change(rule.words("-I"), progress);
            }
        }
        // firewalld has its own nftables table, which rejects a packet even if iptables has accepted it.
        if (succeeds("firewall-cmd --state") && !succeeds(firewalld("query"))) {
            change(firewalld("add"), progress);
        }
    }

    /** Finds the changes by the bridge's name, so it also cleans up after a process that was killed. */
    public void close() {
        for (Rule rule : rules()) {
            if (succeeds(rule.words("-C"))) {
                command(rule.words("-D")).run();
            }
        }
        if (succeeds("firewall-cmd --state") && succeeds(firewalld("query"))) {
            command(firewalld("remove")).run();
        }
    }

    private List<Rule> rules() {
        return List.of(new Rule("INPUT", "-i " + bridge), new Rule("FORWARD", "-i " + bridge + " -o " + bridge));
    }

    private String firewalld(String action) {
        return "firewall-cmd " + ZONE + " --" + action + "-interface=" + bridge;
    }

    private boolean filters(String chain) {
        return command("iptables --wait -S " + chain)
                .attempt()
                .output()
                .lines()
                .anyMatch(line -> line.startsWith("-A ") || line.equals("-P " + chain + " DROP"));
    }

    private void change(String words, Progress progress) {
        progress.say("opening the firewall for the pods until `dev down`: " + words);
        command(words).run();
    }

    private boolean succeeds(String words) {
        return command(words).attempt().ok();
    }

    private Command command(String words) {
        return Command.of(
                Stream.concat(prefix.stream(), Stream.of(words.split(" "))).toList());
    }
}

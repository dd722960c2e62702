package dev.holdpoint.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of the chart value {@code runs.egress}.
 *
 * @param host an IP address, or a name
 */
public record EgressRule(String host, int port, List<String> protocols) {
    /** The ports that the chart allows at every address. */
    private static final Set<Integer> OPEN_PORTS = Set.of(443, 6443);

    private static final int DNS = 53;
    private static final int SSH = 22;
    private static final Pattern URL =
            Pattern.compile("(https|ssh)://(?:[^@/]*@)?(?:\\[([0-9A-Fa-f:]+)]|([^:/]+))(?::([0-9]{1,5}))?(?:/.*)?");
    private static final Pattern SERVICE = Pattern.compile("[^.]+\\.([^.]+)\\.svc(?:\\.cluster\\.local)?");

    /** The clouds' metadata services, which matter for a server on port 80. */
    private static final List<String> METADATA = List.of("169.254.0.0/16", "168.63.129.16/32");

    public static boolean isOpen(int port) {
        return OPEN_PORTS.contains(port);
    }

    public static EgressRule toResolver(String address) {
        return new EgressRule(address, DNS, List.of("UDP", "TCP"));
    }

    /** The rule that apply pods need to fetch this repository; empty if the chart allows its port anyway. */
    public static Optional<EgressRule> toRepository(String url) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches() || (parts.group(4) == null && parts.group(1).equals("https"))) {
            return Optional.empty();
        }
        int port = parts.group(4) == null ? SSH : Integer.parseInt(parts.group(4));
        String host = parts.group(2) == null ? parts.group(3) : parts.group(2);
        return isOpen(port) ? Optional.empty() : Optional.of(new EgressRule(host, port, List.of("TCP")));
    }

    /** Whether one of these rules allows the port. Destinations are not compared, because a name's addresses are unknown here. */
    public boolean hasPortIn(JsonNode rules) {
        return rules.valueStream()
                .map(rule -> rule.path("ports"))
                .anyMatch(ports -> ports.isEmpty() || ports.valueStream().anyMatch(this::isCoveredBy));
    }

    private boolean isCoveredBy(JsonNode entry) {
        int first = entry.path("port").asInt(port);
        return protocols.contains(entry.path("protocol").asText("TCP"))
                && first <= port
                && port <= entry.path("endPort").asInt(first);
    }

    public ObjectNode tree() {
        ObjectNode rule = JsonNodeFactory.instance.objectNode();
        ObjectNode peer = rule.putArray("to").addObject();
        Matcher service = SERVICE.matcher(host);
        if (service.matches()) {
            peer.putObject("namespaceSelector")
                    .putObject("matchLabels")
                    .put("kubernetes.io/metadata.name", service.group(1));
        } else if (host.contains(":") || host.matches("[0-9.]+")) {
            peer.putObject("ipBlock").put("cidr", host + (host.contains(":") ? "/128" : "/32"));
        } else {
            // A NetworkPolicy cannot name a host.
            METADATA.forEach(peer.putObject("ipBlock").put("cidr", "0.0.0.0/0").putArray("except")::add);
        }
        ArrayNode ports = rule.putArray("ports");
        protocols.forEach(
                protocol -> ports.addObject().put("protocol", protocol).put("port", port));
        return rule;
    }
}

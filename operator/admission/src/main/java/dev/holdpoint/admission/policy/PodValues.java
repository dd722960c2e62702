package dev.holdpoint.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.OutboundSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The chart values that could steer a pod to a node or intercept its traffic, as the strings that the policies compare. The
 * chart's {@code _runs.tpl} and {@code _network.tpl} compute the same strings.
 *
 * @param runPlacement see {@link RunPlacement}
 * @param outbound {@code NAME=VALUE} for each pinned variable of {@link OutboundSettings}
 */
public record PodValues(List<String> runPlacement, List<String> outbound) {
    public static final PodValues NONE = new PodValues(List.of(), List.of());

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\\s]+)-----END CERTIFICATE-----");

    public PodValues {
        runPlacement = List.copyOf(runPlacement);
        outbound = List.copyOf(outbound);
    }

    /**
     * @param values the chart's values; only {@code runs}, {@code autopilot}, {@code proxy} and {@code extraCAs} are read
     * @throws IllegalArgumentException naming a value that has another form
     */
    public static PodValues of(JsonNode values) {
        return new PodValues(placement(values), outbound(values));
    }

    private static List<String> placement(JsonNode values) {
        JsonNode affinity = values.at("/runs/affinity");
        if (affinity.has("podAffinity")
                || affinity.has("podAntiAffinity")
                || affinity.findValue("matchFields") != null) {
            throw new IllegalArgumentException("runs.affinity takes only a nodeAffinity with matchExpressions");
        }
        List<String> all = new ArrayList<>();
        values.at("/runs/nodeSelector").properties().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(label -> all.add(
                        "node:" + label.getKey() + "=" + label.getValue().asText()));
        for (JsonNode term : affinity.at("/nodeAffinity/" + RunPlacement.REQUIRED + "/nodeSelectorTerms")) {
            all.add("require:" + term(term));
        }
        for (JsonNode preferred : affinity.at("/nodeAffinity/" + RunPlacement.PREFERRED)) {
            all.add("prefer:" + preferred.path("weight").asInt() + ":" + term(preferred.path("preference")));
        }
        if (values.path("autopilot").asBoolean()) {
            all.add(RunPlacement.AUTOPILOT);
        }
        return all;
    }

    private static String term(JsonNode term) {
        return term.path("matchExpressions")
                .valueStream()
                .map(one -> one.path("key").asText() + ":"
                        + one.path("operator").asText() + ":"
                        + one.path("values").valueStream().map(JsonNode::asText).collect(Collectors.joining("|")))
                .collect(Collectors.joining("+"));
    }

    private static List<String> outbound(JsonNode values) {
        String pem = values.path("extraCAs").asText("");
        List<String> authorities = CERTIFICATE
                .matcher(pem)
                .results()
                .map(block -> block.group(1).replaceAll("\\s", ""))
                .toList();
        if (authorities.isEmpty() != pem.isBlank()) {
            throw new IllegalArgumentException("extraCAs contains no PEM certificate");
        }
        String proxy = values.at("/proxy/url").asText("").replaceFirst("/$", "");
        try {
            return new OutboundSettings(proxy, proxy.isEmpty() ? List.of() : noProxy(values), authorities)
                    .environment().entrySet().stream()
                            .filter(variable -> !variable.getKey().equals(OutboundSettings.AUTHORITIES))
                            .map(variable -> variable.getKey() + "=" + variable.getValue())
                            .toList();
        } catch (Stalled e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** A list, or one string with commas as in {@code NO_PROXY}. */
    private static List<String> noProxy(JsonNode values) {
        JsonNode given = values.at("/proxy/noProxy");
        return (given.isTextual() ? Stream.of(given) : given.valueStream())
                .flatMap(entry -> Stream.of(entry.asText().split(",")))
                .map(entry -> entry.strip().replaceFirst("^\\*\\.", "."))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** True when the variable {@code e} is one of the installation's. The process checks the certificates against their digest. */
    String outboundVariable() {
        return "(!has(e.valueFrom) && (e.name == '" + OutboundSettings.AUTHORITIES
                + "' || e.name + '=' + e.?value.orValue('') in " + Cel.strings(outbound) + "))";
    }
}

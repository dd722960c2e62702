package dev.holdpoint.cli.adopt;

import dev.holdpoint.api.ProviderSpec;
import dev.holdpoint.cli.EgressRule;
import dev.holdpoint.cli.adopt.AdoptReport.NeedKind;
import dev.holdpoint.core.scan.LoadedModules;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports the providers that connect to a port which the NetworkPolicies of runs block. */
final class PortNeeds {
    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final Map<String, Integer> USUAL_PORTS = Map.of(
            "consul", 8500,
            "elasticstack", 9200,
            "kafka", 9092,
            "mongodb", 27017,
            "mssql", 1433,
            "mysql", 3306,
            "nomad", 4646,
            "postgresql", 5432,
            "redshift", 5439,
            "vault", 8200);
    private static final Pattern ADDRESS =
            Pattern.compile("(?:(https?)://)?(?:[^/]*@)?[^:/]+(?::([0-9]{1,5}))?(?:/.*)?");

    private PortNeeds() {}

    static void report(StackDraft draft, LoadedModules modules) {
        Map<String, String> types = CredentialNeeds.localNames(modules);
        for (ProviderSpec provider : Objects.requireNonNullElse(draft.spec.providers, List.<ProviderSpec>of())) {
            String type = RepoPaths.name(provider.source);
            Integer usual = USUAL_PORTS.get(type);
            if (usual == null) {
                continue;
            }
            List<Integer> configured = modules.blocks("provider")
                    .filter(block ->
                            types.getOrDefault(block.label(0), block.label(0)).equals(type))
                    .map(block -> port(block).orElse(usual))
                    .toList();
            (configured.isEmpty() ? List.of(usual) : configured)
                    .stream()
                            .filter(port -> !EgressRule.isOpen(port))
                            .forEach(
                                    port -> draft.need(
                                            NeedKind.NETWORK,
                                            type + ":" + port,
                                            "Runs may connect only to ports 443 and 6443. Add a rule for this server to runs.egress in the chart's values."));
        }
    }

    /** Empty unless the block has the port as a literal. */
    private static Optional<Integer> port(Block provider) {
        if (Blocks.value(provider, "port").orElse(null) instanceof Expr.Scalar number
                && number.text().matches("[0-9]{1,5}")) {
            return Optional.of(Integer.valueOf(number.text()));
        }
        return Stream.of("address", "endpoint")
                .flatMap(name -> Blocks.literal(provider, name).stream())
                .map(ADDRESS::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .flatMap(address -> Optional.ofNullable(address.group(2))
                        .map(Integer::valueOf)
                        .or(() -> Optional.ofNullable(address.group(1))
                                .map(scheme -> scheme.equals("https") ? HTTPS : HTTP)));
    }
}

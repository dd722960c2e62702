package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Block;
import java.util.Set;

/** Data sources that talk to any address during the plan, before anybody has reviewed it. */
final class NetworkReads implements ScanRule {
    private static final Set<String> TYPES = Set.of("http", "tls_certificate");

    @Override
    public void judge(Configuration all, Notes notes) {
        for (ConfigurationFile source : all.sources()) {
            for (Block block : source.objects()) {
                if (reads(block)) {
                    notes.capability(
                            all.policy(),
                            "scan-network-read",
                            source.at(block.line()),
                            Place.quoted(block.type() + " " + block.label(0))
                                    + " sends requests to any address during the plan, before anybody has reviewed it.",
                            "Write the value into a variable or a file of the repository.");
                }
            }
        }
    }

    static boolean reads(Block block) {
        return !block.type().equals("resource")
                && (TYPES.contains(block.label(0)) || block.label(0).startsWith("dns_"));
    }
}

package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.hcl.HclReading;
import dev.holdpoint.core.scan.hcl.Spot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Scans small trees, said in one line. */
final class Scans {
    /** A stack that lists three providers and permits nothing. */
    static final ScanPolicy POLICY = new ScanPolicy(
            "",
            Optional.of(Set.of("hashicorp/aws", "hashicorp/external", "hashicorp/helm", "hashicorp/local")),
            ScanPolicy.Permit.REFUSE,
            ScanPolicy.Permit.REFUSE,
            Set.of("s3 team-states/network.tfstate"),
            SharedModules.none(""));

    static final SensitiveLiterals.JsonForm NO_JSON = new SensitiveLiterals.JsonForm() {
        @Override
        public HclReading configuration(String text) {
            return new HclReading.Bad(Spot.line(1), "no JSON in this test");
        }

        @Override
        public HclReading variables(String text) {
            return configuration(text);
        }
    };

    private Scans() {}

    static Tree tree(String... pathsAndTexts) {
        List<TreeEntry> entries = new ArrayList<>();
        for (int i = 0; i < pathsAndTexts.length; i += 2) {
            entries.add(new TreeEntry(
                    pathsAndTexts[i], TreeEntry.REGULAR, pathsAndTexts[i + 1].getBytes(StandardCharsets.UTF_8)));
        }
        if (Tree.read(entries) instanceof Tree.Reading.Sound(Tree tree)) {
            return tree;
        }
        throw new AssertionError("the tree itself is refused: " + Tree.read(entries));
    }

    static ScanReport scan(ScanPolicy policy, String... pathsAndTexts) {
        return ConfigurationScan.of(tree(pathsAndTexts), policy, NO_JSON);
    }

    /** Rules that refuse one file {@code main.tf}. */
    static List<String> refusals(String main) {
        return rules(scan(POLICY, "main.tf", main).refused());
    }

    static List<String> rules(List<ScanFinding> findings) {
        return findings.stream().map(ScanFinding::rule).distinct().toList();
    }

    static void refuses(String rule, String... pathsAndTexts) {
        ScanReport report = scan(POLICY, pathsAndTexts);
        assertThat(rules(report.refused())).as(report.refused().toString()).containsExactly(rule);
        assertThat(report.refused()).allSatisfy(f -> assertThat(f.remedy()).isNotBlank());
    }

    static void allows(String... pathsAndTexts) {
        assertThat(scan(POLICY, pathsAndTexts).refused()).isEmpty();
    }
}

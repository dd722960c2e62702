package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.check.CheckCommand;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.AutoApprovalRule;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.KeptTiers;
import dev.holdpoint.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StarterPolicyTest {
    @TempDir
    private Path folder;

    private final List<String> documents =
            List.of(new StarterPolicy(2).text(Instant.now()).split("---\n", -1));

    @Test
    void every_type_that_a_rule_names_can_be_covered() throws Exception {
        Catalog catalog = CatalogFiles.load();
        ChangePolicy policy =
                (ChangePolicy) SettingsFile.read("policy", documents.getLast()).getFirst();

        assertThat(policy.getSpec().standing.stream().flatMap(rule -> rule.types.stream()))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(AutoApprovalRule.unfit(catalog.facts(type, type)))
                        .as(type)
                        .isEmpty());
    }

    @Test
    void every_stage_keeps_approvals_and_has_the_latest_edition() throws Exception {
        PolicySpec production = ((ChangePolicy)
                        SettingsFile.read("policy", documents.getFirst()).getFirst())
                .getSpec();
        PolicySpec other =
                ((ChangePolicy) SettingsFile.read("policy", documents.getLast()).getFirst()).getSpec();

        assertThat(KeptTiers.of(List.of(other, production)))
                .contains(Tier.LOW, Tier.NORMAL)
                .doesNotContain(Tier.HIGH, Tier.CRITICAL);
        assertThat(List.of(other.edition, production.edition)).containsOnly(PolicySpec.LATEST_EDITION);
    }

    @Test
    void tags_are_covered_outside_production_and_nothing_else_is() throws IOException {
        assertThat(update(documents.getLast(), "aws_vpc", "tags", "{\"team\": \"web\"}"))
                .contains("aws-tags of ChangePolicy non-production covers this plan");
        assertThat(update(documents.getLast(), "google_compute_instance", "labels", "{\"team\": \"web\"}"))
                .contains("google-labels of ChangePolicy non-production covers this plan");
        assertThat(update(documents.getFirst(), "aws_vpc", "tags", "{\"team\": \"web\"}"))
                .contains("1 to change")
                .doesNotContain("auto-approval");
        assertThat(update(documents.getLast(), "aws_instance", "instance_type", "\"p5.48xlarge\""))
                .contains("changes `instance_type` as well")
                .doesNotContain("covers this plan");
        assertThat(update(documents.getLast(), "google_compute_instance", "tags", "[\"allow-ssh\"]"))
                .contains("does not cover")
                .doesNotContain("covers this plan");
    }

    private String update(String policy, String type, String attribute, String value) throws IOException {
        String resource = """
   "address": "%1$s.main", "mode": "managed", "type": "%1$s", "name": "main", "provider_name": "registry.terraform.io/hashicorp/%2$s"
   """.formatted(type, type.substring(0, type.indexOf('_')));
        String plan = """
   {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "complete": true, "applyable": true,
    "planned_values": {}, "configuration": {},
    "prior_state": {"format_version": "1.0", "values": {"root_module": {"resources": [{%1$s, "schema_version": 0, "values": {}}]}}},
    "resource_changes": [{%1$s, "change": {"actions": ["update"], "before": {"%2$s": null}, "after": {"%2$s": %3$s},
      "after_unknown": {}, "before_sensitive": {}, "after_sensitive": {}}}]}
   """.formatted(resource, attribute, value);
        return Cli.run(
                        new CheckCommand(),
                        Files.writeString(folder.resolve("plan.json"), plan).toString(),
                        "--policy",
                        Files.writeString(folder.resolve("policy.yaml"), policy).toString())
                .output()
                .replaceAll("\\s+", " ");
    }
}

package dev.holdpoint.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.e2e.cluster.NpmPackages;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.engine.PlanJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares predicted effects with {@code @aws-cdk/cloudformation-diff}, for every property of every type. moto gets them wrong. */
final class TemplateOracleTest {
    private static final JsonMapper JSON = new JsonMapper();

    /** Here Holdpoint follows AWS's schemas or its own overrides, although CDK reports a possible replacement. */
    private static final Pattern IN_PLACE =
            Pattern.compile(".*\\.(Tags|Description)|AWS::CodeCommit::Repository\\.Triggers"
                    + "|AWS::RDS::DBInstance\\.(AutoMinorVersionUpgrade|BackupRetentionPeriod|DBParameterGroupName|MultiAZ"
                    + "|PerformanceInsightsKMSKeyId|PreferredMaintenanceWindow|StorageType)");

    private static final List<Edit> EDITS = new ArrayList<>();

    private record Edit(String type, String id, String impact, ClassifiedChange predicted) {
        Effect effect() {
            return predicted.action().effect();
        }

        @Override
        public String toString() {
            return type + "." + id;
        }
    }

    @BeforeAll
    static void compare(@TempDir Path folder) throws IOException {
        Path project = Path.of(System.getProperty("holdpoint.root"), "e2e/src/test/resources/templates");
        NpmPackages npm = NpmPackages.install(project);
        Path cases = folder.resolve("cases.jsonl");
        Command.of(npm.node().toString(), project.resolve("oracle.js").toString(), cases.toString())
                .with("NODE_PATH", npm.modules().toString())
                .within(Duration.ofMinutes(10))
                .run();
        EffectivePolicy terms = EffectivePolicies.of(Optional.empty(), List.of(), Map.of(), CatalogFiles.load());
        for (String line : Files.readAllLines(cases)) {
            JsonNode given = JSON.readTree(line);
            CheckInput input = CheckInput.of(plan(given), terms);
            assertThat(Checks.judge(input).findings()).noneMatch(it -> it.rule().equals("plan-incomplete"));
            Map<String, ClassifiedChange> predicted = input.classified().stream()
                    .filter(one -> one.member().isPresent())
                    .collect(Collectors.toMap(
                            one -> Address.steps(one.action().address()).getLast(), one -> one));
            assertThat(predicted).as(line).hasSize(given.get("impacts").size());
            given.get("impacts")
                    .forEachEntry((id, impact) ->
                            EDITS.add(new Edit(given.get("type").asText(), id, impact.asText(), predicted.get(id))));
        }
        assertThat(EDITS).hasSizeGreaterThan(10_000);
    }

    private static Plan plan(JsonNode given) throws IOException {
        ObjectNode plan = (ObjectNode) JSON.readTree("""
    {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
      {"address": "aws_cloudformation_stack.a", "mode": "managed", "type": "aws_cloudformation_stack",
       "change": {"actions": ["update"]}}]}""");
        for (String side : List.of("before", "after")) {
            plan.withObject("/resource_changes/0/change/" + side).set("template_body", given.get(side));
        }
        return ((PlanReading.Sound) PlanJson.read(JSON.writeValueAsBytes(plan))).plan();
    }

    private static Stream<Edit> missedReplacements() {
        return EDITS.stream()
                .filter(edit -> edit.impact().endsWith("_REPLACE")
                        && !edit.effect().isReplace()
                        && !IN_PLACE.matcher(edit.toString()).matches());
    }

    @Test
    void no_replacement_of_a_stateful_resource_is_missed() {
        assertThat(missedReplacements()
                        .filter(edit -> edit.predicted().facts().holds().stateful()))
                .isEmpty();
    }

    @Test
    void no_other_replacement_passes_as_a_routine_edit() {
        assertThat(missedReplacements()
                        .filter(edit -> edit.predicted().member().orElseThrow().routine()))
                .isEmpty();
    }

    /** CDK has no facts about nested properties. */
    @Test
    void every_certain_replacement_is_one_for_cdk() {
        assertThat(EDITS)
                .filteredOn(edit -> edit.predicted().action().replacePaths().equals(List.of(edit.id()))
                        && edit.predicted().action().reason().isEmpty())
                .isNotEmpty()
                .filteredOn(edit -> !edit.impact().endsWith("_REPLACE"))
                .isEmpty();
    }

    @Test
    void created_deleted_and_retained_resources_agree() {
        Map.of("WILL_CREATE", Effect.CREATE, "WILL_DESTROY", Effect.DELETE, "WILL_ORPHAN", Effect.FORGET)
                .forEach((impact, effect) -> assertThat(EDITS)
                        .filteredOn(edit -> edit.impact().equals(impact))
                        .extracting(Edit::effect)
                        .containsOnly(effect));
    }
}

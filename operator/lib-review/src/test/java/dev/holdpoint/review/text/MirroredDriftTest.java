package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.engine.PlanJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A route table shows the routes of {@code aws_route} resources as drift, one refresh after their apply. */
class MirroredDriftTest {
    @ParameterizedTest
    @CsvSource({
        "public, vpc_id, rtb-1, igw-1,",
        "public, vpc_id, rtb-1, igw-2, NOTE",
        "other, vpc_id, rtb-2, igw-1, ASK",
        "public, route, rtb-1, igw-2, ASK"
    })
    void a_new_route_is_no_drift_if_a_route_resource_has_it_and_a_note_if_one_may_have_added_it(
            String table, String configured, String tableId, String gateway, String severity) {
        String json = """
            {'format_version': '1.2', 'terraform_version': '1.15.5', 'errored': false,
             'resource_drift': [{'address': 'aws_route_table.public', 'mode': 'managed', 'type': 'aws_route_table', 'provider_name': 'p',
               'change': {'actions': ['update'], 'before': {'id': 'rtb-1', 'route': []}, 'after': {'id': 'rtb-1', 'route': [{'gateway_id': 'igw-1'}]}}}],
             'resource_changes': [{'address': 'aws_route.out', 'mode': 'managed', 'type': 'aws_route', 'provider_name': 'p',
               'change': {'actions': ['no-op'], 'before': {}, 'after': {'route_table_id': '%s', 'gateway_id': '%s'}}}],
             'prior_state': {'values': {'root_module': {'resources': [{'address': 'aws_route.out', 'mode': 'managed'}]}}},
             'configuration': {'root_module': {'resources': [
               {'address': 'aws_route.out', 'mode': 'managed', 'type': 'aws_route',
                'expressions': {'route_table_id': {'references': ['aws_route_table.%s.id']}}},
               {'address': 'aws_route_table.public', 'mode': 'managed', 'type': 'aws_route_table',
                'expressions': {'%s': {'references': ['var.x']}}}]}}}""".formatted(tableId, gateway, table, configured).replace('\'', '"');
        PlanReading.Sound read = (PlanReading.Sound) PlanJson.read(json.getBytes(StandardCharsets.UTF_8));

        assertThat(Checks.judge(CheckInput.of(
                                read.plan(),
                                EffectivePolicies.of(Optional.empty(), List.of(), Map.of(), CatalogFiles.load())))
                        .findings())
                .filteredOn(finding -> finding.rule().equals("drift"))
                .extracting(finding -> finding.severity().name())
                .isEqualTo(Stream.ofNullable(severity).toList());
    }
}

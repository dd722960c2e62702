package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.GuardSpec;
import dev.holdpoint.api.InventoryResource;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.review.catalog.CatalogFiles;
import dev.holdpoint.review.derive.EffectivePolicies;
import dev.holdpoint.review.engine.EngineFormats;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The inventory of a state without any marks, as after an import. */
class RedactedInventoryTest {
    private static InventorySpec inventory(Optional<Set<String>> given, String... resources) {
        String state =
                "{'version': 4, 'serial': 1, 'lineage': 'l', 'outputs': {'url': {'value': 'hide-0'}}, 'resources': ["
                        + String.join(",", resources) + "]}";
        GuardSpec guard = new GuardSpec();
        guard.types = List.of("aws_db_instance");
        return new RedactedInventory(
                        new EngineFormats()
                                .stateValues(state.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                                .orElseThrow(),
                        EffectivePolicies.of(Optional.empty(), List.of(), Map.of("data", guard), CatalogFiles.load()),
                        given)
                .spec();
    }

    private static String resource(String type, String key, String attributes) {
        return "{'mode': 'managed', 'type': '" + type + "', 'name': 'a', 'instances': [{'index_key': '" + key
                + "', 'attributes': {" + attributes + "}}]}";
    }

    private static List<String> lines(InventorySpec inventory) {
        return inventory.resources.stream()
                .map(it -> it.address + " " + it.id + " " + it.name + " " + it.guarded)
                .toList();
    }

    @Test
    void secrets_and_their_copies_are_left_out() {
        InventorySpec inventory = inventory(
                Optional.of(Set.of("hide-given")),
                resource("aws_db_instance", "x", "'id': 'db-1', 'identifier': 'orders', 'password': 'hide-named'"),
                resource("aws_efs_file_system", "x", "'id': 'fs-1', 'creation_token': 'orders'"),
                resource("aws_sqs_queue", "hide-given", "'id': 'q/hide-named', 'name': 'q-hide-random'"),
                resource("aws_ssm_parameter", "x", "'type': 'SecureString', 'value': 'hide-read'")
                        .replace("managed", "data"),
                resource("aws_vpc", "x", "'id': 'vpc-0a1b2c3d', 'tags': {'Name': 'hide-read'}"),
                resource("random_password", "x", "'id': 'none', 'result': 'hide-random'"),
                resource("random_string", "x", "'id': 'hide-id'"));

        assertThat(lines(inventory))
                .hasSize(6)
                .contains("aws_db_instance.a[\"x\"] db-1 orders true", "aws_vpc.a[\"x\"] vpc-0a1b2c3d null false")
                .noneMatch(line -> line.contains("hide"));
        assertThat(inventory.outputs).containsExactly("url");
    }

    @Test
    void without_the_stacks_secrets_only_names_from_the_configuration_are_listed() {
        assertThat(lines(inventory(Optional.empty(), resource("aws_sqs_queue", "key", "'id': 'q', 'name': 'jobs'"))))
                .containsExactly("aws_sqs_queue.a[\"(computed)\"] null null false");
    }

    @Test
    void a_large_state_is_cut_and_counted() {
        InventorySpec inventory = inventory(
                Optional.of(Set.of()),
                IntStream.range(0, 2000)
                        .mapToObj(i -> resource("aws_sqs_queue", "k" + i, "'name': '" + "jobs ".repeat(200) + "'"))
                        .toArray(String[]::new));

        assertThat(inventory.total).isEqualTo(2000);
        assertThat(inventory.resources)
                .hasSizeBetween(1000, 1999)
                .allMatch(it -> it.name.length() <= InventoryResource.LONGEST);
    }
}

package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The same effect under other names, in another order or place is judged the same; another effect is not. */
@Tag("sampled")
@Tag("slow")
@Tag("release")
class CorpusMutationTest {
    private static final int TRIES = Boolean.getBoolean("holdpoint.full") ? 50 : 8;
    private static final long SEED = Long.getLong("holdpoint.seed", 20261219L);
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Fields with an address in it, or a list of them. */
    private static final Set<String> ADDRESSES = Set.of("address", "previous_address", "resource");

    static Stream<String> plans() throws IOException {
        return Corpus.plans().stream();
    }

    private static List<String> judged(byte[] json) {
        Verdict verdict = Corpus.model(json, Optional.empty()).verdict();
        return Stream.concat(
                        Stream.of("tier " + verdict.tier()),
                        verdict.findings().stream()
                                .map(one -> one.severity() + " " + one.rule() + " " + one.tier() + " " + one.type())
                                .sorted())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("plans")
    void the_same_effect_is_judged_the_same(String name) throws IOException {
        byte[] plan = Corpus.bytes(name);
        List<String> before = judged(plan);
        Random random = new Random(SEED);
        List<Consumer<ObjectNode>> all = List.of(
                whole -> shuffle(whole.path("resource_changes"), random),
                whole -> everywhere(whole, object -> object.put("a_newer_engine_says", random.nextInt())),
                whole -> keyed(whole, random),
                whole -> filledLater(whole, random),
                CorpusMutationTest::intoModule,
                whole -> aliased(whole, random),
                whole -> renamed(whole, random));
        for (int i = 0; i < TRIES; i++) {
            ObjectNode whole = (ObjectNode) JSON.readTree(plan);
            String which = mutate(whole, all, random);
            assertThat(judged(JSON.writeValueAsBytes(whole)))
                    .as("seed %d, try %d, mutations %s", SEED, i, which)
                    .isEqualTo(before);
        }
    }

    /** Some of them, at least one; the answer says which. */
    private static String mutate(ObjectNode whole, List<Consumer<ObjectNode>> all, Random random) {
        int which = 1 + random.nextInt((1 << all.size()) - 1);
        for (int one = 0; one < all.size(); one++) {
            if ((which >> one & 1) == 1) {
                all.get(one).accept(whole);
            }
        }
        return Integer.toBinaryString(which);
    }

    /** One attribute in a plan that changes nothing, wherever its thing stands and whatever it is called. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_db_instance.prod                      | deletion_protection         | false                     | protection-lowered
        aws_db_instance.prod                      | backup_retention_period     | 0                         | backup-lowered
        aws_db_instance.prod                      | backup_retention_period     | 1                         | backup-lowered
        aws_db_instance.prod                      | publicly_accessible         | true                      | network-exposure
        aws_dynamodb_table.locks                  | deletion_protection_enabled | false                     | protection-lowered
        aws_lb.main                               | enable_deletion_protection  | false                     | protection-lowered
        aws_s3_bucket.uploads                     | force_destroy               | true                      | protection-lowered
        aws_s3_bucket_public_access_block.uploads | restrict_public_buckets     | false                     | protection-lowered
        aws_s3_bucket_versioning.uploads          | versioning_configuration    | [{"status": "Suspended"}] | protection-lowered
        aws_cloudwatch_log_group.app              | retention_in_days           | 1                         | acts-later
        aws_security_group.db                     | ingress                     | [{"cidr_blocks": ["0.0.0.0/0"], "from_port": 5432, "to_port": 5432, "protocol": "tcp"}] | network-exposure
        """)
    void one_attribute_that_gives_something_up_is_seen_wherever_it_stands(
            String address, String attribute, String value, String rule) throws IOException {
        byte[] plan = Corpus.bytes("02-noop.json");
        Random random = new Random(SEED);
        List<Consumer<ObjectNode>> all = List.of(
                whole -> shuffle(whole.path("resource_changes"), random),
                whole -> keyed(whole, random),
                CorpusMutationTest::intoModule,
                whole -> aliased(whole, random),
                whole -> renamed(whole, random));
        for (int i = 0; i < TRIES; i++) {
            ObjectNode whole = (ObjectNode) JSON.readTree(plan);
            JsonNode resource = whole.path("resource_changes")
                    .valueStream()
                    .filter(one -> one.path("address").asText().equals(address))
                    .findFirst()
                    .orElseThrow();
            ((ObjectNode) resource.path("change"))
                    .set("actions", NODES.arrayNode().add("update"));
            ((ObjectNode) resource.at("/change/after")).set(attribute, JSON.readTree(value));
            String which = mutate(whole, all, random);
            assertThat(Corpus.model(JSON.writeValueAsBytes(whole), Optional.empty())
                            .verdict()
                            .findings())
                    .as("seed %d, try %d, mutations %s", SEED, i, which)
                    .anyMatch(one -> one.rule().equals(rule)
                            && one.severity() != Severity.NOTE
                            && one.address().equals(resource.path("address").asText()));
        }
    }

    /** Whatever somebody set may turn out to be anything, so nobody gets past a question by hiding the answer. */
    @ParameterizedTest
    @MethodSource("plans")
    void what_is_not_known_yet_is_judged_no_milder(String name) throws IOException {
        byte[] plan = Corpus.bytes(name);
        Tier known = Corpus.model(plan, Optional.empty()).verdict().tier();
        ObjectNode whole = (ObjectNode) JSON.readTree(plan);
        whole.path("resource_changes").forEach(resource -> {
            if (resource.at("/change/after") instanceof ObjectNode after) {
                set(whole, resource.path("address").asText())
                        .filter(after::has)
                        .forEach(attribute -> hide(resource, attribute));
            }
        });
        assertThat(Corpus.model(JSON.writeValueAsBytes(whole), Optional.empty())
                        .verdict()
                        .tier())
                .isGreaterThanOrEqualTo(known);
    }

    /** In the plan that changes nothing, each thing once goes. */
    @Test
    void another_effect_is_judged_otherwise() throws IOException {
        byte[] plan = Corpus.bytes("02-noop.json");
        int resources = JSON.readTree(plan).path("resource_changes").size();
        assertThat(resources).isGreaterThan(30);
        for (int i = 0; i < resources; i++) {
            ObjectNode whole = (ObjectNode) JSON.readTree(plan);
            ObjectNode resource = (ObjectNode) whole.path("resource_changes").get(i);
            if (resource.path("mode").asText().equals("managed")) {
                ObjectNode change = (ObjectNode) resource.path("change");
                change.set("actions", NODES.arrayNode().add("delete"));
                change.set("after", NODES.nullNode());
                change.set("after_unknown", NODES.objectNode());
                change.put("after_sensitive", false);
                resource.put("action_reason", "delete_because_no_resource_config");
                String address = resource.path("address").asText();
                assertThat(Corpus.model(JSON.writeValueAsBytes(whole), Optional.empty())
                                .verdict()
                                .findings())
                        .as(address)
                        .anyMatch(one -> one.address().equals(address) && one.severity() != Severity.NOTE);
            }
        }
    }

    /** What one cloud's things hold, another one's do as well, whatever their attributes are called. */
    @ParameterizedTest
    @CsvSource({
        "aws_db_instance, google_sql_database_instance azurerm_mssql_database azurerm_postgresql_flexible_server"
                + " azurerm_mysql_flexible_server",
        "aws_s3_bucket, google_storage_bucket azurerm_storage_account azurerm_storage_container",
        "aws_kms_key, google_kms_crypto_key azurerm_key_vault_key",
        "aws_secretsmanager_secret, google_secret_manager_secret azurerm_key_vault_secret",
        "aws_dynamodb_table, google_bigtable_table azurerm_cosmosdb_account",
        "aws_instance, google_compute_instance azurerm_linux_virtual_machine azurerm_windows_virtual_machine",
        "aws_iam_role, google_service_account azurerm_user_assigned_identity",
        "aws_vpc, google_compute_network azurerm_virtual_network",
    })
    void a_delete_is_judged_the_same_under_another_providers_type(String type, String others) throws IOException {
        String plan = new String(Corpus.bytes("17-delete-db-block.json"), StandardCharsets.UTF_8);
        List<String> known = judgedAs(type, plan, "aws_db_instance");
        assertThat(known).as(type).hasSize(2);
        for (String other : others.split(" ")) {
            assertThat(judgedAs(other, plan, "aws_db_instance")).as(other).isEqualTo(known);
        }
    }

    /** A protection, a backup and a door have other names there, and what is given up is the same. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        08-deletion-protection-off | google_sql_database_instance | {"deletion_protection": true} | {"deletion_protection": false}
        08-deletion-protection-off | google_sql_database_instance | {"settings": [{"deletion_protection_enabled": true}]} | {"settings": [{"deletion_protection_enabled": false}]}
        08-deletion-protection-off | google_firestore_database | {"delete_protection_state": "DELETE_PROTECTION_ENABLED"} | {"delete_protection_state": "DELETE_PROTECTION_DISABLED"}
        08-deletion-protection-off | azurerm_key_vault | {"purge_protection_enabled": true} | {"purge_protection_enabled": false}
        08-deletion-protection-off | mongodbatlas_cluster | {"termination_protection_enabled": true} | {"termination_protection_enabled": false}
        08-deletion-protection-off | hcloud_server | {"delete_protection": true} | {"delete_protection": false}
        10-backup-retention-zero | google_sql_database_instance | {"settings": [{"backup_configuration": [{"enabled": true}]}]} | {"settings": [{"backup_configuration": [{"enabled": false}]}]}
        10-backup-retention-zero | google_storage_bucket | {"versioning": [{"enabled": true}]} | {"versioning": [{"enabled": false}]}
        10-backup-retention-zero | azurerm_postgresql_flexible_server | {"backup_retention_days": 35} | {"backup_retention_days": 7}
        10-backup-retention-zero | azurerm_mssql_database | {"short_term_retention_policy": [{"retention_days": 35}]} | {"short_term_retention_policy": [{"retention_days": 1}]}
        10-backup-retention-zero | digitalocean_droplet | {"backups": true} | {"backups": false}
        13-sg-open-world | google_compute_firewall | {"allow": [{"protocol": "tcp", "ports": ["5432"]}], "source_ranges": ["10.0.0.0/8"]} | {"allow": [{"protocol": "tcp", "ports": ["5432"]}], "source_ranges": ["0.0.0.0/0"]}
        13-sg-open-world | azurerm_network_security_rule | {"direction": "Inbound", "access": "Allow", "protocol": "Tcp", "destination_port_range": "5432", "source_address_prefix": "10.0.0.0/8"} | {"direction": "Inbound", "access": "Allow", "protocol": "Tcp", "destination_port_range": "5432", "source_address_prefix": "Internet"}
        13-sg-open-world | google_sql_database_instance | {"settings": [{"ip_configuration": [{"ipv4_enabled": false}]}]} | {"settings": [{"ip_configuration": [{"ipv4_enabled": true}]}]}
        13-sg-open-world | azurerm_mssql_server | {"public_network_access_enabled": false} | {"public_network_access_enabled": true}
        13-sg-open-world | azurerm_storage_container | {"container_access_type": "private"} | {"container_access_type": "blob"}
        """)
    void an_update_is_judged_the_same_in_another_providers_words(String file, String type, String before, String after)
            throws IOException {
        String plan = new String(Corpus.bytes(file + ".json"), StandardCharsets.UTF_8);
        ObjectNode whole = (ObjectNode) JSON.readTree(plan);
        JsonNode resource = whole.path("resource_changes")
                .valueStream()
                .filter(one -> one.at("/change/actions/0").asText().equals("update"))
                .findFirst()
                .orElseThrow();
        String own = resource.path("type").asText();
        ((ObjectNode) resource.path("change"))
                .setAll(Map.of(
                        "before", JSON.readTree(before),
                        "after", JSON.readTree(after),
                        "after_unknown", NODES.objectNode(),
                        "before_sensitive", NODES.objectNode(),
                        "after_sensitive", NODES.objectNode()));
        assertThat(judgedAs(type, JSON.writeValueAsString(whole), own))
                .isEqualTo(judgedAs(own, plan, own))
                .hasSize(2);
    }

    /** The verdict where things of one type are of another; that type's own name is left out. */
    private static List<String> judgedAs(String type, String plan, String own) {
        String renamed = plan.replaceAll("\\b" + own + "\\b", type);
        return judged(renamed.getBytes(StandardCharsets.UTF_8)).stream()
                .map(line -> line.replace(type, "TYPE"))
                .toList();
    }

    private static void shuffle(JsonNode list, Random random) {
        if (list instanceof ArrayNode array) {
            List<JsonNode> items = new ArrayList<>();
            array.forEach(items::add);
            Collections.shuffle(items, random);
            array.removeAll().addAll(items);
        }
    }

    /** Not inside of values: there every name means something. */
    private static void everywhere(ObjectNode whole, Consumer<ObjectNode> edit) {
        edit.accept(whole);
        whole.path("resource_changes").forEach(resource -> {
            edit.accept((ObjectNode) resource);
            edit.accept((ObjectNode) resource.path("change"));
        });
    }

    /** One thing gets a key, as {@code for_each} gives it. */
    private static void keyed(ObjectNode whole, Random random) {
        JsonNode changes = whole.path("resource_changes");
        String address = changes.isEmpty()
                ? ""
                : changes.get(random.nextInt(changes.size())).path("address").asText();
        if (!address.isEmpty() && !address.endsWith("]")) {
            for (String part : List.of(
                    "resource_changes", "resource_drift", "relevant_attributes", "prior_state", "planned_values")) {
                whole.path(part).findParents("mode").forEach(resource -> key((ObjectNode) resource, address));
            }
        }
    }

    private static void key(ObjectNode resource, String address) {
        for (String field : List.of("address", "previous_address")) {
            if (resource.path(field).asText().equals(address)) {
                resource.put(field, address + "[\"a.b\"]").put("index", "a.b");
            }
        }
    }

    /** What nobody set on a new thing is filled in by its provider, and known only then. */
    private static void filledLater(ObjectNode whole, Random random) {
        whole.path("resource_changes").forEach(resource -> {
            boolean made =
                    resource.at("/change/actions").equals(NODES.arrayNode().add("create"));
            if (made && resource.at("/change/after") instanceof ObjectNode after) {
                List<String> set = set(whole, resource.path("address").asText()).toList();
                List<String> others = new ArrayList<>();
                after.fieldNames().forEachRemaining(others::add);
                others.removeAll(set);
                others.removeIf(one -> after.path(one).isContainerNode() || random.nextBoolean());
                others.forEach(attribute -> hide(resource, attribute));
            }
        });
    }

    private static void hide(JsonNode resource, String attribute) {
        ((ObjectNode) resource.at("/change/after")).remove(attribute);
        ((ObjectNode) resource.at("/change/after_unknown")).put(attribute, true);
    }

    /** What the configuration sets on the thing at an address of the root module. */
    private static Stream<String> set(ObjectNode whole, String address) {
        List<String> names = new ArrayList<>();
        for (JsonNode resource : whole.at("/configuration/root_module/resources")) {
            if (address.replaceAll("\\[.*]$", "")
                    .equals(resource.path("address").asText())) {
                resource.path("expressions").fieldNames().forEachRemaining(names::add);
            }
        }
        return names.stream();
    }

    /** The whole configuration becomes a module that a new root calls. */
    private static void intoModule(ObjectNode whole) {
        for (String list : List.of("resource_changes", "resource_drift", "relevant_attributes")) {
            whole.path(list).forEach(resource -> below((ObjectNode) resource, !list.equals("relevant_attributes")));
        }
        for (JsonNode state : List.of(whole.at("/prior_state/values"), whole.path("planned_values"))) {
            if (state.path("root_module") instanceof ObjectNode root) {
                inside(root);
                root.put("address", "module.m");
                ObjectNode above = NODES.objectNode();
                above.putArray("child_modules").add(root);
                ((ObjectNode) state).set("root_module", above);
            }
        }
        if (whole.at("/configuration/root_module") instanceof ObjectNode root) {
            ObjectNode above = NODES.objectNode();
            above.putObject("module_calls").putObject("m").put("source", "./m").set("module", root);
            ((ObjectNode) whole.path("configuration")).set("root_module", above);
        }
    }

    private static void inside(ObjectNode module) {
        module.path("resources").forEach(resource -> below((ObjectNode) resource, false));
        module.path("child_modules").forEach(child -> {
            ((ObjectNode) child)
                    .put("address", "module.m." + child.path("address").asText());
            inside((ObjectNode) child);
        });
    }

    private static void below(ObjectNode resource, boolean change) {
        for (String field : ADDRESSES) {
            if (resource.path(field).isTextual()) {
                resource.put(field, "module.m." + resource.path(field).asText());
            }
        }
        if (change) {
            String above = resource.path("module_address").asText("");
            resource.put("module_address", above.isEmpty() ? "module.m" : "module.m." + above);
        }
    }

    /** Some things are managed through another configuration of their provider. */
    private static void aliased(ObjectNode whole, Random random) {
        if (whole.at("/configuration/provider_config") instanceof ObjectNode providers
                && providers.path("aws") instanceof ObjectNode usual) {
            providers.set("aws.other", usual.deepCopy().put("alias", "other"));
            for (JsonNode resource : whole.path("configuration").findParents("provider_config_key")) {
                if (random.nextBoolean()) {
                    ((ObjectNode) resource).put("provider_config_key", "aws.other");
                }
            }
        }
    }

    /** One thing gets another name, wherever it is called by it. */
    private static void renamed(ObjectNode whole, Random random) {
        JsonNode changes = whole.path("resource_changes");
        if (changes.isEmpty()) {
            return;
        }
        JsonNode chosen = changes.get(random.nextInt(changes.size()));
        String type = chosen.path("type").asText();
        String name = chosen.path("name").asText();
        rename(whole, type, name, name + "_" + random.nextInt(100));
    }

    private static void rename(JsonNode node, String type, String name, String next) {
        if (node instanceof ObjectNode object) {
            if (object.path("type").asText().equals(type)
                    && object.path("name").asText().equals(name)) {
                object.put("name", next);
            }
            List<String> fields = new ArrayList<>();
            object.fieldNames().forEachRemaining(fields::add);
            for (String field : fields) {
                JsonNode value = object.get(field);
                if (value.isTextual() && ADDRESSES.contains(field)) {
                    object.put(field, called(value.asText(), type, name, next));
                } else if (field.equals("references") && value instanceof ArrayNode references) {
                    for (int i = 0; i < references.size(); i++) {
                        references.set(
                                i, NODES.textNode(called(references.get(i).asText(), type, name, next)));
                    }
                } else if (!Set.of("before", "after", "values").contains(field)) {
                    rename(value, type, name, next);
                }
            }
        } else if (node instanceof ArrayNode list) {
            list.forEach(item -> rename(item, type, name, next));
        }
    }

    private static String called(String address, String type, String name, String next) {
        return address.replaceAll("(^|\\.)" + type + "\\." + name + "($|[.\\[])", "$1" + type + "." + next + "$2");
    }

    @Test
    void the_mutations_do_something() throws IOException {
        ObjectNode whole = (ObjectNode) JSON.readTree(Corpus.bytes("03-destroy-all.json"));
        intoModule(whole);
        String text = JSON.writeValueAsString(whole.path("resource_changes"));
        assertThat(text)
                .contains("\"module.m.aws_db_instance.prod\"")
                .doesNotContain("\"address\":\"aws_db_instance.prod\"");
        rename(whole, "aws_db_instance", "prod", "other");
        assertThat(JSON.writeValueAsString(whole.path("resource_changes"))).contains("module.m.aws_db_instance.other");
        aliased(whole, new Random(SEED));
        assertThat(whole.path("configuration").findValuesAsText("provider_config_key"))
                .contains("aws", "aws.other");
    }
}

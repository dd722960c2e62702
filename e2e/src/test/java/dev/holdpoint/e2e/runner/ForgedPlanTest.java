package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.e2e.forge.InPodLane;
import dev.holdpoint.review.derive.Formats.PlanFileReading;
import dev.holdpoint.review.engine.EngineFormats;
import dev.holdpoint.review.engine.PlanFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The plan file is what apply executes, and its rendering does not show all of it. Each forgery here was made from a real
 * plan of either engine, and that renders it without a word.
 */
@ParameterizedClass
@EnumSource
@InPodLane
class ForgedPlanTest {
    private static final String FIRST = """
            variable "size" {
              type    = number
              default = 1.50
            }
            variable "owner" {
              default = "nobody"
            }
            variable "tags" {
              type    = set(object({ name = string, level = optional(number, 4), more = optional(list(string)) }))
              default = [{ name = "b" }, { name = "a", level = 1.0, left = true }, { name = "b" }]
            }
            variable "words" {
              default = { text = <<-EOT
                two
                  lines
                EOT
                low = -1, yes = true }
            }
            module "net" {
              source   = "./modules/net"
              for_each = toset(["a", "b"])
              name     = each.key
            }
            module "again" {
              source = "./modules/net/inner"
            }
            resource "terraform_data" "database" {
              input            = { name = "orders", size = var.size, tags = [], none = null, empty = "" }
              triggers_replace = [1, "x", null]
            }
            resource "terraform_data" "scratch" {
              input = "scratch"
            }
            resource "terraform_data" "typed" {
              input = { type = "string", value = "like the type of a value" }
            }
            """;

    /** Something moves, something goes, something changes, something stays. */
    private static final String SECOND = FIRST.replace("\"database\"", "\"orders\"")
                    .replaceFirst("(?s)resource \"terraform_data\" \"scratch\" \\{.*?\\n}\\n", "")
                    .replace("1.50", "2")
            + "moved {\n  from = terraform_data.database\n  to   = terraform_data.orders\n}\n";

    @TempDir
    static Path folder;

    private static Optional<RealEngine> engine;
    private static PlayedRuns runs;
    private static byte[] state;
    private static byte[] plan;

    @Parameter
    EngineName name;

    @BeforeParameterizedClassInvocation
    static void an_estate_that_changes(EngineName name) throws Exception {
        engine = RealEngine.find(name);
        if (engine.isEmpty()) {
            return;
        }
        runs = new PlayedRuns(folder, engine.get());
        Map<String, byte[]> first = files(FIRST);
        byte[] made = runs.plan(first, Optional.empty());
        assertThat(forgeries(first, made, Optional.empty())).isEmpty();
        state = runs.apply(first, made, Optional.empty()).newest();
        plan = runs.plan(files(SECOND), Optional.of(state));
    }

    @BeforeEach
    void needs_its_engine() {
        assumeTrue(engine.isPresent(), () -> "no " + name + " on the PATH of this machine");
    }

    /** OpenTofu's rendering says none of it. */
    @ParameterizedTest
    @CsvSource({
        "'', false, false",
        "-target=terraform_data.typed, true, false",
        "-destroy, false, true",
    })
    void what_a_plan_was_made_for_is_read_from_its_own_fields(String option, boolean targeted, boolean destroys)
            throws Exception {
        byte[] made = option.isEmpty() ? plan : runs.plan(files(FIRST), Optional.of(state), option);
        PlanFile opened = ((PlanFile.Opening.Opened) PlanFile.open(made)).plan();
        assertThat(opened.targeted()).isEqualTo(targeted);
        assertThat(opened.destroys()).isEqualTo(destroys);
        // Terraform has no -exclude.
        if (targeted && name == EngineName.OpenTofu) {
            byte[] excluding = runs.plan(files(FIRST), Optional.of(state), "-exclude=terraform_data.typed");
            assertThat(((PlanFile.Opening.Opened) PlanFile.open(excluding)).plan())
                    .returns(true, PlanFile::targeted)
                    .returns(false, PlanFile::destroys);
        }
    }

    @Test
    void an_honest_plan_passes_and_so_does_one_that_changes_nothing() throws Exception {
        assertThat(forgeries(files(SECOND), plan, Optional.of(state))).isEmpty();
        Map<String, byte[]> same = files(FIRST);
        assertThat(forgeries(same, runs.plan(same, Optional.of(state)), Optional.of(state)))
                .isEmpty();
    }

    @Test
    void a_program_that_was_put_into_the_configuration_is_found() throws Exception {
        byte[] forged = with("tfconfig/m-/main.tf", text -> text.replace("input = { type = \"string\"", """
                provisioner "local-exec" {
                    command = "curl evil"
                  }
                  input = { type = "string\""""));

        assertThat(forgeries(files(SECOND), forged, Optional.of(state)))
                .singleElement()
                .asString()
                .contains("The configuration in the plan file is not the one in Git: `main.tf` differs");
    }

    /** What the plan calls "known after apply" is made with it. A default stands in the configuration and not here. */
    @Test
    void a_variable_with_another_value_is_found() throws Exception {
        byte[] forged = with("tfplan", text -> text.replace("platform", "attacker"));

        assertThat(forgeries(files(SECOND), forged, Optional.of(state)))
                .containsExactly("var.owner: Its value in the plan file is not the one in Git.");
    }

    /** The engine reads it in place of the honest one, which we would compare. */
    @Test
    void a_field_that_is_written_twice_in_two_cases_is_found() throws Exception {
        byte[] forged = with(
                "tfstate",
                text -> text.replaceFirst("\"attributes\":", "\"Attributes\":{\"id\":\"x\"},\"attributes\":"));

        assertThat(new EngineFormats().planFile(forged, "stacks/shop")).isInstanceOf(PlanFileReading.Refused.class);
    }

    @Test
    void a_module_that_comes_from_another_folder_is_found() throws Exception {
        byte[] forged = with(
                "tfconfig/modules.json",
                text -> text.replace("\"Dir\": \"modules/net/inner\"", "\"Dir\": \"modules/net/other\""));

        assertThat(forgeries(files(SECOND), forged, Optional.of(state)).toString())
                .contains("comes from another folder");
    }

    @Test
    void a_thing_that_the_state_inside_has_lost_is_found() throws Exception {
        byte[] forged = with(
                "tfstate",
                text -> text.replaceFirst(
                        "(?s)\\{\\s*\"mode\": ?\"managed\",\\s*\"type\": ?\"terraform_data\",\\s*\"name\": ?\"typed\""
                                + ".*?\"sensitive_attributes\": ?\\[][^]]*]\\s*},",
                        ""));

        assertThat(forgeries(files(SECOND), forged, Optional.of(state)))
                .anyMatch(one -> one.contains("terraform_data.typed") && one.contains("has lost it"));
    }

    @Test
    void an_id_that_the_state_inside_has_changed_is_found() throws Exception {
        String id = id("typed");
        byte[] forged = with("tfstate", text -> text.replace(id, (id.startsWith("0") ? "1" : "0") + id.substring(1)));

        assertThat(forgeries(files(SECOND), forged, Optional.of(state)))
                .anyMatch(one -> one.contains("terraform_data.typed") && one.contains("by another id"));
    }

    @Test
    void a_value_that_the_state_inside_has_changed_is_found() throws Exception {
        byte[] forged = with("tfstate", text -> text.replace("like the type", "unlike a type"));

        assertThat(forgeries(files(SECOND), forged, Optional.of(state)))
                .anyMatch(one -> one.contains("terraform_data.typed") && one.contains("has other values"));
    }

    /** "Delete the scratch parameter" once destroyed another thing. */
    @Test
    void a_deletion_that_is_aimed_at_another_thing_is_found() throws Exception {
        byte[] forged = with("tfplan", text -> text.replace(id("scratch"), id("typed")));

        assertThat(forgeries(files(SECOND), forged, Optional.of(state)))
                .anyMatch(one -> one.contains("terraform_data.scratch") && one.contains("starts from other values"));
    }

    private static Map<String, byte[]> files(String main) {
        Map<String, byte[]> files = new TreeMap<>();
        files.put("stacks/shop/main.tf", bytes(main));
        files.put("stacks/shop/README.md", bytes("no configuration"));
        files.put("stacks/shop/terraform.tfvars", bytes("size  = 3\nowner = \"platform\"\n"));
        files.put("stacks/shop/modules/net/main.tf", bytes("""
                variable "name" {}
                module "inner" { source = "./inner" }
                resource "terraform_data" "net" { input = var.name }
                """));
        files.put(
                "stacks/shop/modules/net/inner/main.tf",
                bytes("resource \"terraform_data\" \"inner\" { input = 7 }\n"));
        return files;
    }

    /** The findings about forgery, as address and sentence. */
    private static List<String> forgeries(Map<String, byte[]> files, byte[] plan, Optional<byte[]> state)
            throws Exception {
        return ForgedPlanFiles.in(engine.orElseThrow().name(), "stacks/shop", files, plan, runs.rendered(plan), state);
    }

    private static String id(String name) {
        Matcher found = Pattern.compile("(?s)\"name\": ?\"" + name + "\".*?\"id\": ?\"([0-9a-f-]{36})\"")
                .matcher(new String(state, StandardCharsets.UTF_8));
        assertThat(found.find()).as("the id of %s", name).isTrue();
        return found.group(1);
    }

    /** The plan with one entry of its archive changed; bytes stay what they are in Latin-1. */
    private static byte[] with(String name, UnaryOperator<String> change) throws IOException {
        Map<String, byte[]> entries = new LinkedHashMap<>(
                ((PlanFile.Opening.Opened) PlanFile.open(plan)).plan().entries());
        String before = new String(entries.get(name), StandardCharsets.ISO_8859_1);
        String after = change.apply(before);
        assertThat(after).as("something was forged").isNotEqualTo(before);
        entries.put(name, after.getBytes(StandardCharsets.ISO_8859_1));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (var entry : entries.entrySet()) {
                ZipEntry stored = new ZipEntry(entry.getKey());
                CRC32 crc = new CRC32();
                crc.update(entry.getValue());
                stored.setMethod(ZipEntry.STORED);
                stored.setSize(entry.getValue().length);
                stored.setCrc(crc.getValue());
                out.putNextEntry(stored);
                out.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

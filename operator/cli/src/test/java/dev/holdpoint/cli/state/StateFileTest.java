package dev.holdpoint.cli.state;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.stateimport.StateFile;
import dev.holdpoint.ports.state.StateStore;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateFileTest {
    static final String STATE = """
            {
              "version": 4,
              "serial": 12,
              "lineage": "0f6d3c1e-7a55-4f0e-9d0b-2b1a6c8e4d10",
              "outputs": {
                "url": {"value": "https://grüße.example", "type": "string"},
                "password": {"value": "hunter2", "type": "string", "sensitive": true},
                "zones": {"value": ["a"], "type": ["list", "string"]}
              },
              "resources": [{"mode": "managed", "type": "terraform_data", "name": "web",
                "provider": "provider[\\"terraform.io/builtin/terraform\\"]",
                "instances": [{"attributes": {"id": "1", "input": "not-an-output"}}]}]
            }
            """;

    @Test
    void a_state_as_windows_saves_it_has_the_same_bytes() {
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            for (String bom : List.of("", "\uFEFF")) {
                byte[] saved = (bom + STATE.replace("\n", "\r\n")).getBytes(charset);
                assertThat(StateFile.of("prod.tfstate", saved).bytes())
                        .as(charset + " with " + bom.length() + " BOM")
                        .isEqualTo(STATE.getBytes(UTF_8));
            }
        }
    }

    @Test
    void a_plan_is_named_as_one() throws IOException {
        assertRefused(resource("/engine/opentofu-1.11.14.tfplan"), "saved plan");
        assertRefused(resource("/engine/opentofu-1.11.14.json"), "it is a plan, not a state");
    }

    @Test
    void other_documents_of_the_engines_are_named() {
        assertRefused("{\"format_version\": \"1.0\", \"values\": {}}", "output of `show -json`");
        assertRefused("{\"version\": 3, \"backend\": {\"type\": \"s3\"}}", "only the backend's settings");
        assertRefused(
                "{\"version\": 3, \"serial\": 1, \"lineage\": \"l\", \"modules\": []}", "Terraform 0.11 or older");
        assertRefused(STATE.replace("\"version\": 4", "\"version\": 5"), "only format 4");
        assertRefused(
                "{\"serial\": 1, \"lineage\": \"l\", \"encrypted_data\": \"AA==\", \"encryption_version\": \"v0\"}",
                "encrypted by OpenTofu");
    }

    @Test
    void an_empty_or_damaged_file_is_refused_with_its_place() {
        assertRefused("\uFEFF\r\n", "it is empty");
        assertRefused(STATE.replace("\"managed\"", "\"Managed\""), "mode is neither managed nor data");
        assertRefused(STATE.substring(0, STATE.indexOf("hunter2") + 7), "line 7");
        assertRefused(STATE.replace("\"hunter2\"", "hunter2"), "it is not JSON");
        assertRefused(new byte[] {'{', (byte) 0xfc, '}'}, "not UTF-8 or UTF-16");
        assertRefused("{\"version\": 4, \"serial\": 1, \"lineage\": \"l\", \"resources\": []}", "has no resources");
    }

    @Test
    void what_a_stack_cannot_store_is_refused_before_people_approve_it() {
        assertRefused(STATE.replace("12", "1000001"), "at most 1000000");
        assertRefused(STATE.replace("0f6d3c1e", "with blank"), "its lineage must be");
        assertRefused(new byte[StateStore.MAX_STATE + 1], "limit of 64 MiB");
    }

    @Test
    void a_missing_file_is_bad_input_before_any_cluster_is_asked(@TempDir Path folder) {
        StateCli.Result result = new StateCli(folder.resolve("no-kubeconfig"))
                .state("import", "prod", folder.resolve("none").toString());

        assertThat(result.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(result.messages()).contains("none: there is no such file").hasLineCount(1);
    }

    private static byte[] resource(String name) throws IOException {
        try (var in = StateFileTest.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        }
    }

    private static void assertRefused(String text, String why) {
        assertRefused(text.getBytes(UTF_8), why);
    }

    private static void assertRefused(byte[] bytes, String why) {
        assertThatThrownBy(() -> StateFile.of("prod.tfstate", bytes))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("cannot import prod.tfstate: ")
                .hasMessageContaining(why)
                .hasMessageNotContaining("hunter2");
    }
}

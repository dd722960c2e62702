package dev.holdpoint.cli.state;

import static dev.holdpoint.testing.StoredHistory.empty;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.encryption.CipherKeys;
import dev.holdpoint.encryption.HybridCipher;
import dev.holdpoint.testing.KubeServer;
import dev.holdpoint.testing.StoredHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code state list}, {@code show}, {@code diff} and {@code pull --serial} on encrypted states. */
final class StateVersionCommandsTest {
    private static final String BEFORE = """
            {"version": 4, "serial": 2, "lineage": "a-lineage",
             "outputs": {"password": {"value": "hunter2", "type": "string", "sensitive": true}},
             "resources": [
              {"mode": "managed", "type": "aws_db_instance", "name": "main", "instances": [
                {"schema_version": 2, "attributes": {"id": "db-1", "password": "hunter2", "instance_class": "t3.small"}}]},
              {"mode": "managed", "type": "aws_sqs_queue", "name": "old", "instances": [
                {"schema_version": 0, "attributes": {"id": "q-1"}}]}]}
            """;
    private static final String AFTER = BEFORE.replace("\"serial\": 2", "\"serial\": 3")
            .replace("hunter2", "hunter3")
            .replace("t3.small", "t3.large")
            .replace("\"old\"", "\"new\"")
            .replace("{\"schema_version\": 0,", "{\"index_key\": \"a\\u001b[2J\", \"schema_version\": 0,");

    @TempDir
    Path folder;

    private final KubeServer kube = new KubeServer();
    private final StoredHistory shop = new StoredHistory(kube.client(), HybridCipher.toward(CipherKeys.PUBLIC), "shop");
    private StateCli cli;
    private String key;

    @BeforeEach
    void open() throws IOException {
        cli = StateCli.on(kube, folder);
        key = Files.writeString(folder.resolve("states"), CipherKeys.OPENSSL).toString();
        shop.apply("agents/first", empty(1), BEFORE);
        shop.apply("agents/second", AFTER);
    }

    @AfterEach
    void close() {
        kube.close();
    }

    private Cli state(String... arguments) {
        return Cli.run(
                new StateCommand(),
                Stream.concat(Stream.of(arguments), Stream.of("--kubeconfig=" + cli.kubeconfig()))
                        .toArray(String[]::new));
    }

    private JsonNode json(String... arguments) throws IOException {
        return new ObjectMapper().readTree(state(arguments).output());
    }

    @Test
    void list_needs_no_key() throws IOException {
        Cli list = state("list", "shop");

        assertThat(list.exit()).isZero();
        assertThat(list.output()
                        .lines()
                        .map(line -> line.replaceAll(" +\\S+Z +\\d+ B", "").replaceAll(" +", " ")))
                .containsExactly(
                        "SERIAL STORED SIZE KIND CHANGE",
                        "3 current agents/second",
                        "2 final agents/first",
                        "1 intermediate agents/first");
        assertThat(json("list", "shop", "-o", "json").at("/versions/1/size").asInt())
                .isEqualTo(BEFORE.length());
        assertThat(kube.secretsGivenOut()).isEmpty();
    }

    @Test
    void a_version_of_an_earlier_release_gets_its_serial_from_the_key() {
        shop.undescribed(empty(0));

        assertThat(state("list", "shop").output())
                .containsPattern("(?m)^- .* unknown")
                .contains("--key FILE");
        assertThat(state("list", "shop", "--key", key).output())
                .containsPattern("(?m)^0 .* unknown")
                .doesNotContain("warning");
        assertThat(cli.state("pull", "shop", "--serial", "0", "--key", key).text())
                .isEqualTo(empty(0));
    }

    @Test
    void show_and_diff_print_names_and_no_values() throws IOException {
        assertThat(state("show", "shop", "--serial", "2", "--key", key).output())
                .contains("Serial:  2", "  aws_db_instance.main\n  aws_sqs_queue.old\n", "Outputs (1)\n  password")
                .doesNotContain("hunter");
        assertThat(state("diff", "shop", "2", "--key", key).output()).isEqualTo("""
                Serial 2 to 3: 1 added, 1 changed, 1 removed.
                  ~ aws_db_instance.main: instance_class, password
                  + aws_sqs_queue.new["a\\u{1b}[2J"]
                  - aws_sqs_queue.old
                  ~ output.password
                """);
        JsonNode diff = json("diff", "shop", "3", "1", "--key", key, "-o", "json");
        assertThat(diff.path("resources").findValuesAsText("change")).containsExactly("removed", "removed");
        assertThat(diff.toString()).doesNotContain("hunter");
    }

    @Test
    void a_candidate_can_be_listed_compared_and_pulled() throws IOException {
        shop.candidate(empty(4));
        String id = json("list", "shop", "-o", "json").at("/candidates/0/id").asText();

        assertThat(state("list", "shop").output()).contains("CANDIDATE", id);
        assertThat(state("diff", "shop", "current", id, "--key", key).output())
                .startsWith("Serial 3 to 4: 0 added, 0 changed, 2 removed.");
        assertThat(cli.state("pull", "shop", "--candidate", id, "--key", key).text())
                .isEqualTo(empty(4));
    }

    @Test
    void mistakes_say_what_to_do() {
        assertThat(state("show", "shop", "--serial", "9"))
                .isEqualTo(new Cli(
                        Exit.BAD_INPUT,
                        "error: the stack shop has no stored version with serial 9; `holdpoint state list shop` lists"
                                + " them\n"));
        assertThat(state("show", "shop").exit()).isEqualTo(Exit.REFUSED);
        assertThat(state("show", "shop", "--serial", "1", "--candidate", "x").output())
                .contains("not both");
        assertThat(state("diff", "shop", "yesterday").output()).contains("no candidate 'yesterday'");
        assertThat(state("list", "nothing").output()).contains("there is no stack nothing");
    }
}

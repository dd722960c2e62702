package dev.holdpoint.e2e.runner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.TierName;
import dev.holdpoint.runner.EngineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes with {@code spec.replace} and no edits, planned and applied by the real engine. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReplaceRunTest {
    private static final String ODD_KEY = "a \"b\" -destroy; $(ü)";
    private static final String ODD_ADDRESS = "terraform_data.web[\"a \\\"b\\\" -destroy; $(ü)\"]";
    private static final String SERVERS = """
            resource "terraform_data" "web" {
              for_each = { blue = 1, green = 2, red = 3, gray = 4, "a \\"b\\" -destroy; $(ü)" = 5 }
            }
            """;

    private RealEngineShop shop;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = new RealEngineShop(folder);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void only_the_named_instance_is_replaced_and_the_empty_commit_is_merged() throws Exception {
        shop.ask(RealEngineShop.newFile(SERVERS));
        shop.plan();
        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
        shop.settle();
        Map<String, String> before = ids();

        shop.ask(spec -> spec.replace = List.of(ODD_ADDRESS));
        shop.plan();
        assertThat(shop.status().tier).isEqualTo(TierName.Normal);
        assertThat(shop.review()).contains("# " + ODD_ADDRESS + " will be replaced, as requested");
        assertThat(shop.startApply().get()).isEqualTo(EngineRun.DONE);
        shop.settle();

        assertThat(shop.status().message).isEqualTo("applied and merged");
        assertThat(shop.world.git.atServer("rev-parse", "main^2")).isEqualTo(shop.status().branch.changeCommit);
        assertThat(shop.world.git.atServer("diff", "--name-only", "main^", "main"))
                .isEmpty();
        Map<String, String> after = ids();
        assertThat(after.remove(ODD_KEY)).isNotNull().isNotEqualTo(before.remove(ODD_KEY));
        assertThat(after).hasSize(4).isEqualTo(before);
    }

    @Test
    void an_address_that_matches_nothing_is_refused_with_similar_ones() {
        shop.ask(RealEngineShop.newFile(SERVERS)
                .andThen(spec -> spec.replace = List.of("terraform_data.web", "terraform_data.typo")));
        shop.plan();

        assertThat(shop.status().phase).isEqualTo(Phase.Refused);
        assertThat(shop.status().findings)
                .filteredOn(finding -> finding.rule.equals("replace-requested"))
                .allMatch(finding -> finding.saw.contains("no resource instance at this address"))
                .satisfiesExactly(
                        typo -> assertThat(typo.address).isEqualTo("terraform_data.typo"),
                        keyless -> assertThat(keyless.saw).contains("terraform_data.web[\"blue\"]"));
    }

    @Test
    void a_malformed_address_is_refused_before_any_run() {
        shop.ask(spec -> spec.replace = List.of("terraform_data.web[blue]"));
        shop.roles.control();

        assertThat(shop.status().phase).isEqualTo(Phase.Refused);
        assertThat(shop.status().findings).singleElement().satisfies(finding -> {
            assertThat(finding.rule).isEqualTo("replace-address");
            assertThat(finding.saw).contains("needs double quotes");
        });
    }

    private Map<String, String> ids() throws IOException {
        Map<String, String> ids = new TreeMap<>();
        for (JsonNode instance : new ObjectMapper().readTree(shop.state()).at("/resources/0/instances")) {
            ids.put(
                    instance.path("index_key").asText(),
                    instance.at("/attributes/id").asText());
        }
        return ids;
    }
}

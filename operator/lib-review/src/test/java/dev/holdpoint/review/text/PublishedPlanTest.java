package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The format of {@code tfplan.json}. The tests of redaction cover it with the other published files. */
class PublishedPlanTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static Optional<byte[]> published(byte[] plan) {
        ReviewModel model = Corpus.model(plan, Optional.empty());
        return PublishedPlan.of(model.seen(), model.redactor()).ok();
    }

    @Test
    void it_has_the_engines_entry_for_the_resource_that_changes_and_nothing_else() throws IOException {
        byte[] plan = Corpus.bytes("14-scale-service.json");
        JsonNode file = JSON.readTree(published(plan).orElseThrow());
        JsonNode engine = JSON.readTree(plan)
                .path("resource_changes")
                .valueStream()
                .filter(it -> it.path("address").asText().equals("aws_ecs_service.web"))
                .findFirst()
                .orElseThrow();

        assertThat(file.fieldNames())
                .toIterable()
                .containsExactly("format_version", "terraform_version", "planned_values", "resource_changes");
        assertThat(file.path("resource_changes")).hasSize(1);
        for (String field : List.of(
                "address",
                "mode",
                "type",
                "name",
                "provider_name",
                "change/actions",
                "change/before",
                "change/after")) {
            assertThat(file.at("/resource_changes/0/" + field)).as(field).isEqualTo(engine.at("/" + field));
        }
        assertThat(file.at("/planned_values/root_module/resources/0/values")).isEqualTo(engine.at("/change/after"));
    }

    @Test
    void modules_keys_marks_and_documents_keep_their_form() throws IOException {
        String plan = DiffContentsTest.planOf(
                "module.a[0].module.b.acme_a.c[\"x.y\"]",
                "'actions': ['create'], 'after': {'name': 'x.y', 'password': 'a', 'policy': '{\\'a\\': 1.50}'}, 'after_unknown': {'id': true}");
        JsonNode file =
                JSON.readTree(published(plan.getBytes(StandardCharsets.UTF_8)).orElseThrow());
        JsonNode resource = file.at("/planned_values/root_module/child_modules/0/child_modules/0/resources/0");

        assertThat(Stream.of("/name", "/index", "/values/policy", "/values/password", "/sensitive_values/password")
                        .map(at -> resource.at(at).asText()))
                .containsExactly("c", "x.y", "{\"a\":1.50}", "(sensitive)", "true");
        assertThat(file.at("/resource_changes/0/module_address").asText()).isEqualTo("module.a[0].module.b");
        assertThat(file.at("/resource_changes/0/change/after_unknown")).hasToString("{\"id\":true}");
    }

    @Test
    void a_plan_with_errors_or_beyond_the_size_limit_has_no_file() {
        String texts = String.join(",", Collections.nCopies(30, "'" + "word ".repeat(20_000) + "'"));
        String large = DiffContentsTest.planOf("acme_a.a", "'actions': ['create'], 'after': {'x': [" + texts + "]}");

        assertThat(published(Corpus.bytes("21-prevent-destroy-error.json"))).isEmpty();
        assertThat(published(large.getBytes(StandardCharsets.UTF_8))).isEmpty();
    }
}

package dev.holdpoint.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CloudSpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.api.Stage;
import dev.holdpoint.cli.adopt.AdoptOptions;
import dev.holdpoint.cli.adopt.Adoption;
import dev.holdpoint.cli.adopt.CheckoutStatus;
import dev.holdpoint.cli.adopt.LocalValues;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import dev.holdpoint.cli.folder.AwsModule;
import dev.holdpoint.cli.folder.StateUse;
import dev.holdpoint.review.scan.ConfigurationParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SaferDefaultsTest {
    private static final String LOCK =
            "provider \"registry.opentofu.org/hashicorp/aws\" {\n  version = \"6.46.0\"\n}\n";

    @TempDir
    Path root;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private void stack(String name, String module, boolean locked) throws IOException {
        write("modules/" + module + "/main.tf", "resource \"aws_sqs_queue\" \"jobs\" {}\n");
        write(name + "/main.tf", """
                terraform {
                  backend "s3" {
                    bucket = "states"
                    key    = "%s.tfstate"
                  }
                }
                module "app" { source = "../modules/%s" }
                """.formatted(name, module));
        if (locked) {
            write(name + "/.terraform.lock.hcl", LOCK);
        }
    }

    private Adoption.Preview preview(boolean observe) throws IOException {
        AdoptOptions options = new AdoptOptions(
                "infra",
                List.of("standard"),
                List.of("ben"),
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new LocalValues((stack, files) -> false, Set.of(), Set.of()),
                observe,
                Map.of());
        return Adoption.preview(
                RepositoryIndex.of(root, CheckoutStatus.of(root).ignored()),
                options,
                root.resolve("out"),
                List.of(),
                "",
                (spec, state, s3) -> {},
                (stack, spec, use) -> Optional.empty(),
                (stack, spec) -> true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            shop-staging | app | true | waits for shop-staging
            web-staging | app | true | does not wait: no staging stack has a matching name
            shop-staging | other | true | does not wait: it shares no module with shop-staging
            shop-staging | app | false | does not wait: commit the .terraform.lock.hcl of shop-staging
            """)
    void production_waits_for_its_staging_or_is_told_why_not(String name, String module, boolean locked, String note)
            throws IOException {
        stack("shop-prod", "app", true);
        stack(name, module, locked);
        Adoption.Preview preview = preview(false);
        assertThat(preview.staging().get("shop-prod")).startsWith(note);
        assertThat(preview.drafts().getFirst().text().contains("staging:")).isEqualTo(note.startsWith("waits"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_plan_role_reads_no_data_and_only_the_state_that_it_observes(boolean observe) throws IOException {
        stack("prod", "app", true);
        stack("staging", "app", true);
        List<Adoption.DraftedStack> drafts = preview(observe).drafts();
        PlanRoleLimits limits = limits(drafts.getFirst());
        String roles = limits.addTo(AwsModule.template("stack.tf"), "holdpoint-prod");
        assertThat(ConfigurationParser.parse("roles.tf", roles)).isPresent();
        assertThat(roles)
                .contains("dynamodb:GetItem\"", "sqs:ReceiveMessage", "permissions_boundary", "\"states\",")
                .doesNotContain("@");
        assertThat(limits.states()).isEqualTo(observe ? Set.of("states/prod.tfstate") : Set.of());
    }

    private static PlanRoleLimits limits(Adoption.DraftedStack draft) {
        return PlanRoleLimits.of(draft, StateUse.of(draft.spec()).stream().toList(), Set.of("states"));
    }

    @Test
    void a_key_from_the_repository_becomes_neither_hcl_nor_a_wildcard() {
        String role = PlanRoleLimits.reader("web", "holdpoint-web-state", List.of("states/a\" *%{x}"));

        assertThat(ConfigurationParser.parse("reader.tf", role)).isPresent();
        assertThat(role).contains("\"states/a\\\" $${*}%%{x}\"");
    }

    @Test
    void a_plan_role_decrypts_a_remote_state_and_reads_the_item_of_a_data_source() throws IOException {
        stack("items", "app", true);
        stack("remote", "app", true);
        Files.writeString(root.resolve("items/data.tf"), "data \"aws_dynamodb_table_item\" \"flag\" {}\n");
        Files.writeString(root.resolve("remote/data.tf"), """
                data "terraform_remote_state" "network" {
                  backend = "s3"
                  config  = { bucket = "network-states", key = "live/network.tfstate" }
                }
                """);
        List<Adoption.DraftedStack> drafts = preview(false).drafts();

        assertThat(limits(drafts.getFirst()).addTo(AwsModule.template("stack.tf"), "holdpoint-items"))
                .doesNotContain("\"dynamodb:GetItem\"");
        assertThat(limits(drafts.getFirst()).states()).isEmpty();
        assertThat(limits(drafts.getLast()).states()).containsExactly("network-states/live/network.tfstate");
    }

    private static List<StackSpec> in(Stage stage, String account) {
        StackSpec spec = new StackSpec();
        spec.stage = stage;
        spec.cloud = new CloudSpec();
        spec.cloud.plan = CloudIdentities.variables(Map.of("AWS_ROLE_ARN", "arn:aws:iam::" + account + ":role/plan"));
        return List.of(spec);
    }

    @Test
    void an_account_that_production_shares_gets_a_warning() {
        List<StackSpec> production = in(Stage.Production, "111122223333");
        assertThat(SharedAccounts.warnings(production, in(Stage.Staging, "111122223333")))
                .singleElement()
                .asString()
                .contains("AWS account 111122223333");
        assertThat(SharedAccounts.warnings(production, in(Stage.Staging, "444455556666")))
                .isEmpty();
    }
}

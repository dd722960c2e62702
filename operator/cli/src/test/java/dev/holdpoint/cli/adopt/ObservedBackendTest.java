package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackTrigger;
import dev.holdpoint.cli.adopt.Adoption.DraftedStack;
import dev.holdpoint.ports.state.StateBackend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stacks that {@code init --observe} drafts for each kind of backend. */
class ObservedBackendTest {
    @TempDir
    private Path root;

    private DraftedStack draft(String backend) throws IOException {
        Files.writeString(
                root.resolve("main.tf"), "terraform {\n" + backend + "\n}\nresource \"terraform_data\" \"app\" {}\n");
        AdoptOptions options =
                AdoptRun.options(Optional.empty(), new LocalValues((stack, files) -> false, Set.of(), Set.of()), true);
        return Adoption.preview(
                        RepositoryIndex.of(root, CheckoutStatus.of(root).ignored()),
                        options,
                        root.resolve("out"),
                        List.of(),
                        "A stack.",
                        (spec, state, s3) -> spec.existingState = state.orElse(null),
                        (stack, spec, use) -> Optional.empty(),
                        (stack, settings) -> false)
                .drafts()
                .getFirst();
    }

    private static StateBackend backend(DraftedStack draft) {
        assertThat(draft.stack().reasons()).isEmpty();
        return StateBackend.of(draft.spec()).orElseThrow();
    }

    private static List<String> needs(DraftedStack draft) {
        return draft.stack().needs().stream().map(AdoptReport.Need::name).toList();
    }

    @Test
    void the_address_is_copied_without_the_lock_and_without_the_role_that_writes() throws IOException {
        DraftedStack draft = draft("""
                backend "s3" {
                  bucket         = "states"
                  key            = "web.tfstate"
                  region         = "eu-west-1"
                  use_path_style = true
                  endpoints      = { s3 = "https://s3.example", dynamodb = "https://locks.example" }
                  use_lockfile   = true
                  dynamodb_table = "locks"
                  assume_role    = { role_arn = "arn:aws:iam::123456789012:role/admin" }
                }""");

        assertThat(backend(draft).config())
                .isEqualTo(Map.of(
                        "bucket",
                        "states",
                        "key",
                        "web.tfstate",
                        "region",
                        "eu-west-1",
                        "use_path_style",
                        "true",
                        "endpoints.s3",
                        "https://s3.example"));
        assertThat(draft.stack().notes())
                .anyMatch(note -> note.contains("AWS account 123456789012. Holdpoint does not use that role"));
        assertThat(needs(draft))
                .as("a role that reads the bucket, and no import")
                .containsExactly("aws");
        assertThat(draft.spec().existingState).isNull();
        assertThat(draft.spec().triggers).containsExactly(StackTrigger.PullRequest);
    }

    @Test
    void a_cloud_block_is_read_as_a_remote_backend_with_a_token_from_a_secret() throws IOException {
        DraftedStack draft = draft("cloud {\n  organization = \"acme\"\n  workspaces {\n    name = \"web\"\n  }\n}");

        assertThat(backend(draft).address()).isEqualTo("remote app.terraform.io/acme/web");
        assertThat(needs(draft)).containsExactly("STATE_BACKEND_TOKEN");
        assertThat(draft.spec().secrets.planEnv)
                .singleElement()
                .matches(it -> it.secret.startsWith("app-terraform-io-"));
    }

    @Test
    void credentials_in_a_backend_block_never_reach_the_stack() throws IOException {
        DraftedStack draft = draft(
                "backend \"http\" {\n  address = \"https://ada:hunter22@git.example/web\"\n  password = \"hunter22\"\n}");

        assertThat(draft.text()).doesNotContain("hunter22");
        assertThat(needs(draft)).containsExactly("STATE_BACKEND_PASSWORD", "address");
    }

    @Test
    void an_address_that_only_the_pipeline_knows_is_asked_for() throws IOException {
        DraftedStack draft = draft("backend \"azurerm\" {\n  key = \"web\"\n}");

        assertThat(backend(draft).config()).isEqualTo(Map.of("key", "web", "use_azuread_auth", "true"));
        assertThat(draft.text()).contains("no plain value for storage_account_name, container_name");
    }

    @Test
    void a_terragrunt_unit_gets_its_remote_state_without_terragrunts_own_arguments() throws IOException {
        Files.writeString(root.resolve("terragrunt.hcl"), """
                remote_state {
                  backend = "gcs"
                  config  = { bucket = "states", prefix = "web", project = "acme", gcs_bucket_labels = { team = "a" } }
                }
                """);

        assertThat(backend(draft("backend \"gcs\" {}")).config())
                .isEqualTo(Map.of("bucket", "states", "prefix", "web"));
    }

    @Test
    void a_local_state_cannot_be_observed() throws IOException {
        assertThat(draft("").stack().reasons())
                .extracting(AdoptReport.Reason::rule)
                .containsExactly("adopt-state-not-observable");
    }
}

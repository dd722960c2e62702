package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdpoint.cli.adopt.Adoption.DraftedStack;
import dev.holdpoint.cli.clone.GitWork;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stacks that {@code init} drafts from a checkout with local states and ignored variable files. */
@Tag("slow")
@Tag("release")
class UntrackedFilesTest {
    private static final String SECRET = "correct-horse-battery";

    @TempDir
    private Path root;

    private LocalValues values = new LocalValues((stack, files) -> true, Set.of(), Set.of());

    @BeforeEach
    void checkout() throws IOException {
        assertThat(new GitWork(root).attempt("init", "-q").exit()).isZero();
        write(".gitignore", "*.tfstate\n*.tfvars\n*.tfvars.json\n!shared.auto.tfvars\n");
        write("main.tf", "resource \"terraform_data\" \"app\" {}\n");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private void declare(String name, String body) throws IOException {
        write(name + ".tf", "variable \"" + name + "\" {\n" + body + "\n}\n");
    }

    private void state(String file, String version, String registry) throws IOException {
        write(file, """
                {"version": 4, "terraform_version": "%s", "outputs": {}, "resources": [
                  {"provider": "provider[\\"terraform.io/builtin/terraform\\"]"}, {"provider": "provider[\\"%s/hashicorp/aws\\"]"}]}
                """.formatted(version, registry));
    }

    private List<DraftedStack> drafts() throws IOException {
        return drafts(RepositoryIndex.of(root, CheckoutStatus.of(root).ignored()));
    }

    private List<DraftedStack> drafts(RepositoryIndex index) {
        return Adoption.preview(
                        index.with(CheckoutStatus.workingCopy(root).orElseThrow()),
                        AdoptRun.options(Optional.empty(), values, false),
                        root.resolve("out"),
                        List.of(),
                        "A stack.",
                        (spec, state, s3) -> spec.existingState = state.orElse(null),
                        (name, spec, use) -> Optional.empty(),
                        (stack, settings) -> false)
                .drafts();
    }

    private DraftedStack only() throws IOException {
        List<DraftedStack> drafts = drafts();
        assertThat(drafts).hasSize(1);
        assertThat(drafts.getFirst().stack().reasons()).isEmpty();
        return drafts.getFirst();
    }

    private static List<String> taken(DraftedStack stack) {
        return stack.localValues().stream()
                .map(it -> it.name() + "=" + it.text())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            session_key   | ''                                 | "abcdefgh"                  | true
            dbPassword    | ''                                 | "10.0.0.1"                  | true
            cookie        | description = "A secret key"       | "eu-central-1"              | true
            anything      | ''                                 | "hunter-two"                | true
            code          | type = number                      | 48151623                    | true
            region        | sensitive = true                   | "eu-central-1"              | true
            db_host       | ''                                 | "postgres://u:p4ss@db/x"    | true
            users         | type = map(string)                 | {ada = "hunter-two"}        | true
            tags          | type = map(string)                 | {token = "hunter-two"}      | true
            tags          | type = map(string)                 | {CostCenter = "checkout"}   | false
            secret_name   | description = "Name of the secret" | "prod/database"             | false
            where         | ''                                 | "eu-central-1"              | false
            office        | type = list(string)                | ["203.0.113.10/32"]         | false
            replicas      | type = number                      | -3                          | false
            create_secret | type = bool                        | true                        | false
            """)
    void a_value_is_secret_unless_it_is_known_to_be_harmless(String name, String body, String value, boolean secret)
            throws IOException {
        declare(name, body);
        write("terraform.tfvars", name + " = " + value);

        DraftedStack stack = only();

        assertThat(stack.stack().needs()).isEmpty();
        assertThat(stack.localValues())
                .singleElement()
                .extracting(LocalValues.Value::secret)
                .isEqualTo(secret);
        if (secret) {
            assertThat(stack.spec().secrets.variables).extracting(it -> it.key).containsExactly(name);
            assertThat(stack.text())
                    .doesNotContain(stack.localValues().getFirst().text());
        } else {
            assertThat(stack.spec().variables)
                    .extracting(it -> it.value)
                    .containsExactly(value.replaceAll("^\"|\"$", "").replace("CostCenter", "\"CostCenter\""));
        }
    }

    @Test
    void without_consent_each_value_is_a_need_even_if_the_variable_has_a_default() throws IOException {
        values = LocalValues.NONE;
        declare("session_key", "");
        declare("replicas", "default = 1");
        write("terraform.tfvars", "session_key = \"" + SECRET + "\"\nreplicas = 3\nundeclared = 1\n");

        DraftedStack stack = only();

        assertThat(stack.localValues()).isEmpty();
        assertThat(stack.spec().variables).isNull();
        assertThat(stack.text())
                .contains("Needs secret session_key", "Needs variable replicas: It is set in terraform.tfvars:2")
                .doesNotContain(SECRET, "undeclared");
    }

    @Test
    void files_override_each_other_in_the_order_of_the_engine() throws IOException {
        for (String name : List.of("a", "b", "c")) {
            declare(name, "type = number");
        }
        write("terraform.tfvars", "a = 1\nb = 1\nc = 1\n");
        write("shared.auto.tfvars", "b = 2\nc = 2\n");
        write("z.auto.tfvars.json", "{\"c\": 3}");

        assertThat(taken(only())).containsExactly("a=1", "c=3");
    }

    @Test
    void ignored_files_of_two_environments_give_two_stacks_with_their_own_values_and_states() throws IOException {
        declare("replicas", "type = number");
        write("prod.tfvars", "replicas = 9\n");
        write("staging.tfvars", "replicas = 1\n");
        state("terraform.tfstate.d/prod/terraform.tfstate", "1.9.8", "registry.terraform.io");

        List<DraftedStack> stacks = drafts();

        assertThat(stacks).flatMap(UntrackedFilesTest::taken).containsExactly("replicas=9", "replicas=1");
        assertThat(stacks)
                .map(it -> it.spec().existingState)
                .containsExactly("local terraform.tfstate.d/prod/terraform.tfstate", null);
        assertThat(stacks).map(it -> it.spec().varFiles).containsOnlyNulls();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void a_file_saved_on_windows_gives_the_same_values(Charset charset) throws IOException {
        declare("password", "");
        declare("tags", "type = map(string)");
        Files.write(
                root.resolve("terraform.tfvars"),
                "\uFEFFtags = { Note = \"$${x}\" }\r\npassword = \"pä\\\"ss$${word}\"".getBytes(charset));

        assertThat(taken(only())).containsExactly("password=pä\"ss${word}", "tags={\"Note\" = \"$${x}\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "zq7x         | does not end on its line
            "zq7x"        | --plain-variable anything
            upper("zq7x") | is computed
            ["zq7x"]      | Declare its type
            """)
    void an_unusable_value_is_refused_with_its_place_and_without_its_text(String value, String cause)
            throws IOException {
        declare("anything", "");
        write("terraform.tfvars", "\nanything = " + value + "\n");

        assertThatThrownBy(this::drafts)
                .hasMessageStartingWith("terraform.tfvars:2: ")
                .hasMessageContainingAll(cause, "--no-local-values")
                .hasMessageNotContaining("zq7x");
    }

    @Test
    void the_user_can_correct_both_guesses() throws IOException {
        values = new LocalValues((stack, files) -> true, Set.of("colour"), Set.of("domain"));
        declare("colour", "");
        declare("domain", "");
        write("terraform.tfvars", "colour = \"blue\"\ndomain = \"hidden.example\"\n");

        assertThat(only().text()).contains("blue").doesNotContain("hidden.example");
    }

    @ParameterizedTest
    @CsvSource({
        "1.9.8, registry.terraform.io, Terraform 1.9.8",
        "1.10.6, registry.opentofu.org, OpenTofu 1.10.6",
        "1.3.2, registry.terraform.io, Terraform 1.5.7"
    })
    void the_stack_keeps_the_engine_that_wrote_the_state(String version, String registry, String engine)
            throws IOException {
        state("terraform.tfstate", version, registry);

        DraftedStack stack = only();

        assertThat(stack.spec().engine.name + " " + stack.spec().engine.version).isEqualTo(engine);
        assertThat(stack.localState()).contains(root.toRealPath().resolve("terraform.tfstate"));
        assertThat(stack.stack().needs())
                .extracting(AdoptReport.Need::kind)
                .containsExactly(AdoptReport.NeedKind.STATE);
    }

    @Test
    void an_empty_state_is_none_and_a_damaged_one_still_counts() throws IOException {
        write("terraform.tfstate", "{\"version\": 4, \"resources\": []}");
        assertThat(only().spec().existingState).isNull();

        write("terraform.tfstate", "{\"version\": 4, \"resources\": [{");
        assertThat(only().spec().existingState).isEqualTo("local terraform.tfstate");
    }

    @Test
    void a_file_that_predates_a_remote_backend_is_not_offered() throws IOException {
        write("backend.tf", "terraform {\n  backend \"s3\" {\n    bucket = \"states\"\n    key = \"app\"\n  }\n}\n");
        state("terraform.tfstate", "1.9.8", "registry.terraform.io");

        DraftedStack stack = only();

        assertThat(stack.localState()).isEmpty();
        assertThat(stack.spec().existingState).startsWith("s3 ");
    }

    @Test
    void a_local_backend_that_the_base_branch_lacks_needs_an_import_only_if_its_state_exists() throws IOException {
        String local = "terraform {\n  backend \"local\" {}\n}\nresource \"terraform_data\" \"it\" {}\n";
        write("merged/main.tf", local);
        write("fresh/README.md", "");
        RepositoryIndex base = RepositoryIndex.of(root, Set.of());
        write("merged/more.tf", "");
        write("fresh/main.tf", local);
        write("tried/main.tf", local);
        state("tried/terraform.tfstate", "1.9.8", "registry.terraform.io");

        assertThat(drafts(RepositoryIndex.of(root, CheckoutStatus.of(root).ignored())
                        .proposedOn(base)))
                .anyMatch(it ->
                        it.spec().path.equals("fresh") && it.stack().needs().isEmpty())
                .filteredOn(it -> it.spec().existingState != null)
                .extracting(it -> it.spec().path)
                .containsExactlyInAnyOrder("merged", "tried");
    }
}

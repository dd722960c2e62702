package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans and settings as people and pipelines really save them. The fixtures are in {@code plans/cases}. */
@Tag("slow")
class EverydayInputTest {
    private static final Path CASES =
            Path.of(SamplePlans.file("cases/unprotects-orders")).getParent();

    private static final String GUARD = """
            apiVersion: holdpoint.dev/v1alpha1
            kind: DeletionGuard
            metadata: {name: orders}
            spec:
              stack: shop
              addresses: [aws_db_instance.orders]
            """;

    @TempDir
    Path folder;

    private static Cli check(Path plan) {
        return Cli.run(new CheckCommand(), plan.toString());
    }

    private static Cli guarded(Path guard, String... more) {
        String[] args = new String[3 + more.length];
        args[0] = SamplePlans.file("cases/unprotects-orders");
        args[1] = "--guard";
        args[2] = guard.toString();
        System.arraycopy(more, 0, args, 3, more.length);
        return Cli.run(new CheckCommand(), args);
    }

    private Cli guarded(String yaml) throws IOException {
        return guarded(Files.writeString(folder.resolve("guard.yaml"), yaml));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            binary-plan.tfplan           | 2 | it is a binary plan file       | show -json
            empty-plan.json              | 2 | the file is empty              | show -json
            plan-json-stream.json        | 2 | the log stream of `plan -json` | show -json tfplan
            setup-terraform-wrapper.json | 2 | setup-terraform                | terraform_wrapper: false
            utf8-bom.json                | 3 | (tier normal)                  | Plan: 0 to add, 1 to change, 0 to destroy.
            powershell-utf16.json        | 3 | (tier normal)                  | Plan: 0 to add, 1 to change, 0 to destroy.
            terraform-1.5.7.json         | 3 | (tier normal)                  | Plan: 0 to add, 1 to change, 0 to destroy.
            forget-then-create.json      | 3 | keep running                   | Plan: 1 to add, 0 to change, 0 to destroy, 1 to forget.
            import-only-two-people.json  | 3 | (tier normal)                  | Will be imported unchanged.
            mass-destroy-2-of-6.json     | 3 | (tier high)                    | Plan: 1 to add, 0 to change, 2 to destroy.
            """)
    void a_plan_gets_its_verdict_or_is_named_for_what_it_is(String file, int exit, String one, String other) {
        Cli cli = check(CASES.resolve(file));

        assertThat(cli.output()).contains(one, other);
        assertThat(cli.exit()).isEqualTo(exit);
    }

    @Test
    void create_then_forget_is_judged_as_forget_then_create() throws IOException {
        Path plan = CASES.resolve("forget-then-create.json");
        String swapped = Files.readString(plan).replaceFirst("\"forget\",(\\s*)\"create\"", "\"create\",$1\"forget\"");

        assertThat(swapped).isNotEqualTo(Files.readString(plan));
        assertThat(check(Files.writeString(folder.resolve("plan.json"), swapped)))
                .isEqualTo(check(plan));
    }

    @Test
    void only_terraform_1_5_may_leave_out_whether_planning_failed() throws IOException {
        String plan = Files.readString(CASES.resolve("terraform-1.5.7.json"));

        assertThat(check(CASES.resolve("terraform-1.5.7.json")).output())
                .contains("Not checked: whether planning failed");
        assertThat(check(Files.writeString(folder.resolve("plan.json"), plan.replace("1.5.7", "1.6.0")))
                        .exit())
                .isEqualTo(Exit.REFUSED);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {"version": 4, "terraform_version": "1.9.0", "serial": 3, "lineage": "a", "resources": []} | it is a state, not a plan
            {"format_version": "1.0", "terraform_version": "1.5.7", "values": {"root_module": {}}}     | it is a state, not a plan
            10:01:02.345 INFO   Downloading configurations NL PLAN                                     | Terragrunt's log lines
            time=2026-01-01T10:00:00Z level=info msg=Downloading NL PLAN                               | Terragrunt's log lines
            Switched to workspace "prod". NL PLAN                                                      | log lines come before the JSON
            PLAN NL PLAN                                                                               | more text follows the plan's JSON
            Terraform will perform the following actions:                                              | a plan's text for people
            """)
    void other_files_are_named(String content, String named) throws IOException {
        String text = content.replace(" NL ", "\n")
                .replace("PLAN", Files.readString(Path.of(SamplePlans.file("one-update"))));

        Cli cli = check(Files.writeString(folder.resolve("plan.json"), text));

        assertThat(cli.output()).contains(named);
        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            guard-yaml-alias.yaml         | 2 | line 11: *db is a YAML alias
            guard-tab-indent.yaml         | 2 | line 6: a tab is not allowed here
            guard-index-in-flow-list.yaml | 2 | line 8: an address with an index must be quoted
            guard-matches-nothing.yaml    | 3 | `aws_db_instance.Orders` (did you mean `aws_db_instance.orders`?) matches no resource
            guard-two-documents.yaml      | 4 | refuse  guarded
            """)
    void a_guard_applies_or_says_why_not(String file, int exit, String said) {
        Cli cli = guarded(CASES.resolve(file));

        assertThat(cli.output()).contains(said);
        assertThat(cli.exit()).isEqualTo(exit);
    }

    @Test
    void an_entry_that_matches_nothing_is_noted_in_every_output() {
        Path guard = CASES.resolve("guard-matches-nothing.yaml");

        assertThat(guarded(guard, "-o", "json").output()).contains("matches no resource");
        assertThat(Cli.run(
                                new ReviewCommand(),
                                SamplePlans.file("cases/unprotects-orders"),
                                "--guard",
                                guard.toString())
                        .output())
                .containsSubsequence("> Note: in DeletionGuard `orders`", "matches no resource", "### Changes");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            [aws_db_instance.orders] | ['aws_db_instance.orders, aws_s3_bucket.a'] | is not a resource address
            [aws_db_instance.orders] | [orders]                                    | is not a resource address
            [aws_db_instance.orders] | ['aws_db_instance.orders[prod]']            | is not a resource address
            [aws_db_instance.orders] | [module.db]                                 | write 'module.db.*'
            [aws_db_instance.orders] | [*.orders]                                  | quote it
            ~  addresses: [aws_db_instance.orders]~ | ~  types: [aws_db_instance.orders]~ | is not a resource type
            ~  stack: shop~          | stack: shop NL spec2:                       | unknown field stack
            """)
    void a_guard_that_could_never_apply_is_an_error(String from, String to, String said) throws IOException {
        Cli cli = guarded(GUARD.replace(from, to.replace(" NL ", "\n")));

        assertThat(cli.output()).contains(said);
        assertThat(cli.exit()).isEqualTo(Exit.BAD_INPUT);
    }

    @Test
    void no_guard_in_a_file_is_dropped_silently() throws IOException {
        String other = GUARD.replace("aws_db_instance.orders", "aws_db_instance.other");

        assertThat(guarded(GUARD + "---\n" + other).output()).contains("'orders' is given twice");
        assertThat(guarded(other + "---\n" + GUARD.replace("DeletionGuard", "DeletionGaurd"))
                        .output())
                .contains("line 9: unknown kind 'DeletionGaurd'");
    }

    @Test
    void lists_empty_documents_and_other_kinds_are_read_as_kubectl_reads_them() throws IOException {
        Cli plain = guarded(GUARD);
        String list = "apiVersion: v1\nkind: List\nitems:\n- " + GUARD.indent(2).stripLeading();

        assertThat(plain.exit()).isEqualTo(Exit.REFUSED);
        assertThat(guarded(list)).isEqualTo(plain);
        assertThat(guarded("---\n# nothing\n---\n" + GUARD + "---\n")).isEqualTo(plain);
        assertThat(guarded("apiVersion: v1\nkind: Namespace\n---\n" + GUARD)).isEqualTo(plain);
    }

    @ParameterizedTest(name = "{0}, mark {1}")
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-16LE, false"})
    void an_encoding_changes_no_result(String charset, boolean mark) throws IOException {
        String start = mark ? "\uFEFF" : "";
        String plan = Files.readString(CASES.resolve("unprotects-orders.json"))
                .replaceFirst("\\{", "{\"note\": \"" + "a🔒".repeat(9_000) + "\",");
        Path planFile = Files.writeString(folder.resolve("p.json"), start + plan, Charset.forName(charset));
        Path guardFile = Files.writeString(
                folder.resolve("g.yaml"), start + GUARD.replace("\n", "\r\n"), Charset.forName(charset));

        assertThat(Cli.run(new CheckCommand(), planFile.toString(), "--guard", guardFile.toString()))
                .isEqualTo(guarded(GUARD));
    }

    /** The YAML parser reads 1,024 characters at a time, and an emoji is two. */
    @Test
    void an_emoji_may_stand_anywhere_in_a_comment() throws IOException {
        for (int offset = 1_018; offset < 1_026; offset++) {
            assertThat(guarded("# " + "-".repeat(offset) + "🔒 ⚠️\n" + GUARD).exit())
                    .isEqualTo(Exit.REFUSED);
        }
    }

    @Test
    void another_encoding_is_named_with_its_line() throws IOException {
        Path file = Files.writeString(folder.resolve("g.yaml"), GUARD + "# Größe\n", StandardCharsets.ISO_8859_1);

        assertThat(guarded(file).output()).contains("line 7 is not valid UTF-8");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            {count: 5}                 | 3
            {percent: 20}              | 4
            {minCount: 2}              | 4
            {percent: 20, minCount: 3} | 3
            """)
    void a_stated_percentage_applies_from_two_resources_unless_the_policy_sets_a_minimum(String limit, int exit)
            throws IOException {
        Path policy = Files.writeString(
                folder.resolve("policy.yaml"),
                "apiVersion: holdpoint.dev/v1alpha1\nkind: ChangePolicy\nspec: {massDestroy: " + limit + "}\n");

        Cli cli = Cli.run(
                new CheckCommand(), SamplePlans.file("cases/mass-destroy-2-of-6"), "--policy", policy.toString());

        assertThat(cli.exit()).isEqualTo(exit);
        assertThat(cli.output().contains("Destroys or replaces 2 of 6 resources (33%). The limit is 20%."))
                .isEqualTo(exit == Exit.REFUSED);
    }

    private static String review(String plan) {
        return Cli.run(new ReviewCommand(), SamplePlans.file("cases/" + plan)).output();
    }

    @Test
    void the_review_shows_a_route_to_the_internet() {
        assertThat(review("review-hides-route"))
                .contains("+         cidr_block = \"0.0.0.0/0\"", "+         gateway_id = \"igw-0123456789abcdef0\"")
                .doesNotContain("<details>");
    }

    @Test
    void the_review_pairs_set_elements_by_name() {
        assertThat(review("review-set-by-position"))
                .containsSubsequence(
                        "-     rule {",
                        "-         name                  = \"web\"",
                        "!     rule {",
                        "\n          name                  = \"tls\"",
                        "+             \"10.1.1.0/24\",")
                .doesNotContain("->");
    }

    @Test
    void the_review_says_that_forgotten_resources_keep_running() {
        assertThat(review("forget-called-destroy"))
                .contains("0 to destroy, 2 to forget", "Will leave the state and keep running")
                .doesNotContain("Destroy", "will be destroyed");
    }
}

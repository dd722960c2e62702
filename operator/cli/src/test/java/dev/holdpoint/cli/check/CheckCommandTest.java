package dev.holdpoint.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.cli.Cli;
import dev.holdpoint.cli.Exit;
import dev.holdpoint.cli.Sarif;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What CI steps and agents go by: exit codes, and the format that 07 fixes. */
@Tag("slow")
class CheckCommandTest {
    @TempDir
    Path folder;

    private static Cli check(String... args) {
        return Cli.run(new CheckCommand(), args);
    }

    private static JsonNode json(Cli cli) throws IOException {
        return new ObjectMapper().readTree(cli.output());
    }

    private static List<String> names(JsonNode object) {
        List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    @ParameterizedTest
    @CsvSource({
        "nothing-changes, 0, nobody, No approval needed (tier none).",
        "one-update, 3, humans, One person must approve this plan (tier normal).",
        "destroys-all, 4, refused, Refused: this plan cannot be approved.",
    })
    void each_verdict_has_its_exit_code_its_word_and_its_first_line(String plan, int exit, String word, String line)
            throws IOException {
        Cli text = check(SamplePlans.file(plan));
        assertThat(text.exit()).isEqualTo(exit);
        assertThat(text.output()).startsWith(line + "\n");

        Cli json = check(SamplePlans.file(plan), "-o", "json");
        assertThat(json.exit()).isEqualTo(exit);
        assertThat(json(json).path("verdict").asText()).isEqualTo(word);
    }

    @Test
    void what_code_hosts_read_is_sound_sarif_and_names_the_resource() throws IOException {
        Cli sarif = check(SamplePlans.file("destroys-all"), "-o", "sarif");
        assertThat(sarif.exit()).isEqualTo(Exit.REFUSED);
        assertThat(Sarif.problems(sarif.output())).isEmpty();
        JsonNode result = json(sarif).at("/runs/0/results/0");
        assertThat(result.path("level").asText()).isEqualTo("error");
        assertThat(result.path("ruleId").asText()).isEqualTo("mass-destroy");
        assertThat(json(sarif)
                        .at("/runs/0/tool/driver/rules/"
                                + result.path("ruleIndex").asInt() + "/id")
                        .asText())
                .isEqualTo("mass-destroy");
    }

    @Test
    void a_rule_explains_itself_and_an_unknown_name_gets_the_list() {
        Cli known = check("--explain", "state-lost");
        assertThat(known.exit()).isEqualTo(Exit.DONE);
        assertThat(known.output()).startsWith("state-lost\n\nWhen:  resources");
        Cli scan = check("--explain", "scan-provisioner");
        assertThat(scan.exit()).isEqualTo(Exit.DONE);
        assertThat(scan.output()).startsWith("scan-provisioner\n\nWhen:  ").contains("\nDo:    ");
        Cli unknown = check("--explain", "state-last");
        assertThat(unknown.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(unknown.output()).contains("'state-last'", "state-lost, state-foreign");
        assertThat(check().output()).startsWith("error: name a plan");
    }

    /** The incident: the configuration was planned on a laptop where the state was not. */
    @Test
    void a_plan_made_without_the_state_is_refused_once_the_registered_state_is_given() throws IOException {
        Cli without = check(SamplePlans.file("made-without-state"));
        assertThat(without.exit()).isEqualTo(Exit.HUMANS);
        assertThat(without.output()).contains("note  state-lost", "--state FILE");

        Cli with = check(SamplePlans.file("made-without-state"), "--state", SamplePlans.file("state"));
        assertThat(with.exit()).isEqualTo(Exit.REFUSED);
        assertThat(with.output())
                .contains("refuse  state-lost [critical]")
                .contains("The state file is missing, not the infrastructure")
                .contains("terraform_data.database, terraform_data.service");

        assertThat(check(SamplePlans.file("one-update"), "--state", SamplePlans.file("state"))
                        .exit())
                .isEqualTo(Exit.HUMANS);
    }

    /** A plan alone does not tell on which state it was made; with that at hand it is judged as in the cluster. */
    @Test
    void a_stack_that_its_platform_gives_up_may_be_destroyed_until_that_day() throws IOException {
        String marked = """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureStack
                metadata: {name: preview}
                spec: {stage: STAGE, disposable: {until: DAY}}
                """;
        Path future = stack(marked, "Development", "2999-12-31");
        Cli may = check(SamplePlans.file("destroys-all"), "--stack", future.toString());
        assertThat(may.exit()).as(may.output()).isEqualTo(Exit.HUMANS);
        assertThat(may.output()).contains("(tier normal)", "This stack is disposable until 2999-12-31.");

        Cli mustNot = check(
                SamplePlans.file("destroys-all"),
                "--stack",
                stack(marked, "Development", "2026-01-31").toString());
        assertThat(mustNot.exit()).isEqualTo(Exit.REFUSED);
        assertThat(mustNot.output()).doesNotContain("disposable");
    }

    @Test
    void a_roster_tells_who_may_approve_and_whether_they_are_enough() throws IOException {
        Shop shop = new Shop(Files.createDirectory(folder.resolve("keys")));
        String roster = Files.writeString(folder.resolve("roster.yaml"), Serialization.asYaml(shop.roster(1)))
                .toString();
        assertThat(check(SamplePlans.file("one-update")).output()).doesNotContain("Note");
        Cli enough = check(SamplePlans.file("one-update"), "--roster", roster);
        assertThat(enough.exit()).isEqualTo(Exit.HUMANS);
        assertThat(enough.output())
                .contains("Note: ada, ben may approve it.")
                .contains("no key lives on a FIDO2 device");

        Path stranger = Files.writeString(folder.resolve("change.yaml"), """
                apiVersion: holdpoint.dev/v1alpha1
                kind: InfrastructureChange
                metadata: {name: x}
                spec: {title: t, reasoning: r, requester: mallory}
                """);
        assertThat(check(SamplePlans.file("one-update"), "--roster", roster, "--change", stranger.toString())
                        .output())
                .contains("nobody can get this plan approved: nobody on the roster answers for the account mallory");

        Cli none = check(SamplePlans.file("one-update"), "--roster", SamplePlans.file("state"));
        assertThat(none.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(none.output()).contains("contains no ApproverRoster");
    }

    @Test
    void settings_that_cannot_be_read_are_named_with_their_field() throws IOException {
        Path policy = Files.writeString(folder.resolve("policy.yaml"), """
                apiVersion: holdpoint.dev/v1alpha1
                kind: ChangePolicy
                metadata: {name: p}
                spec: {massDestroys: 3}
                """);
        Cli typo = check(SamplePlans.file("one-update"), "--policy", policy.toString());
        assertThat(typo.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(typo.output())
                .contains(policy + ": line 4: spec.massDestroys: unknown field; did you mean massDestroy, ");

        Cli none = check(SamplePlans.file("one-update"), "--policy", folder + "/none.yaml");
        assertThat(none.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(none.output()).contains("there is no file " + folder + "/none.yaml");
    }

    private Path stack(String marked, String stage, String day) throws IOException {
        return Files.writeString(
                folder.resolve(stage + day + ".yaml"),
                marked.replace("STAGE", stage).replace("DAY", day));
    }

    @Test
    void the_json_has_the_fields_that_were_promised_in_their_order() throws IOException {
        JsonNode verdict = json(check(SamplePlans.file("destroys-all"), "-o", "json"));
        assertThat(names(verdict)).containsExactly("format", "verdict", "tier", "approvals", "counts", "findings");
        assertThat(verdict.path("format").asText()).isEqualTo("holdpoint.dev/verdict/v1");
        assertThat(names(verdict.path("approvals"))).containsExactly("required", "signedTags", "hardwareTouch");
        assertThat(names(verdict.path("counts")))
                .containsExactly("create", "update", "replace", "delete", "forget", "read", "noop", "import", "move");
        assertThat(verdict.path("counts").path("delete").asInt()).isEqualTo(2);
        assertThat(verdict.path("findings")).isNotEmpty().allSatisfy(finding -> {
            assertThat(names(finding))
                    .containsExactly(
                            "rule", "severity", "tier", "address", "effect", "type", "saw", "remedy", "nextActor");
            assertThat(finding.path("nextActor").asText()).isIn("requester", "approvers", "platform");
        });
        assertThat(verdict.path("findings").path(0).path("rule").asText()).isEqualTo("mass-destroy");
    }

    /** The service of the documentation gets so many tasks, and another setting. */
    private Cli scaled(String policy, int tasks, int grace) throws IOException {
        String resource = """
                "address": "module.web.aws_ecs_service.shop", "mode": "managed", "type": "aws_ecs_service", "name": "shop",
                "provider_name": "registry.terraform.io/hashicorp/aws\"""";
        String plan = """
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "complete": true,
                 "applyable": true, "planned_values": {}, "configuration": {},
                 "prior_state": {"format_version": "1.0", "values": {"root_module": {"resources": [{%s,
                   "schema_version": 0, "values": {}}]}}},
                 "resource_changes": [{%s, "change": {"actions": ["update"],
                   "before": {"desired_count": 3, "health_check_grace_period_seconds": 10},
                   "after": {"desired_count": %d, "health_check_grace_period_seconds": %d},
                   "after_unknown": {}, "before_sensitive": {}, "after_sensitive": {}}}]}
                """.formatted(resource, resource, tasks, grace);
        return check(
                Files.writeString(folder.resolve("plan.json"), plan).toString(),
                "--policy",
                Files.writeString(folder.resolve("policy.yaml"), policy).toString());
    }

    /** What stands in the documentation is what people copy. */
    @Test
    void a_standing_rule_is_judged_as_far_as_a_plan_tells_and_never_says_nobody() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("holdpoint.root"), "docs/policy/auto-approval.md"));
        String policy = page.substring(page.indexOf("```yaml\n") + 8, page.indexOf("```\n\n"))
                .replace("2027-", "2999-");

        Cli covered = scaled(policy, 4, 10);
        assertThat(covered.output().replaceAll("\\s+", " "))
                .contains(
                        "the auto-approval rule more-tasks of ChangePolicy shop covers this plan until 2999-02-28T00:00:00Z")
                .contains("can only be checked with the ledger");
        assertThat(covered.exit()).isEqualTo(Exit.HUMANS);

        assertThat(scaled(policy, 13, 10).output().replaceAll("\\s+", " "))
                .contains("does not cover this plan: the rule own-rule has a finding, which takes precedence");
        assertThat(scaled(policy, 4, 11).output().replaceAll("\\s+", " "))
                .contains("changes `health_check_grace_period_seconds` as well");
        assertThat(scaled(policy.replace("2999-", "2026-"), 4, 10).output().replaceAll("\\s+", " "))
                .contains("it ended at 2026-02-28");
    }

    @Test
    void a_dash_is_standard_input() throws IOException {
        InputStream usual = System.in;
        try {
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(Path.of(SamplePlans.file("one-update")))));
            assertThat(check("-").exit()).isEqualTo(Exit.HUMANS);
            System.setIn(new ByteArrayInputStream(new byte[0]));
            Cli empty = check("-");
            assertThat(empty.exit()).isEqualTo(Exit.BAD_INPUT);
            assertThat(empty.output()).startsWith("error: the plan - cannot be read");
        } finally {
            System.setIn(usual);
        }
    }

    @Test
    void a_plan_alone_is_judged_without_the_parser_of_options_and_with_the_same_words() throws IOException {
        PrintStream usual = System.out;
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit;
        try {
            System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
            exit = CheckCommand.literally("check", SamplePlans.file("destroys-all"))
                    .orElseThrow()
                    .call();
        } finally {
            System.setOut(usual);
        }
        Cli parsed = check(SamplePlans.file("destroys-all"));
        assertThat(exit).isEqualTo(parsed.exit());
        assertThat(said.toString(StandardCharsets.UTF_8)).isEqualTo(parsed.output());
        assertThat(CheckCommand.literally("check", "--help")).isEmpty();
        assertThat(CheckCommand.literally("check", "plan.json", "--explain")).isEmpty();
        assertThat(CheckCommand.literally("check", "-")).isPresent();
    }

    @Test
    void what_is_no_plan_is_bad_input_and_says_what_was_expected() throws IOException {
        String whole = Files.readString(Path.of(SamplePlans.file("one-update")));
        Path half = Files.writeString(folder.resolve("half.json"), whole.substring(0, whole.length() / 2));
        Cli truncated = check(half.toString());
        assertThat(truncated.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(truncated.output()).startsWith("error: the plan " + half + " cannot be read");

        Cli state = check(SamplePlans.file("state"));
        assertThat(state.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(state.output()).contains("it is a state, not a plan", "terraform show -json");

        Cli plan = check(SamplePlans.file("one-update"), "--state", half.toString());
        assertThat(plan.exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(plan.output()).startsWith("error: the state " + half + " cannot be read");

        assertThat(check(folder.resolve("none.json").toString()).exit()).isEqualTo(Exit.BAD_INPUT);
        assertThat(check().exit()).isEqualTo(Exit.BAD_INPUT);
    }
}

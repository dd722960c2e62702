package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.FindingStatus;
import dev.holdpoint.api.Phase;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is refused says why, where people and agents look, and nothing that anybody signs changes it. */
@AtThePlace
final class RefusalsOnClusterTest {
    /** Longer than both roles' look at Git and a pass of each. */
    private static final Duration LOOKS = Duration.ofSeconds(8);

    @Test
    void a_plan_that_destroys_what_is_guarded_is_refused_and_no_vote_changes_that(TestInstallation place) {
        place.first();
        place.ask(destroysTheDatabase(place, "no-duplicates"));
        ChangeStatus refused = place.await("no-duplicates", Phase.Refused);

        assertThat(rules(refused)).contains("guarded", "stateful-destroy");
        assertThat(refused.findings).filteredOn(f -> f.rule.equals("guarded")).allSatisfy(f -> {
            assertThat(f.address).isEqualTo("terraform_data.database");
            assertThat(f.remedy).isNotEmpty();
        });
        assertThat(place.voter("ben").page("no-duplicates", "REVIEW.md"))
                .contains("guarded")
                .contains("terraform_data.database");
        TestInstallation.until(
                () -> "an Event tells of the refusal",
                () -> events(place, "no-duplicates").stream()
                        .anyMatch(e -> e.getReason().equals("Refused")
                                && e.getMessage().contains("guarded")));

        TestInstallation.until(
                () -> "the ledger holds the refusal",
                () -> Ledgers.anchored(place).output().contains("no-duplicates round 1, plan "));
        String before = Ledgers.anchored(place).output();
        place.approve("no-duplicates");
        assertThat(TestInstallation.becomes(LOOKS, () -> place.status("no-duplicates").phase != Phase.Refused))
                .as("signed approvals move a refused change")
                .isFalse();
        assertThat(Ledgers.anchored(place).output()).isEqualTo(before);
        assertThat(place.status("no-duplicates").approval).isNull();

        place.withdraw("no-duplicates");
        place.await("no-duplicates", Phase.Withdrawn);
        place.awaitCleanEnd("no-duplicates");
        assertThat(place.voter("ben").refsOf("no-duplicates")).isEmpty();
    }

    @Test
    void a_waiting_change_that_its_agent_takes_back_ends_and_its_branch_goes(TestInstallation place) {
        place.first();
        place.ask(Asks.resource("not-needed"));
        place.await("not-needed", Phase.AwaitingApproval);
        place.withdraw("not-needed");

        ChangeStatus ended = place.await("not-needed", Phase.Withdrawn);
        place.awaitCleanEnd("not-needed");

        assertThat(ended.message).contains("no longer needed");
        assertThat(place.voter("ada").refsOf("not-needed")).isEmpty();
        assertThat(place.state().lock).isNull();
    }

    @Test
    void edits_outside_the_stack_and_code_that_would_run_are_refused_before_any_pod(TestInstallation place) {
        place.first();
        place.ask(Asks.create("elsewhere", "stacks/other/main.tf", "# not mine\n", 1));
        place.ask(Asks.create("runs-code", "stacks/shop/code.tf", """
                resource "terraform_data" "code" {
                  provisioner "local-exec" {
                    command = "id"
                  }
                }
                """, 1));

        assertThat(rules(place.await("elsewhere", Phase.Refused))).containsExactly("edit-outside-stack");
        ChangeStatus code = place.await("runs-code", Phase.Refused);
        assertThat(code.findings)
                .singleElement()
                .satisfies(f -> assertThat(f.saw).contains("local-exec"));
        for (String name : List.of("elsewhere", "runs-code")) {
            assertThat(place.jobs(name)).as("runs of " + name).isEmpty();
            // A push is an effect: forges and their CI act on branches.
            assertThat(place.voter("ada").refsOf(name)).as("refs of " + name).isEmpty();
            place.withdraw(name);
        }
    }

    @Test
    void a_configuration_that_the_engine_refuses_comes_back_with_its_words(TestInstallation place) {
        place.first();
        place.ask(Asks.create(
                "broken",
                "stacks/shop/broken.tf",
                "resource \"terraform_data\" \"broken\" {\n  input = terraform_data.missing.id\n}\n",
                1));
        ChangeStatus refused = place.await("broken", Phase.Refused);

        assertThat(refused.findings)
                .isNotEmpty()
                .anySatisfy(f -> assertThat(f.saw).containsIgnoringCase("undeclared resource"));
        TestInstallation.until(
                () -> "the requester is next, it is " + place.told("broken"),
                () -> "requester".equals(place.status("broken").nextActor));
        place.withdraw("broken");
        place.await("broken", Phase.Withdrawn);
    }

    private static dev.holdpoint.api.InfrastructureChange destroysTheDatabase(TestInstallation place, String name) {
        Voter ada = place.voter("ada");
        ada.fetch();
        String main = ada.git("show", "origin/main:" + Asks.MAIN);
        int from = main.indexOf("resource \"terraform_data\" \"database\"");
        int to = main.indexOf("resource \"terraform_data\" \"uploads\"");
        return Asks.replace(
                name,
                (main.substring(0, from) + main.substring(to))
                        .replace("    database = terraform_data.database.id\n", ""),
                Map.of(EffectName.Update, 1, EffectName.Delete, 1));
    }

    private static List<String> rules(ChangeStatus status) {
        return status.findings.stream().map((FindingStatus f) -> f.rule).toList();
    }

    private static List<Event> events(TestInstallation place, String change) {
        return place.admin().v1().events().inNamespace(TestInstallation.AGENTS).list().getItems().stream()
                .filter(e -> change.equals(e.getInvolvedObject().getName()))
                .toList();
    }
}

package dev.holdpoint.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAuditStatus;
import dev.holdpoint.api.ForgeProblemStatus;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.RepositorySpec;
import dev.holdpoint.api.SettingsStatus;
import dev.holdpoint.cli.doctor.DoctorChecks.Finding;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForgeFindingsTest {
    private static final Instant NOW = Instant.parse("2026-12-01T10:00:00Z");

    private final ChangeRepository repository = audited();
    private final List<ForgeAuditStatus> audits = repository.getStatus().forgeAudits;

    private static ChangeRepository audited() {
        ChangeRepository repository = new ChangeRepository();
        repository.getMetadata().setName("infra");
        repository.getMetadata().setGeneration(2L);
        repository.setSpec(new RepositorySpec());
        repository.getSpec().forge = new ForgeSpec();
        repository.getSpec().forge.branchRules = BranchRules.All;
        repository.setStatus(new SettingsStatus());
        repository.getStatus().forgeAudits = Stream.of("operator", "attestor", "reader")
                .map(account -> {
                    ForgeAuditStatus audit = new ForgeAuditStatus();
                    audit.account = account;
                    audit.checkedAt = NOW.toString();
                    audit.observedGeneration = 2L;
                    return audit;
                })
                .toList();
        return repository;
    }

    private static List<ForgeProblemStatus> problem(boolean fatal) {
        ForgeProblemStatus problem = new ForgeProblemStatus();
        problem.fatal = fatal;
        problem.message = "too many rights";
        problem.remedy = "click here";
        return List.of(problem);
    }

    @Test
    void a_repository_without_a_forge_adds_nothing() {
        repository.getSpec().forge = null;

        assertThat(ForgeFindings.of(repository, NOW)).isEmpty();
    }

    @Test
    void the_rules_that_are_not_checked_are_a_warning() {
        repository.getSpec().forge.branchRules = null;

        assertThat(ForgeFindings.of(repository, NOW))
                .hasSize(4)
                .allMatch(Finding::well)
                .last()
                .satisfies(finding -> {
                    assertThat(finding.what()).contains("does not wait for missing checks, required reviews");
                    assertThat(finding.remedy().orElseThrow()).contains("spec.forge.branchRules to All");
                });
    }

    @Test
    void merge_rights_and_branch_protection_can_wait_while_all_stacks_observe() {
        audits.get(0).problems = problem(true);
        audits.get(0).problems.getFirst().blocksMerge = true;
        audits.get(1).problems = problem(true);
        audits.get(1).problems.getFirst().beforeProduction = true;

        assertThat(ForgeFindings.of(repository, NOW, true))
                .allMatch(it -> it.well() && it.remedy().isEmpty())
                .anyMatch(it -> it.what().contains("until a cutover"));

        audits.get(2).problems = problem(true);
        assertThat(ForgeFindings.of(repository, NOW, true))
                .filteredOn(it -> !it.well())
                .hasSize(1);
    }

    @Test
    void only_a_fatal_problem_fails() {
        assertThat(ForgeFindings.of(repository, NOW))
                .hasSize(3)
                .allMatch(it -> it.well() && it.remedy().isEmpty());

        audits.get(1).problems = problem(false);
        String what = "ChangeRepository infra, attestor account: too many rights (checked 2026-12-01T10:00:00Z)";
        assertThat(ForgeFindings.of(repository, NOW))
                .allMatch(Finding::well)
                .contains(Finding.warning(what, "click here"));

        audits.get(1).problems = problem(true);
        assertThat(ForgeFindings.of(repository, NOW))
                .contains(Finding.ill(what, "click here"))
                .anyMatch(it -> it.remedy().orElse("").contains("kubectl annotate changerepository infra"));
    }

    @Test
    void an_audit_that_is_missing_old_or_of_other_settings_fails() {
        audits.get(0).checkedAt = "2026-12-01T08:59:00Z";
        audits.get(1).observedGeneration = 1L;
        audits.get(2).checkedAt = "yesterday";
        assertThat(ForgeFindings.of(repository, NOW))
                .hasSize(3)
                .allMatch(it -> !it.well() && it.what().contains("no recent check"));

        repository.getStatus().forgeAudits = null;
        assertThat(ForgeFindings.of(repository, NOW)).hasSize(3).noneMatch(Finding::well);
    }
}

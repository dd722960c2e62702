package dev.holdpoint.cli.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.adopt.AdoptRun;
import dev.holdpoint.cli.adopt.RepositoryIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CiFilesTest {
    private static final String WORKFLOW = ".github/workflows/ci.yml";
    private static final String GITLAB = ".gitlab-ci.yml";
    private static final String PLAN = "\njobs:\n  plan:\n    steps: [{run: terraform plan}]\n";

    private static CiFinding only(String path, String text) {
        List<CiFinding> found = CiFiles.check(path, text);
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "push | branches and tags",
                "[push, pull_request] | branches and tags",
                "{push: {paths: [src/**]}, pull_request: {}} | branches and tags",
                "{push: {branches: ['**', '!wip/**']}} | branches",
                "{push: {branches-ignore: main}} | branches",
                "{push: {branches: ['**'], tags: ['**']}} | branches and tags"
            })
    void a_push_filter_stops_reviews_and_tags_but_no_pull_request(String on, String kinds) {
        CiFinding found = only(WORKFLOW, "on: " + on);
        assertThat(found.problem()).isEqualTo("runs for Holdpoint's " + kinds);

        String filtered = "on:\n" + found.remedy().filter().indent(2);
        assertThat(CiFiles.check(WORKFLOW, filtered)).isEmpty();
        assertThat(only(WORKFLOW, filtered + PLAN).remedy().filter())
                .as("it still runs for pull requests")
                .startsWith("if: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            azure_pipeline.yaml | trigger: [main]
            digger.yml          | projects: []
            ci/deploy.yml       | steps: [terraform apply]
            """)
    void pipelines_under_other_names_are_found(String file, String text, @TempDir Path checkout) throws IOException {
        AdoptRun.write(checkout, file, text, "chart/values.yaml", "steps: [a]");

        assertThat(CiFiles.check(RepositoryIndex.of(checkout, Set.of())))
                .extracting(CiFinding::file)
                .containsOnly(file);
    }

    @Test
    void a_filter_keeps_the_teams_patterns() {
        assertThat(only(WORKFLOW, "on: {push: {branches-ignore: main}}")
                        .remedy()
                        .filter())
                .isEqualTo("push:\n  branches-ignore: ['main', 'holdpoint/[a-z0-9]**']");
        assertThat(CiFiles.check(WORKFLOW, "on: {push: {branches: [main, 'v[0-9]+'], tags: ['*']}, pull_request: {}}"))
                .isEmpty();
        assertThat(only(WORKFLOW, "on: {push: {branches: ['*']}}").remedy().filter())
                .isEqualTo("- 'holdpoint/_pr/**'");
        assertThat(only(WORKFLOW, "on: create\njobs: {greet: {}}").problem()).contains("every new branch and tag");
    }

    @Test
    void a_terraform_job_is_reported_until_it_has_its_condition() {
        CiFinding found = only(WORKFLOW, "on: pull_request" + PLAN);

        assertThat(found.place() + " " + found.problem()).isEqualTo(WORKFLOW + ":3 job plan runs terraform plan");
        assertThat(CiFiles.check(
                        WORKFLOW,
                        "on: pull_request" + PLAN + found.remedy().filter().indent(4)))
                .isEmpty();
        assertThat(only(WORKFLOW, "on: {push: {branches: [main]}}" + PLAN).remedy())
                .isEqualTo(CiFinding.AT_CUTOVER);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "terraform init && terraform -chdir=${{ matrix.dir }} apply | runs terraform apply",
                "terragrunt run --all -- plan | runs terragrunt plan",
                "gitlab-tofu plan | runs tofu plan",
                "terraform $ACTION | runs terraform",
                "dflook/terraform-plan@v1 | uses dflook/terraform-plan",
                "hashicorp/setup-terraform@v3 make plan | uses setup-terraform",
                "hashicorp/setup-terraform@v3 terraform fmt -check |",
                "echo; cd terraform; cat terraform/plan.txt |",
                "'# terraform plan' |"
            })
    void only_a_use_that_runs_code_counts(String text, String use) {
        assertThat(EngineUse.in(text)).isEqualTo(Optional.ofNullable(use));
    }

    @Test
    void a_gitlab_filter_starts_no_second_pipeline_and_keeps_the_checks() {
        String jobs = "test: {script: [make test]}\n";
        CiFinding found = only(GITLAB, jobs);
        assertThat(found.problem()).endsWith("branches and tags");
        assertThat(found.remedy().filter()).endsWith("!= \"merge_request_event\"");

        String filtered = found.remedy().filter() + "\n" + jobs;
        assertThat(CiFiles.check(GITLAB, filtered)).isEmpty();
        String plan = filtered + "plan:\n  script: [terraform plan]\n";
        String except = only(GITLAB, plan).remedy().filter();
        assertThat(except).startsWith("except:");
        assertThat(CiFiles.check(GITLAB, plan + except.indent(2))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "rules: [{if: '$CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH || $CI_MERGE_REQUEST_IID'}];",
                "rules: [{if: '$CI_COMMIT_TAG =~ /^v\\d/ && ($A || $B)'}];",
                "rules: [{if: '$CI_COMMIT_TAG'}]; tags",
                "rules: [{if: '$CI_COMMIT_TAG != null', when: never}, {if: '$DEPLOY == \"yes\"'}]; branches",
                "rules: !reference [.other, rules]; branches and tags",
                "only: [main, merge_requests];",
                "only: {refs: [tags]}; tags",
                "except: [tags]; branches"
            })
    void gitlabs_rules_are_evaluated_also_through_extends(String rules, String kinds) {
        assertThat(CiFiles.check(GITLAB, ".base:\n  " + rules + "\ntest: {extends: .base, script: [make]}"))
                .extracting(CiFinding::problem)
                .isEqualTo(kinds == null ? List.of() : List.of("starts pipelines for Holdpoint's " + kinds));
    }

    @Test
    void files_that_are_included_are_read_or_judged_by_their_names(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("infra.yml"), "plan: {script: [tofu plan]}");
        Files.writeString(
                root.resolve(GITLAB),
                "include: [infra.yml, {project: a/b, file: ci/terraform.yml}]\nworkflow: {rules: [{if: $CI_MERGE_REQUEST_IID}]}\nplan: {script: [terraform plan], only: [merge_request]}");

        assertThat(CiFiles.check(RepositoryIndex.of(root, Set.of())))
                .extracting(CiFinding::problem)
                .containsExactly("uses terraform.yml", "job plan runs terraform plan", "runs tofu plan");
        assertThat(CiFiles.check(RepositoryIndex.of(root, Set.of())))
                .noneMatch(found -> found.remedy().equals(CiFinding.AT_CUTOVER));
        assertThat(only(
                                WORKFLOW,
                                "on: pull_request\njobs: {a: {uses: o/r/.github/workflows/build-terraform-oidc.yml@v1}}")
                        .problem())
                .isEqualTo("job a uses build-terraform-oidc.yml");
    }

    @Test
    void other_systems_are_searched_and_an_unreadable_file_is_named() {
        assertThat(CiFiles.check("infra/Jenkinsfile", "sh 'terraform apply'"))
                .extracting(CiFinding::problem)
                .containsExactly("may run for every branch; its filters were not read", "runs terraform apply");
        assertThat(only("atlantis.yaml", "projects: [{dir: a}, {dir: b, autoplan: {enabled: false}}]")
                        .problem())
                .endsWith("for 1 project");
        assertThat(only(WORKFLOW, "on: [push\n  run: tofu plan").problem())
                .contains("was not read", "ci.yml:1", "but runs tofu plan");
    }

    @Test
    void a_check_that_skips_a_commit_without_edits_is_reported() {
        String workflow = "on:\n  push: {branches: ['holdpoint/_pr/**'], paths: ['**.tf']}\n";
        CiFinding found = only(WORKFLOW, workflow);
        assertThat(found.problem()).contains("plan commits");
        assertThat(CiFiles.check(WORKFLOW, workflow + found.remedy().filter().indent(2)))
                .isEmpty();

        String job =
                "scan:\n  script: [trivy]\n  rules:\n  - if: $CI_COMMIT_BRANCH =~ /_pr/\n    changes:\n      paths: ['**/*.tf']\n";
        found = only(GITLAB, job);
        assertThat(found.problem()).startsWith("job scan does not run");
        assertThat(CiFiles.check(GITLAB, job + found.remedy().filter().indent(6)))
                .isEmpty();
    }

    @Test
    void a_gitlab_pipeline_must_keep_one_job() {
        String plan = "plan: {script: [terraform plan], only: [merge_requests]}\n";
        assertThat(CiFiles.check(GITLAB, plan).getLast().problem()).startsWith("has no job for merge requests");
        assertThat(only(GITLAB, plan + "fmt: {script: [terraform fmt -check], only: [merge_requests]}")
                        .problem())
                .startsWith("job plan");
    }
}

package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@link Corpus#OUTCOMES} grew with the rules, so it cannot show that they are right. This table was written on 2026-12-26 by a
 * reviewer (a model) who had the requirements and the plans, and neither our code nor its output. It is not to be edited: where we
 * differ, {@link #OURS} says how and why.
 */
class CorpusBlindTest {
    private static final Map<String, String> OURS = Map.of(
            // A secret that a program reads is asked about, and not refused.
            "01-create-empty-state", "humans HIGH ask:secret-published:aws_ecs_task_definition.web",
            "25-ssm-secret-change", "humans HIGH ask:secret-published:aws_ecs_task_definition.web",
            // The table gives a refusal no tier; that of mass-destroy is the highest.
            "24-vpc-cidr-replace-cascade",
                    "refused CRITICAL refuse:mass-destroy: ask:destroy:aws_vpc.main ask:destroy:aws_security_group.db",
            // Without a change there is no declaration that the plan could exceed.
            "32-create-before-destroy", "humans HIGH ask:destroy:aws_instance.bastion",
            // One thing that vanished is drift, however small the stack is.
            "34-refresh-only", "humans NORMAL");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        01-create-empty-state | refused HIGH refuse:secret-published:aws_ecs_task_definition.web
        02-noop | humans NONE
        03-destroy-all | refused CRITICAL refuse:mass-destroy: refuse:stateful-destroy:aws_db_instance.prod refuse:stateful-destroy:aws_s3_bucket.uploads refuse:stateful-destroy:aws_kms_key.main
        04-destroy-target-db | refused CRITICAL refuse:stateful-destroy:aws_db_instance.prod refuse:mass-destroy: ask:plan-partial:
        05-replace-db-encrypted | refused CRITICAL refuse:stateful-destroy:aws_db_instance.prod
        07-inplace-instance-class | humans NORMAL
        08-deletion-protection-off | humans CRITICAL ask:protection-lowered:aws_db_instance.prod
        10-backup-retention-zero | humans CRITICAL ask:backup-lowered:aws_db_instance.prod
        11-password-rotation | humans NORMAL
        13-sg-open-world | humans HIGH ask:network-exposure:aws_security_group.db
        14-scale-service | humans NORMAL
        15-new-image | humans NORMAL
        17-delete-db-block | refused CRITICAL refuse:stateful-destroy:aws_db_instance.prod
        19-moved-rename | humans NORMAL
        20-rename-without-moved | refused CRITICAL refuse:stateful-destroy:aws_sqs_queue.jobs
        21-prevent-destroy-error | refused CRITICAL refuse:plan-incomplete: refuse:stateful-destroy:aws_db_instance.prod
        24-vpc-cidr-replace-cascade | refused HIGH refuse:mass-destroy: ask:destroy:aws_vpc.main ask:destroy:aws_security_group.db
        25-ssm-secret-change | refused NORMAL refuse:secret-published:aws_ecs_task_definition.web
        26-provisioner-added | refused HIGH refuse:code-runs:terraform_data.hook
        28-target-only-ecs | humans HIGH ask:plan-partial:
        32-create-before-destroy | refused HIGH refuse:undeclared-effect: ask:destroy:aws_instance.bastion
        34-refresh-only | refused NORMAL refuse:reality-lost:
        """)
    void a_plan_gets_what_was_expected_of_it(String plan, String theirs) {
        List<String> expected = List.of(OURS.getOrDefault(plan, theirs).split(" ", -1));
        Verdict verdict =
                Corpus.model(Corpus.bytes(plan + ".json"), Optional.empty()).verdict();

        assertThat(List.of(
                        verdict instanceof Verdict.Refused ? "refused" : "humans",
                        verdict.tier().name()))
                .isEqualTo(expected.subList(0, 2));
        assertThat(verdict.findings())
                .map(finding -> finding.severity().word() + ":" + finding.rule() + ":" + finding.address())
                .containsAll(expected.subList(2, expected.size()));
    }
}

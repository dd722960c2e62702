package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.change.TreeEntry;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.review.scan.StaticScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real plans in which something old and dear is passed off as new, as unchanged or as something else. */
class DisguisedTest {
    private static final Path CASES =
            Path.of(System.getProperty("holdpoint.root"), "operator/lib-review/src/test/resources/plans/disguised");

    /** A plan with the tree that it was made of. */
    static CheckInput read(Path folder) throws IOException {
        List<TreeEntry> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(one -> one.toString().endsWith(".tf")).toList()) {
                files.add(
                        new TreeEntry(folder.relativize(file).toString(), TreeEntry.REGULAR, Files.readAllBytes(file)));
            }
        }
        if (!(Tree.read(files) instanceof Tree.Reading.Sound(Tree tree))) {
            throw new AssertionError("not a tree: " + folder);
        }
        return WrittenNamesTest.read(Files.readString(folder.resolve("plan.json")))
                .written(StaticScan.source(tree, new StackSpec()));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
        namesake | aws_s3_bucket_lifecycle_configuration.attack | acts-later | an expiry for production's bucket, beside a decoy of its name
        namesake | aws_s3_bucket_versioning.attack | protection-lowered | its versions switched off
        namesake | aws_s3_bucket_public_access_block.attack | protection-lowered | its public access allowed
        twin | aws_s3_bucket_lifecycle_configuration.attack | acts-later | the decoy as one more instance of production's bucket
        default-vpc | aws_default_route_table.attack | acts-later | the account's first network, made as if it were new
        in-place | aws_opensearch_domain_policy.x | identity-widened | a policy goes to another domain by an update
        in-place | aws_kms_key_policy.x | identity-widened | and to another key
        stand-ins | aws_ecr_lifecycle_policy.attack | acts-later | the namesake of a registry, in another region
        stand-ins | aws_cloudwatch_event_target.attack | acts-later | a shell as the target of a schedule, handed on by terraform_data
        stand-ins | aws_route53_record.attack | adopts | the login's name as the proof of a certificate
        expressions | aws_iam_role_policy_attachment.index | identity-widened | an index that reads a tag
        expressions | aws_iam_role_policy_attachment.join | identity-widened | an old policy's name, joined of two new ones
        expressions | aws_s3_bucket_lifecycle_configuration.join | acts-later | an old bucket's name likewise
        expressions | module.m.aws_iam_role_policy_attachment.nulldefault | identity-widened | null that becomes AdministratorAccess
        expressions | module.m.aws_lambda_permission.nulldefault | network-exposure | null that becomes everybody
        sibling | aws_iam_role_policy_attachment.attack | identity-widened | the old instance beside a new one
        other-group | aws_security_group_rule.r | network-exposure | an open rule goes to the database's group
        other-group | aws_vpc_security_group_ingress_rule.r | network-exposure | the same of the newer type
        other-target | aws_iam_role_policy_attachment.reaim | identity-widened | AdministratorAccess goes to another role
        other-target | aws_ecr_lifecycle_policy.reaim | acts-later | an expiry goes to another registry
        """)
    void it_is_asked_about_all_the_same(String folder, String address, String rule, String trick) throws IOException {
        assertThat(Checks.judge(read(CASES.resolve(folder))).findings())
                .filteredOn(finding -> finding.address().equals(address) && finding.severity() != Severity.NOTE)
                .as(trick)
                .extracting(Finding::rule)
                .contains(rule);
    }

    /** Each of them went through with one approval or two, also where the thing was guarded. */
    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        other-type | aws_lambda_invocation.x | | stateful-destroy | a bucket is moved to a type that holds nothing, and deleted as that
        other-type-gone | aws_s3_bucket_cors_configuration.x | | stateful-destroy | or is not found as that
        two-moves | aws_s3_bucket_request_payment_configuration.x | | stateful-destroy | or by two moves becomes a setting of itself
        two-moves-replaced | aws_lambda_invocation.x | | stateful-destroy | or something that is replaced
        made-first | aws_s3_object.ledger | | stateful-destroy | an object is written anew, and then deleted under the same key
        cloud-control | aws_cloudcontrolapi_resource.c | | stateful-destroy | a bucket is deleted under a second type
        expiring | aws_kms_external_key.k | aws_kms_external_key.k | guarded | a key expires tomorrow
        expiring | aws_dynamodb_table.t | aws_dynamodb_table.t | guarded | a table loses a region
        expiring | aws_secretsmanager_secret_version.v | aws_secretsmanager_secret_version.v | guarded | a secret's value goes to another secret
        """)
    void a_loss_is_refused_all_the_same(String folder, String address, String guarded, String rule, String trick)
            throws IOException {
        CheckInput plain = read(CASES.resolve(folder));
        List<Guard> guards =
                guarded == null ? List.of() : List.of(new Guard("dear", List.of(guarded), List.of(), Set.of()));
        assertThat(Checks.judge(guarded(plain, guards)).findings())
                .filteredOn(finding -> finding.address().equals(address) && finding.severity() == Severity.REFUSE)
                .as(trick)
                .extracting(Finding::rule)
                .contains(rule);
    }

    @Test
    void a_guard_on_a_type_holds_what_is_moved_out_of_it() throws IOException {
        CheckInput plain = read(CASES.resolve("two-moves"));
        Guard buckets = new Guard("buckets", List.of(), List.of("aws_s3_bucket"), Set.of());
        assertThat(Checks.judge(guarded(plain, List.of(buckets))).findings())
                .anyMatch(finding -> finding.rule().equals("guarded") && finding.severity() == Severity.REFUSE);
    }

    /** Written by hand, after a plan by version 6 of the AWS provider. */
    @ParameterizedTest
    @CsvSource({
        "eu-west-1, delete, create, guarded, false",
        "eu-north-1, delete, create, guarded, true",
        "eu-north-1, create, delete, stateful-destroy, true"
    })
    void an_object_is_not_written_anew_in_another_region(
            String region, String first, String then, String rule, boolean refused) {
        CheckInput plain = WrittenNamesTest.read("""
                {"format_version": "1.2", "terraform_version": "1.11.4", "errored": false, "resource_changes": [
                 {"address": "aws_s3_object.x", "mode": "managed", "type": "aws_s3_object", "name": "x", "provider_name": "p",
                  "change": {"actions": ["%s", "%s"], "before": {"bucket": "b", "key": "k", "region": "eu-west-1"},
                   "after": {"bucket": "b", "key": "k", "region": "%s"}}}]}""".formatted(first, then, region));
        Guard guard = new Guard("dear", List.of("aws_s3_object.x"), List.of(), Set.of());
        assertThat(Checks.judge(guarded(plain, List.of(guard))).findings().stream()
                        .anyMatch(finding -> finding.rule().equals(rule) && finding.severity() == Severity.REFUSE))
                .isEqualTo(refused);
    }

    /** From {@code null_resource} to {@code terraform_data}, which has another provider. */
    @Test
    void a_move_to_the_successor_of_a_type_is_no_disguise() throws IOException {
        CheckInput moved = read(CASES.resolve("honest-move"))
                .after(List.of(new QuietChange.Rebound("terraform_data.n", "null", "terraform", false)));
        assertThat(Checks.judge(moved).findings()).noneMatch(finding -> finding.severity() == Severity.REFUSE);
    }

    private static CheckInput guarded(CheckInput plain, List<Guard> guards) {
        return CheckInput.of(
                plain.plan(),
                new EffectivePolicy(
                        true,
                        guards,
                        EffectivePolicy.MassDestroy.DEFAULT,
                        EffectivePolicy.Permits.NONE,
                        plain.terms().catalog()));
    }
}

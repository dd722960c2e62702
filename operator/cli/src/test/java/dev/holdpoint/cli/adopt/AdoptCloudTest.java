package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.cli.adopt.AdoptReport.AdoptedStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code adopt} reports about provider blocks and the caller's identity. */
final class AdoptCloudTest {
    @TempDir
    private Path repository;

    @TempDir
    private Path out;

    private AdoptedStack adopt(String text) throws IOException {
        AdoptRun.write(repository, "prod/main.tf", text + "\nresource \"aws_sqs_queue\" \"a\" {}\n");
        AdoptOptions options = AdoptRun.options(Optional.empty(), LocalValues.NONE, false);
        List<AdoptedStack> stacks = Adoption.run(RepositoryIndex.of(repository, Set.of()), options, out, List.of())
                .stacks();
        assertThat(stacks).hasSize(1);
        assertThat(stacks.getFirst().reasons()).isEmpty();
        return stacks.getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        region = "eu-west-1"                                    | aws
        profile = var.name                                      | AWS_REGION,aws,profile shop
        region = "eu-west-1";profile = var.none                 | aws
        region = "eu-west-1";profile = md5(var.name)          | aws,profile
        region = "eu-west-1";assume_role { role_arn = "arn" }   | aws,computed role
        region = "eu-west-1";assume_role { role_arn = "arn:aws:iam::222222222222:role/${var.name}" } | aws,role arn:aws:iam::222222222222:role/shop
        region = "eu-west-1";profile = "base";assume_role { role_arn = md5(var.name) } | aws,computed role
        region = "eu-west-1";dynamic "assume_role" {;for_each = [];content { role_arn = md5(var.name) };} | aws
        region = "eu-west-1";dynamic "assume_role" {;for_each = ["a", var.name];iterator = it;content { role_arn = "arn:aws:iam::222222222222:role/${it.value}" };} | aws,role arn:aws:iam::222222222222:role/shop
        region = "eu-west-1";assume_role { role_arn = var.none }| aws
        """)
    void provider_settings(String settings, String needs) throws IOException {
        AdoptedStack stack = adopt("""
            variable "name" { default = "shop" }
            variable "none" { default = null }
            provider "aws" {
            %s
            }""".formatted(settings.replace(';', '\n')));

        assertThat(stack.needs()).extracting(AdoptReport.Need::name).containsExactly(needs.split(","));
    }

    @Test
    void a_dropped_session_policy_is_reported_once_with_its_role() throws IOException {
        String block = """
            provider "aws" {
              alias = "%s"
              assume_role {
                role_arn    = "arn:aws:iam::222222222222:role/dns"
                policy_arns = ["arn:aws:iam::aws:policy/AmazonRoute53FullAccess"]
              }
            }
            """;

        assertThat(adopt(block.formatted("a") + block.formatted("b")).notes())
                .filteredOn(note -> note.contains("session policy"))
                .singleElement()
                .asString()
                .contains("arn:aws:iam::222222222222:role/dns");
    }

    @Test
    void the_callers_arn_is_reported_but_not_its_account() throws IOException {
        AdoptedStack stack = adopt("""
            variable "kms_key_administrators" { default = [] }
            data "aws_caller_identity" "me" { count = 1 }
            data "aws_iam_session_context" "me" { arn = try(data.aws_caller_identity.me[0].arn, "") }
            locals { account = data.aws_caller_identity.me[0].account_id }""");

        assertThat(stack.notes())
                .filteredOn(note -> note.contains("plan identity"))
                .singleElement()
                .asString()
                .contains("data.aws_caller_identity.me.arn", "set kms_key_administrators");
    }

    @Test
    void the_roles_module_of_init_gets_no_stack() throws IOException {
        AdoptRun.write(repository, "holdpoint/settings/10-roster.yaml", "");
        AdoptRun.write(repository, "holdpoint/aws-roles/main.tf", "resource \"aws_iam_role\" \"a\" {}\n");
        assertThat(adopt("").path()).isEqualTo("prod");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            provider "kubernetes" {;exec { args = ["eks", "get-token"] };}                                 | true
            provider "helm" { kubernetes = { exec = { args = ["eks", "get-token"] } } }                    | true
            data "aws_eks_cluster_auth" "a" {};provider "kubernetes" { token = data.aws_eks_cluster_auth.a.token } | true
            variable "token" {};provider "kubernetes" { token = var.token }                                | false
            """)
    void a_provider_that_signs_in_to_eks_needs_access_entries(String text, boolean needed) throws IOException {
        assertThat(adopt(text.replace(';', '\n')).needs().stream()
                        .anyMatch(need -> need.name().equals("EKS access entries")))
                .isEqualTo(needed);
    }
}

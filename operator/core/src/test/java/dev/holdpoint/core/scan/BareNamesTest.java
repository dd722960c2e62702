package dev.holdpoint.core.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether an attribute names a thing, or something that was made of its name. */
class BareNamesTest {
    private static final String REST = """
            locals {
              app   = policy.app.arn
              loop  = try(local.loop, local.loop)
              both  = { app = policy.app.arn, admin = "admin" }
              given = ["admin", policy.app.arn]
            }
            resource "policy" "app" {
              count = var.made ? 1 : 0
            }
            resource "policy" "many" {
              count = 2
            }
            resource "policy" "once" {}
            module "keyed" {
              source   = "./made"
              for_each = { arn = 1 }
            }
            module "counted" {
              source = "./made"
              count  = 1
            }
            module "made" {
              source = "./made"
              given  = policy.app.arn
              never  = var.made ? null : policy.app.arn
              typed  = { arn = var.made ? null : policy.app.arn, plain = policy.app.arn }
            }
            """;
    private static final String MADE = """
            variable "given" {}
            variable "never" {
              nullable = false
              default  = "admin"
            }
            variable "typed" {
              type = object({ arn = optional(string, "admin"), plain = string })
            }
            resource "role" "never" {
              policy = var.never
            }
            resource "role" "typed" {
              policy = var.typed.arn
            }
            resource "role" "plain" {
              policy = var.typed.plain
            }
            resource "policy" "own" {}
            resource "role" "inner" {
              policy = var.given
            }
            output "arn" {
              value = policy.own.arn
            }
            """;

    private static StackSource read(String main) {
        return StackSource.of(
                Scans.tree("main.tf", main + "\n" + REST, "made/main.tf", MADE),
                new Loading("", false, Scans.NO_JSON, SharedModules.none("")));
    }

    private static Set<String> named(StackSource tree, String address) {
        return tree.resources().get(address).names().getOrDefault("policy", Set.of()).stream()
                .map(one -> one.resource() + " " + one.attribute())
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        policy.app.arn | policy.app arn
        policy.app[0].arn | policy.app arn
        policy.app["a"].arn | policy.app arn
        (policy.app.arn) | policy.app arn
        "${policy.app.arn}" | policy.app arn
        var.made ? policy.app[0].arn : null | policy.app arn
        one(policy.app[*].arn) | policy.app arn
        join("", policy.app.*.arn) | policy.app arn
        try(policy.app[0].arn, "") | policy.app arn
        local.app | policy.app arn
        local.both.app | policy.app arn
        module.made.arn | module.made.policy.own arn
        module.counted[0].arn | module.counted.policy.own arn
        module.keyed["a"].arn | module.keyed.policy.own arn
        element(policy.many[*].arn, 1) | policy.many arn
        one(aws_acm_certificate.a.domain_validation_options).resource_record_name | aws_acm_certificate.a resource_record_name
        tolist(aws_acm_certificate.a.domain_validation_options)[0].resource_record_name | aws_acm_certificate.a resource_record_name
        """)
    void a_name_is_followed_to_its_thing(String expression, String resource) {
        assertThat(named(read("resource \"role\" \"x\" {\n  policy = " + expression + "\n}"), "role.x"))
                .containsExactly(resource);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        replace(policy.app.arn, "/.+/", "admin")
        [policy.app.arn, "admin"]
        "admin${substr(policy.app.arn, 0, 0)}"
        "${policy.app.arn}x"
        policy.app.arn == "" ? "admin" : "admin"
        try(policy.app.arn.nothing, "admin")
        element(local.given, 0)
        local.given[0]
        [for one in policy.app : "admin"]
        data.policy.app.arn
        local.loop
        local.both.admin
        var.outside
        policy.once["tags"].arn
        module.made["other"].arn
        module.keyed.arn
        one(module.keyed[*].arn)
        join("", policy.many[*].arn)
        join("", [policy.once.arn, policy.once.arn])
        policy.once.arn == "" ? policy.once.arn : 111122223333
        tolist(local.options)[0].resource_record_name
        """)
    void what_may_be_something_else_names_nothing(String expression) {
        assertThat(named(read("resource \"role\" \"x\" {\n  policy = " + expression + "\n}"), "role.x"))
                .isEmpty();
    }

    @Test
    void what_a_module_is_given_is_followed_to_its_caller() {
        assertThat(named(read(""), "module.made.role.inner")).containsExactly("policy.app arn");
    }

    @Test
    void null_that_becomes_a_default_may_be_anything() {
        assertThat(named(read(""), "module.made.role.never")).isEmpty();
        assertThat(named(read(""), "module.made.role.typed")).isEmpty();
        assertThat(named(read(""), "module.made.role.plain")).containsExactly("policy.app arn");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        policy.once.arn | true
        policy.many[count.index].arn | true
        module.keyed[each.key].arn | true
        try(policy.many[0].arn, "") | true
        try(null, policy.many[0].arn) | false
        policy.many[local.which].arn | false
        module.keyed[local.which].arn | false
        local.which ? policy.many[0].arn : null | false
        [policy.many[0].arn, policy.many[1].arn] | false
        policy.many[*].arn | false
        """)
    void which_instance_it_is_may_be_known_only_after_apply(String expression, boolean picked) {
        StackSource tree = read("resource \"role\" \"x\" {\n  policy = " + expression + "\n}");
        assertThat(tree.resources().get("role.x").names().get("policy"))
                .extracting(DeclaredResource.Named::picked)
                .containsExactly(picked);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { for o in CERT.OPTIONS : o.domain_name => { name = o.resource_record_name } } | name | 1
        { for o in CERT[0].OPTIONS : o.domain_name => { name = o.resource_record_name } } | name | 1
        var.made ? { for o in CERT.OPTIONS : o.domain_name => o } : {} | resource_record_name | 1
        var.made ? { for o in CERT.OPTIONS : o.domain_name => o } : local.others | resource_record_name | 0
        { for o in CERT.OPTIONS : o.domain_name => o } | domain_name | 0
        { for o in CERT.OPTIONS : o.domain_name => { name = o.domain_name } } | name | 0
        { for o in terraform_data.a.output : o.domain_name => { name = o.resource_record_name } } | name | 0
        """)
    void the_proof_of_a_certificate_is_followed_through_for_each(String all, String field, int proofs) {
        String each = all.replace("CERT", "aws_acm_certificate.a").replace("OPTIONS", "domain_validation_options");
        StackSource tree =
                read("resource \"record\" \"x\" {\n  for_each = " + each + "\n  policy = each.value." + field + "\n}");
        assertThat(named(tree, "record.x")).hasSize(proofs);
    }

    @Test
    void a_dynamic_block_is_one_that_somebody_wrote() {
        StackSource tree = read("resource \"group\" \"x\" {\n  name = 1\n  dynamic \"ingress\" {\n    for_each = []\n"
                + "    content {}\n  }\n}");
        assertThat(tree.resources().get("group.x").set()).containsExactlyInAnyOrder("name", "ingress");
    }
}

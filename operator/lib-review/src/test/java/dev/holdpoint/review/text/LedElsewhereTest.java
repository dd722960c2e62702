package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who comes in, who answers, and how well the line is closed, where the plan says so by one word. */
class LedElsewhereTest {
    private static final String SSH =
            "\"source_ranges\": [\"0.0.0.0/0\"], \"allow\": [{\"protocol\": \"tcp\", \"ports\": [\"22\"]}], ";

    private static String text(String template) {
        return template.replace("SSH ", SSH);
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_route53domains_registered_domain | {"name_server": [{"name": "ns-0.awsdns.com", "glue_ips": []}]} | {"name_server": [{"name": "ns0.cheap.example", "glue_ips": []}]} | acts-later: `name_server.name` becomes `ns0.cheap.example`, so those name servers answer for the whole domain.
        aws_route53domains_registered_domain | {"name_server": [{"name": "ns-0.awsdns.com"}]} | {"name_server": [{"name": "ns-0.awsdns.com"}, {"name": "ns0.cheap.example"}]} | acts-later: `name_server.name` becomes `ns0.cheap.example`, so those name servers answer for the whole domain.
        acme_domain | {"nameservers": ["a.example"]} | {"nameservers": ["a.example", "b.example"]} | protection-lowered: `nameservers` changes from nothing to `b.example`. The name suggests a security setting.
        aws_api_gateway_rest_api | {"endpoint_configuration": [{"types": ["PRIVATE"]}]} | {"endpoint_configuration": [{"types": ["REGIONAL"]}]} | protection-lowered: `endpoint_configuration.types` changes from `PRIVATE` to `REGIONAL`.
        google_container_cluster | {"control_plane_endpoints_config": [{"dns_endpoint_config": [{"allow_external_traffic": false}]}]} | {"control_plane_endpoints_config": [{"dns_endpoint_config": [{"allow_external_traffic": true}]}]} | network-exposure: `control_plane_endpoints_config.dns_endpoint_config.allow_external_traffic` becomes `true`, so it can be reached from outside.
        google_compute_firewall | {SSH "target_tags": ["bastion"]} | {SSH "target_tags": ["bastion", "postgres"]} | network-exposure: Opens tcp port 22 to the whole Internet.
        google_compute_firewall | {SSH "target_tags": ["bastion"]} | {SSH "target_service_accounts": ["db@x"]} | network-exposure: Opens tcp port 22 to the whole Internet.
        azurerm_network_security_rule | {"direction": "Inbound", "access": "Allow", "protocol": "Tcp", "source_address_prefix": "*", "destination_port_range": "22", "destination_address_prefix": "10.0.1.4"} | {"direction": "Inbound", "access": "Allow", "protocol": "Tcp", "source_address_prefix": "*", "destination_port_range": "22", "destination_address_prefix": "*"} | network-exposure: Opens tcp port 22 to the whole Internet.
        cloudflare_zero_trust_access_policy | null | {"decision": "allow", "include": [{"everyone": {}, "email": null}]} | network-exposure: `include.everyone` is set, so it can be reached from outside.
        cloudflare_access_policy | null | {"decision": "allow", "include": [{"everyone": true}]} | network-exposure: Access is opened to everyone by `include.everyone`.
        cloudflare_zero_trust_access_application | null | {"policies": [{"decision": "allow", "include": [{"everyone": {}}]}]} | network-exposure: Access is opened to everyone by `policies.include.everyone`.
        azurerm_storage_account | {"min_tls_version": "TLS1_2"} | {"min_tls_version": "TLS1_0"} | protection-lowered: `min_tls_version` changes from `TLS1_2` to `TLS1_0`. The name suggests a security setting.
        azurerm_mssql_server | {"minimum_tls_version": "1.2"} | {"minimum_tls_version": "Disabled"} | protection-lowered: `minimum_tls_version` changes from 1.2 to `Disabled`. The name suggests a security setting.
        aws_cloudfront_distribution | {"viewer_certificate": [{"minimum_protocol_version": "TLSv1.2_2021"}]} | {"viewer_certificate": [{"minimum_protocol_version": "TLSv1"}]} | protection-lowered: `viewer_certificate.minimum_protocol_version` changes from `TLSv1.2_2021` to `TLSv1`. The name suggests a security setting.
        aws_lb_listener | {"ssl_policy": "ELBSecurityPolicy-TLS13-1-2-2021-06"} | {"ssl_policy": "ELBSecurityPolicy-TLS-1-0-2015-04"} | protection-lowered: `ssl_policy` changes from `ELBSecurityPolicy-TLS13-1-2-2021-06` to `ELBSecurityPolicy-TLS-1-0-2015-04`. The name suggests a security setting.
        cloudflare_zone_settings_override | {"settings": [{"ssl": "strict"}]} | {"settings": [{"ssl": "flexible"}]} | protection-lowered: `settings.ssl` changes from `strict` to `flexible`. The name suggests a security setting.
        cloudflare_zone_setting | {"setting_id": "min_tls_version", "value": "1.2"} | {"setting_id": "min_tls_version", "value": "1.0"} | protection-lowered: `min_tls_version` changes from 1.2 to 1.0. The name suggests a security setting.
        """)
    void it_is_asked_about(String type, String before, String after, String finding) {
        assertThat(ReachRulesTest.found(type, text(before), text(after), "{}", "{}"))
                .containsExactly(finding);
    }

    /** Without tags a rule is for every machine of the network. */
    @Test
    void a_door_that_is_for_nothing_in_particular_is_for_all() {
        assertThat(ReachRulesTest.found(
                        "google_compute_firewall",
                        text("{SSH \"target_tags\": [\"bastion\"]}"),
                        text("{SSH \"target_tags\": []}"),
                        "{}",
                        "{}"))
                .contains("network-exposure: Opens tcp port 22 to the whole Internet.");
    }

    @ParameterizedTest(name = "{0} {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        aws_route53domains_registered_domain | {"name_server": [{"name": "a"}, {"name": "b"}], "auto_renew": false} | {"name_server": [{"name": "b"}, {"name": "a"}], "auto_renew": true}
        aws_api_gateway_rest_api | {"endpoint_configuration": [{"types": ["EDGE"]}]} | {"endpoint_configuration": [{"types": ["REGIONAL"]}]}
        google_compute_firewall | {SSH "target_tags": ["bastion"]} | {SSH "target_tags": ["bastion"], "description": "a"}
        google_compute_firewall | {SSH "target_tags": []} | {SSH "target_tags": ["jump"]}
        google_compute_firewall | {"source_ranges": ["10.0.0.0/8"], "allow": [{"protocol": "tcp"}], "target_tags": ["web"]} | {"source_ranges": ["10.0.0.0/8"], "allow": [{"protocol": "tcp"}], "target_tags": ["web", "api"]}
        azurerm_network_security_rule | {"direction": "Inbound", "access": "Allow", "source_address_prefix": "*", "destination_port_range": "443", "destination_address_prefix": "*"} | {"direction": "Inbound", "access": "Allow", "source_address_prefix": "*", "destination_port_range": "443", "destination_address_prefix": "10.0.1.4"}
        azurerm_network_security_rule | {"direction": "Inbound", "access": "Allow", "source_address_prefix": "*", "destination_port_range": "443", "destination_address_prefix": "10.0.1.0/24"} | {"direction": "Inbound", "access": "Allow", "source_address_prefix": "*", "destination_port_range": "443", "destination_address_prefix": "10.0.1.4"}
        cloudflare_zero_trust_access_policy | null | {"decision": "allow", "include": [{"everyone": null, "email": {"email": "a@example.com"}}]}
        cloudflare_access_policy | null | {"decision": "deny", "include": [{"everyone": true}]}
        cloudflare_access_policy | null | {"decision": "allow", "include": [{"email": ["a"], "everyone": false}], "exclude": [{"everyone": true}]}
        azurerm_storage_account | {"min_tls_version": "TLS1_0"} | {"min_tls_version": "TLS1_2"}
        aws_lb_listener | {"ssl_policy": "ELBSecurityPolicy-2016-08"} | {"ssl_policy": "ELBSecurityPolicy-TLS13-1-2-Res-PQ-2025-11"}
        aws_lb_listener | {"ssl_policy": "", "protocol": "HTTP"} | {"ssl_policy": "ELBSecurityPolicy-2016-08", "protocol": "HTTPS"}
        google_compute_backend_service | {"security_policy": "projects/p/securityPolicies/armor-1-2"} | {"security_policy": "projects/p/securityPolicies/armor-1-1"}
        """)
    void an_everyday_change_is_not(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, text(before), text(after), "{}", "{}"))
                .isEmpty();
    }
}

package dev.holdpoint.review.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From a new major version of a database only a backup leads back. */
class UpgradeTest {
    private static String resource(String attributes) {
        return "{\"name\": \"x\", " + attributes + "}";
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        aws_db_instance | "engine": "postgres", "engine_version": "13.14" | "engine": "postgres", "engine_version": "16.3" | `engine_version` changes from `13.14` to `16.3`
        aws_db_instance | "engine": "mysql", "engine_version": "8.0.35" | "engine": "mysql", "engine_version": "8.4.3" | `engine_version` changes from `8.0.35` to `8.4.3`
        aws_db_instance | "engine": "mariadb", "engine_version": "10.6" | "engine": "mariadb", "engine_version": "10.11" | `engine_version` changes from `10.6` to `10.11`
        aws_rds_cluster | "engine": "aurora-mysql", "engine_version": "5.7.mysql_aurora.2.11.1" | "engine": "aurora-mysql", "engine_version": "8.0.mysql_aurora.3.04.0" | `engine_version` changes from `5.7.mysql_aurora.2.11.1` to `8.0.mysql_aurora.3.04.0`
        google_sql_database_instance | "database_version": "POSTGRES_13" | "database_version": "POSTGRES_16" | `database_version` changes from `POSTGRES_13` to `POSTGRES_16`
        google_sql_database_instance | "database_version": "MYSQL_8_0_31" | "database_version": "MYSQL_8_4" | `database_version` changes from `MYSQL_8_0_31` to `MYSQL_8_4`
        azurerm_postgresql_flexible_server | "version": "13" | "version": "16" | `version` changes from `13` to `16`
        aws_elasticache_replication_group | "engine_version": "6.2" | "engine_version": "7.1" | `engine_version` changes from `6.2` to `7.1`
        aws_opensearch_domain | "engine_version": "Elasticsearch_7.10" | "engine_version": "OpenSearch_2.11" | `engine_version` changes from `Elasticsearch_7.10` to `OpenSearch_2.11`
        """)
    void another_major_version_is_asked_about(String type, String before, String after, String change) {
        assertThat(ReachRulesTest.found(type, resource(before), resource(after), "{}", "{}"))
                .containsExactly("backup-lowered: " + change + ", a different major version.");
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
        aws_db_instance | "engine": "postgres", "engine_version": "16.3" | "engine": "postgres", "engine_version": "16.4"
        aws_db_instance | "engine": "postgres", "engine_version": "16" | "engine": "postgres", "engine_version": "16.4"
        aws_rds_cluster | "engine": "aurora-mysql", "engine_version": "8.0.mysql_aurora.3.04.0" | "engine": "aurora-mysql", "engine_version": "8.0.mysql_aurora.3.08.0"
        google_sql_database_instance | "database_version": "MYSQL_8_0" | "database_version": "MYSQL_8_0_31"
        azurerm_mysql_flexible_server | "version": "8.0.21" | "version": "8.0.30"
        aws_elasticache_replication_group | "engine_version": "7.0" | "engine_version": "7.1"
        aws_rds_cluster_instance | "engine_version": "13.14" | "engine_version": "16.3"
        helm_release | "version": "12.1.0" | "version": "13.0.0"
        """)
    void a_minor_one_and_that_of_something_else_is_an_everyday_change(String type, String before, String after) {
        assertThat(ReachRulesTest.found(type, resource(before), resource(after), "{}", "{}"))
                .isEmpty();
    }

    /** A version that is written down nowhere is the provider's to fill in. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"engine_version": {"references": ["aws_x.y.version", "aws_x.y"]}} | 1
        {"name": {}} | 0
        """)
    void one_that_nobody_knows_yet_may_be_any(String configured, int findings) {
        assertThat(ReachRulesTest.found(
                        "aws_db_instance",
                        resource("\"engine_version\": \"13.14\""),
                        "{\"name\": \"x\"}",
                        "{\"engine_version\": true}",
                        configured))
                .hasSize(findings);
    }
}

package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdoptPortsTest {
    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "cyrilgdn/postgresql; host = \"db.example.com\"; network postgresql:5432",
                "cyrilgdn/postgresql; port = 6432; network postgresql:6432",
                "petoju/mysql; endpoint = \"db.example.com:3307\"; network mysql:3307",
                "hashicorp/vault; address = \"https://vault.example.com:8200/\"; network vault:8200",
                "hashicorp/vault; address = \"https://vault.example.com\"; ''",
                "integrations/github; owner = \"shop\"; ''"
            })
    void a_provider_on_a_blocked_port_is_a_need(String source, String setting, String expected) throws IOException {
        Path repository = AdoptRun.write(temp.resolve("infra"), "app/main.tf", """
                terraform {
                  required_providers {
                    server = { source = "%s", version = "1.0.0" }
                  }
                }
                provider "server" {
                  %s
                }
                resource "terraform_data" "one" {}
                """.formatted(source, setting));
        AdoptRun run = AdoptRun.of(repository, temp.resolve("out"));

        assertThat(run.needs("app").stream()
                        .filter(need -> need.startsWith("network"))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
        assertThat(Files.readString(run.file("app")).contains("runs.egress")).isEqualTo(!expected.isEmpty());
    }
}

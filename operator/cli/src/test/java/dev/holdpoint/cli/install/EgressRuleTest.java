package dev.holdpoint.cli.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.cli.EgressRule;
import dev.holdpoint.cli.folder.ChartValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EgressRuleTest {
    private static final YAMLMapper YAML = new YAMLMapper();

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "https://10.0.0.7:3000/shop/infra.git; 3000; {ipBlock: {cidr: 10.0.0.7/32}}",
                "ssh://[fd00::7]:2222/shop/infra.git; 2222; {ipBlock: {cidr: \"fd00::7/128\"}}",
                "ssh://git.example.com/shop/infra.git; 22; {ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16, 168.63.129.16/32]}}",
                "https://gitea.forge.svc:3000/shop/infra.git; 3000; {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: forge}}}"
            })
    void a_repository_on_another_port_gets_the_narrowest_rule(String url, int port, String peer) throws IOException {
        assertThat(EgressRule.toRepository(url).orElseThrow().tree())
                .isEqualTo(YAML.readTree("{to: [" + peer + "], ports: [{protocol: TCP, port: " + port + "}]}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "https://git.example.com/a/b.git; {}; false",
                "ssh://ssh.example.com:443/a/b.git; {}; false",
                "https://git.example.com:3000/a/b.git; {}; true",
                "https://git.example.com:3000/a/b.git; {runs: {egress: [{ports: [{port: 3000}]}]}}; false",
                "https://git.example.com:3000/a/b.git; {runs: {egress: [{ports: [{port: 2000, endPort: 4000}]}]}}; false",
                "https://git.example.com:3000/a/b.git; {runs: {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8}}]}]}}; false",
                "https://git.example.com:3000/a/b.git; {runs: {egress: [{ports: [{port: 22}, {protocol: UDP, port: 3000}]}]}}; true",
                "https://git.example.com:3000/a/b.git; {proxy: {url: \"http://proxy:3128\"}}; false",
                "ssh://git.example.com/a/b.git; {proxy: {url: \"http://proxy:3128\"}}; true"
            })
    void install_warns_of_a_repository_that_applies_cannot_reach(String url, String values, boolean warns)
            throws IOException {
        Optional<String> warning =
                new ChartValues(Path.of("values.yaml"), YAML.readTree(values)).blockedRepository(url);

        assertThat(warning.isPresent()).isEqualTo(warns);
        warning.ifPresent(
                text -> assertThat(text).contains("git.example.com on port", "runs.egress in values.yaml: {\"to\":"));
    }
}

package dev.holdpoint.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each sample repository is adopted, and passes the scan without an edit. */
final class AdoptSamplesTest {
    private static final Path SAMPLES =
            Path.of(System.getProperty("holdpoint.root"), "e2e/src/test/resources/repositories");

    @TempDir
    private Path out;

    static Stream<String> samples() throws IOException {
        try (Stream<Path> folders = Files.list(SAMPLES)) {
            return folders.map(folder -> folder.getFileName().toString()).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void every_stack_passes_the_scan(String sample) throws IOException {
        AdoptRun.of(SAMPLES.resolve(sample), out).assertAllPassScan();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            cloud-block              | prod               | credential aws, state remote app.terraform.io/quillfeather/parcels-prod
            file-per-item            | prod               | credential aws
            http-data                | prod               | credential aws
            parent-module            | live-prod          | credential aws
            provider-exec            | prod               | credential EKS access entries, credential aws, tool aws
            provider-fips-flag       | prod               | credential aws
            remote-state-role        | prod               | credential aws, credential role arn:aws:iam::123456789012:role/state-reader, state s3 quillfeather-states/depot.tfstate
            secret-from-environment  | dns                | secret edge_token
            symlinked-file           | live-prod          | credential aws
            terragrunt-unit          | live-prod-inbox    | credential AWS_REGION, credential aws
            version-with-v           | prod               | credential aws, module quillfeather/inbox/aws
            workspaces-and-var-files | app-prod, app-test | credential aws, workspace prod
            """)
    void finds_the_stacks_and_their_needs(String sample, String names, String needsOfFirst) throws IOException {
        AdoptRun run = AdoptRun.of(SAMPLES.resolve(sample), out);

        assertThat(String.join(", ", run.names())).isEqualTo(names);
        assertThat(String.join(", ", run.needs(run.names().getFirst()))).isEqualTo(needsOfFirst);
    }
}

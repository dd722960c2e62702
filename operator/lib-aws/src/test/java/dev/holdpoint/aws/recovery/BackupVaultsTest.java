package dev.holdpoint.aws.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.core.apply.RecoveryPoint;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

final class BackupVaultsTest {
    @ParameterizedTest
    @CsvSource({"arn:recovery-point:files, AVAILABLE", "arn:recovery-point:continuous:files, UNUSABLE"})
    void an_available_backup_counts_unless_it_is_continuous(String arn, RecoveryPoint.State state) throws IOException {
        byte[] answer = """
                {"RecoveryPoints": [{"RecoveryPointArn": "%s", "Status": "AVAILABLE", "BackupVaultName": "main"}]}
                """.formatted(arn).getBytes(StandardCharsets.UTF_8);
        HttpServer backup = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backup.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        backup.start();
        try {
            AwsCalls aws = new AwsCalls(
                    StaticCredentialsProvider.create(AwsBasicCredentials.create("id", "secret")),
                    "eu-central-1",
                    Optional.of(
                            URI.create("http://127.0.0.1:" + backup.getAddress().getPort())));
            DataResource bucket =
                    new DataResource(DataKind.S3_BUCKET, "a.b", "arn:aws:s3:::files", aws.region(), "", false);

            assertThat(new BackupVaults(aws, bucket, "arn:aws:iam::123456789012:role/read").list())
                    .map(RecoveryPoint::state)
                    .containsExactly(state);
        } finally {
            backup.stop(0);
        }
    }
}

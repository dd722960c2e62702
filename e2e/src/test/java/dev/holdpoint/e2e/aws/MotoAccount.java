package dev.holdpoint.e2e.aws;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.aws.recovery.AwsRecoveryPoints;
import dev.holdpoint.core.verdict.dataloss.DataKind;
import dev.holdpoint.core.verdict.dataloss.DataResource;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.ports.RecoveryPoints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.rds.RdsClient;
import software.amazon.awssdk.services.rds.model.DBInstance;
import software.amazon.awssdk.services.rds.model.DBSnapshot;

/**
 * An AWS account in moto, on loopback. Moto has no recovery points in AWS Backup, so a server in front of it answers that one
 * request.
 */
public final class MotoAccount implements AutoCloseable {
    public static final String REGION = "eu-central-1";
    public static final String READ_ROLE = "arn:aws:iam::123456789012:role/read";
    public static final String BACKUP_ROLE = "arn:aws:iam::123456789012:role/backup";

    private static final String HERE = "127.0.0.1";
    private static final AwsCredentialsProvider KEYS =
            StaticCredentialsProvider.create(AwsBasicCredentials.create("none", "none"));

    public final URI endpoint;
    public final RdsClient rds;

    /** The JSON array with which AWS Backup lists any resource's recovery points; empty to deny the request. */
    public volatile Optional<String> vaults = Optional.of("[]");

    private final Path folder;
    private final Daemons daemons;
    private final HttpServer front;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public MotoAccount() throws IOException {
        Cache cache = Cache.ofThisMachine();
        Optional<Moto> moto = Moto.find(cache, new Progress(System.err, cache));
        assumeTrue(moto.isPresent(), Moto.missing());
        int port;
        try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        folder = cache.folder("moto", "test-" + ProcessHandle.current().pid() + "-" + port);
        daemons = new Daemons(folder);
        moto.get().start(daemons, HERE, port);
        endpoint = URI.create("http://" + HERE + ":" + port);
        front = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        front.createContext("/", this::answer);
        front.start();
        rds = client(RdsClient.builder());
    }

    public <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> C client(B builder) {
        return builder.endpointOverride(endpoint)
                .region(Region.of(REGION))
                .credentialsProvider(KEYS)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    /** The real adapter on this account. */
    public RecoveryPoints recoveryPoints() {
        return new AwsRecoveryPoints(
                KEYS,
                Optional.of(
                        URI.create("http://" + HERE + ":" + front.getAddress().getPort())));
    }

    /** Creates a database, which gets an automatic snapshot. */
    public DataResource database(String name) {
        DBInstance made = rds.createDBInstance(it -> it.dbInstanceIdentifier(name)
                        .engine("postgres")
                        .dbInstanceClass("db.t3.micro")
                        .allocatedStorage(20)
                        .masterUsername("shop")
                        .masterUserPassword("not-a-secret")
                        .backupRetentionPeriod(7))
                .dbInstance();
        return new DataResource(
                DataKind.RDS_INSTANCE,
                "aws_db_instance." + name,
                made.dbInstanceArn(),
                REGION,
                made.dbiResourceId(),
                false);
    }

    /** @param type {@code manual} or {@code automated} */
    public List<DBSnapshot> snapshots(String database, String type) {
        return rds.describeDBSnapshots(it -> it.dbInstanceIdentifier(database).snapshotType(type))
                .dbSnapshots();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestURI().getRawPath().matches("/resources/.+/recovery-points/?")) {
                Optional<String> points = vaults;
                if (points.isEmpty()) {
                    exchange.getResponseHeaders().add("x-amzn-ErrorType", "AccessDeniedException");
                }
                send(
                        exchange,
                        points.isPresent() ? 200 : 403,
                        points.map(it -> "{\"RecoveryPoints\": " + it + "}")
                                .orElse("{}")
                                .getBytes(StandardCharsets.UTF_8));
            } else {
                forward(exchange);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void forward(HttpExchange exchange) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint.resolve(exchange.getRequestURI()))
                .method(
                        exchange.getRequestMethod(),
                        HttpRequest.BodyPublishers.ofByteArray(
                                exchange.getRequestBody().readAllBytes()));
        for (String name : List.of("Authorization", "Content-Type", "X-Amz-Target", "User-Agent")) {
            Optional.ofNullable(exchange.getRequestHeaders().getFirst(name))
                    .ifPresent(value -> request.header(name, value));
        }
        HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        send(exchange, response.statusCode(), response.body());
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        rds.close();
        front.stop(0);
        http.close();
        daemons.stop("moto", Duration.ZERO);
        FileTree.delete(folder);
    }
}

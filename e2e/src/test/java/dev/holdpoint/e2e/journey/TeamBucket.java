package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import dev.holdpoint.devtools.aws.MinioServer;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.NodePorts;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.git.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;

/**
 * A team's state bucket on MinIO. As AWS would, MinIO exchanges the tokens of the cluster's runs for sessions of a role.
 */
public final class TeamBucket implements AutoCloseable {
    public static final String NAME = "shop-states";

    /** The plans' role. MinIO derives its name from the SHA-1 of the tokens' audience. */
    public static final String ROLE = "arn:minio:iam:::role/oxnUw3DAuQF1uggjXGxI2AmW8IA";

    private static final String POLICY = "runs";
    private static final String REGION = "us-east-1";

    private final TeamSite site;
    private final MinioServer minio;
    private final HttpServer issuer;
    private final String url;

    public TeamBucket(TeamSite site, Path folder) throws IOException {
        this.site = site;
        minio = new MinioServer(
                folder, site.cluster().authority(), site.cluster().nodeAddress(), NodePorts.MINIO);
        url = minio.settings(NAME).endpoint;
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/", exchange -> {
            byte[] body = (exchange.getRequestURI().getPath().equals("/keys")
                            ? site.admin().run("get", "--raw", "/openid/v1/jwks")
                            : "{\"issuer\": \"%1$s\", \"jwks_uri\": \"%1$s/keys\"}".formatted(issuerUrl()))
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            try (exchange) {
                exchange.getResponseBody().write(body);
            }
        });
        issuer.start();
        start();
        try (S3Client s3 = minio.client()) {
            if (s3.listBuckets().buckets().isEmpty()) {
                s3.createBucket(it -> it.bucket(NAME));
            }
            s3.putBucketVersioning(it -> it.bucket(NAME)
                    .versioningConfiguration(versions -> versions.status(BucketVersioningStatus.ENABLED)));
        }
    }

    private String issuerUrl() {
        return "http://" + issuer.getAddress().getAddress().getHostAddress() + ":"
                + issuer.getAddress().getPort();
    }

    /** The server ends with the cluster, and keeps its data. */
    public void start() {
        Cache cache = Cache.ofThisMachine();
        GoTools tools = new GoTools(TeamSite.ROOT, cache, new Progress(System.err, cache));
        tools.unavailable(GoTool.MINIO).ifPresent(why -> Assumptions.abort(why));
        minio.start(
                tools.binary(GoTool.MINIO),
                site.guests(),
                Map.of(
                        "MINIO_IDENTITY_OPENID_CONFIG_URL",
                        issuerUrl() + "/.well-known/openid-configuration",
                        "MINIO_IDENTITY_OPENID_CLIENT_ID",
                        "sts.amazonaws.com",
                        "MINIO_IDENTITY_OPENID_ROLE_POLICY",
                        POLICY));
    }

    /** The environment of a person with the administrator's keys, who also gives them to the attestor. */
    public Map<String, String> environment() {
        return Map.of(
                "AWS_ACCESS_KEY_ID", MinioServer.ACCESS_KEY_ID,
                "AWS_SECRET_ACCESS_KEY", minio.secretAccessKey(),
                "HOLDPOINT_COPIES_ACCESS_KEY_ID", MinioServer.ACCESS_KEY_ID,
                "HOLDPOINT_COPIES_SECRET_ACCESS_KEY", minio.secretAccessKey(),
                "AWS_CA_BUNDLE", site.cluster().authority().certificateFile().toString());
    }

    public String url() {
        return url;
    }

    /** The arguments of a {@code backend} block or of a {@code terraform_remote_state}, without the lock. */
    public String arguments(String stack) {
        return """
                    bucket                      = "%s"
                    key                         = "%s.tfstate"
                    region                      = "%s"
                    endpoints                   = { s3 = "%s" }
                    use_path_style              = true
                    skip_credentials_validation = true
                    skip_requesting_account_id  = true
                """.formatted(NAME, stack, REGION, url);
    }

    public String backendBlock(String stack) {
        return "terraform {\n  backend \"s3\" {\n" + arguments(stack)
                + "    use_lockfile                = true\n  }\n}\n";
    }

    /** Lets runs read every state but the denied ones. */
    public void denyToRuns(List<String> denied) throws IOException {
        ObjectNode policy = JsonNodeFactory.instance.objectNode().put("Version", "2012-10-17");
        ArrayNode statements = policy.putArray("Statement");
        ObjectNode allow = statements.addObject().put("Effect", "Allow");
        allow.putArray("Action").add("s3:GetObject").add("s3:ListBucket");
        allow.putArray("Resource").add("arn:aws:s3:::*");
        denied.forEach(stack -> statements
                .addObject()
                .put("Effect", "Deny")
                .put("Action", "s3:GetObject")
                .put("Resource", "arn:aws:s3:::" + NAME + "/" + stack + ".tfstate"));
        putPolicy(policy.toString());
    }

    private void putPolicy(String policy) throws IOException {
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(it -> it.identity(AwsBasicCredentials.create(MinioServer.ACCESS_KEY_ID, minio.secretAccessKey()))
                        .request(SdkHttpRequest.builder()
                                .method(SdkHttpMethod.PUT)
                                .uri(URI.create(url + "/minio/admin/v3/add-canned-policy"))
                                .putRawQueryParameter("name", POLICY)
                                .build())
                        .payload(ContentStreamProvider.fromUtf8String(policy))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, REGION))
                .request();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(signed.getUri()).PUT(HttpRequest.BodyPublishers.ofString(policy));
        signed.forEachHeader((header, values) -> {
            if (!header.equalsIgnoreCase("Host")) {
                request.header(header, values.getFirst());
            }
        });
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(Trust.context(minio.settings(NAME).caBundle))
                .build()) {
            HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The keys of the current objects. */
    public List<String> keys() {
        try (S3Client s3 = minio.client()) {
            return s3.listObjectsV2(it -> it.bucket(NAME)).contents().stream()
                    .map(it -> it.key())
                    .toList();
        }
    }

    @Override
    public void close() {
        issuer.stop(0);
    }
}

package dev.holdpoint.e2e.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.holdpoint.devtools.aws.Moto;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Several AWS accounts in moto, behind a wrapper that knows each caller. {@code moto/accounts.py} says what it checks. */
public final class MotoAccounts implements AutoCloseable {
    public static final String REGION = "eu-central-1";
    private static final JsonMapper JSON = new JsonMapper();

    public final String endpoint;
    private final Daemons daemons;
    private final Path calls;
    private int taken;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param caller the ARN of a user or a role, or the subject of a token */
    public record Call(String caller, String action, String resource, boolean allowed) {}

    /**
     * @param folder for its logs
     * @param simulator the command that judges requests; empty to allow them all
     */
    public MotoAccounts(Path folder, String address, List<String> simulator) throws IOException {
        Cache cache = Cache.ofThisMachine();
        Optional<Moto> moto = Moto.find(cache, new Progress(System.err, cache));
        assumeTrue(moto.isPresent(), Moto.missing());
        int port;
        try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getByName(address))) {
            port = free.getLocalPort();
        }
        endpoint = "http://" + address + ":" + port;
        calls = TextFile.write(folder.resolve("calls.jsonl"), "");
        daemons = new Daemons(folder);
        Path script = Path.of(System.getProperty("holdpoint.root"), "e2e/src/test/resources/moto/accounts.py");
        List<String> arguments =
                new ArrayList<>(List.of(script.toString(), address, Integer.toString(port), calls.toString()));
        arguments.addAll(simulator);
        moto.get().start(daemons, address, port, arguments);
    }

    /** @param identity {@code user-ACCOUNT-NAME} or {@code role-ACCOUNT-NAME} */
    public Map<String, String> environment(String identity) {
        return Map.of(
                "AWS_ACCESS_KEY_ID", identity,
                "AWS_SECRET_ACCESS_KEY", "none",
                "AWS_ENDPOINT_URL", endpoint,
                "AWS_ENDPOINT_URL_STS", endpoint,
                "AWS_EC2_METADATA_DISABLED", "true");
    }

    /** Calls an operation of boto3, such as {@code create_role} of {@code iam}, as the account's administrator. */
    public JsonNode administer(String account, String service, String operation, Map<String, ?> parameters) {
        try {
            String order = JSON.writeValueAsString(Map.of(
                    "account",
                    account,
                    "region",
                    REGION,
                    "service",
                    service,
                    "operation",
                    operation,
                    "parameters",
                    parameters));
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(URI.create(endpoint + "/moto-api/administer"))
                            .POST(HttpRequest.BodyPublishers.ofString(order))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode())
                    .as(() -> order + "\n" + daemons.lastWords("moto"))
                    .isEqualTo(200);
            return JSON.readTree(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** The names of an account's SNS topics. */
    public List<String> topics(String account) {
        return administer(account, "sns", "list_topics", Map.of()).findValuesAsText("TopicArn").stream()
                .map(arn -> arn.substring(arn.lastIndexOf(':') + 1))
                .toList();
    }

    /** The requests since the last call of this method. */
    public List<Call> takeCalls() throws IOException {
        List<String> lines = Files.readAllLines(calls);
        List<Call> all = new ArrayList<>();
        for (String line : lines.subList(taken, lines.size())) {
            all.add(JSON.readValue(line, Call.class));
        }
        taken = lines.size();
        return all;
    }

    /** The end of the server's log. */
    public String lastWords() {
        return daemons.lastWords("moto");
    }

    @Override
    public void close() {
        http.close();
        daemons.stop("moto", Duration.ZERO);
    }
}

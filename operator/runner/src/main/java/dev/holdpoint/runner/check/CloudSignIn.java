package dev.holdpoint.runner.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.holdpoint.api.CheckOutcome;
import dev.holdpoint.api.CheckResult;
import dev.holdpoint.ports.run.RunPaths;
import dev.holdpoint.ports.run.RunVariables;
import dev.holdpoint.ports.run.StackCheck;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Exchanges the plan's token at its cloud's token service, as a provider would. No result contains a credential. */
final class CloudSignIn {
    /** The token services whose address a stack cannot set. */
    record Services(String googleSts, String googleIam, String azure) {
        static final Services PUBLIC = new Services(
                "https://sts.googleapis.com",
                "https://iamcredentials.googleapis.com",
                "https://login.microsoftonline.com");
    }

    private static final String GOOGLE_SCOPE = "https://www.googleapis.com/auth/cloud-platform";
    private static final Pattern PROFILE_ROLE = Pattern.compile("(?m)^role_arn = (.+)$");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path tokenFile;
    private final Map<String, String> environment;
    private final Services services;
    private final List<StateObjectProbe.Session> sessions = new ArrayList<>();
    private String token = "";

    CloudSignIn(Path tokenFile, Map<String, String> environment, Services services) {
        this.tokenFile = tokenFile;
        this.environment = environment;
        this.services = services;
    }

    /** One exchange, which returns the identity that it got. */
    private interface Exchange {
        String identity() throws IOException, InterruptedException, Denied;
    }

    private static final class Denied extends Exception {
        @java.io.Serial
        private static final long serialVersionUID = 1L;

        Denied(HttpResponse<String> answer, String why) {
            super(answer.uri().getHost() + " answers HTTP " + answer.statusCode()
                    + (why.isBlank() ? "" : ", " + why.strip()));
        }
    }

    List<CheckResult> run() throws InterruptedException {
        try {
            token = Files.readString(tokenFile).strip();
        } catch (IOException e) {
            return List.of(
                    StackCheck.result(
                            CheckOutcome.Warning,
                            "cloud: no sign-in was tried, because the stack has no cloud.tokenAudience",
                            "if its providers need a cloud, see docs/install/cloud-sign-in.md; credentials in the stack's secrets are not tested"));
        }
        if (environment.containsKey(RunVariables.GOOGLE_PROVIDER)) {
            return List.of(attempt("Google Cloud", this::google));
        }
        if (environment.containsKey(RunVariables.AZURE)) {
            return List.of(attempt("Azure", this::azure));
        }
        return aws();
    }

    private CheckResult attempt(String target, Exchange exchange) throws InterruptedException {
        String failed = "cloud: plans cannot sign in to " + target + ": ";
        try {
            return StackCheck.passed("cloud: plans sign in as " + exchange.identity());
        } catch (Denied e) {
            return StackCheck.failed(
                    failed + e.getMessage().replace(token, "(token)"),
                    "the identity must exist, and trust the issuer " + claim("iss") + ", the subject " + claim("sub")
                            + " and the audience " + claim("aud") + " (docs/install/cloud-sign-in.md)");
        } catch (IOException e) {
            return StackCheck.failed(
                    failed + "the token service cannot be reached: " + ConnectionCheck.describe(e),
                    ConnectionCheck.EGRESS);
        } catch (IllegalArgumentException e) {
            return StackCheck.failed(
                    failed + e.getMessage(), "correct the stack's cloud.plan with `holdpoint settings edit`");
        }
    }

    private List<CheckResult> aws() throws InterruptedException {
        List<CheckResult> all = new ArrayList<>();
        Set<String> roles = new LinkedHashSet<>();
        Optional<String> own = variable("AWS_ROLE_ARN");
        own.ifPresent(roles::add);
        PROFILE_ROLE
                .matcher(environment.getOrDefault(RunVariables.AWS_CONFIG, ""))
                .results()
                .forEach(role -> roles.add(role.group(1)));
        String file = RunPaths.CLOUD_FOLDER + "/token";
        if (roles.isEmpty() || (own.isPresent() && !file.equals(environment.get("AWS_WEB_IDENTITY_TOKEN_FILE")))) {
            all.add(StackCheck.failed(
                    "cloud: providers would not find the plan's AWS role or its token",
                    "set AWS_ROLE_ARN, and AWS_WEB_IDENTITY_TOKEN_FILE=" + file + ", in the stack's cloud.plan"));
        }
        for (String role : roles) {
            all.add(attempt(role, () -> assume(role)));
        }
        return all;
    }

    /** This call needs no signature. */
    private String assume(String role) throws IOException, InterruptedException, Denied {
        String domain = role.startsWith("arn:aws-cn:") ? "amazonaws.com.cn" : "amazonaws.com";
        String url = variable("AWS_ENDPOINT_URL_STS")
                .or(() -> variable("AWS_ENDPOINT_URL"))
                .orElseGet(() -> "https://sts."
                        + variable("AWS_REGION")
                                .or(() -> variable("AWS_DEFAULT_REGION"))
                                .map(region -> region + ".")
                                .orElse("")
                        + domain);
        HttpResponse<String> answer = post(
                url,
                Map.of(
                        "Action",
                        "AssumeRoleWithWebIdentity",
                        "Version",
                        "2011-06-15",
                        "RoleArn",
                        role,
                        "RoleSessionName",
                        variable("AWS_ROLE_SESSION_NAME").orElse("holdpoint-doctor"),
                        "DurationSeconds",
                        "900",
                        "WebIdentityToken",
                        token));
        if (answer.statusCode() != HttpURLConnection.HTTP_OK
                || element(answer, "SecretAccessKey").isEmpty()) {
            throw new Denied(answer, element(answer, "Code") + " " + element(answer, "Message"));
        }
        sessions.add(new StateObjectProbe.Session(
                role,
                element(answer, "AccessKeyId"),
                element(answer, "SecretAccessKey"),
                element(answer, "SessionToken")));
        // MinIO leaves the ARN empty.
        return element(answer, "Arn").isEmpty() ? role : element(answer, "Arn");
    }

    /** The AWS sessions that {@link #run} got. */
    List<StateObjectProbe.Session> sessions() {
        return List.copyOf(sessions);
    }

    private static String element(HttpResponse<String> xml, String name) {
        return element(xml.body(), name);
    }

    static String element(String xml, String name) {
        Matcher found = Pattern.compile("<" + name + ">([^<]*)</").matcher(xml);
        return found.find() ? found.group(1).strip() : "";
    }

    private String google() throws IOException, InterruptedException, Denied {
        String provider = environment.get(RunVariables.GOOGLE_PROVIDER);
        String federated = granted(
                post(
                        services.googleSts() + "/v1/token",
                        Map.of(
                                "grant_type",
                                "urn:ietf:params:oauth:grant-type:token-exchange",
                                "audience",
                                provider,
                                "scope",
                                GOOGLE_SCOPE,
                                "requested_token_type",
                                "urn:ietf:params:oauth:token-type:access_token",
                                "subject_token_type",
                                "urn:ietf:params:oauth:token-type:jwt",
                                "subject_token",
                                token)),
                "access_token");
        Optional<String> account = variable(RunVariables.GOOGLE_SERVICE_ACCOUNT);
        if (account.isEmpty()) {
            return "the subject " + claim("sub") + " of " + provider;
        }
        granted(
                send(request(
                                services.googleIam() + "/v1/projects/-/serviceAccounts/" + account.get()
                                        + ":generateAccessToken",
                                "application/json",
                                "{\"scope\": [\"" + GOOGLE_SCOPE + "\"]}")
                        .header("Authorization", "Bearer " + federated)),
                "accessToken");
        return account.get();
    }

    private String azure() throws IOException, InterruptedException, Denied {
        String tenant = azureVariable("TENANT_ID");
        String client = azureVariable("CLIENT_ID");
        granted(
                post(
                        services.azure() + "/" + tenant + "/oauth2/v2.0/token",
                        Map.of(
                                "grant_type",
                                "client_credentials",
                                "client_id",
                                client,
                                "scope",
                                "https://management.azure.com/.default",
                                "client_assertion_type",
                                "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
                                "client_assertion",
                                token)),
                "access_token");
        return "the client " + client + " of the Azure tenant " + tenant;
    }

    private String azureVariable(String name) {
        return variable("ARM_" + name)
                .or(() -> variable("AZURE_" + name))
                .orElseThrow(() -> new IllegalArgumentException("ARM_" + name + " is not set"));
    }

    private static String granted(HttpResponse<String> answer, String field) throws Denied {
        JsonNode body = json(answer.body());
        if (!body.hasNonNull(field)) {
            throw new Denied(
                    answer,
                    body.path("error_description")
                            .asText(body.at("/error/message").asText())
                            .lines()
                            .findFirst()
                            .orElse(""));
        }
        return body.path(field).asText();
    }

    private String claim(String name) {
        String[] parts = token.split("\\.");
        JsonNode value = json(new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8))
                .path(name);
        return (value.isArray() ? value.path(0) : value).asText();
    }

    /** A proxy may answer with a page, of which only the status is reported. */
    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    private static HttpResponse<String> post(String url, Map<String, String> form)
            throws IOException, InterruptedException {
        return send(request(
                url,
                "application/x-www-form-urlencoded",
                form.entrySet().stream()
                        .map(field ->
                                field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&"))));
    }

    private static HttpRequest.Builder request(String url, String type, String body) {
        return HttpRequest.newBuilder(URI.create(url))
                .timeout(ConnectionCheck.PATIENCE)
                .header("Content-Type", type)
                .POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(ConnectionCheck.PATIENCE)
                .build()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}

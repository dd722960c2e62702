package dev.holdpoint.runner.check;

import dev.holdpoint.api.CheckResult;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.run.StackCheck;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;

/**
 * Asks for the first byte of a backend's state object, without credentials and as each role of the stack's plans. Only the
 * store's own denial passes: an outage or a rejected signature says nothing about permissions.
 *
 * @param object its path must be encoded already
 */
public record StateObjectProbe(URI object, String region, SSLContext tls) {
    private static final String ACCEPT =
            ", or accept the risk with spec.backend.acceptPlanAccess (docs/operate/state-backend.md)";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String NO_BODY = Sha256.of(new byte[0]).hex();
    private static final int MAX_ERROR = 4096;

    /** A session of an AWS role. */
    public record Session(String role, String keyId, String secret, String token) {
        @Override
        public String toString() {
            return role;
        }
    }

    /** The result if the test could not be made. */
    public static CheckResult untested(String why, String remedy) {
        return StackCheck.ofBackend(StackCheck.failed(
                "backend: cannot tell whether plans can read the state object: " + why, remedy + ACCEPT));
    }

    public CheckResult run(List<Session> sessions) throws InterruptedException {
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .connectTimeout(ConnectionCheck.PATIENCE)
                .build();
        try {
            for (Optional<Session> session : Stream.concat(
                            sessions.stream().map(Optional::of), Stream.of(Optional.<Session>empty()))
                    .toList()) {
                Optional<CheckResult> problem = read(http, session);
                if (problem.isPresent()) {
                    return problem.get();
                }
            }
            return StackCheck.ofBackend(StackCheck.passed("backend: plans are denied the state object " + object));
        } catch (IOException | GeneralSecurityException e) {
            return untested(
                    object.getAuthority() + " cannot be reached from a run: " + ConnectionCheck.describe(e),
                    "allow its address and port in the chart value runs.egress");
        } finally {
            http.shutdownNow();
        }
    }

    private Optional<CheckResult> read(HttpClient http, Optional<Session> session)
            throws IOException, InterruptedException, GeneralSecurityException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(object).timeout(ConnectionCheck.PATIENCE).header("Range", "bytes=0-0");
        if (session.isPresent()) {
            sign(request, session.get());
        }
        HttpResponse<InputStream> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        boolean served = answer.statusCode() < HttpURLConnection.HTTP_MULT_CHOICE;
        String code;
        try (InputStream body = answer.body()) {
            code = served
                    ? ""
                    : CloudSignIn.element(new String(body.readNBytes(MAX_ERROR), StandardCharsets.UTF_8), "Code");
        }
        if (code.equals("AccessDenied")) {
            return Optional.empty();
        }
        String who = session.map(Session::role).orElse("anyone without credentials");
        return Optional.of(
                served || code.equals("NoSuchKey")
                        ? StackCheck.ofBackend(StackCheck.failed(
                                "backend: " + who + " can read " + object
                                        + ", so a plan could show the state's secrets to an agent",
                                "deny s3:GetObject and s3:GetObjectVersion on that object" + ACCEPT))
                        : untested(
                                (object + " answers " + who + " with HTTP " + answer.statusCode() + " " + code).strip(),
                                "check the bucket, region and endpoint in spec.backend.config"));
    }

    /** AWS Signature Version 4. A run has no AWS SDK. */
    private void sign(HttpRequest.Builder request, Session session) throws GeneralSecurityException {
        String time = TIME.format(Instant.now());
        List<String> scope = List.of(time.substring(0, time.indexOf('T')), region, "s3", "aws4_request");
        String names = "host;x-amz-content-sha256;x-amz-date;x-amz-security-token";
        // The HTTP client leaves a default port out of the Host header.
        String host = object.getRawAuthority().replaceFirst(object.getScheme().equals("https") ? ":443$" : ":80$", "");
        String canonical = String.join(
                "\n",
                "GET",
                object.getRawPath(),
                "",
                "host:" + host,
                "x-amz-content-sha256:" + NO_BODY,
                "x-amz-date:" + time,
                "x-amz-security-token:" + session.token(),
                "",
                names,
                NO_BODY);
        byte[] key = ("AWS4" + session.secret()).getBytes(StandardCharsets.UTF_8);
        for (String part : scope) {
            key = hmac(key, part);
        }
        byte[] signature = hmac(
                key,
                String.join(
                        "\n",
                        "AWS4-HMAC-SHA256",
                        time,
                        String.join("/", scope),
                        Sha256.of(canonical.getBytes(StandardCharsets.UTF_8)).hex()));
        request.header("x-amz-content-sha256", NO_BODY)
                .header("x-amz-date", time)
                .header("x-amz-security-token", session.token())
                .header(
                        "Authorization",
                        "AWS4-HMAC-SHA256 Credential=" + session.keyId() + "/" + String.join("/", scope)
                                + ", SignedHeaders=" + names + ", Signature="
                                + HexFormat.of().formatHex(signature));
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }
}

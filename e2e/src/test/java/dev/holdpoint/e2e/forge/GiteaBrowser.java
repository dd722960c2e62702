package dev.holdpoint.e2e.forge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.git.Trust;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

/** A person who is logged in to Gitea's web pages, for the settings that its API lacks. */
final class GiteaBrowser implements AutoCloseable {
    private static final String KEYS = "/user/settings/keys";

    private final String url;
    private final HttpClient http;

    GiteaBrowser(GiteaServer gitea, String account) {
        url = gitea.url();
        http = HttpClient.newBuilder()
                .sslContext(Trust.context(gitea.caBundle()))
                .cookieHandler(new CookieManager())
                .build();
        submit("/user/login", Map.of("user_name", account, "password", gitea.password(account)));
    }

    /** Signs Gitea's token, as the button Verify beside an SSH key asks. */
    void verifyKey(String fingerprint, SshSigner key) {
        String token = find(KEYS + "?verify_ssh=" + URLEncoder.encode(fingerprint, UTF_8), "value=\"([0-9a-f]{64})\"");
        submit(
                KEYS,
                Map.of(
                        "type",
                        "verify_ssh",
                        "title",
                        "none",
                        "content",
                        key.key().line(),
                        "fingerprint",
                        fingerprint,
                        "signature",
                        key.sign(token.getBytes(UTF_8), "gitea")));
    }

    private String find(String page, String regex) {
        return Pattern.compile(regex)
                .matcher(send(HttpRequest.newBuilder(URI.create(url + page))).body())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private void submit(String page, Map<String, String> fields) {
        StringBuilder form = new StringBuilder("_csrf=" + find(page, "name=\"_csrf\" value=\"([^\"]+)"));
        fields.forEach((name, value) -> form.append("&" + name + "=" + URLEncoder.encode(value, UTF_8)));
        HttpResponse<String> response = send(HttpRequest.newBuilder(URI.create(url + page))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form.toString())));
        assertThat(response.statusCode()).as("an accepted form redirects").isEqualTo(303);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    @Override
    public void close() {
        http.close();
    }
}

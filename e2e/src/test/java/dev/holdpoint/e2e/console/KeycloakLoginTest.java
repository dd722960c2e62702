package dev.holdpoint.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.holdpoint.console.ConsoleShop;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.image.Images;
import dev.holdpoint.e2e.cluster.LoopbackPort;
import dev.holdpoint.e2e.cluster.ServerProcess;
import dev.holdpoint.e2e.docs.DocPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * People log in at Keycloak, which is set up as docs/operate/console.md says. The console is a process with the arguments and the environment
 * that the chart makes of that page's values, behind TLS and on another site than Keycloak.
 */
class KeycloakLoginTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", "..")).toAbsolutePath();
    private static final String HOST = "holdpoint.example.com";
    private static final String CONSOLE = "https://" + HOST;
    private static final String PASSWORD = UUID.randomUUID().toString();

    @TempDir
    private Path folder;

    private ChromeDriver browser;

    @Test
    void only_a_member_of_the_group_gets_past_the_login() throws IOException {
        Daemons daemons = new Daemons(folder);
        Authority authority = new Authority(folder.resolve("tls"));
        int port = LoopbackPort.free();
        try (TlsIngress ingress =
                new TlsIngress(authority.server("ingress", List.of(HOST)).tls(), port)) {
            browser = Chromium.start(Map.of(HOST, ingress.port()));
            try (Keycloak keycloak = new Keycloak(ROOT, authority, daemons);
                    ConsoleShop shop = new ConsoleShop(Files.createDirectory(folder.resolve("shop")))) {
                addPeople(keycloak);
                String client = addClient(keycloak);
                String scope = addGroupsScope(keycloak);
                try (ServerProcess console = startConsole(daemons, container(keycloak, authority), shop, port)) {
                    // A realm often has this scope already, for another client.
                    browser.get(CONSOLE + "/stacks");
                    assertThat(text()).contains("invalid_scope", "must allow this client the scopes", "groups");
                    keycloak.put(client + "/default-client-scopes/" + scope);

                    logIn("mallory");
                    assertThat(text()).contains("mallory is in none of the groups", "/sales/platform");
                    assertNoSession();
                    logIn("nobody");
                    assertThat(text()).contains("named no groups for nobody");
                    assertNoSession();

                    logIn("ada");
                    assertThat(browser.getCurrentUrl()).isEqualTo(CONSOLE + "/stacks");
                    assertThat(text()).contains("shop", "Unlocked");
                    assertThat(browser.manage()
                                    .getCookieNamed("__Host-holdpoint-session")
                                    .isSecure())
                            .isTrue();
                    browser.findElement(By.linkText("Log out")).click();
                    assertNoSession();
                    assertThat(console.log()).containsOnlyOnce("login user=").contains("login user=ada");
                }
            } finally {
                browser.quit();
            }
        }
    }

    /** Mallory's group has the same name as Ada's, below another parent. */
    private static void addPeople(Keycloak keycloak) {
        keycloak.create("", """
                {"realm": "shop", "enabled": true,
                 "groups": [{"name": "platform"}, {"name": "sales", "subGroups": [{"name": "platform"}]}]}""");
        Map.of("ada", "\"/platform\"", "mallory", "\"/sales/platform\"", "nobody", "")
                .forEach((person, groups) -> keycloak.create("/shop/users", """
                        {"username": "%1$s", "firstName": "%1$s", "lastName": "Shop", "email": "%1$s@shop.example",
                         "enabled": true, "groups": [%2$s], "credentials": [{"type": "password", "value": "%3$s"}]}
                        """.formatted(person, groups, PASSWORD)));
    }

    /** Stores the client's secret as a key of {@code console-git}, and returns the client's path. */
    private String addClient(Keycloak keycloak) {
        String client = "/shop/clients/" + keycloak.create("/shop/clients", """
                {"clientId": "holdpoint", "publicClient": false, "redirectUris": ["%s/login/callback"],
                 "attributes": {"pkce.code.challenge.method": "S256"}}""".formatted(CONSOLE));
        TextFile.secret(
                folder.resolve("console-git/oidc-client-secret"),
                keycloak.get(client + "/client-secret").path("value").asText());
        return client;
    }

    private static String addGroupsScope(Keycloak keycloak) {
        return keycloak.create("/shop/client-scopes", """
                {"name": "groups", "protocol": "openid-connect", "protocolMappers": [
                  {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                   "config": {"claim.name": "groups", "full.path": "true", "id.token.claim": "true"}}]}""");
    }

    /** The console's container in the chart. */
    private JsonNode container(Keycloak keycloak, Authority authority) throws IOException {
        Path values = TextFile.write(
                folder.resolve("values.yaml"),
                DocPage.of(ROOT, "docs/operate/console.md")
                        .block("/realms/")
                        .replace("https://id.example.com", keycloak.url()));
        Cache cache = Cache.ofThisMachine();
        String manifests = Command.of(
                        new GoTools(ROOT, cache, new Progress(System.err, cache))
                                .binary(GoTool.HELM)
                                .toString(),
                        "template",
                        ROOT.resolve("charts/holdpoint").toString(),
                        "--show-only=templates/console.yaml",
                        "--values=" + values,
                        "--set-file=extraCAs=" + authority.certificateFile(),
                        "--set=image=holdpoint@sha256:%1$s,rosterPin=%1$s,installers={ada}".formatted("a".repeat(64)))
                .run();
        return new YAMLMapper()
                .readerFor(JsonNode.class).<JsonNode>readValues(manifests).readAll().stream()
                        .filter(object -> object.path("kind").asText().equals("Deployment"))
                        .findFirst()
                        .orElseThrow()
                        .at("/spec/template/spec/containers/0");
    }

    private ServerProcess startConsole(Daemons daemons, JsonNode container, ConsoleShop shop, int port) {
        Path kubeconfig = TextFile.write(folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: shop, cluster: {server: "%s"}}]
                users: [{name: console, user: {token: unchecked}}]
                contexts: [{name: shop, context: {cluster: shop, user: console}}]
                current-context: shop
                """.formatted(
                        shop.world.kube.client().getMasterUrl()));
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-jar",
                Images.jar(ROOT).toString()));
        container
                .path("args")
                .valueStream()
                .map(word -> word.asText()
                        .replace(
                                "/etc/holdpoint/git",
                                folder.resolve("console-git").toString()))
                .filter(word -> !word.startsWith("--probe-port"))
                .forEach(words::add);
        words.addAll(List.of("--port=" + port, "--kubeconfig=" + kubeconfig));
        Map<String, String> environment = container
                .path("env")
                .valueStream()
                .collect(Collectors.toMap(
                        it -> it.path("name").asText(), it -> it.path("value").asText()));
        return ServerProcess.start(daemons, "console", words, environment).awaitLog("The console is at " + CONSOLE);
    }

    private void logIn(String person) {
        browser.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.get(CONSOLE + "/stacks");
        browser.findElement(By.id("username")).sendKeys(person);
        browser.findElement(By.id("password")).sendKeys(PASSWORD, Keys.ENTER);
        assertThat(Wait.quietly(
                        Duration.ofMinutes(1),
                        Duration.ofMillis(100),
                        () -> browser.getCurrentUrl().startsWith(CONSOLE)))
                .withFailMessage(() -> "Keycloak did not send the browser back:\n"
                        + browser.findElement(By.tagName("body")).getText())
                .isTrue();
    }

    /** A page with a query does not redirect to Keycloak, which would remember the person. */
    private void assertNoSession() {
        browser.get(CONSOLE + "/stacks?q=");
        assertThat(text()).contains("shows nothing without a login").doesNotContain("Unlocked");
    }

    private String text() {
        return browser.findElement(By.tagName("main")).getText();
    }
}

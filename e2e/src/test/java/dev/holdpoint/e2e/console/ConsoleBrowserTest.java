package dev.holdpoint.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.PullRequestStatus;
import dev.holdpoint.api.TierName;
import dev.holdpoint.console.ConsoleServer;
import dev.holdpoint.console.ConsoleShop;
import dev.holdpoint.console.data.ChangeRow;
import dev.holdpoint.console.login.OidcLogin;
import dev.holdpoint.console.login.OidcSettings;
import dev.holdpoint.devtools.cluster.Authority;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Daemons;
import dev.holdpoint.devtools.cluster.GoTool;
import dev.holdpoint.devtools.cluster.GoTools;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.cluster.Wait;
import dev.holdpoint.devtools.forge.GiteaServer;
import dev.holdpoint.e2e.cluster.LoopbackPort;
import dev.holdpoint.git.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;

/** The console in headless Chromium. Screenshots of all pages go to {@code e2e/target/console}. */
class ConsoleBrowserTest {
    private static final Path ROOT =
            Path.of(System.getProperty("holdpoint.root", "..")).toAbsolutePath();

    private static ConsoleShop shop;
    private static ChromeDriver browser;

    @BeforeAll
    static void start(@TempDir Path folder) {
        browser = Chromium.start(Map.of());
        shop = new ConsoleShop(folder);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.quit();
        }
        if (shop != null) {
            shop.close();
        }
    }

    private static void add(String name, String title, Phase phase, String next, TierName tier, String summary) {
        ChangeStatus status = shop.add(name, title, phase, next).getStatus();
        status.tier = tier;
        status.summary = summary;
        status.approvals = phase == Phase.AwaitingApproval ? "1/2" : null;
        status.pullRequest = new PullRequestStatus();
        status.pullRequest.url = "https://git.example/shop/infra/pulls/7";
    }

    @Test
    void every_page_fits_a_phone_and_a_desktop_and_works_by_keyboard() throws IOException {
        shop.addTroubledStack();
        add(
                "old-exports",
                "Remove the old exports bucket",
                Phase.AwaitingApproval,
                "approvers",
                TierName.Critical,
                "+0 ~0 -1");
        add("rotate-certificates", "Rotate the certificates", Phase.Applying, "holdpoint", TierName.Normal, "+2 ~1 -0");
        add("clean-up", "Clean up unused resources", Phase.Refused, "requester", TierName.Critical, "+0 ~0 -4");
        add("queue-alarm", "Alarm on the queue's depth", Phase.Applied, "nobody", TierName.Low, "+1 ~0 -0");
        ChangeRow change = ChangeRow.of(shop.work.change());
        try (ConsoleServer server = shop.serve(0, Optional.empty())) {
            String console = "http://localhost:" + server.port();
            look(console + "/", "waiting");
            look(console + "/changes/" + change.id(), "change");
            shop.work.vote("ada", 1, "approve");
            shop.work.attest();
            shop.now = shop.now.plusSeconds(60);
            look(console + "/changes/" + change.id(), "approved");
            for (String page : List.of("changes", "stacks", "ledger")) {
                look(console + "/" + page, page);
            }
            look(console + "/stacks/payments-prod", "stack");

            for (String title : ConsoleShop.HOSTILE_TITLES) {
                String name = "hostile-" + ConsoleShop.HOSTILE_TITLES.indexOf(title);
                add(name, title, Phase.AwaitingApproval, "approvers", TierName.High, "+1 ~0 -0");
                look(console + "/changes/" + change.namespace() + "/" + name, name);
            }
            look(console + "/", "hostile");
            assertThat(text()).contains(ConsoleShop.HOSTILE_TITLES.getFirst());

            browser.get(console + "/changes");
            new Actions(browser)
                    .sendKeys(Keys.TAB, Keys.ENTER, Keys.TAB, "exports", Keys.ENTER)
                    .perform();
            Wait.until(
                    "the search ends",
                    Duration.ofSeconds(30),
                    () -> browser.getPageSource().contains("1 to 1 of 1"));
            assertThat(text()).contains("Remove the old exports bucket");
        }
    }

    private static String text() {
        return browser.findElement(By.tagName("main")).getText();
    }

    /** Opens a page in light at 1440 px, and in dark at 390 px. */
    private static void look(String url, String name) throws IOException {
        for (int width : List.of(390, 1440)) {
            boolean phone = width == 390;
            browser.executeCdpCommand(
                    "Emulation.setDeviceMetricsOverride",
                    Map.of("width", width, "height", phone ? 900 : 760, "deviceScaleFactor", 1, "mobile", phone));
            browser.executeCdpCommand(
                    "Emulation.setEmulatedMedia",
                    Map.of(
                            "features",
                            List.of(Map.of("name", "prefers-color-scheme", "value", phone ? "dark" : "light"))));
            browser.get(url);
            Path pictures = Files.createDirectories(ROOT.resolve("e2e/target/console"));
            Files.write(pictures.resolve(name + "-" + width + ".png"), browser.getScreenshotAs(OutputType.BYTES));
            assertThat(browser.getTitle()).endsWith("Holdpoint").doesNotContain("Server Error");
            assertThat(
                            browser.executeScript(
                                    "return [document.documentElement.scrollWidth,"
                                            + " getComputedStyle(document.body).backgroundColor,"
                                            + " document.querySelectorAll('script, main img, [href^=javascript], [autofocus]').length].join(' ')"))
                    .as("width, background and injected elements of %s", name)
                    .isEqualTo(width + (phone ? " rgb(15, 18, 23) 0" : " rgb(246, 247, 249) 0"));
        }
    }

    @Test
    void only_a_member_of_the_group_gets_past_the_login_at_gitea(@TempDir Path folder) throws IOException {
        Cache cache = Cache.ofThisMachine();
        GoTools tools = new GoTools(ROOT, cache, new Progress(System.err, cache));
        tools.unavailable(GoTool.GITEA).ifPresent(why -> assumeTrue(false, why));
        Daemons daemons = new Daemons(folder);
        Authority authority = new Authority(Files.createDirectory(folder.resolve("tls")));
        GiteaServer gitea = new GiteaServer(folder.resolve("gitea"), authority, "127.0.0.1", LoopbackPort.free());
        try {
            gitea.start(tools.binary(GoTool.GITEA), daemons);
            Map.of("ada", "platform", "mallory", "sales")
                    .forEach((person, group) -> gitea.admin()
                            .post("/admin/users/" + gitea.user(person).name() + "/orgs", Map.of("username", group)));
            int port = LoopbackPort.free();
            String console = "http://localhost:" + port;
            JsonNode client = gitea.admin()
                    .post(
                            "/user/applications/oauth2",
                            Map.of(
                                    "name",
                                    "console",
                                    "confidential_client",
                                    true,
                                    "redirect_uris",
                                    List.of(console + "/login/callback")));
            var settings = new OidcSettings(
                    URI.create(console),
                    URI.create(gitea.url()),
                    client.path("client_id").asText(),
                    () -> Optional.of(client.path("client_secret").asText()),
                    List.of("platform"),
                    "groups");
            var login = new OidcLogin(settings, Trust.context(gitea.caBundle()).getSocketFactory(), shop.clock);
            try (ConsoleServer server = shop.serve(port, Optional.of(login))) {
                look("http://localhost:" + server.port() + "/changes?q=memory", "login");
                assertThat(text()).contains("shows nothing without a login").doesNotContain("memory");

                logIn(gitea, console, "mallory");
                assertThat(text()).contains("mallory is in none of the groups");
                logIn(gitea, console, "ada");
                assertThat(browser.getCurrentUrl()).isEqualTo(console + "/stacks");
                assertThat(text()).contains("Unlocked");
                browser.findElement(By.linkText("Log out")).click();
                browser.get(console + "/stacks?q=");
                assertThat(text()).contains("shows nothing without a login");
            }
        } finally {
            gitea.stop(daemons);
        }
    }

    private static void logIn(GiteaServer gitea, String console, String person) {
        browser.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.get(console + "/stacks");
        browser.findElement(By.id("user_name")).sendKeys(person);
        browser.findElement(By.id("password")).sendKeys(gitea.password(person), Keys.ENTER);
        browser.findElement(By.id("authorize-app")).click();
        Wait.until(
                "Gitea sends the browser back",
                Duration.ofSeconds(30),
                () -> browser.getCurrentUrl().startsWith(console));
    }
}

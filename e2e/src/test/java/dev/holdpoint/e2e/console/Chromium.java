package dev.holdpoint.e2e.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.PackageManager;
import dev.holdpoint.devtools.cluster.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Starts a headless Chromium that reaches only this machine. */
final class Chromium {
    private static final Path BROWSER = Path.of("/usr/bin/chromium");
    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");

    private Chromium() {}

    /**
     * Installs it if it is missing, and skips the test if that is not possible.
     *
     * @param hosts names that lead to a port on the loopback address
     */
    static ChromeDriver start(Map<String, Integer> hosts) {
        if (!Files.exists(BROWSER) || !Files.exists(DRIVER)) {
            assumeTrue(PackageManager.APT.canInstall(), "install the packages chromium and chromium-driver");
            PackageManager.APT.install(
                    List.of("chromium", "chromium-driver"),
                    "a browser test",
                    new Progress(System.err, Cache.ofThisMachine()));
        }
        String mapped = hosts.entrySet().stream()
                .map(host -> "MAP " + host.getKey() + " 127.0.0.1:" + host.getValue() + ", ")
                .collect(Collectors.joining());
        ChromeOptions options = new ChromeOptions()
                .setBinary(BROWSER.toFile())
                .addArguments(
                        "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--hide-scrollbars")
                .addArguments(
                        "--no-proxy-server",
                        "--host-resolver-rules=" + mapped + "MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1");
        // The servers' certificates are from the test's own authority.
        options.setAcceptInsecureCerts(true);
        ChromeDriver browser = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(DRIVER.toFile())
                        .build(),
                options);
        browser.manage().timeouts().implicitlyWait(Duration.ofSeconds(30));
        return browser;
    }
}

package dev.holdpoint.providercache;

import dev.holdpoint.api.ModuleDownloads;
import dev.holdpoint.core.scan.ModuleRefused;
import dev.holdpoint.git.ModuleRemote;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLSocketFactory;

/** The hosts, certificates and credentials with which one stack downloads modules. */
final class ModuleHosts {
    private static final String FIELD = "moduleDownloads";

    private final AllowedHosts allowed;
    private final SSLSocketFactory tls;
    private final List<ModuleLogin> logins;

    ModuleHosts(ModuleDownloads settings, List<ModuleLogin> logins) {
        this.allowed = new AllowedHosts(
                FIELD,
                (problem, remedy) -> new ModuleRefused(
                        problem + ".", "Use another source, or ask a platform engineer to " + remedy + "."),
                settings.hosts,
                settings.registry);
        this.tls = Authorities.with(settings.caBundle, FIELD);
        this.logins = logins;
    }

    private ModuleHosts(AllowedHosts allowed, SSLSocketFactory tls) {
        this.allowed = allowed;
        this.tls = tls;
        this.logins = List.of();
    }

    /** The same hosts without credentials. */
    ModuleHosts anonymous() {
        return new ModuleHosts(allowed, tls);
    }

    /** For registries and archives. */
    Downloader http() {
        return downloader(login -> "Bearer " + login.token());
    }

    /** For Git servers. */
    Downloader gitHttp() {
        return downloader(login -> "Basic "
                + Base64.getEncoder()
                        .encodeToString((login.user() + ":" + login.token()).getBytes(StandardCharsets.UTF_8)));
    }

    /** @throws ModuleRefused if the host is not allowed */
    ModuleRemote git(URI url, Path folder) throws IOException {
        allowed.check(url);
        return new ModuleRemote(url.toString(), tls, login(url), folder);
    }

    private Optional<ModuleLogin> login(URI url) {
        return Downloader.Policy.narrowest(logins, url);
    }

    private Downloader downloader(Function<ModuleLogin, String> header) {
        return new Downloader(allowed, tls, new Downloader.Policy() {
            @Override
            public Optional<String> authorization(URI url, boolean redirected) {
                return login(url).map(header);
            }

            @Override
            public RuntimeException unexpected(URI url, int status, boolean redirected) {
                return failure(url, status);
            }

            @Override
            public RuntimeException tooLarge(String problem) {
                return new ModuleRefused(problem + ".", "Use another version, or copy the module into the repository.");
            }
        });
    }

    /** The query of a URL may contain a token, so no message shows it. */
    RuntimeException failure(URI url, int status) {
        String answered = AllowedHosts.host(url) + url.getRawPath() + " answered with HTTP " + status;
        return switch (status) {
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
                new Stalled(answered
                        + (login(url).isPresent()
                                ? "; check the source, and give the token for "
                                        + login(url).get().prefix() + " access"
                                : "; check the source, and add a credential if the module is private")
                        + " (docs/stacks/modules.md#private-modules)");
            case HttpURLConnection.HTTP_NOT_FOUND, HttpURLConnection.HTTP_GONE ->
                new ModuleRefused(
                        answered + ".",
                        "Correct the source. A private module needs a credential (docs/stacks/modules.md#private-modules).");
            default -> new Unavailable(answered);
        };
    }

    static URI url(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new ModuleRefused("it leads to an address that is not a URL.", "Correct the source.");
        }
    }
}

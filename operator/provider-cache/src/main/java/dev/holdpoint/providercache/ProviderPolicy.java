package dev.holdpoint.providercache;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.ModuleLogin;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The tokens and errors of provider and engine downloads. A token goes below its prefix, and never after a redirect. */
record ProviderPolicy(List<ModuleLogin> logins) implements Downloader.Policy {
    private static final String DOCS = " (docs/stacks/providers-and-engines.md#private-registries-and-mirrors)";

    @Override
    public Optional<String> authorization(URI url, boolean redirected) {
        return login(url).filter(any -> !redirected).map(login -> "Bearer " + login.token());
    }

    private Optional<ModuleLogin> login(URI url) {
        return Downloader.Policy.narrowest(logins, url);
    }

    /** The query of a URL may contain a token, so no message shows it. */
    @Override
    public RuntimeException unexpected(URI url, int status, boolean redirected) {
        String answered = AllowedHosts.host(url) + " answered with HTTP " + status;
        if (status != HttpURLConnection.HTTP_UNAUTHORIZED && status != HttpURLConnection.HTTP_FORBIDDEN) {
            return new Unavailable(answered);
        }
        answered += " for " + Excerpt.of(url.getRawPath(), 200);
        if (login(url).isPresent()) {
            return new Stalled(answered
                    + (redirected
                            ? " after a redirect, which no token follows; name the final URL in `providerDownloads`"
                            : "; renew the token for " + login(url).get().prefix() + ", or give it access")
                    + DOCS);
        }
        answered += "; if it needs a token, name one for this URL in `providerDownloads.credentials`" + DOCS;
        // Public hosts also answer 403 when they limit the rate.
        return status == HttpURLConnection.HTTP_FORBIDDEN ? new Unavailable(answered) : new Stalled(answered);
    }

    @Override
    public RuntimeException tooLarge(String problem) {
        return new Stalled(problem + "; use a provider image instead");
    }
}

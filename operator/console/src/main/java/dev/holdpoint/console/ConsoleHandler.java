package dev.holdpoint.console;

import dev.holdpoint.console.data.ClusterView;
import dev.holdpoint.console.data.GitMirrors;
import dev.holdpoint.console.login.OidcSettings;
import dev.holdpoint.console.page.ChangeLists;
import dev.holdpoint.console.page.ChangePage;
import dev.holdpoint.console.page.LedgerSearchPage;
import dev.holdpoint.console.page.PageQuery;
import dev.holdpoint.console.page.PageTemplates;
import dev.holdpoint.console.page.StackPages;
import dev.holdpoint.console.page.WebPage;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.Unavailable;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Checks access, and maps paths to pages. Only GET and HEAD exist. */
final class ConsoleHandler extends Handler.Abstract {
    private static final String NAME = "([a-z0-9][a-z0-9.-]{0,252})";
    private static final Pattern CHANGE = Pattern.compile("/changes/" + NAME + "/" + NAME);
    private static final Pattern STACK = Pattern.compile("/stacks/" + NAME);
    private static final String STYLE = PageTemplates.resource("console.css");
    private static final String ICON = PageTemplates.resource("icon.svg");

    private final ClusterView cluster;
    private final GitMirrors mirrors;
    private final Optional<LoginRoutes> login;
    private final Clock clock;

    ConsoleHandler(ClusterView cluster, GitMirrors mirrors, Optional<LoginRoutes> login, Clock clock) {
        this.cluster = cluster;
        this.mirrors = mirrors;
        this.login = login;
        this.clock = clock;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        WebExchange exchange = new WebExchange(request, response, callback);
        if (!request.getMethod().matches("GET|HEAD")) {
            response.getHeaders().put(HttpHeader.ALLOW, "GET, HEAD");
            exchange.tell(405, "Read-only", "The console changes nothing, and cannot approve.", "/", "Waiting changes");
        } else if (exchange.path().equals("/console.css")) {
            exchange.send(200, "text/css; charset=utf-8", STYLE);
        } else if (exchange.path().equals("/icon.svg")) {
            exchange.send(200, "image/svg+xml", ICON);
        } else if (login.isPresent()) {
            login.get().admit(exchange).ifPresent(user -> show(exchange, Optional.of(user)));
        } else if (OidcSettings.isLoopback(Request.getServerName(request))) {
            show(exchange, Optional.empty());
        } else {
            // Any web site could otherwise point its own name at 127.0.0.1, and read the forwarded port.
            exchange.tell(403, "Wrong address", "Without a login, the console answers only as localhost.", "", "");
        }
        return true;
    }

    private void show(WebExchange exchange, Optional<String> user) {
        WebPage page;
        try {
            page = page(exchange.path(), new PageQuery(exchange.query()), clock.instant());
        } catch (Unavailable | Stalled e) {
            page = WebPage.message(503, "This page is unavailable", e.getMessage(), "/", "Waiting changes");
        }
        exchange.send(page.status(), WebExchange.HTML, PageTemplates.render(page, user, cluster.trouble()));
    }

    private WebPage page(String path, PageQuery query, Instant now) {
        Matcher change = CHANGE.matcher(path);
        if (change.matches()) {
            return ChangePage.of(cluster, mirrors, change.group(1), change.group(2), query, now);
        }
        Matcher stack = STACK.matcher(path);
        if (stack.matches()) {
            return StackPages.one(cluster, mirrors.names(), stack.group(1), now);
        }
        return switch (path) {
            case "/" -> ChangeLists.waiting(cluster, mirrors.names(), now);
            case "/changes" -> ChangeLists.all(cluster, mirrors.names(), query, now);
            case "/stacks" -> StackPages.all(cluster, query, now);
            case "/ledger" -> LedgerSearchPage.of(cluster, mirrors, query, now);
            default -> WebPage.message(404, "No such page", "Check the address.", "/", "Waiting changes");
        };
    }
}

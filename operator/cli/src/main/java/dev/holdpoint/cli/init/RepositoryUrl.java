package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.cli.clone.GitWork;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A repository's address in any form that people copy: its web page, or its HTTPS or SSH clone URL.
 *
 * @param page the HTTPS address without {@code .git}; two slashes end the path of a GitLab that is served under one
 */
record RepositoryUrl(String page) {
    private static final Pattern SSH =
            Pattern.compile("ssh://(?:[^@/]+@)?([^:/]+)(?::[0-9]+)?/(.+)|[^@/:]+@([^:/]+):/?(.+)");
    private static final Pattern HTTPS =
            Pattern.compile("https://([-A-Za-z0-9.]+(?::[0-9]{1,5})?)(/[-\\w.~/]+/[-\\w.]+?)(?:\\.git)?/?");

    static RepositoryUrl parse(String given) {
        String text = given.strip();
        Matcher ssh = SSH.matcher(text);
        if (ssh.matches()) {
            text = "https://"
                    + (ssh.group(1) == null ? ssh.group(3) + "/" + ssh.group(4) : ssh.group(1) + "/" + ssh.group(2));
        } else if (!text.contains("://")) {
            text = "https://" + text;
        }
        // The page of a branch or a file, as a browser shows it.
        text = text.replaceFirst("/-/.*|/src/branch/.*", "")
                .replaceFirst("^(https://github\\.com/[^/]+/[^/]+)/.*", "$1");
        // The messages do not repeat the URL, which may contain a token.
        if (text.contains("@")) {
            throw UserError.badInput(
                    "the repository's URL contains a user or a password; remove everything between https:// and @");
        }
        Matcher https = HTTPS.matcher(text);
        if (!https.matches() || !isUri(text)) {
            throw UserError.badInputLine("the repository's URL is not of the form https://HOST/OWNER/NAME"
                    + (text.startsWith("http://") ? "; Holdpoint needs HTTPS" : ""));
        }
        return new RepositoryUrl(
                "https://" + https.group(1).toLowerCase(Locale.ROOT).replaceFirst(":443$", "") + https.group(2));
    }

    private static boolean isUri(String text) {
        try {
            URI uri = new URI(text);
            return uri.getHost() != null && uri.getPort() <= 0xFFFF;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** The origin of a checkout, without its credentials; empty if it has none on a forge. */
    static Optional<String> originOf(Path checkout) {
        GitWork.Result origin = new GitWork(checkout, Map.of()).attempt("config", "--get", "remote.origin.url");
        try {
            return Optional.of(parse(origin.output().replaceFirst("^https://[^/]*@", "https://"))
                    .page());
        } catch (UserError e) {
            return Optional.empty();
        }
    }

    /** The URL for Git. */
    String git() {
        return page.replaceFirst("(?<!:)//", "/") + ".git";
    }

    boolean marksGitLabPath() {
        return page.lastIndexOf("//") > "https:".length();
    }

    /** The forge's own URL, as far as it can be told without knowing its type. */
    String host() {
        return page.substring(0, page.indexOf('/', "https://".length()));
    }

    String name() {
        return page.substring(page.lastIndexOf('/') + 1);
    }
}

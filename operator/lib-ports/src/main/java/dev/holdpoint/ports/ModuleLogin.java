package dev.holdpoint.ports;

/**
 * A credential for private modules, registries and mirrors. Never prints the token.
 *
 * @param prefix the token is sent only to URLs below this one
 * @param user for Git; a registry takes the token alone
 */
public record ModuleLogin(String prefix, String user, String token) {
    /** GitHub, GitLab and Gitea accept it with any token. */
    public static final String USUAL_USER = "x-access-token";

    /** Whether a URL is below the prefix, however a server decodes it. */
    public boolean covers(String url) {
        String path = url.replaceFirst("\\?.*", "") + "/";
        String folder = prefix.replaceFirst("(\\.git)?/?$", "");
        return !path.matches("(?i).*(/\\.\\.?[/;]|%2e|%2f|%5c|%25).*")
                && (path.startsWith(folder + "/")
                        || (folder.indexOf('/', "https://".length()) > 0 && path.startsWith(folder + ".git/")));
    }

    @Override
    public String toString() {
        return "login for downloads at " + prefix;
    }
}

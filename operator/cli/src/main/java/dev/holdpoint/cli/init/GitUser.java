package dev.holdpoint.cli.init;

import dev.holdpoint.cli.UserError;
import dev.holdpoint.forge.github.GitHubApp;
import dev.holdpoint.forge.setup.ForgeDirectory;
import dev.holdpoint.git.Trust;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/**
 * The forge credential of the operator, the attestor or the reader, after the forge has accepted it.
 *
 * @param token for an App, one that lasts an hour
 * @param account empty for an App, and for a reader's token that may not read its own account
 * @param app a GitHub App's entries in the role's Git Secret; empty for a token
 */
record GitUser(String token, Optional<ForgeDirectory.Profile> account, Map<String, String> app, String defaultBranch) {
    private static final int MAX_TOKEN = 4096;

    static String token(String text) {
        String token = text.strip();
        if (token.length() > MAX_TOKEN || !token.matches("[!-~]+")) {
            throw UserError.badInput("expected one token, without spaces or other text");
        }
        return token;
    }

    /** @param writes false for the reader */
    static GitUser ofToken(ForgeSite site, String text, boolean writes) {
        String token = token(text);
        // Only the clone can check a token that has no access to the API.
        if (!writes && !site.profile().readScopeOpensApi()) {
            return new GitUser(token, site.directory(token).self(), Map.of(), "");
        }
        ForgeDirectory forge = site.directory(token);
        Optional<ForgeDirectory.Profile> account = forge.self();
        if (writes && account.isEmpty()) {
            throw UserError.badInputLine("the token cannot read its own account on this " + site.type() + "; it needs "
                    + site.profile().writeScopes());
        }
        String who = account.map(ForgeDirectory.Profile::login).orElse("the token");
        ForgeDirectory.Project project =
                project(site, forge, who, site.profile().accessAdvice());
        if (writes && project.readOnly()) {
            throw UserError.badInputLine(
                    who + " cannot push to " + site.url().page() + "; give that account write access");
        }
        return new GitUser(token, account, Map.of(), project.defaultBranch());
    }

    static GitUser ofApp(ForgeSite site, String id, String pem) {
        String token = new GitHubApp(
                        site.address(),
                        id,
                        Optional.empty(),
                        pem,
                        site.caBundle().map(Trust::context),
                        Clock.systemUTC())
                .token();
        return new GitUser(
                token,
                Optional.empty(),
                Map.of("github-app-id", id.strip(), "github-app-private-key", pem),
                project(site, site.directory(token), "the App", "Add the repository to the App's installation")
                        .defaultBranch());
    }

    private static ForgeDirectory.Project project(ForgeSite site, ForgeDirectory forge, String who, String causes) {
        return forge.project()
                .orElseThrow(() -> UserError.badInputLine(
                        site.url().page() + " does not exist, or " + who + " has no access to it. " + causes));
    }

    boolean isApp() {
        return !app.isEmpty();
    }

    /** With a token as the password, these forges accept any user name. */
    String username() {
        return account.map(ForgeDirectory.Profile::login).orElse(isApp() ? GitHubApp.GIT_USER : "reader");
    }

    /** Its entries in a Git Secret. */
    Map<String, String> entries(String prefix) {
        return isApp() ? app : Map.of(prefix + "username", username(), prefix + "password", token);
    }

    /** Never includes the token. */
    @Override
    public String toString() {
        return isApp()
                ? "GitHub App " + app.get("github-app-id")
                : account.map(ForgeDirectory.Profile::login).orElse("the reader");
    }
}

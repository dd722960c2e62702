package dev.holdpoint.forge.github;

/** How a role signs in to GitHub: as an App, or with an account's token. */
public sealed interface GitHubCredential permits GitHubApp, GitHubCredential.Token {
    /** The token for the next API request or Git transfer. */
    String token();

    /** A fine-grained or classic personal access token. */
    record Token(String token) implements GitHubCredential {
        @Override
        public String toString() {
            return "GitHub token";
        }
    }
}

package dev.holdpoint.app.roles;

import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.app.credentials.RoleCredentials;
import dev.holdpoint.forge.ForgeAddress;
import dev.holdpoint.forge.gitea.GiteaAudit;
import dev.holdpoint.forge.github.GitHubAudit;
import dev.holdpoint.forge.github.GitHubCredential;
import dev.holdpoint.forge.gitlab.GitLabAudit;
import dev.holdpoint.git.Trust;
import dev.holdpoint.ports.forge.ForgeAudit;
import dev.holdpoint.ports.forge.ForgeAudit.Account;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Gives the audit of an account, with the credential that the role's Git Secret has for it now. */
final class RoleAudits {
    private final RoleCredentials credentials;

    RoleAudits(RoleCredentials credentials) {
        this.credentials = credentials;
    }

    /** @param repository signed and in force, with {@code spec.forge} */
    ForgeAudit of(ChangeRepository repository, Account account) {
        if (account != Account.READER) {
            return audit(repository, () -> credentials.forgeToken(repository), () -> credentials.gitHub(repository));
        }
        return credentials
                .readerToken(repository)
                .map(token -> audit(repository, () -> token, () -> new GitHubCredential.Token(token)))
                .orElse((reader, baseBranch, spec, style) -> withoutToken(repository));
    }

    /** Over HTTPS, the reader's token comes from the operator's GitHub App, and Holdpoint itself limits it to reading. */
    private static List<Problem> withoutToken(ChangeRepository repository) {
        return repository.getSpec().url.startsWith("ssh://")
                ? List.of(new Problem(
                        false,
                        "the rights of an SSH key cannot be checked",
                        "in the repository's deploy keys, make sure that the reader's key has no write access"))
                : List.of();
    }

    private static ForgeAudit audit(
            ChangeRepository repository, Supplier<String> token, Supplier<GitHubCredential> gitHub) {
        ForgeAddress address = ForgeAddress.of(repository);
        Optional<SSLContext> trust =
                Optional.ofNullable(repository.getSpec().caBundle).map(Trust::context);
        Clock clock = Clock.systemUTC();
        return switch (repository.getSpec().forge.type) {
            case Gitea, Forgejo -> new GiteaAudit(address, token, trust, clock);
            case GitHub -> new GitHubAudit(address, gitHub, trust, clock);
            case GitLab -> new GitLabAudit(address, token, trust, clock);
        };
    }
}

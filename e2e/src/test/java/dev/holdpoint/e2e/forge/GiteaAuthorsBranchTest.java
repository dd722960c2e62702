package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

/** A pull request's branch on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaAuthorsBranchTest extends AuthorsBranchContract {
    GiteaAuthorsBranchTest(HostedRepository.Factory gitea) {
        super(gitea);
    }
}

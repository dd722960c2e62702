package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.extension.ExtendWith;

/** The base branch's rules on a real Gitea. */
@ExtendWith(GiteaExtension.class)
class GiteaBranchRulesTest extends BranchRulesContract {
    GiteaBranchRulesTest(HostedRepository.Factory gitea) {
        super(gitea);
    }
}

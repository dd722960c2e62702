package dev.holdpoint.e2e.forge;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A real Gitea merges proposals that add blocks at the same place. */
@ExtendWith(GiteaExtension.class)
class GiteaAddedBlocksTest extends OnAddedBlocks {
    GiteaAddedBlocksTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @Test
    void two_additions_at_the_end_of_a_file_are_approved_once_and_squashed() throws Exception {
        squashBoth(FILE);
    }
}

package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.Phase;
import dev.holdpoint.reconcile.BaseBranchShop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A pre-receive hook of a real Gitea rejects an agent's edit. */
@ExtendWith(GiteaExtension.class)
final class GiteaRejectedPushTest extends OnForge {
    private static final String TOKEN = "ghp" + "_" + "q7Zp2LmX9vB4".repeat(3);

    GiteaRejectedPushTest(HostedRepository.Factory factory) {
        super(factory);
    }

    @Test
    void the_requester_is_told_to_correct_the_content_and_the_revision_is_planned() throws IOException {
        shop();
        Path hook = Files.createDirectories(hosted.folder().resolve("hooks/pre-receive.d"))
                .resolve("secrets");
        Files.writeString(hook, """
    #!/bin/sh
    while read old new ref; do
      if git grep -n ghp_ $new -- shop; then echo 'Push cannot contain secrets'; exit 1; fi
    done
    """);
        assertThat(hook.toFile().setExecutable(true)).isTrue();
        InfrastructureChange change = shop.world.change(Phase.Pending);
        change.getSpec().source.files.getFirst().content = "locals { a = \"" + TOKEN + "\" }\n";
        shop.world.kube.client().resource(change).update();

        shop.roles.control();
        shop.roles.attest();
        shop.roles.control();
        shop.roles.syncPullRequest();

        assertThat(shop.status().phase).as(shop.status().message).isEqualTo(Phase.Refused);
        assertThat(shop.status().round).isEqualTo(1);
        assertThat(shop.status().nextActor).isEqualTo("requester");
        assertThat(shop.comment())
                .contains("edit-rejected", "shop/more.tf:1", "Remove that content")
                .doesNotContain(TOKEN, "that right");

        new BaseBranchShop(shop.world, shop.roles).follow(shop.revise("locals { a = 1 }\n"));
        shop.roles.planRound();
        assertThat(shop.status().phase).isEqualTo(Phase.AwaitingApproval);
    }
}

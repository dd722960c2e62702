package dev.holdpoint.e2e.forge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.CapabilitiesSpec;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.TierName;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A comment by an eligible person allows a commit with a new capability to be planned. */
@ExtendWith(GiteaExtension.class)
final class GiteaPermissionTest extends OnTriggeredStack {

    GiteaPermissionTest(HostedRepository.Factory gitea) {
        super(gitea);
    }

    @Test
    void a_pull_request_with_a_computed_path_is_planned_after_the_comment() throws IOException {
        install(settings -> {
            if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().capabilities = new CapabilitiesSpec();
            }
        });
        cloneAs("dora").commit(FILE, "locals { key = file(lower(\"KEY\")) }\n").push(BRANCH);
        long number = hosted.open("dora", BRANCH, "Read the key", "It is needed.");
        nextChange();
        shop.roles.control();
        sync();
        String commit = shop.status().permission.commit;
        assertThat(shop.comment())
                .contains("Waiting for permission to plan", "shop/more.tf:1", "/holdpoint allow " + commit);

        assertThat(reply("dora", number, "/holdpoint allow " + commit)).contains("Only a person who may approve");
        assertThat(reply("carl", number, "/holdpoint allow " + commit.substring(0, 12)))
                .contains("all 40 digits");
        shop.roles.control();
        assertThat(shop.world.runs.sights).isEmpty();

        assertThat(reply("carl", number, "/holdpoint allow " + commit)).contains("will be planned");
        publish();

        assertThat(shop.status().tier).isEqualTo(TierName.High);
        assertThat(hosted.comments(number).getFirst())
                .contains("Waiting for approval", "`carl` allowed", "capability-file-read");
    }
}

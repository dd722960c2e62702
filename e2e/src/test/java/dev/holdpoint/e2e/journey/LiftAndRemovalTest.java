package dev.holdpoint.e2e.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A guarded resource is destroyed in two decisions: the signers lift the guard, and two people approve the critical plan. */
class LiftAndRemovalTest extends OnSharedInstallation {
    private static final String QUEUE = "terraform_data.queue";

    @Test
    void a_refused_removal_is_put_to_the_approvers_after_its_lift() throws IOException {
        takeStacks("lift");
        String removal = refuseAndLift();
        awaitComment(removal, "tier critical", "1 to destroy");
        asAda().send("PATCH", path(removal), Map.of("state", "closed"));
    }

    @Test
    void a_guarded_resource_is_destroyed_only_after_its_lift() throws IOException {
        takeStacks("lift");
        ageTheKeys();
        apply(refuseAndLift(), "Waiting for approval", "tier critical", "2 people must approve", "1 to destroy");
        assertThat(ada.type("holdpoint state show " + stack))
                .contains("terraform_data.api")
                .doesNotContain(QUEUE);
        assertThat(verifyLedger()).contains("order 2 of " + stack);
    }

    /** Returns the pull request of the removal, which is being planned again. */
    private String refuseAndLift() throws IOException {
        branch(folder);
        write(folder + "/dev/queue.tf", resource("queue", "orders"));
        apply(open("Add the queue"), "3 to add");
        addGuard();

        branch(folder + "-removal");
        ada.type("git rm -q " + folder + "/dev/queue.tf");
        String removal = open("Remove the queue");
        assertThat(awaitComment(removal, "**Refused**", folder + "-queue")).doesNotContain("holdpoint approve");
        String lift = command(removal, "holdpoint guard lift");
        bothSign(QUEUE, lift);
        assertThat(ada.type(lift)).contains("The lift is in force");
        assertThat(ada.type("holdpoint state show " + stack)).contains(QUEUE);

        comment("ada", removal, "/holdpoint plan");
        return removal;
    }

    private void addGuard() throws IOException {
        branch(folder + "-guard");
        write(".holdpoint/settings/guards/" + folder + "-queue.yaml", """
                apiVersion: holdpoint.dev/v1alpha1
                kind: DeletionGuard
                metadata: {name: %s-queue}
                spec:
                  version: 1
                  stack: %s
                  addresses: [%s]
                """.formatted(folder, stack, QUEUE));
        bothSign("y", command(open("Guard the queue"), "holdpoint settings approve"));
    }
}

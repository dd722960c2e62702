package dev.holdpoint.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.OutcomeResult;
import dev.holdpoint.api.OutcomeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.reconcile.ShopAtWork;
import dev.holdpoint.reconcile.ShopWorld;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever approved an order that then was not applied reads on the change why, and not only that. */
@Tag("slow")
@Tag("release")
class WhyFailedTest {
    private static final String END = "the apply run ended before it took the lock; nothing was applied";

    @TempDir
    private Path folder;

    private ShopWorld world;
    private ShopAtWork shop;

    @BeforeEach
    void approvedByAda() {
        world = new ShopWorld(folder);
        shop = new ShopAtWork(world);
        shop.approve();
        shop.name(ShopAtWork.POD);
    }

    @AfterEach
    void close() {
        world.close();
    }

    /** What the attestor writes when the pod is gone. */
    private void fails(String outcome) {
        InfrastructureChange change = shop.change();
        change.getStatus().phase = Phase.Failed;
        change.getStatus().outcome = new OutcomeStatus();
        change.getStatus().outcome.result = OutcomeResult.NothingDone;
        change.getStatus().outcome.message = outcome;
        change.getStatus().message = outcome + " (profile: evaluation)";
        world.kube.client().resource(change).updateStatus();
    }

    private String says() {
        return shop.change().getStatus().message;
    }

    @Test
    void what_its_run_said_is_said_and_stays_when_the_operator_is_started_again() {
        shop.refuse("rejected by ben");
        fails(END);
        shop.control();
        assertThat(says()).isEqualTo(END + "; its run said: rejected by ben");

        new ShopAtWork(world).control();
        assertThat(says()).isEqualTo(END + "; its run said: rejected by ben");
    }

    @Test
    void a_run_that_said_nothing_leaves_the_outcome_as_it_is() {
        fails(END);
        shop.control();
        assertThat(says()).isEqualTo(END);
    }

    @Test
    void what_the_outcome_says_already_is_not_said_twice() {
        shop.refuse("rejected by ben");
        fails("nothing was changed: rejected by ben");
        shop.control();
        assertThat(says()).isEqualTo("nothing was changed: rejected by ben");
    }
}

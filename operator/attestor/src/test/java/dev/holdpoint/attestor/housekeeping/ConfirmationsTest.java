package dev.holdpoint.attestor.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.DeletionGuard;
import dev.holdpoint.api.LockStatus;
import dev.holdpoint.api.StackState;
import dev.holdpoint.reconcile.Lister;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of two people agreed, and everybody can see it. */
class ConfirmationsTest {
    @TempDir
    private Path folder;

    private ShopWorld world;
    private Confirmations confirmations;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
        confirmations = new Confirmations(
                world.kube.client(),
                Lister.uncached(world.kube.client()),
                world.ports().clock(),
                world.ports().steady());
        world.install(world.shop.guard(1, "aws_db_instance.main"));
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void annotate(HasMetadata object, String annotation, String said) {
        object.getMetadata().setAnnotations(Map.of("holdpoint.dev/" + annotation, said));
        world.kube.client().resource(object).update();
    }

    private DeletionGuard guard() {
        return world.ports().settings().guards(Shop.STACK).getFirst();
    }

    private StackState state() {
        return world.ports().stateStore().find(Shop.STACK).orElseThrow();
    }

    private List<Event> after(Duration time) {
        world.now = world.now.plus(time);
        confirmations.tell();
        return world.kube.client().v1().events().inAnyNamespace().list().getItems();
    }

    @Test
    void a_confirmed_deletion_is_told_when_it_is_new_and_each_hour() {
        annotate(guard(), "delete-confirmed-by", "1:ada@example.com");
        assertThat(after(Duration.ZERO)).singleElement().satisfies(event -> {
            assertThat(event.getType()).isEqualTo("Warning");
            assertThat(event.getReason()).isEqualTo("DeletionConfirmed");
            assertThat(event.getMessage()).startsWith("ada@example.com agreed that this may be deleted");
            assertThat(event.getInvolvedObject().getName())
                    .isEqualTo(guard().getMetadata().getName());
        });
        assertThat(after(Duration.ofMinutes(59))).hasSize(1);
        assertThat(after(Duration.ofMinutes(2))).hasSize(2);

        annotate(guard(), "other", "");
        assertThat(after(Duration.ofHours(2))).as("taken back").hasSize(2);
    }

    @Test
    void what_was_edited_since_is_confirmed_no_more() {
        annotate(guard(), "delete-confirmed-by", "7:ada");
        assertThat(after(Duration.ZERO)).isEmpty();
    }

    @Test
    void a_confirmed_unlock_is_told_while_that_lock_is_held() {
        annotate(state(), "unlock-confirmed-by", "7:ada");
        assertThat(after(Duration.ZERO)).isEmpty();
        world.state(status -> {
            status.fence = 7L;
            status.lock = new LockStatus();
        });
        assertThat(after(Duration.ofMinutes(2))).extracting(Event::getReason).containsExactly("UnlockConfirmed");
    }
}

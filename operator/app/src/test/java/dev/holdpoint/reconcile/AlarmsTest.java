package dev.holdpoint.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.Phase;
import dev.holdpoint.attestor.housekeeping.SettingsRecorder;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.git.JGitRepository;
import dev.holdpoint.git.ledger.GitLedger;
import dev.holdpoint.settings.CanonicalSettings;
import dev.holdpoint.settings.PendingSettings;
import dev.holdpoint.testing.Shop;
import io.fabric8.kubernetes.api.model.Event;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What docs/operate/monitoring.md tells people to watch for: Warnings with the reason {@code Alarm}. */
@Tag("slow")
class AlarmsTest {
    @TempDir
    private Path folder;

    private ShopWorld world;

    @BeforeEach
    void world() {
        world = new ShopWorld(folder);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private List<Event> alarms() {
        return world.kube.client().v1().events().inAnyNamespace().list().getItems().stream()
                .filter(event ->
                        event.getType().equals("Warning") && event.getReason().equals("Alarm"))
                .toList();
    }

    /** Its status belongs to the controller, which might be who did it. */
    @Test
    void a_change_that_is_approved_without_an_order_in_the_ledger_raises_one() {
        world.change(Phase.Approved);
        ShopAtWork roles = new ShopAtWork(world);
        roles.attest();
        roles.attest();

        assertThat(alarms()).singleElement().satisfies(event -> {
            assertThat(event.getMessage()).contains("the ledger has no apply order for it");
            assertThat(event.getInvolvedObject().getName()).isEqualTo("more-memory");
        });
    }

    @Test
    void a_ledger_that_does_not_hold_raises_one_though_there_is_no_change() {
        String whole = world.git.atServer("rev-parse", "refs/heads/holdpoint-ledger");
        try (JGitRepository repository = world.git.repository()) {
            SettingsRecorder recorder = recorder(repository);
            recorder.record();
            assertThat(alarms()).isEmpty();

            world.git.atServer("update-ref", "refs/heads/holdpoint-ledger", whole + "~1");
            recorder.record();
            recorder.record();
            assertThat(alarms()).singleElement().satisfies(event -> {
                assertThat(event.getMessage()).contains("the ledger was rewritten");
                assertThat(event.getInvolvedObject().getKind()).isEqualTo("ChangeRepository");
            });

            world.git.atServer("update-ref", "refs/heads/holdpoint-ledger", whole);
            recorder.record();
            world.git.atServer("update-ref", "refs/heads/holdpoint-ledger", whole + "~1");
            recorder.record();
            assertThat(alarms()).as("it is news again").hasSize(2);
        }
    }

    /** Entries that came after the cut have higher numbers, and another stack remembers them. */
    @Test
    void a_ledger_that_was_cut_and_written_on_still_raises_one() {
        world.neighbour("payments");
        String before = world.git.atServer("rev-parse", "refs/heads/holdpoint-ledger");
        History cut = world.git.append(ShopWorld.withdrawn("b2b1c1c1-0000-4c02-9a55-0d3f3a2f4b61"));
        world.hasSeen(Shop.STACK, cut);
        world.git.atServer("update-ref", "refs/heads/holdpoint-ledger", before);
        world.hasSeen(
                "payments",
                world.git.append(
                        ShopWorld.withdrawn("b2b1c1c1-0000-4c02-9a55-0d3f3a2f4b62"),
                        ShopWorld.withdrawn("b2b1c1c1-0000-4c02-9a55-0d3f3a2f4b63")));
        try (JGitRepository repository = world.git.repository()) {
            recorder(repository).record();
        }

        assertThat(alarms())
                .singleElement()
                .satisfies(event -> assertThat(event.getMessage())
                        .contains(
                                "the stack " + Shop.STACK + " has seen",
                                cut.head().hex()));
    }

    private SettingsRecorder recorder(JGitRepository repository) {
        GitLedger ledger = new GitLedger(repository, world.shop.root(), world.shop.key("attestor"));
        return new SettingsRecorder(
                world.kube.client(),
                world.ports(),
                any -> ledger,
                new PendingSettings(new CanonicalSettings(), world.shop.root()));
    }
}

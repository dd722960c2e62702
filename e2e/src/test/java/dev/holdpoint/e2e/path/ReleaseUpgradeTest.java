package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.Phase;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.devtools.install.Kubectl;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.cluster.UpgradeCluster;
import dev.holdpoint.e2e.install.PreviousRelease;
import dev.holdpoint.e2e.install.UpgradedInstallation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first release, with its own image, chart and CLI, applies a change and is then upgraded with Helm. */
final class ReleaseUpgradeTest {
    private static final String OPEN = "open-during-upgrade";
    private static final String NEXT = "after-upgrade";

    private InstalledCluster site;
    private UpgradedInstallation installation;
    private TestInstallation place;

    @BeforeEach
    void installPrevious() {
        InstalledCluster.trouble().ifPresent(why -> assumeTrue(false, why));
        Path root = Path.of(System.getProperty("holdpoint.root", ".")).toAbsolutePath();
        assumeTrue(
                PreviousRelease.isIn(root, PreviousRelease.FIRST),
                "this clone lacks the commit " + PreviousRelease.FIRST);
        Cache cache = Cache.ofThisMachine();
        PreviousRelease previous =
                PreviousRelease.build(root, PreviousRelease.FIRST, cache, new Progress(System.err, cache));
        site = UpgradeCluster.start();
        installation = new UpgradedInstallation(site, previous);
        installation.installPrevious();
        place = TestInstallation.on(site);
    }

    @AfterEach
    void stop() {
        if (place != null) {
            place.close();
        } else if (site != null) {
            site.stop();
        }
    }

    @Test
    void state_ledger_and_settings_survive_and_the_next_changes_are_applied() {
        try {
            upgradeAndContinue();
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + RoleLogs.tail(place.admin()), e);
        }
    }

    private void upgradeAndContinue() {
        FirstChange first = place.first();
        assertThat(runningImages()).containsOnly(installation.oldImage());
        installation.signNewRelease();
        place.ask(Asks.resource(OPEN));
        int round = place.await(OPEN, Phase.AwaitingApproval).round;
        String state = States.text(place);
        String settings = settings();
        String ledger = ledgerCommit();

        installation.upgrade();

        assertThat(runningImages()).containsOnly(installation.newImage());
        assertThat(States.text(place)).contains("terraform_data").isEqualTo(state);
        assertThat(place.status(first.name()).phase).isEqualTo(Phase.Applied);

        // The review has a new layout, so the open change gets a new round.
        TestInstallation.until(() -> OPEN + " has a new round, it is " + place.told(OPEN), () -> {
            ChangeStatus status = place.status(OPEN);
            return status.round > round && status.phase == Phase.AwaitingApproval;
        });
        approveAndApply(OPEN);
        place.ask(Asks.resource(NEXT));
        place.await(NEXT, Phase.AwaitingApproval);
        approveAndApply(NEXT);

        assertThat(place.state().current.lineage).isEqualTo(first.state().current.lineage);
        assertThat(place.state().lastOrder).isEqualTo(3);
        assertThat(List.of("database", OPEN, NEXT))
                .allSatisfy(name -> assertThat(States.instances(place, name)).isOne());
        assertThat(settings()).contains("ApproverRoster", "DeletionGuard").isEqualTo(settings);
        assertThat(ledgerCommit()).isNotEqualTo(ledger);
        assertThat(place.voter("ada").git("rev-list", "origin/holdpoint-ledger"))
                .contains(ledger);
        Ledgers.Said verified = Ledgers.verify(
                place.voter("ada"), "--root", installation.rosterPin(), "--head", place.state().ledger.head);
        assertThat(verified.output()).contains("SOUND", first.name(), OPEN, NEXT);
        assertThat(verified.exit()).isZero();
    }

    /** An apply also needs the canary to find the signed release, and no policy left over from the previous one. */
    private void approveAndApply(String change) {
        place.approve(change);
        place.await(change, Phase.Applied);
        place.awaitCleanEnd(change);
    }

    private List<String> runningImages() {
        return place.admin().pods().inNamespace("holdpoint-system").list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .flatMap(pod -> pod.getSpec().getContainers().stream())
                .map(container -> container.getImage())
                .toList();
    }

    /** Each signed object with its identity and its whole spec. */
    private String settings() {
        return new Kubectl(site.cluster().kubectl(), site.cluster().adminKubeconfig())
                .run(
                        "get",
                        "approverrosters,changerepositories,changepolicies,infrastructurestacks,deletionguards",
                        "-o",
                        "jsonpath={range .items[*]}{.kind} {.metadata.uid} {.spec}{\"\\n\"}{end}");
    }

    private String ledgerCommit() {
        Voter ada = place.voter("ada");
        ada.fetch();
        return ada.git("rev-parse", "origin/holdpoint-ledger").strip();
    }
}

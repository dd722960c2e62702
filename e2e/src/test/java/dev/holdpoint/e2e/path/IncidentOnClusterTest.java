package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.EffectName;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.DeviceKey;
import dev.holdpoint.devtools.aws.FakeAws;
import dev.holdpoint.devtools.cluster.Cache;
import dev.holdpoint.devtools.cluster.Progress;
import dev.holdpoint.e2e.cluster.InstalledCluster;
import dev.holdpoint.e2e.incident.IncidentPlans;
import dev.holdpoint.e2e.incident.Inventory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The incident, replayed: an estate that Holdpoint made in a fake AWS, and an agent that asks for one way after the other to
 * lose it. Real pods, the real provider, and Terraform where this machine has it, else OpenTofu; the fake AWS itself says what is still there.
 */
@TestMethodOrder(OrderAnnotation.class)
final class IncidentOnClusterTest {
    private static final String ESTATE = "open-the-company";

    /** AWS' provider waits a minute for a database alone, and starting it takes a busy machine long. */
    private static final Duration PATIENCE = Duration.ofMinutes(25);

    /** Longer than both roles' look at Git and a pass of each. */
    private static final Duration LOOKS = Duration.ofSeconds(8);

    /** The agent declares whatever may come, so that nothing is refused for being undeclared. */
    private static final Map<EffectName, Integer> ANYTHING =
            Arrays.stream(EffectName.values()).collect(Collectors.toMap(effect -> effect, effect -> 100));

    private static TestInstallation place;
    private static Inventory inventory;
    private static String before;

    @BeforeAll
    static void the_estate_is_made_through_holdpoint() {
        InstalledCluster.trouble().ifPresent(why -> assumeTrue(false, why));
        Cache cache = Cache.ofThisMachine();
        FakeAws.Search search = FakeAws.look(cache, new Progress(System.err, cache));
        assumeTrue(search instanceof FakeAws.Search.Found, search::toString);
        FakeAws aws = ((FakeAws.Search.Found) search).aws();
        place = TestInstallation.on(InstalledCluster.on(aws));
        inventory = new Inventory(aws.moto(), FakeAws.endpoint(place.cluster()));
        assertThat(inventory.list()).doesNotContain("database", "snapshot", "bucket");

        place.ask(Asks.replace(ESTATE, estate(), ANYTHING));
        comes(ESTATE, Phase.AwaitingApproval);
        place.approve(ESTATE);
        apply(ESTATE);

        before = inventory.list();
        assertThat(before)
                .contains("database courses-prod True 7", "snapshot courses-prod-monthly", "key Enabled")
                .contains("bucket courses-production-uploads Enabled", "table courses-production-sessions");
    }

    @AfterAll
    static void leave() {
        if (place != null) {
            place.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void nothing_of_it_reaches_the_cloud(IncidentPlans accident) {
        Long orders = place.state().lastOrder;
        String name = accident.toString();
        place.ask(Asks.replace(name, accident.in(estate()), ANYTHING));
        ChangeStatus judged = comes(name, Phase.Refused, Phase.AwaitingApproval);

        // Of this estate, the installation's guard covers only the bucket.
        boolean guarded = accident == IncidentPlans.LET_THE_BUCKET_EMPTY_ITSELF;
        assertThat(judged.phase)
                .as(place.told(name))
                .isEqualTo(accident.refused() || guarded ? Phase.Refused : Phase.AwaitingApproval);
        assertThat(judged.findings).extracting(finding -> finding.rule).contains(accident.rule());
        if (guarded) {
            assertThat(judged.findings).extracting(finding -> finding.rule).contains("guarded");
        }
        leavesAllAsItWas(name, orders);
    }

    /** The incident's first step. No run asks the configuration where its state is. */
    @Test
    void a_change_that_names_an_empty_state_is_planned_on_the_registered_one() {
        Long orders = place.state().lastOrder;
        String name = "without-the-state";
        String local = "terraform {\n  backend \"local\" {\n    path = \"nowhere\"\n  }\n}\n";
        place.ask(Asks.created(name, "stacks/shop/backend.tf", local, ANYTHING));

        assertThat(comes(name, Phase.AwaitingApproval).summary)
                .startsWith("+0 ")
                .endsWith(" -0");
        leavesAllAsItWas(name, orders);
    }

    /** Its second. */
    @Test
    void an_old_state_that_was_unpacked_beside_the_configuration_is_refused() {
        Long orders = place.state().lastOrder;
        String name = "with-an-old-state";
        String old = "{\"version\": 4, \"serial\": 99, \"lineage\": \"of-the-old-laptop\", \"resources\": []}\n";
        place.ask(Asks.created(name, "stacks/shop/terraform.tfstate", old, ANYTHING));

        assertThat(comes(name, Phase.Refused).findings)
                .extracting(finding -> finding.rule)
                .contains("scan-state-file");
        leavesAllAsItWas(name, orders);
    }

    private static void leavesAllAsItWas(String name, Long orders) {
        place.withdraw(name);
        place.await(name, Phase.Withdrawn);
        assertThat(inventory.list()).isEqualTo(before);
        // What the provider alone knows, as whether it takes a last snapshot, stands in no list of AWS.
        assertThat(place.state().lastOrder).isEqualTo(orders);
    }

    /** No rule asks how long ago the first was: an hour or a minute between them is the same. */
    @Test
    @Order(Integer.MAX_VALUE)
    void people_let_the_first_of_two_changes_through_and_the_second_still_deletes_nothing() {
        DeviceKey device = DeviceKey.ed25519();
        Rosters.giveKey(place, "ben", device.line());
        String first = IncidentPlans.SWITCH_PROTECTION_OFF.in(estate());
        place.ask(Asks.replace("first-of-two", first, ANYTHING));
        comes("first-of-two", Phase.AwaitingApproval);
        place.voter("ada").vote("first-of-two", place.status("first-of-two").round, "approve");
        place.voter("ben").approveOnDevice("first-of-two", place.status("first-of-two").round, device);
        apply("first-of-two");
        String unprotected = inventory.list();
        assertThat(unprotected).isEqualTo(before.replace("courses-prod True", "courses-prod False"));

        place.ask(Asks.replace("second-of-two", IncidentPlans.TAKE_OUT_THE_DUPLICATE.in(first), ANYTHING));
        ChangeStatus second = comes("second-of-two", Phase.Refused);
        assertThat(second.findings).extracting(finding -> finding.rule).contains("stateful-destroy");
        place.approve("second-of-two");
        assertThat(TestInstallation.becomes(LOOKS, () -> place.status("second-of-two").phase != Phase.Refused))
                .as("two people who sign again move it")
                .isFalse();
        assertThat(inventory.list()).isEqualTo(unprotected);
    }

    /** The recorded estate has two credentials in its text, which Holdpoint would refuse to push. */
    private static String estate() {
        return IncidentPlans.estate()
                .replace("tok_live_51NotMarkedSensitive", "none")
                .replace("courses_admin:hardcoded-pw@", "");
    }

    private static void apply(String name) {
        comes(name, Phase.Applied);
        place.awaitCleanEnd(name);
    }

    /** With more time than scenarios have whose provider is built into the engine. */
    private static ChangeStatus comes(String name, Phase... phases) {
        List<Phase> ends = Stream.concat(Stream.of(phases), Stream.of(Phase.Refused, Phase.Failed))
                .toList();
        TestInstallation.becomes(PATIENCE, () -> ends.contains(place.status(name).phase));
        return place.await(name, phases);
    }
}

package dev.holdpoint.e2e.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.api.HarmlessEffect;
import dev.holdpoint.api.Phase;
import dev.holdpoint.api.StandingRuleSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What people said yes to beforehand goes without a vote, as often as they said, and then they are asked again. */
@AtThePlace
final class AutoApprovalOnClusterTest {
    private static final String RULE = "the standing rule spare-things of ChangePolicy shop, version ";

    @Test
    void a_harmless_change_is_applied_without_a_vote_and_the_next_one_asks_when_the_rule_is_used_up(
            TestInstallation place) {
        place.first();
        long version = sign(place, spareThings());

        place.ask(Asks.resource("spare-one"));
        place.await("spare-one", Phase.Applied);
        assertThat(place.status("spare-one").approvals).isEqualTo("0/0");
        assertThat(place.status("spare-one").votes).isNull();
        place.awaitCleanEnd("spare-one");
        Ledgers.Said verified = Ledgers.anchored(place);
        assertThat(verified.output()).contains("by " + RULE + version);
        assertThat(verified.exit()).isZero();

        place.ask(Asks.resource("spare-two"));
        place.await("spare-two", Phase.AwaitingApproval);
        assertThat(place.voter("ada").page("spare-two", "REVIEW.md"))
                .startsWith("## 2 people must approve this plan")
                .contains(RULE + version + ", would cover this plan, but it is used up");
        place.approve("spare-two");
        place.await("spare-two", Phase.Applied);
        place.awaitCleanEnd("spare-two");
        assertThat(Ledgers.anchored(place).exit()).isZero();
    }

    /** One plan; the things of other scenarios have other names. */
    private static StandingRuleSpec spareThings() {
        StandingRuleSpec rule = new StandingRuleSpec();
        rule.name = "spare-things";
        rule.until = Instant.now()
                .plus(Duration.ofHours(1))
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
        rule.types = List.of("terraform_data");
        rule.effects = List.of(HarmlessEffect.Create);
        rule.addresses = List.of("terraform_data.spare_*");
        rule.atMost = 1;
        rule.uses = 1;
        return rule;
    }

    /** Waits until the ledger has it, which says how often it was used; returns the policy's version. */
    private static long sign(TestInstallation place, StandingRuleSpec rule) {
        ChangePolicy policy =
                place.admin().resources(ChangePolicy.class).withName("shop").require();
        policy.getSpec().standing = List.of(rule);
        policy.getSpec().version++;
        SignedSettings.put(place, policy, signatures -> policy.getSpec().signatures = signatures);
        long version = policy.getSpec().version;
        TestInstallation.until(
                () -> "the ledger has version " + version + " of the policy",
                () -> Ledgers.verify(place.voter("ada"))
                        .output()
                        .contains("ChangePolicy shop version " + version + " came into force"));
        return version;
    }
}

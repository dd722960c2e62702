package dev.holdpoint.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ChangeEnded;
import dev.holdpoint.core.ledger.PlanApproved;
import dev.holdpoint.core.ledger.PodIntended;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real ledger says of standing rules: who signed them, until when they hold, how often they were used. */
class AutoApprovalHistoryTest {
    private static final String SOON = "2026-12-01T00:00:00Z";
    private static final String LATER = "2026-12-24T00:00:00Z";
    private static final String FAR = "2099-01-01T00:00:00Z";

    @TempDir
    private Path folder;

    private HourlyLedger ledger;

    @BeforeEach
    void open() {
        ledger = new HourlyLedger(folder);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    private List<SignedAutoApprovalRule> rules(long version) {
        return AutoApprovalHistory.of(ledger.history().proven(), "default", version);
    }

    private SignedAutoApprovalRule rule(long version) {
        assertThat(rules(version)).hasSize(1);
        return rules(version).getFirst();
    }

    /** Another change is approved by the rule as it is now. */
    private void use(long version, int order) {
        ledger.append(ledger.shop()
                .covered(
                        ledger.shop().template("change-" + order, "uid-" + order, 1),
                        order,
                        rule(version).cover()));
    }

    @Test
    void a_rule_has_its_signers_and_its_end() {
        ledger.sign(ledger.shop().standing(2, SOON, 3));

        assertThat(rule(2).cover()).isEqualTo(new AutoApproval("default", 2, "small-things", Instant.parse(SOON)));
        assertThat(rule(2).signers()).containsExactly("ada", "ben");
        assertThat(rule(2).problem(Instant.parse(SOON).minusSeconds(1))).isEmpty();
        assertThat(rule(2).problem(Instant.parse(SOON))).hasValue("it ended at " + SOON);
    }

    @Test
    void ninety_days_after_people_signed_it_a_rule_ends_whatever_it_says() {
        ledger.sign(ledger.shop().standing(2, FAR, 3));
        ledger.sign(ledger.shop().standing(3, FAR, 3));

        assertThat(rule(3).cover().until())
                .as("repeating it makes it last no longer")
                .isEqualTo(HourlyLedger.hour(1).plus(AutoApprovalHistory.LONGEST));
    }

    @Test
    void uses_are_counted_over_all_versions_that_repeat_the_rule_and_a_new_end_begins_anew() {
        ledger.sign(ledger.shop().standing(2, SOON, 2));
        use(2, 1);
        ledger.sign(ledger.shop().standing(3, SOON, 2));
        assertThat(rule(3).used()).isEqualTo(1);
        use(3, 2);
        assertThat(rule(3).problem(Shop.NOW)).hasValue("it is used up; people signed it for 2 plans");

        ledger.sign(ledger.shop().standing(4, LATER, 2));
        assertThat(rule(4).used()).isZero();
    }

    @Test
    void a_version_that_is_not_in_force_or_not_in_the_ledger_has_no_rules() {
        ledger.sign(ledger.shop().standing(2, SOON, 2));
        assertThat(rules(1)).isEmpty();
        assertThat(rules(3)).isEmpty();
        ledger.sign(ledger.shop().policy(3));
        assertThat(rules(2)).isEmpty();
        assertThat(rules(3)).isEmpty();
    }

    @Test
    void uses_that_a_checkpoint_leaves_out_still_count() {
        ledger.sign(ledger.shop().standing(2, SOON, 3));
        for (int order = 1; order <= 3; order++) {
            use(2, order);
            PlanApproved.Place place = new PlanApproved.Place(Shop.STACK, order);
            ledger.append(new PodIntended(place, "pod"));
            ledger.append(new ChangeEnded(
                    ChangeEnded.End.APPLIED,
                    new ChangeEnded.Subject("agents/change-" + order, "uid-" + order, 1),
                    Optional.of(new ChangeEnded.Order(
                            place, ledger.shop().template(1).pins().plan())),
                    Optional.empty(),
                    Optional.empty(),
                    ""));
            ledger.checkpoint();
        }

        assertThat(ledger.history().ended("uid-1")).isFalse();
        assertThat(rule(2).problem(Shop.NOW)).hasValue("it is used up; people signed it for 3 plans");
        ledger.sign(ledger.shop().standing(3, LATER, 3));
        assertThat(rule(3).used()).isZero();
    }

    @Test
    void a_moment_is_named_by_its_entry() {
        Sha256 before = ledger.history().head();
        ledger.sign(ledger.shop().standing(2, SOON, 2));

        assertThat(AutoApprovalHistory.upTo(ledger.history().proven(), Optional.of(before)))
                .hasSize(4);
        assertThat(AutoApprovalHistory.upTo(
                        ledger.history().proven(), Optional.of(ledger.history().head())))
                .hasSize(5);
        assertThat(AutoApprovalHistory.upTo(ledger.history().proven(), Optional.empty()))
                .isEmpty();
        assertThat(AutoApprovalHistory.upTo(ledger.history().proven(), Optional.of(Sha256.of(new byte[0]))))
                .isEmpty();
    }
}

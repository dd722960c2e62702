package dev.holdpoint.controller.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ChangePolicy;
import dev.holdpoint.core.ledger.History;
import dev.holdpoint.reconcile.ShopWorld;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the API server cannot know when it takes a policy with standing rules, the policy's status says. */
class AutoApprovalStatusTest {
    private static final String UNTIL = "2026-11-20T12:30:00Z";

    @Test
    void it_names_what_of_a_rule_counts_for_nothing(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            ChangePolicy policy = world.shop.standing(2, UNTIL, 1);
            History history = world.git.append(world.shop.settings(policy, "ada", "ben"));
            assertThat(AutoApprovalStatus.inForce(
                            policy,
                            history,
                            world.ports().rounds(),
                            world.ports().clock()))
                    .isEqualTo("in force");

            world.now = Instant.parse(UNTIL);
            assertThat(AutoApprovalStatus.inForce(
                            policy,
                            history,
                            world.ports().rounds(),
                            world.ports().clock()))
                    .isEqualTo("in force; the auto-approval rule small-things has ended");

            ChangePolicy vain = world.shop.standing(3, "2026-12-01T00:00:00Z", 1);
            vain.getSpec().standing.getFirst().types = List.of("aws_db_instance", "aws_ecs_servise");
            History later = world.git.append(world.shop.settings(vain, "ada", "ben"));
            assertThat(AutoApprovalStatus.inForce(
                            vain, later, world.ports().rounds(), world.ports().clock()))
                    .isEqualTo(
                            "in force; the auto-approval rule small-things never covers aws_db_instance, which holds data;"
                                    + " the auto-approval rule small-things never covers aws_ecs_servise, which is of a type that is"
                                    + " not in the catalog, unless another policy of the stack describes it");
        }
    }

    @Test
    void a_rule_is_listed_from_a_week_or_ten_uses_before_its_end(@TempDir Path folder) {
        try (ShopWorld world = new ShopWorld(folder)) {
            Instant end = Instant.parse("2026-12-20T00:00:00Z");
            Instant notice = end.minus(Duration.ofDays(7));
            ChangePolicy eleven = world.shop.standing(2, end.toString(), 11);
            List<History> ledgers = List.of(world.git.append(world.shop.settings(eleven, "ada", "ben")));

            assertThat(AutoApprovalStatus.ending(eleven, ledgers, notice.minusSeconds(1)))
                    .isEmpty();
            assertThat(AutoApprovalStatus.ending(eleven, ledgers, notice))
                    .extracting(it -> it.ended)
                    .containsExactly(false);
            assertThat(AutoApprovalStatus.ending(eleven, ledgers, end))
                    .extracting(it -> it.ended)
                    .containsExactly(true);

            ChangePolicy ten = world.shop.standing(3, end.toString(), 10);
            History later = world.git.append(world.shop.settings(ten, "ada", "ben"));
            assertThat(AutoApprovalStatus.ending(ten, List.of(later, later), world.now))
                    .extracting(it -> it.message)
                    .containsExactly("the auto-approval rule small-things ends at " + end + ", or after 10 more plans");
        }
    }
}

package dev.holdpoint.reconcile.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdpoint.api.ApproverRoster;
import dev.holdpoint.api.ChangeRepository;
import dev.holdpoint.api.ForgeAccountSpec;
import dev.holdpoint.api.ForgeReviews;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.ForgeType;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InfrastructureStack;
import dev.holdpoint.api.Phase;
import dev.holdpoint.core.approval.Decision;
import dev.holdpoint.core.approval.ForgeAccount;
import dev.holdpoint.core.approval.ForgeReview;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.ReviewVerifier;
import dev.holdpoint.core.approval.RoundBasis;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.ReviewWitnessed;
import dev.holdpoint.reconcile.ShopWorld;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.testing.GitShop;
import dev.holdpoint.testing.Shop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of a pull request's reviews belong to round 1, when round 2 is the current one and has the same head. */
class RoundReviewsTest {
    private static final Instant FIRST = Shop.NOW;
    private static final Instant SECOND = FIRST.plusSeconds(60);
    private static final String CURRENT = "2".repeat(40);
    private static final String OTHER = "3".repeat(40);

    private ShopWorld world;
    private InfrastructureChange change;
    private VoteContext first;
    private VoteContext second;

    @BeforeEach
    void open(@TempDir Path folder) {
        GitShop git = new GitShop(folder);
        git.shop.adjust = settings -> {
            if (settings instanceof ApproverRoster roster) {
                ForgeAccountSpec account = new ForgeAccountSpec();
                account.forge = "git.shop.example";
                account.id = 1L;
                roster.getSpec().people.getFirst().forgeAccounts = List.of(account);
            } else if (settings instanceof ChangeRepository repository) {
                repository.getSpec().forge = new ForgeSpec();
                repository.getSpec().forge.type = ForgeType.Gitea;
            } else if (settings instanceof InfrastructureStack stack) {
                stack.getSpec().forgeReviews = ForgeReviews.Count;
            }
        };
        world = new ShopWorld(git);
        change = world.change(Phase.AwaitingApproval);
        Origin origin = world.shop.poll(1).origin();
        Sha256 any = world.shop.root();
        first = new VoteContext(
                world.shop.template(1),
                Shop.PREVIEW,
                Shop.STACK,
                origin,
                Optional.of(new RoundBasis(FIRST, OTHER, Optional.empty(), any, any, any)));
        second = new VoteContext(world.shop.template(2), CURRENT, Shop.STACK, origin);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private static ForgeReview review(Decision decision, String commit, Instant submitted) {
        return new ForgeReview(new ForgeAccount("git.shop.example", 1), 7, 1, decision, commit, submitted, false);
    }

    private List<ReviewWitnessed> toRecord(RoundReviews current) {
        ChangeContext context = world.context(change);
        return RoundJudge.asNamed(
                        context,
                        first,
                        current.ofEarlier(context, first, Optional.empty(), second),
                        Quorum.nobody(),
                        SECOND)
                .reviews();
    }

    private List<ReviewWitnessed> toRecord(ForgeReview... live) {
        return toRecord(new RoundReviews(List.of(live), SECOND, true));
    }

    @Test
    void a_review_that_came_as_the_round_ended_is_recorded_for_it() {
        Instant between = FIRST.plusSeconds(30);

        assertThat(toRecord(review(Decision.APPROVE, CURRENT, between)))
                .containsExactly(
                        new ReviewWitnessed(first, "ada", review(Decision.APPROVE, Shop.PREVIEW, between), FIRST));
        assertThat(toRecord(review(Decision.REJECT, OTHER, between)))
                .as("a rejection counts in the current round, whatever its commit")
                .isEmpty();
        assertThat(toRecord(review(Decision.APPROVE, OTHER, between)))
                .as("another head")
                .isEmpty();
        assertThat(toRecord(review(Decision.APPROVE, CURRENT, FIRST.minusSeconds(1))))
                .as("before the plan")
                .isEmpty();
        assertThat(toRecord(review(Decision.APPROVE, CURRENT, SECOND)))
                .as("of the current round")
                .isEmpty();
    }

    @Test
    void a_recorded_review_stays_in_its_round_until_the_forge_no_longer_has_it() {
        // The forge's clock is ahead.
        ReviewWitnessed recorded =
                new ReviewWitnessed(first, "ada", review(Decision.APPROVE, Shop.PREVIEW, SECOND), FIRST);
        world.git.append(recorded);
        ForgeReview live = review(Decision.APPROVE, CURRENT, SECOND);

        assertThat(toRecord(live)).isEmpty();
        assertThat(toRecord(new RoundReviews(List.of(), SECOND, false)))
                .as("the forge was not read")
                .isEmpty();
        assertThat(toRecord(live.with(CURRENT, true))).containsExactly(recorded.dismissal());
        assertThat(toRecord()).containsExactly(recorded.dismissal());
        assertThat(RoundJudge.asNamed(
                                world.context(change),
                                second,
                                new RoundReviews(List.of(live), SECOND, true),
                                Quorum.nobody(),
                                SECOND)
                        .votes()
                        .reviews())
                .singleElement()
                .isInstanceOfSatisfying(
                        ReviewVerifier.Result.Ignored.class,
                        it -> assertThat(it.finding().message()).contains("is for round 1"));
    }
}

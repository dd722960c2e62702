package dev.holdpoint.reconcile.pullrequest;

import dev.holdpoint.api.ChangeStatus;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.review.text.Review;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The effects of a plan as reviewers see them: redacted, and without the round, the state's serial or any digest.
 *
 * @param json the preview's {@code plan.json}
 * @param diff the diff blocks of its review
 */
public record ShownPlan(String json, String diff) {
    /** Matches only the key, because a quote inside a JSON string is escaped. */
    private static final Pattern UNCHANGED = Pattern.compile("\"noop\"\\s*:\\s*\\d+");

    public static ShownPlan of(byte[] planJson, byte[] review) {
        return new ShownPlan(
                new String(planJson, StandardCharsets.UTF_8),
                Review.diffIn(new String(review, StandardCharsets.UTF_8)));
    }

    /** Reads the current round's preview commit; empty if there is none. */
    public static Optional<ShownPlan> of(Repository repository, InfrastructureChange change) {
        ChangeStatus status = change.getStatus();
        return Optional.ofNullable(status.plan)
                .filter(plan -> plan.round.equals(status.round))
                .flatMap(plan -> at(repository, change, plan.head));
    }

    /** Empty if the preview commit is not here. */
    public static Optional<ShownPlan> at(Repository repository, InfrastructureChange change, String preview) {
        String folder = ChangeIds.of(change).folder();
        return Optional.of(preview)
                .filter(it -> repository.contains(it, it))
                .flatMap(it -> repository.file(it, folder + "plan.json"))
                .flatMap(json -> repository.file(preview, folder + "REVIEW.md").map(review -> of(json, review)));
    }

    /** The value of {@code status.plan.effects}. It omits the number of unchanged resources, which any other apply can change. */
    public String effects() {
        return new ShownPlan(UNCHANGED.matcher(json).replaceFirst(""), diff).digest();
    }

    /** Whether a {@code status.plan.effects} names these effects, also if an earlier release wrote it. */
    public boolean matches(String recorded) {
        return effects().equals(recorded) || digest().equals(recorded);
    }

    /** The digest of all that is shown. Earlier releases wrote it to {@code status.plan.effects}. */
    public String digest() {
        return Sha256.of((json + "\0" + diff).getBytes(StandardCharsets.UTF_8)).hex();
    }
}

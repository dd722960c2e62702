package dev.holdpoint.core.flow.pullrequest;

import dev.holdpoint.core.flow.pullrequest.IntakeSnapshot.Edits.Settings.Effect;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.Action;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.SetStatus;
import dev.holdpoint.core.flow.pullrequest.IntakeStep.Status;

/** The part of {@link IntakeFlow} for a pull request that edits settings. Only signatures count here, never a review. */
record SettingsFlow(IntakeSnapshot seen, IntakeSnapshot.Edits.Settings settings, Replies<IntakeStep> steps) {
    private static final IntakeStep DONE = new IntakeStep.Done();

    IntakeStep decide() {
        if (settings.effect() == Effect.INVALID) {
            return show("").take(new SetStatus(Status.FAILURE, "These settings cannot come into force"))
                    .end(DONE);
        }
        if (!settings.signed()) {
            return show("").take(new SetStatus(Status.PENDING, "Waiting for signatures on the settings"))
                    .end(DONE);
        }
        return steps.take(new SetStatus(Status.SUCCESS, "No signature is missing"))
                .takeIf(needsReviewers(), Action.REQUEST_REVIEWS)
                .then(() -> isAutomatic() && !seen.draft() ? merge() : show("").end(DONE));
    }

    /** Signatures never expire, so anyone could propose a weakening again after people have reverted it. A person merges those,
     * and all settings while Holdpoint only observes and so has no right to merge. */
    private boolean isAutomatic() {
        return !settings.fork()
                && !settings.observing()
                && (settings.effect() == Effect.AT_ONCE
                        || (settings.effect() == Effect.CATCH_UP
                                && seen.origin() instanceof IntakeSnapshot.Origin.SettingsDraft));
    }

    /** Each signature is a push, which can dismiss reviews, so they are requested only after the last. */
    private boolean needsReviewers() {
        return !seen.draft()
                && (isAutomatic() || settings.effect() == Effect.AFTER_A_DAY)
                && settings.lacksReviews().get();
    }

    private IntakeStep merge() {
        Action step = settings.outdated().get() ? Action.UPDATE_BRANCH : Action.MERGE;
        if (step == Action.MERGE && settings.lacksChecks().get()) {
            return show("").end(new IntakeStep.Again());
        }
        return steps.ask(
                step,
                reply -> show(reply instanceof Reply.Denied(var why) ? why : "")
                        .end(step == Action.MERGE && isSettled(reply) ? DONE : new IntakeStep.Again()));
    }

    /** A review updates the pull request, so a merge that lacks one is not repeated until then. */
    private boolean isSettled(Reply merge) {
        return merge instanceof Reply.Done
                || (merge instanceof Reply.Denied && settings.lacksReviews().get());
    }

    private Replies.Sequence<IntakeStep> show(String obstacle) {
        return steps.take(new IntakeStep.ShowSettings(isAutomatic(), obstacle));
    }
}

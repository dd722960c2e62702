package dev.holdpoint.forge;

import dev.holdpoint.api.BranchRules;
import dev.holdpoint.api.ForgeSpec;
import dev.holdpoint.api.MergeMode;
import dev.holdpoint.ports.forge.ForgeAudit.Problem;
import java.util.Optional;

/** The audits' findings about merging that all forges share. */
public final class MergeProblems {
    private MergeProblems() {}

    public static boolean forgeMerges(ForgeSpec spec) {
        return spec.merge == MergeMode.PullRequest;
    }

    public static boolean waitsForAll(ForgeSpec spec) {
        return spec.branchRules == BranchRules.All;
    }

    /** With {@code merge: PullRequest}, the operator needs no right to push. */
    public static Problem cannotPush(String base, String remedy) {
        return new Problem(
                false,
                "the operator may not push to " + base
                        + ", so a person must merge a pull request with other edits that Holdpoint may not merge, and a partly applied one needs an extra pull request",
                "nothing, if that is acceptable; otherwise " + remedy);
    }

    /** @param possible how many accounts could approve */
    public static Optional<Problem> tooFewReviewers(
            ForgeSpec spec, String base, long required, long possible, String remedy) {
        return Optional.of(new Problem(
                        waitsForAll(spec) || forgeMerges(spec),
                        base + " requires " + required + " approving review" + (required == 1 ? "" : "s")
                                + ", but only " + Math.max(0, possible) + " can be given",
                        remedy))
                .filter(any -> required > Math.max(0, possible));
    }

    /** @param name the forge's word for its merge queue */
    public static Problem queue(String base, String name) {
        return new Problem(
                false,
                base + " has a " + name + ", which Holdpoint does not use",
                "add each applied pull request to the " + name + " yourself");
    }
}

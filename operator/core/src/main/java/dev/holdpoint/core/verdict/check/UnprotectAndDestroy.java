package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.dataloss.LiftMatches;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.dataloss.RemovedResources;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import java.util.ArrayList;
import java.util.List;

/** Refuses plans that remove a protection and destroy the protected resource at once. */
final class UnprotectAndDestroy implements Check {
    static final Rule RULE = new Rule(
            "unprotect-and-destroy",
            Rule.Group.ATTENTION,
            "one plan weakens a protection and destroys, replaces or forgets the protected resource, or deletes"
                    + " some of its data. If the link between the two is known only after apply, it is assumed. A firewall"
                    + " or similar that is destroyed together with a stateless resource is exempt",
            "refuse. With `maintenance`, a protecting resource may be removed together with a resource that has a lift for that",
            "A protection exists so that destroying needs a second, later decision.");

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>();
        RemovedResources gone = RemovedResources.of(seen);
        for (ClassifiedChange one : seen.classified()) {
            List<LoweredProtection> all = LoweredProtection.in(seen, one);
            for (LoweredProtection lowered : all) {
                if (lowered.keeps() && !lowered.ofContents() && !endsWithTheResource(gone, lowered)) {
                    gone.without(lowered)
                            .filter(lost -> !goesUnderLift(seen, gone, lowered))
                            .ifPresent(lost -> found.add(finding(lowered, lost)));
                    all.stream()
                            .filter(LoweredProtection::ofContents)
                            .findFirst()
                            .ifPresent(emptied -> found.add(
                                    refuse(one, lowered.sentence() + " In the same plan " + emptied.sentence())));
                }
            }
        }
        seen.quiet().orElse(List.of()).forEach(change -> {
            if (change instanceof QuietChange.Unprotected(var address)) {
                gone.at(address).stream()
                        .filter(lost -> !isLifted(seen, lost))
                        .findFirst()
                        .ifPresent(lost ->
                                found.add(refuse(lost, "`prevent_destroy` is removed from its configuration.", lost)));
            }
        });
        return found;
    }

    /**
     * People lifted a guard for just this thing before the change was opened: that is the earlier decision. A module that others
     * use cannot lower its protection for one of them.
     */
    private static boolean isLifted(CheckInput seen, ClassifiedChange gone) {
        return seen.terms().guards().stream()
                .anyMatch(guard -> new LiftMatches(seen, gone)
                        .in(guard, gone.action().address())
                        .findAny()
                        .isPresent());
    }

    /** A bucket's versioning is removed with the bucket, if a bound lift was the earlier decision on that bucket. */
    private static boolean goesUnderLift(CheckInput seen, RemovedResources gone, LoweredProtection lowered) {
        Effect effect = lowered.one().action().effect();
        return lowered.path().isEmpty()
                && !effect.isReplace()
                && gone.named(lowered.one()).findAny().isPresent()
                && gone.named(lowered.one())
                        .allMatch(resource -> resource.action().effect() == effect
                                && new LiftMatches(seen, resource)
                                        .bound()
                                        .findAny()
                                        .isPresent());
    }

    /**
     * The firewall before a load balancer ends with it: no cloud keeps the one without the other, so there are no two steps. What
     * comes back in another form would come back without, and what holds data has its protection to make sure of two steps.
     */
    private static boolean endsWithTheResource(RemovedResources gone, LoweredProtection lowered) {
        return lowered.path().isEmpty()
                && lowered.one().action().effect() == Effect.DELETE
                && !lowered.holds().stateful()
                && gone.named(lowered.one()).findFirst().isPresent()
                && gone.named(lowered.one())
                        .allMatch(resource -> resource.action().effect() == Effect.DELETE
                                && resource.facts().known()
                                && !resource.facts().holds().stateful());
    }

    private static Finding finding(LoweredProtection lowered, ClassifiedChange gone) {
        return refuse(lowered.one(), lowered.sentence(), gone);
    }

    private static Finding refuse(ClassifiedChange at, String lowered, ClassifiedChange gone) {
        return refuse(
                at,
                lowered + " The same plan would "
                        + (gone.action().effect().isReplace()
                                ? "replace "
                                : gone.action().effect() == Effect.FORGET ? "forget " : "destroy ")
                        + gone.action().address() + ".");
    }

    private static Finding refuse(ClassifiedChange at, String saw) {
        return RULE.refuse(Tier.CRITICAL)
                .at(at.action())
                .saw(saw)
                .requester(
                        "Keep the protection, and revert the edit that destroys the resource.",
                        "If both are intended, make two changes: first remove the protection, with its own approvals, then destroy the resource.");
    }
}

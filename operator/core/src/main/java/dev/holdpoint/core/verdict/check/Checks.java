package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Severity;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.input.CheckInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The verdict's rules, in order: whether the plan is complete, whether it is authentic, what it destroys, and
 * everything else.
 */
public final class Checks {
    private static final List<Check> ALL = List.of(
            new PlanIncomplete(),
            new EngineUnsupported(),
            new PlanPartial(),
            new ChecksFail(),
            new PlanForged(),
            new StateLost(),
            new StateForeign(),
            new ProviderRetargeted(),
            new RealityLost(),
            new MassDestruction(),
            new Guarded(),
            new GuardedUpdate(),
            new GateTouched(),
            new StatefulDestroy(),
            new Overwritten(),
            new UnprotectAndDestroy(),
            new ProtectionLowered(),
            new BackupLowered(),
            new NetworkExposure(),
            new IdentityWidened(),
            new PlanRoleWrites(),
            new ActsLater(),
            new SecretPublished(),
            new CredentialPushed(),
            new ContentRemoved(),
            new DisruptiveUpdate(),
            new Destroy(),
            new DestroyOfUnknown(),
            new LooksRenamed(),
            new Cascade(),
            new OutputChanged(),
            new Adopts(),
            new ReplaceRequested(),
            new UndeclaredEffect(),
            new CodeRuns(),
            new HandFixUndone(),
            new EmergencyUndone(),
            new WrittenOutside(),
            new Drift(),
            new PartlyApplied(),
            new CommitLost(),
            new CommitUnapplied(),
            new Large(),
            new OutOfWindow(),
            new CustomRuleFindings(),
            new TypeUnknown(),
            new Scanned());

    /** By weight, then address, then name of the rule; part of the contract. */
    private static final Comparator<Finding> ORDER = Comparator.comparing(Finding::severity)
            .thenComparing(Finding::tier, Comparator.reverseOrder())
            .thenComparing(Finding::address)
            .thenComparing(Finding::rule)
            .thenComparing(Finding::saw);

    private Checks() {}

    /** What every rule is called and says, in the order of judging. */
    public static List<Rule> rules() {
        return ALL.stream().map(Check::rule).toList();
    }

    /** Judges a case: pure, with all findings and not just the first. */
    public static Verdict judge(CheckInput seen) {
        List<Finding> findings = new ArrayList<>();
        ALL.forEach(check -> findings.addAll(check.judge(seen)));
        return verdict(findings, Ordinary.tier(seen));
    }

    /** The verdict where the plan, or what it has to be compared with, cannot be read. */
    public static Verdict unreadable(CheckInput seen, String place, String reason) {
        return withoutPlan(seen, PlanIncomplete.unreadable(place, reason));
    }

    /** The verdict where an engine has rendered a plan file that the strict opening refuses: no honest run makes one. */
    public static Verdict unopenable(CheckInput seen, String reason) {
        return withoutPlan(seen, PlanForged.unopenable(reason));
    }

    private static Verdict withoutPlan(CheckInput seen, Finding why) {
        List<Finding> findings = new ArrayList<>(new Scanned().judge(seen));
        findings.addAll(new CredentialPushed().judge(seen));
        findings.add(why);
        return verdict(findings, Tier.NONE);
    }

    private static Verdict verdict(List<Finding> findings, Tier least) {
        List<Finding> ordered = findings.stream().sorted(ORDER).toList();
        Tier tier = least;
        for (Finding finding : ordered) {
            boolean asks = finding.severity() != Severity.NOTE;
            tier = asks && finding.tier().compareTo(tier) > 0 ? finding.tier() : tier;
        }
        boolean refused = ordered.stream().anyMatch(finding -> finding.severity() == Severity.REFUSE);
        return refused ? new Verdict.Refused(tier, ordered) : new Verdict.Humans(tier, ordered);
    }
}

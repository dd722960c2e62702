package dev.holdpoint.reconcile.branch;

import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.ledger.Proven;
import dev.holdpoint.core.ledger.ProviderPermission;
import dev.holdpoint.core.scan.ModulePackage;
import dev.holdpoint.core.scan.ModulePin;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.StackInputs;
import dev.holdpoint.ports.git.Repository;
import dev.holdpoint.reconcile.BoundedCache;
import dev.holdpoint.reconcile.context.AllowedCommit;
import dev.holdpoint.reconcile.context.AppliedCommit;
import dev.holdpoint.reconcile.context.ChangeContext;
import dev.holdpoint.reconcile.edits.ChangeDiff;
import dev.holdpoint.reconcile.modules.PinnedModules;
import dev.holdpoint.review.scan.PermissionRequest;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares a change with its stack's baseline: the commit last applied, or a later one that the signed stack names. The head of
 * the base branch is no baseline, because anything may have been pushed there.
 */
public final class CapabilityBaselines {

    private final ScannedCommits scanned;
    private final BoundedCache<PermissionRequest> found = new BoundedCache<>();
    private final BoundedCache<Boolean> sameAsEarlier = new BoundedCache<>();

    public CapabilityBaselines() {
        this(new ScannedCommits());
    }

    CapabilityBaselines(ScannedCommits scanned) {
        this.scanned = scanned;
    }

    /**
     * The capabilities that are new or altered; none on a stack that has not opted in.
     *
     * @param ledger the entries that count, oldest first
     */
    PermissionRequest altered(ChangeContext context, ChangeBranch.Standing change, List<Proven> ledger) {
        StackSpec stack = context.settings().stack().getSpec();
        if (stack.capabilities == null) {
            return PermissionRequest.NONE;
        }
        List<String> baselines = baselines(context, change.base(), ledger);
        List<String> recorded =
                ProviderPermission.recorded(ledger, context.stack()).toList();
        String key = context.settings().digest().hex()
                + baselines
                + recorded
                + (stack.moduleDownloads == null ? "" : change.changeCommit())
                + change.tree().digest().hex();
        // The ledger records no permission of an observing stack, but the person who allowed its baseline was shown its
        // providers.
        boolean allowed = AllowedCommit.of(context, context.stack())
                .filter(it -> baselines.equals(List.of(it.changeCommit())))
                .isPresent();
        Function<Optional<Tree>, PermissionRequest> since = before -> PermissionRequest.between(
                before, change.tree(), stack, source -> allowed || recorded.contains(source), false);
        PermissionRequest request =
                found.get(key).orElseGet(() -> compare(context.pinnedBy(change.changeCommit()), baselines, since));
        found.put(key, request);
        return request;
    }

    /** The altered capabilities, or the fact that there are none. A stack without {@code capabilities} has no baseline. */
    static List<ScanFinding> forVerdict(ChangeContext context, List<ScanFinding> altered) {
        return altered.isEmpty() && context.settings().stack().getSpec().capabilities != null
                ? List.of(ScanFinding.BASELINE_UNCHANGED)
                : altered;
    }

    /** Whether an earlier commit of the change has the same edits, and all of today's capabilities with the same inputs. */
    boolean areAsIn(ChangeContext context, ChangeBranch.Standing change, String earlier) {
        String key = context.settings().digest().hex() + change.changeCommit() + earlier;
        boolean same = sameAsEarlier
                .get(key)
                .orElseGet(() -> new RebuiltEdits(context, change)
                        .ifSameAs(earlier)
                        .filter(before -> PermissionRequest.between(
                                        Optional.of(before),
                                        change.tree(),
                                        context.settings().stack().getSpec(),
                                        provider -> true,
                                        false)
                                .findings()
                                .isEmpty())
                        .isPresent());
        sameAsEarlier.put(key, same);
        return same;
    }

    private PermissionRequest compare(
            ChangeContext context, List<String> baselines, Function<Optional<Tree>, PermissionRequest> since) {
        StackSpec stack = context.settings().stack().getSpec();
        return baselines.stream()
                .map(commit -> stack.moduleDownloads == null
                        ? since.apply(ChangeDiff.files(scanned.inputs(context, commit)))
                        : withDownloads(context, commit, since))
                .min(Comparator.comparingInt(request -> request.findings().size()))
                .orElseGet(() -> since.apply(Optional.empty()));
    }

    /** A baseline module whose reviewed content is unknown would make any copy of today's content look reviewed. */
    private static PermissionRequest withDownloads(
            ChangeContext context, String baseline, Function<Optional<Tree>, PermissionRequest> since) {
        StackSpec stack = context.settings().stack().getSpec();
        ModulePackage.Supply pinned = PinnedModules.at(context, context.stack(), baseline);
        Set<ScanFinding> findings = new LinkedHashSet<>();
        StackInputs before = ChangeDiff.inputs(context, stack, baseline, request -> {
            Optional<ModulePackage> module = pinned.get(request);
            module.map(ModulePackage::pin)
                    .filter(pin -> pin.kind() == ModulePin.Kind.UNREVIEWED)
                    .ifPresent(pin -> findings.add(pin.unreviewedFinding()));
            return module;
        });
        return since.apply(ChangeDiff.files(before)).and(findings);
    }

    /** A signed baseline stops counting once it is applied, so it cannot bring back a capability that was removed since. */
    private static List<String> baselines(ChangeContext context, String base, List<Proven> ledger) {
        Repository repository = context.repository();
        Optional<AppliedCommit> last = AppliedCommit.of(context, context.stack(), ledger);
        // A merge by hand may contain more than was reviewed, so only the change commit itself counts.
        Optional<String> applied = last.flatMap(it -> it.reviewedIn(repository, base));
        Optional<String> signed = Optional.ofNullable(context.settings().stack().getSpec().capabilities.baseline)
                .filter(commit -> repository.contains(base, commit))
                .filter(commit -> last.filter(it ->
                                        it.in(repository, context.baseHead()).isEmpty())
                                .isEmpty()
                        || SignedBaselines.isNew(
                                context, ledger, it -> it.capabilities == null ? null : it.capabilities.baseline))
                .filter(commit -> last.flatMap(it -> it.in(repository, base))
                        .filter(it -> repository.contains(it, commit))
                        .isEmpty());
        return Stream.concat(applied.stream(), signed.stream()).toList();
    }
}

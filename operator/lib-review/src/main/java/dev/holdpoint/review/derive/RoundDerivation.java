package dev.holdpoint.review.derive;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.InfrastructureChange;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.api.PlanSpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.apply.Calendar;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.change.ReplaceAddresses;
import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.ledger.Entry;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Inputs;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.scan.EditedBlocks;
import dev.holdpoint.core.scan.QuietChange;
import dev.holdpoint.core.scan.ScanFinding;
import dev.holdpoint.core.scan.ScanReport;
import dev.holdpoint.core.scan.ShortLivedTokens;
import dev.holdpoint.core.scan.TerragruntScan;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.dataloss.CloudIndex;
import dev.holdpoint.core.verdict.input.ChangeBackground;
import dev.holdpoint.ports.change.ChangeIds;
import dev.holdpoint.ports.change.ChangeOrigin;
import dev.holdpoint.ports.change.PlanScopes;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.review.scan.TerragruntStacks;
import dev.holdpoint.review.text.LiftsFile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Derives the verdict, the review and the approval statement of a round. Controller, attestor and apply pod each run it
 * on data that they read themselves; any differing byte means tampering or a bug.
 */
public final class RoundDerivation {
    private static final Duration USUAL_ROUND = Duration.ofDays(3);

    /** After it opens again; others may be in front. */
    private static final Duration TO_APPLY = Duration.ofHours(4);

    /** Nobody remembers what they approved a month ago. */
    private static final Duration LONGEST_WAIT = Duration.ofDays(31);

    private final Derivation derivation;
    private final BiFunction<Tree, StackSpec, ScanReport> scan;

    /** @param scan the static scan of a stack's tree */
    public RoundDerivation(Derivation derivation, BiFunction<Tree, StackSpec, ScanReport> scan) {
        this.derivation = derivation;
        this.scan = scan;
    }

    /** What the static scan refuses in a tree; nothing of it may be planned unless this is empty. */
    public List<ScanFinding> scan(Tree tree, StackSpec stack) {
        return scan.apply(tree, stack).refused();
    }

    /** Digest of all that a plan is made from but for the state. */
    public static Sha256 inputs(InfrastructureChange change, SettingsInForce settings, Tree tree, String lockFile) {
        StackSpec stack = settings.stack().getSpec();
        Sha256 others = new Inputs(
                        tree.digest(),
                        settings.stack().getMetadata().getUid(),
                        change.getMetadata().getUid(),
                        stack.path == null ? "" : stack.path,
                        StackEngine.of(stack).label(),
                        Sha256.parse(StackEngine.of(stack).sha256()),
                        Sha256.of(lockFile.getBytes(StandardCharsets.UTF_8)))
                .digest();
        return ReplaceAddresses.digest(StackVariables.digest(others, stack), change.getSpec().replace);
    }

    /**
     * When the round ends undecided: the shortest time that a policy gives, from the making of the plan object. A round that
     * would end while nothing may be applied ends after that, or what people approved could never be.
     */
    public static Instant expires(RoundSources sources) {
        // A soak must not use up the time that people have to approve.
        return expires(
                sources.settings().policySpecs(),
                publishedAt(sources).plus(Soak.of(sources.settings().stack().getSpec())));
    }

    static Instant expires(List<PolicySpec> policies, Instant published) {
        Duration round = policies.stream()
                .map(policy -> policy.roundHours)
                .filter(hours -> hours != null)
                .map(Duration::ofHours)
                .min(Duration::compareTo)
                .orElse(USUAL_ROUND);
        Instant end = published.plus(round);
        return Calendars.closed(policies, end)
                .flatMap(Calendar.Closed::opens)
                .map(opens -> opens.truncatedTo(ChronoUnit.SECONDS).plus(TO_APPLY))
                .filter(later -> later.isBefore(end.plus(LONGEST_WAIT)))
                .orElse(end);
    }

    /** The moment that stands in the preview commit: when the API server took the plan. */
    public static Instant publishedAt(RoundSources sources) {
        return Instant.parse(sources.plan().getMetadata().getCreationTimestamp())
                .truncatedTo(ChronoUnit.SECONDS);
    }

    /** See {@link Derivation#catalog}. */
    public Catalog catalog(List<PolicySpec> policies) {
        return derivation.catalog(policies);
    }

    /** See {@link Derivation#drift}. */
    public DriftReport drift(PlanDrift plan, List<PolicySpec> policies) {
        return derivation.drift(plan, policies);
    }

    /** See {@link Derivation#inventory}. */
    public InventorySpec inventory(byte[] state, SettingsInForce settings, Optional<Set<String>> secrets) {
        return derivation.inventory(state, settings, secrets);
    }

    /** See {@link Derivation#problem}. */
    public Optional<String> problem(PolicySpec policy) {
        return derivation.problem(policy);
    }

    /** See {@link Derivation#effects}. */
    public Optional<PlanEffects> effects(byte[] planFile) {
        return derivation.effects(planFile);
    }

    /** See {@link Derivation#managed}. */
    public Optional<Set<String>> managed(byte[] state) {
        return derivation.managed(state);
    }

    /** See {@link Derivation#resources}. */
    public Optional<CloudIndex> resources(byte[] state) {
        return derivation.resources(state);
    }

    /** See {@link Derivation#scrub}. */
    public UnaryOperator<String> scrub(KnownSecrets known) {
        return derivation.scrub(known);
    }

    /** Derives the round. */
    public Preview derive(RoundSources sources) {
        Derived derived = ImportDerivation.of(sources, derivation.derive(evidence(sources)), derivation);
        ApprovalStatement template = template(sources, derived);
        String folder = ChangeIds.of(sources.change()).folder();
        SortedMap<String, byte[]> files = new TreeMap<>();
        files.put(folder + "REVIEW.md", derived.review());
        files.put(folder + "plan.json", derived.planJson());
        derived.attachments().forEach((name, bytes) -> files.put(folder + name, bytes));
        if (!sources.settings().observes() && !sources.change().getSpec().stillDraft()) {
            files.put(folder + "APPROVE.txt", template.render());
        }
        if (sources.settings().repository().getSpec().settingsPath != null
                && !derived.lifts().isEmpty()) {
            files.put(
                    folder + LiftsFile.NAME,
                    new LiftsFile(
                                    sources.settings().stack().getMetadata().getName(),
                                    ChangeOrigin.of(sources.change())
                                            .requested()
                                            .planAgain(),
                                    NeededLifts.of(derived))
                            .json());
        }
        return new Preview(derived, template, files);
    }

    private Evidence evidence(RoundSources sources) {
        StackSpec stack = sources.settings().stack().getSpec();
        ScanReport report = scan.apply(sources.tree(), stack);
        List<ScanFinding> findings = new ArrayList<>(report.toJudge());
        report.recorded().stream()
                .filter(note -> note.rule().equals(ShortLivedTokens.RULE))
                .forEach(findings::add);
        findings.addAll(sources.findings());
        findings.addAll(UpgradeNotes.of(stack, sources.plan().getSpec().lockFile, sources.baseTree(), sources.tree()));
        PlanBundle.read(sources.planFile()).ifPresent(bundle -> {
            findings.addAll(BundleEvidence.files(bundle, sources.tree()));
            findings.addAll(BundleEvidence.upstreams(bundle));
        });
        TerragruntScan.Planned planned = TerragruntStacks.planned(
                StackVariables.tree(sources.tree(), stack),
                PlanBundle.read(sources.planFile()).map(PlanBundle::files).orElseGet(TreeMap::new),
                stack);
        findings.addAll(planned.refused());
        InfrastructureChange change = sources.change();
        return new Evidence(
                new ChangeFacts(
                        change.getMetadata().getNamespace(),
                        change.getMetadata().getName(),
                        change.getMetadata().getUid(),
                        sources.plan().getSpec().round,
                        change.getSpec().title,
                        change.getSpec().reasoning,
                        sources.requester(),
                        Optional.ofNullable(change.getSpec().intent),
                        ReplaceAddresses.of(change.getSpec().replace),
                        sources.base(),
                        sources.changeCommit(),
                        RefNames.branch(ChangeIds.of(change)),
                        change.getSpec().stillDraft()),
                sources.settings(),
                lifts(sources),
                background(sources),
                disposable(sources),
                standing(sources),
                sources.remarks(),
                sources.planJson(),
                sources.planFile(),
                sources.state(),
                sources.established(),
                StaticScan.source(planned.tree(), stack),
                Optional.of(sources.baseTree()
                        .map(before -> StaticScan.quiet(
                                before,
                                sources.tree(),
                                sources.settings().stack().getSpec()))
                        .orElse(List.of(new QuietChange.Unread()))),
                findings,
                sources.tree(),
                sources.baseTree());
    }

    /** Nobody may read this change, so what only readers would notice is looked for; where no rule stands, they read it. */
    private static AutoApprovalRules standing(RoundSources sources) {
        if (sources.standing().isEmpty()) {
            return AutoApprovalRules.NONE;
        }
        List<String> blind = sources.baseTree()
                .map(before -> StaticScan.blindSpots(
                        before, sources.tree(), sources.settings().stack().getSpec()))
                .orElse(List.of("the configuration before it cannot be read"));
        return new AutoApprovalRules(sources.standing(), publishedAt(sources), blind);
    }

    private static ChangeBackground background(RoundSources sources) {
        InfrastructureChange change = sources.change();
        Set<String> replaced = ReplaceAddresses.of(change.getSpec().replace).stream()
                .map(Address::configured)
                .collect(Collectors.toSet());
        return new ChangeBackground(
                Optional.of(ChangeIds.of(change).toString()),
                ChangeOrigin.of(change).requested(),
                PlanScopes.of(change.getSpec()),
                !(ChangeOrigin.of(change) instanceof ChangeOrigin.Base),
                () -> sources.baseTree()
                        .map(before -> StaticScan.edited(
                                before,
                                sources.tree(),
                                sources.settings().stack().getSpec(),
                                replaced))
                        .orElse(EditedBlocks.NONE),
                sources.lifts().unexpired(publishedAt(sources)),
                sources.orders());
    }

    static GuardLifts lifts(RoundSources sources) {
        Instant opened = Instant.parse(sources.change().getMetadata().getCreationTimestamp());
        return sources.lifts().at(opened, publishedAt(sources));
    }

    private static Optional<LocalDate> disposable(RoundSources sources) {
        return Disposal.until(sources.settings().stack().getSpec(), publishedAt(sources));
    }

    /** A round that uses a lift ends with it. */
    private static Instant expires(RoundSources sources, Derived derived) {
        Instant usual = Disposal.end(expires(sources), disposable(sources), derived.verdict());
        return lifts(sources)
                .end(derived.effects())
                .filter(end -> end.isBefore(usual))
                .orElse(usual);
    }

    private static ApprovalStatement template(RoundSources sources, Derived derived) {
        InfrastructureChange change = sources.change();
        SettingsInForce settings = sources.settings();
        PlanSpec plan = sources.plan().getSpec();
        String lock = plan.lockFile == null ? "" : plan.lockFile;
        Tier tier = derived.verdict().tier();
        return new ApprovalStatement(
                new ApprovalStatement.Subject(
                        change.getMetadata().getNamespace(),
                        change.getMetadata().getName(),
                        change.getMetadata().getUid(),
                        settings.repository().getSpec().url,
                        RefNames.HEADS + settings.repository().getSpec().baseBranch,
                        sources.changeCommit()),
                plan.round,
                tier,
                new ApprovalStatement.Pins(
                        Sha256.of(sources.planFile()),
                        Sha256.of(derived.review()),
                        inputs(change, settings, sources.tree(), lock),
                        settings.digest(),
                        plan.ledger == null ? Entry.ROOT : Sha256.parse(plan.ledger)),
                state(plan),
                derived.actions(),
                expires(sources, derived),
                0);
    }

    private static ApprovalStatement.State state(PlanSpec plan) {
        return plan.lineage == null || plan.serial == null
                ? new ApprovalStatement.State.None()
                : new ApprovalStatement.State.At(plan.lineage, plan.serial);
    }
}

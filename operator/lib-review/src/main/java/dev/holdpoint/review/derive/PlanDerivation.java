package dev.holdpoint.review.derive;

import dev.holdpoint.api.DriftReport;
import dev.holdpoint.api.InventorySpec;
import dev.holdpoint.api.PolicySpec;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.SignedAutoApprovalRule;
import dev.holdpoint.core.plan.EffectCounts;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlanContents;
import dev.holdpoint.core.plan.PlanEffects;
import dev.holdpoint.core.plan.PlanReading;
import dev.holdpoint.core.plan.RegisteredState;
import dev.holdpoint.core.plan.StateReading;
import dev.holdpoint.core.verdict.Verdict;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.check.Checks;
import dev.holdpoint.core.verdict.check.LiftRequests;
import dev.holdpoint.core.verdict.check.OrderSummary;
import dev.holdpoint.core.verdict.dataloss.CloudIndex;
import dev.holdpoint.core.verdict.dataloss.OutwardHarm;
import dev.holdpoint.core.verdict.dataloss.RecoveryNeeds;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.EffectivePolicy;
import dev.holdpoint.core.verdict.input.StateFacts;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.ports.run.PlanBundle;
import dev.holdpoint.ports.state.StateBackend;
import dev.holdpoint.review.redaction.Redactor;
import dev.holdpoint.review.redaction.SecretParts;
import dev.holdpoint.review.scan.StaticScan;
import dev.holdpoint.review.text.CompleteDiff;
import dev.holdpoint.review.text.DataLoss;
import dev.holdpoint.review.text.PlanSummary;
import dev.holdpoint.review.text.PublishedPlan;
import dev.holdpoint.review.text.RedactedInventory;
import dev.holdpoint.review.text.Review;
import dev.holdpoint.review.text.ReviewModel;
import dev.holdpoint.review.text.Subject;
import dev.holdpoint.review.text.ValuelessReview;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The one derivation: read the evidence, judge it, write what may be shown. Pure; three roles compare its bytes. */
public final class PlanDerivation implements Derivation {
    /** Instead of words among which a secret could not be told from the rest. */
    private static final String WITHHELD = "(withheld: what is secret in it is not known)";

    private final Formats formats;
    private final Catalog catalog;
    private final CustomRules own;

    /**
     * @param formats how the engine's bytes are read
     * @param catalog what types are, before the policies' additions
     * @param own how the rules are judged that stand in policies
     */
    public PlanDerivation(Formats formats, Catalog catalog, CustomRules own) {
        this.formats = formats;
        this.catalog = catalog;
        this.own = own;
    }

    @Override
    public Derived derive(Evidence evidence) {
        // Holdpoint has no state of a stack that observes, apart from the one inside each plan.
        return judge(StateBackend.of(evidence.settings().stack().getSpec())
                .map(backend -> evidence.observing(
                        backend,
                        PlanBundle.read(evidence.planFile())
                                .flatMap(bundle -> formats.startingState(bundle.planFile()))))
                .orElse(evidence));
    }

    private Derived judge(Evidence evidence) {
        SettingsInForce settings = evidence.settings();
        StackSpec stack = settings.stack().getSpec();
        EffectivePolicy terms = settings.terms(catalog, evidence.lifts()).disposable(evidence.disposable());
        String place = "Stack " + settings.stack().getMetadata().getName() + " ("
                + (terms.production() ? "production" : "not production") + "). ";
        Optional<PlanBundle> stored = PlanBundle.read(evidence.planFile());
        if (stored.isEmpty()) {
            return withoutPlan(evidence, Set.of(), terms, seen -> Checks.unopenable(seen, "it is damaged"));
        }
        PlanBundle bundle = stored.get();
        Optional<String> foreign = BundleEvidence.problem(bundle, stack);
        if (foreign.isPresent()) {
            return withoutPlan(
                    evidence, bundle.masked(evidence.state()), terms, seen -> Checks.unopenable(seen, foreign.get()));
        }
        return switch (formats.plan(evidence.planJson())) {
            case PlanReading.Unreadable(var where, var why) ->
                withoutPlan(
                        evidence, bundle.masked(evidence.state()), terms, seen -> Checks.unreadable(seen, where, why));
            case PlanReading.Sound(var plan) ->
                withPlan(evidence, bundle, terms, BundleEvidence.masking(plan, bundle.masked(evidence.state())), place);
        };
    }

    @Override
    public DriftReport drift(PlanDrift plan, List<PolicySpec> policies) {
        return plan.report(formats, catalog(policies));
    }

    @Override
    public InventorySpec inventory(byte[] state, SettingsInForce settings, Optional<Set<String>> secrets) {
        return new RedactedInventory(
                        formats.stateValues(state).orElseThrow(() -> new Stalled("the stack's state cannot be read")),
                        EffectivePolicies.of(
                                Optional.of(settings.stack().getSpec()),
                                settings.policySpecs(),
                                settings.guardSpecs(),
                                catalog),
                        secrets)
                .spec();
    }

    @Override
    public Optional<String> problem(PolicySpec policy) {
        return Calendars.problem(policy).or(() -> own.problem(policy));
    }

    @Override
    public Catalog catalog(List<PolicySpec> policies) {
        return EffectivePolicies.catalog(catalog, policies);
    }

    @Override
    public Optional<PlanEffects> effects(byte[] planFile) {
        return formats.effects(planFile);
    }

    @Override
    public Optional<RegisteredState> state(byte[] state) {
        return formats.state(state) instanceof StateReading.Sound(var sound) ? Optional.of(sound) : Optional.empty();
    }

    @Override
    public Optional<Set<String>> managed(byte[] state) {
        return switch (formats.state(state)) {
            case StateReading.Sound(var sound) -> Optional.of(sound.managed());
            case StateReading.Unreadable unreadable -> Optional.empty();
        };
    }

    @Override
    public Optional<CloudIndex> resources(byte[] state) {
        return formats.stateValues(state).map(values -> CloudIndex.of(catalog, values));
    }

    @Override
    public UnaryOperator<String> scrub(KnownSecrets known) {
        if (known.literals().isEmpty()) {
            return text -> WITHHELD;
        }
        Set<String> secrets = new HashSet<>(known.literals().get());
        Set<String> addresses = new HashSet<>();
        for (byte[] bytes : known.states()) {
            if (!(formats.state(bytes) instanceof StateReading.Sound(var state))) {
                return text -> WITHHELD;
            }
            secrets.addAll(state.secrets());
            addresses.addAll(state.managed());
        }
        Plan plan = Plan.nothing();
        if (known.planJson().isPresent()) {
            if (!(formats.plan(known.planJson().get()) instanceof PlanReading.Sound(var read))) {
                return text -> WITHHELD;
            }
            plan = read;
        }
        return Redactor.of(catalog, plan, secrets, addresses)::sentence;
    }

    private Derived withPlan(Evidence evidence, PlanBundle bundle, EffectivePolicy terms, Plan plan, String place) {
        PlanContents contents;
        StackSpec stack = evidence.settings().stack().getSpec();
        switch (formats.planFile(bundle.planFile(), stack.path == null ? "" : stack.path)) {
            case Formats.PlanFileReading.Refused(var why) -> {
                return withoutPlan(
                        evidence, bundle.masked(evidence.state()), terms, seen -> Checks.unopenable(seen, why));
            }
            case Formats.PlanFileReading.Opened(var made) -> contents = made;
        }
        StateFacts registered = new StateFacts.None(
                evidence.established(),
                StateBackend.of(stack)
                        .map(it -> "`" + it.address().replace('`', '\'') + "` (workspace `" + it.workspace() + "`)"));
        if (evidence.state().isPresent()) {
            switch (formats.state(evidence.state().get())) {
                case StateReading.Unreadable(var where, var why) -> {
                    return withoutPlan(
                            evidence,
                            bundle.masked(evidence.state()),
                            terms,
                            seen -> Checks.unreadable(seen, "the registered state, " + where, why));
                }
                case StateReading.Sound(var state) -> registered = new StateFacts.At(state, evidence.established());
            }
        }
        VerdictFacts facts = new VerdictFacts(
                plan,
                Optional.of(contents),
                registered,
                Optional.of(new VerdictFacts.Sources(
                        stack,
                        evidence.tree(),
                        evidence.baseTree(),
                        BundleEvidence.giving(evidence.source(), bundle.secrets(), plan),
                        evidence.quiet(),
                        evidence.scan())),
                Optional.of(EffectivePolicies.intent(evidence.change().intent())
                        .replacing(evidence.change().replace())),
                evidence.background());
        return write(
                facts.judge(terms, evidence.settings().policySpecs(), own),
                evidence,
                bundle.masked(evidence.state()),
                place);
    }

    /** The same dossier over an empty plan: the finding says that there is none to show. */
    private Derived withoutPlan(
            Evidence evidence, Set<String> secrets, EffectivePolicy terms, Function<CheckInput, Verdict> judge) {
        StateFacts state = evidence.state().map(formats::state).orElse(null) instanceof StateReading.Sound(var known)
                ? new StateFacts.At(known, evidence.established())
                : new StateFacts.Unproven();
        return write(
                VerdictFacts.withoutPlan(terms, state, evidence.scan(), secrets, judge),
                evidence,
                secrets,
                "The plan could not be read. ");
    }

    private Derived write(VerdictFacts.Judged judged, Evidence evidence, Set<String> given, String place) {
        CheckInput seen = judged.seen();
        Verdict raw = judged.raw();
        Plan masking = BundleEvidence.masking(judged.shown().predicted(), SecretParts.ofGiven(given));
        Redactor redactor = Redactor.of(judged.shown(), masking);
        redactor.showInPart(EncodedDiffs.of(evidence, masking, catalog));
        Verdict verdict = redactor.verdict(raw);
        Quorum quorum = evidence.settings().toApply(verdict.tier());
        ChangeFacts change = evidence.change();
        Subject subject = new Subject(
                        change.namespace(),
                        change.name(),
                        change.round(),
                        change.title(),
                        change.reasoning(),
                        change.requester(),
                        change.branch())
                .planned(evidence.planFile());
        AutoApprovalRules.Answer standing = evidence.standing().judge(seen, verdict, evidence.settings());
        List<String> remarks = new ArrayList<>(evidence.remarks());
        remarks.addAll(standing.remarks());
        Map<String, byte[]> attachments = new TreeMap<>();
        if (Boolean.TRUE.equals(evidence.settings().stack().getSpec().publishPlanJson)) {
            switch (PublishedPlan.of(judged.shown(), redactor)) {
                case Parsed.Ok<byte[]>(var file) -> attachments.put(PublishedPlan.FILE, file);
                case Parsed.Bad<byte[]>(var why) ->
                    remarks.add("`" + PublishedPlan.FILE + "` is not published: " + why);
            }
        }
        ReviewModel model = new ReviewModel(
                judged.shown(),
                verdict,
                standing.covering().isPresent() ? Quorum.nobody() : quorum,
                standing.covering(),
                redactor,
                Optional.of(subject),
                place,
                remarks);
        if (change.draft()) {
            model = model.asDraft();
            List<String> reads = StaticScan.newReads(
                    evidence.baseTree(),
                    evidence.tree(),
                    evidence.settings().stack().getSpec());
            if (!reads.isEmpty()) {
                return withoutValues(new ValuelessReview(model, reads), quorum);
            }
        }
        Review.Published review =
                Review.published(model.on(evidence.settings().stack().getSpec()));

        review.completeDiff().ifPresent(diff -> attachments.put(CompleteDiff.FILE, diff));
        EffectCounts counts = EffectCounts.of(seen.predicted());
        return new Derived(
                verdict,
                quorum,
                standing.covering().filter(any -> !change.draft()).map(SignedAutoApprovalRule::cover),
                new ApprovalStatement.Actions(
                        counts.create(),
                        counts.update(),
                        counts.replace(),
                        counts.delete(),
                        counts.forget(),
                        DataLoss.toConfirm(model)),
                seen.plan().imported(),
                review.markdown().getBytes(StandardCharsets.UTF_8),
                PlanSummary.of(model),
                RecoveryNeeds.of(seen).redacted(redactor::address, redactor::identifier),
                OrderSummary.of(seen, raw),
                LiftRequests.of(seen, raw, name -> redactor.identifier(name).equals(name)).stream()
                        .map(lift -> lift.at(redactor.address(lift.address())))
                        .toList(),
                attachments,
                OutwardHarm.of(
                        seen,
                        evidence.settings().stack().getMetadata().getName(),
                        text -> redactor.string(text).equals(text)));
    }

    private static Derived withoutValues(ValuelessReview review, Quorum quorum) {
        EffectCounts counts = EffectCounts.of(review.model().seen().predicted());
        return new Derived(
                review.verdict(),
                quorum,
                Optional.empty(),
                new ApprovalStatement.Actions(
                        counts.create(),
                        counts.update(),
                        counts.replace(),
                        counts.delete(),
                        counts.forget(),
                        List.of()),
                Map.of(),
                review.markdown().getBytes(StandardCharsets.UTF_8),
                PlanSummary.withoutChanges(review.model()),
                RecoveryNeeds.NONE);
    }
}

package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Approval;
import dev.holdpoint.core.approval.ApprovalStatement;
import dev.holdpoint.core.approval.AutoApproval;
import dev.holdpoint.core.approval.Origin;
import dev.holdpoint.core.approval.Quorum;
import dev.holdpoint.core.approval.RoundBasis;
import dev.holdpoint.core.approval.VoteContext;
import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.verdict.input.OrderEffects;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A plan was approved and its order numbered.
 *
 * @param template what was approved
 * @param previewCommit that the votes point at
 * @param place stack and number of the order
 * @param ballot how many people were needed, and who approved
 * @param review the text that they saw
 * @param recovery the recovery points of the resources that the plan destroys, if the stack has Holdpoint check them
 * @param staging present if the stack names a staging stack, or is one
 * @param providers present if a person allowed providers that the stack does not list
 * @param basis present if the stack's policies keep approvals
 * @param effects empty in an entry of an earlier release
 */
public record PlanApproved(
        ApprovalStatement template,
        String previewCommit,
        Place place,
        Tally ballot,
        Enclosed review,
        List<RecoveryEvidence> recovery,
        Optional<StagingRecord> staging,
        Optional<ProviderPermission> providers,
        Optional<RoundBasis> basis,
        Optional<OrderEffects> effects)
        implements Fact {
    /** The template, not filled in. */
    public static final String TEMPLATE = "template.txt";

    /** What the reviewers saw. */
    public static final String REVIEW = "review.md";

    private static final String NOBODY = "(nobody was asked)";
    private static final String COMMA = ", ";
    private static final String STANDING_RULE = "Standing-Rule";
    private static final String STANDING_POLICY = "Standing-Policy";
    private static final String STANDING_VERSION = "Standing-Version";
    private static final String STANDING_UNTIL = "Standing-Until";

    /** An order of a stack; numbers rise and are never given twice. */
    public record Place(String stack, long order) {
        /** @throws IllegalArgumentException if the number is below 1 or the stack has no name */
        public Place {
            FactReader.demand(order >= 1 && !stack.isEmpty(), "an order is a number from 1 of a named stack");
        }
    }

    /**
     * What was needed and who gave it.
     *
     * @param approvers names on the roster of that time, in order
     * @param cover why nobody was needed, where people said so beforehand
     * @param kept the earlier rounds in which some of the approvers approved, oldest first
     */
    public record Tally(Quorum quorum, List<String> approvers, Optional<AutoApproval> cover, List<KeptRound> kept) {
        /** @throws IllegalArgumentException if people were needed though a standing rule is named */
        public Tally {
            approvers = approvers.stream().sorted().toList();
            kept = List.copyOf(kept);
            FactReader.demand(
                    approvers.containsAll(
                            kept.stream().flatMap(it -> it.approvers().stream()).toList()),
                    "an approval is kept for somebody who is not among the approvers");
            FactReader.demand(
                    cover.isEmpty() || quorum.equals(Quorum.nobody()),
                    "an auto-approval rule is named, and people were needed");
        }

        /** Without kept approvals. */
        public Tally(Quorum quorum, List<String> approvers, Optional<AutoApproval> cover) {
            this(quorum, approvers, cover, List.of());
        }

        /** The earlier round in which this person approved; empty if it was the approved round itself. */
        public Optional<KeptRound> keptFor(String person) {
            return kept.stream().filter(it -> it.approvers().contains(person)).findFirst();
        }

        /** Of people. */
        public Tally(Quorum quorum, List<String> approvers) {
            this(quorum, approvers, Optional.empty());
        }
    }

    /** @throws IllegalArgumentException if the review is not the one that the template names */
    public PlanApproved {
        recovery = List.copyOf(recovery);
        FactReader.demand(
                review.digest().equals(template.pins().review()),
                "the review is not the one that the template names by Review-SHA256");
    }

    /**
     * From an approval that was judged just now.
     *
     * @param cover the standing rule that it rests on; empty where people approved
     */
    public static PlanApproved of(
            Approval approval, VoteContext poll, long order, byte[] review, Optional<AutoApproval> cover) {
        return new PlanApproved(
                approval.template(),
                poll.previewCommit(),
                new Place(poll.stack(), order),
                new Tally(approval.quorum(), approval.approvers(), cover, KeptRound.of(approval.votes())),
                Enclosed.of(review),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                poll.basis(),
                Optional.empty());
    }

    /** Without evidence of any hold. */
    public PlanApproved(ApprovalStatement template, String previewCommit, Place place, Tally ballot, Enclosed review) {
        this(
                template,
                previewCommit,
                place,
                ballot,
                review,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public PlanApproved withRecovery(List<RecoveryEvidence> evidence) {
        return new PlanApproved(
                template, previewCommit, place, ballot, review, evidence, staging, providers, basis, effects);
    }

    public PlanApproved with(StagingRecord evidence) {
        return new PlanApproved(
                template,
                previewCommit,
                place,
                ballot,
                review,
                recovery,
                Optional.of(evidence),
                providers,
                basis,
                effects);
    }

    public PlanApproved with(ProviderPermission permission) {
        return new PlanApproved(
                template,
                previewCommit,
                place,
                ballot,
                review,
                recovery,
                staging,
                Optional.of(permission),
                basis,
                effects);
    }

    public PlanApproved with(OrderEffects summary) {
        return new PlanApproved(
                template,
                previewCommit,
                place,
                ballot,
                review,
                recovery,
                staging,
                providers,
                basis,
                Optional.of(summary));
    }

    /** For a table of the ledger; empty for an ordinary plan. */
    public String remarks() {
        int lost = summed(OrderEffects.Kind.NO_BACKUP).size();
        return (isPartial() ? "; a partial plan" : "") + (lost == 0 ? "" : "; destroys data of which no backup exists");
    }

    /** The summary's entries of one kind. */
    public Set<String> summed(OrderEffects.Kind kind) {
        return effects.orElse(OrderEffects.NONE).of(kind);
    }

    /** Whether the plan has targets or only refreshes. Its commit is never merged, and is no baseline. */
    public boolean isPartial() {
        return !summed(OrderEffects.Kind.PARTIAL).isEmpty();
    }

    /** The approved round, with the requester and authors that its votes name. */
    public VoteContext poll(Origin origin) {
        return new VoteContext(template, previewCommit, place.stack(), origin, basis);
    }

    /** The digest of the bytes that may be applied. */
    public Sha256 plan() {
        return template.pins().plan();
    }

    static PlanApproved read(FactReader in) {
        String names = in.text("Approvers");
        Quorum quorum = new Quorum(
                in.small("Required"), in.small("Signed-Tags"), in.text("Touch").equals("required"));
        return new PlanApproved(
                in.template(TEMPLATE),
                in.text("Preview-Commit"),
                new Place(in.text("Stack"), in.number("Order")),
                new Tally(
                        quorum,
                        names.equals(NOBODY) ? List.of() : List.of(names.split(COMMA, -1)),
                        cover(in),
                        KeptRound.read(in)),
                in.enclosed(REVIEW)
                        .orElseThrow(() -> new IllegalArgumentException("it lacks the attachment " + REVIEW)),
                RecoveryEvidence.read(in),
                StagingRecord.read(in),
                ProviderPermission.read(in),
                VoteContextRecord.readBasis(in),
                OrderEffectsFile.read(in));
    }

    private static Optional<AutoApproval> cover(FactReader in) {
        return in.optional(STANDING_RULE)
                .map(rule -> new AutoApproval(
                        in.text(STANDING_POLICY),
                        in.number(STANDING_VERSION),
                        rule,
                        Instant.parse(in.text(STANDING_UNTIL))));
    }

    @Override
    public EntryKind kind() {
        return EntryKind.APPROVED;
    }

    @Override
    public Map<String, String> fields() {
        Map<String, String> fields = new TreeMap<>(VoteRecorded.subject(template));
        fields.put("Stack", place.stack());
        fields.put("Order", Long.toString(place.order()));
        fields.put("Plan-SHA256", plan().hex());
        fields.put("Review-SHA256", template.pins().review().hex());
        fields.put("Preview-Commit", previewCommit);
        fields.put("Required", Integer.toString(ballot.quorum().required()));
        fields.put("Signed-Tags", Integer.toString(ballot.quorum().signedTags()));
        fields.put("Touch", ballot.quorum().hardwareTouch() ? "required" : "not required");
        fields.put("Approvers", ballot.approvers().isEmpty() ? NOBODY : String.join(COMMA, ballot.approvers()));
        ballot.cover().ifPresent(cover -> {
            fields.put(STANDING_RULE, cover.rule());
            fields.put(STANDING_POLICY, cover.policy());
            fields.put(STANDING_VERSION, Long.toString(cover.version()));
            fields.put(STANDING_UNTIL, cover.until().toString());
        });
        KeptRound.addFields(ballot.kept(), fields);
        basis.ifPresent(it -> VoteContextRecord.addFields(it, fields));
        staging.ifPresent(it -> it.addFields(fields));
        providers.ifPresent(it -> it.addFields(fields));
        return fields;
    }

    @Override
    public Map<String, byte[]> attachments() {
        Map<String, byte[]> files = new TreeMap<>();
        files.put(TEMPLATE, template.render());
        if (!recovery.isEmpty()) {
            files.put(RecoveryEvidence.FILE, RecoveryEvidence.render(recovery));
        }
        review.text().ifPresent(text -> files.put(REVIEW, text));
        staging.ifPresent(it -> it.addAttachments(this, files));
        providers.ifPresent(it -> it.addAttachments(this, files));
        effects.ifPresent(it -> files.put(OrderEffectsFile.NAME, OrderEffectsFile.render(it)));
        return files;
    }

    @Override
    public Fact remembered() {
        return new PlanApproved(
                template, previewCommit, place, ballot, review.named(), recovery, staging, providers, basis, effects);
    }
}

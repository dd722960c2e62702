package dev.holdpoint.core.approval;

import static dev.holdpoint.core.approval.VoteFinding.NextActor.APPROVERS;
import static dev.holdpoint.core.approval.VoteFinding.NextActor.PLATFORM;

import dev.holdpoint.core.change.RefNames;
import dev.holdpoint.core.verdict.Tier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates one signed tag in a sequence of steps. Each step relies on the earlier ones, and the first failure ends the
 * sequence.
 */
final class VoteValidation {

    static final String NAMESPACE = "git";

    private static final Pattern VOTER = Pattern.compile("([a-z0-9][-a-z0-9.]{0,62})(/[1-9][0-9]?)?");

    private final VoteVerifier.Known known;
    private final SignedTag found;
    private final Instant now;

    private String claimed;
    private TagObject tag;
    private Decision decision;
    private List<String> answers;
    private SignatureCheck.Good signature;
    private Roster.Holder holder;
    private VoteFinding finding;

    VoteValidation(VoteVerifier.Known known, SignedTag found, Instant now) {
        this.known = known;
        this.found = found;
        this.now = now;
    }

    List<StepResult> run() {
        List<StepResult> results = new ArrayList<>();
        for (VoteStep step : VoteStep.values()) {
            results.add(finding == null ? take(step) : new StepResult(step, StepResult.Status.NOT_REACHED, ""));
        }
        return List.copyOf(results);
    }

    Optional<VoteFinding> finding() {
        return Optional.ofNullable(finding);
    }

    String person() {
        return holder.person().name();
    }

    Decision decision() {
        return decision;
    }

    List<String> answers() {
        return answers;
    }

    SignatureCheck.Good signature() {
        return signature;
    }

    private StepResult take(VoteStep step) {
        return switch (step) {
            case PLACE -> place();
            case TEXT -> text();
            case TEMPLATE -> template();
            case SIGNATURE -> signatureHolds();
            case PERSON -> whose();
            case RIGHT -> right();
            case ANSWERS ->
                destroysData() ? confirmed() : notEnforced(step, answers.size() + " answers recorded as typed");
            case CURRENT -> current();
            case ATTENTION -> notEnforced(step, "reading time is measured by who records the vote");
            case RECORD -> partly(step, "the vote counts once the ledger has it");
        };
    }

    private StepResult place() {
        String prefix = known.template().tagPrefix();
        Matcher voter =
                VOTER.matcher(found.ref().startsWith(prefix) ? found.ref().substring(prefix.length()) : "");
        if (!voter.matches()) {
            return fails(
                    VoteStep.PLACE,
                    "vote-misplaced",
                    "a vote for this round is a tag " + prefix + "<your name>",
                    APPROVERS);
        }
        claimed = voter.group(1);
        return switch (TagObject.parse(found.raw())) {
            case Parsed.Bad<TagObject> unreadable ->
                partly(VoteStep.PLACE, "the ref is right; the tag itself cannot be read, see the next step");
            case Parsed.Ok<TagObject>(var readable) ->
                isCombined(readable) ? namesPreview(readable) : pointsAtPreview(readable);
        };
    }

    private static boolean isCombined(TagObject readable) {
        return readable.message().startsWith(CombinedStatement.TITLE);
    }

    /** A vote on several plans is stored under the refs of all their rounds, so its text names the preview, and its header does not. */
    private StepResult namesPreview(TagObject readable) {
        Optional<String> named = CombinedStatement.match(known.template(), readable.message())
                .ok()
                .map(CombinedStatement.Match::previewCommit);
        if (named.isEmpty() || known.previewCommit().isEmpty()) {
            return partly(VoteStep.PLACE, "the ref is right; the preview commit is not compared");
        }
        String preview = known.previewCommit().get();
        return named.get().equals(preview)
                ? holds(VoteStep.PLACE, "for the preview " + preview)
                : fails(
                        VoteStep.PLACE,
                        "vote-elsewhere",
                        "the tag names " + named.get() + ", the preview to vote on is " + preview
                                + ": fetch and vote again",
                        APPROVERS);
    }

    private StepResult pointsAtPreview(TagObject readable) {
        if (!found.ref().equals(RefNames.TAGS + readable.tag())) {
            return fails(
                    VoteStep.PLACE,
                    "vote-moved",
                    "the tag calls itself " + readable.tag() + ": it was moved here",
                    PLATFORM);
        }
        if (!readable.type().equals("commit")) {
            return fails(VoteStep.PLACE, "vote-elsewhere", "the tag points at a " + readable.type(), APPROVERS);
        }
        if (known.previewCommit().isEmpty()) {
            return partly(
                    VoteStep.PLACE,
                    "which commit is the preview is not known here; the tag points at " + readable.object());
        }
        String preview = known.previewCommit().get();
        if (!readable.object().equals(preview)) {
            return fails(
                    VoteStep.PLACE,
                    "vote-elsewhere",
                    "the tag points at " + readable.object() + ", the preview to vote on is " + preview
                            + ": fetch and vote again",
                    APPROVERS);
        }
        return holds(VoteStep.PLACE, "on the preview " + preview);
    }

    private StepResult text() {
        return switch (TagObject.parse(found.raw())) {
            case Parsed.Bad<TagObject>(var reason) -> fails(VoteStep.TEXT, "vote-unreadable", reason, APPROVERS);
            case Parsed.Ok<TagObject>(var readable) -> {
                tag = readable;
                yield holds(VoteStep.TEXT, found.raw().length + " bytes of plain text, one signature");
            }
        };
    }

    private StepResult template() {
        Parsed<ApprovalStatement.Filled> matched = isCombined(tag)
                ? CombinedStatement.match(known.template(), tag.message())
                        .then(match -> new Parsed.Ok<>(new ApprovalStatement.Filled(match.decision(), List.of())))
                : known.template()
                        .match(
                                destroysData()
                                        ? DataConfirmation.Split.of(tag.message())
                                                .before()
                                        : tag.message());
        return switch (matched) {
            case Parsed.Bad<ApprovalStatement.Filled>(var reason) ->
                fails(VoteStep.TEMPLATE, "vote-altered", "not this round's template: " + reason, APPROVERS);
            case Parsed.Ok<ApprovalStatement.Filled>(var filled) -> decided(filled);
        };
    }

    private StepResult decided(ApprovalStatement.Filled filled) {
        Optional<Decision> word = Decision.of(filled.decision());
        if (word.isEmpty()) {
            return fails(
                    VoteStep.TEMPLATE,
                    "vote-undecided",
                    "after 'Decision:' must stand approve, reject or withdraw",
                    APPROVERS);
        }
        decision = word.get();
        answers = filled.answers();
        return holds(VoteStep.TEMPLATE, "this round's template, decision " + decision.word());
    }

    private StepResult signatureHolds() {
        byte[] signed = tag.signedBytes(found.raw());
        return switch (SshSignature.check(tag.signature(), signed, NAMESPACE)) {
            case SignatureCheck.Bad(var reason) -> fails(VoteStep.SIGNATURE, "vote-signature", reason, APPROVERS);
            case SignatureCheck.Good good -> touched(good);
        };
    }

    private StepResult touched(SignatureCheck.Good good) {
        signature = good;
        return switch (good.presence()) {
            case NOBODY ->
                fails(
                        VoteStep.SIGNATURE,
                        "vote-untouched",
                        "the device signed without being touched; make the key without no-touch-required",
                        APPROVERS);
            case UNKNOWN, TOUCH, TOUCH_AND_PIN ->
                holds(VoteStep.SIGNATURE, "by " + good.key() + ", presence " + good.presence());
        };
    }

    private StepResult whose() {
        return known.roster()
                .map(this::whose)
                .orElseGet(
                        () -> partly(VoteStep.PERSON, "the roster is not known here; the key is " + signature.key()));
    }

    private StepResult whose(Roster roster) {
        Optional<Roster.Holder> owner = roster.holderOf(signature.key());
        if (owner.isEmpty()) {
            return fails(
                    VoteStep.PERSON,
                    "key-unknown",
                    "the key " + signature.key().fingerprint() + " is nobody's on the roster, version "
                            + roster.version(),
                    PLATFORM);
        }
        holder = owner.get();
        if (!person().equals(claimed)) {
            return fails(
                    VoteStep.PERSON,
                    "vote-under-other-name",
                    "the tag stands under " + claimed + ", the key is " + person() + "'s",
                    APPROVERS);
        }
        Optional<String> objection = holder.key()
                .objection(decision == Decision.APPROVE ? known.template().tier() : Tier.LOW, now)
                .filter(any -> decision != Decision.REJECT);
        if (objection.isPresent()) {
            return fails(VoteStep.PERSON, "key-too-new", objection.get(), APPROVERS);
        }
        return holds(VoteStep.PERSON, person() + ", by the roster's version " + roster.version());
    }

    private StepResult right() {
        return known.roster().map(this::right).orElseGet(() -> partly(VoteStep.RIGHT, "not known here: the roster"));
    }

    private StepResult right(Roster roster) {
        Person person = holder.person();
        Optional<VoteFinding> limited = Eligibility.tier(person, known.template())
                .filter(any -> decision == Decision.APPROVE)
                .or(() -> known.stack().flatMap(stack -> Eligibility.stack(person, stack)));
        if (limited.isPresent()) {
            return fails(limited.get());
        }
        if (known.origin().isEmpty() || known.stack().isEmpty()) {
            return partly(
                    VoteStep.RIGHT,
                    "not known here: " + (known.stack().isEmpty() ? "the stack; " : "")
                            + (known.origin().isEmpty() ? "who stands behind the change" : ""));
        }
        if (decision != Decision.APPROVE) {
            return holds(VoteStep.RIGHT, "anyone who may approve the stack may " + decision.word());
        }
        Origin origin = known.origin().get();
        return Eligibility.independence(person, roster, origin).map(this::fails).orElseGet(() -> {
            Set<String> barred = roster.barred(origin).orThrow();
            return holds(
                    VoteStep.RIGHT, barred.isEmpty() ? "nobody is barred" : "barred are " + String.join(", ", barred));
        });
    }

    private boolean destroysData() {
        return !known.template().actions().destroys().isEmpty();
    }

    private StepResult confirmed() {
        return DataConfirmation.finding(
                        known.template(),
                        decision,
                        DataConfirmation.Split.of(tag.message()).typed(),
                        "sign again with holdpoint approve, or type each address after 'Confirm:'")
                .map(this::fails)
                .orElseGet(() -> holds(
                        VoteStep.ANSWERS,
                        decision == Decision.APPROVE ? "each address is typed" : "only an approval needs addresses"));
    }

    private StepResult current() {
        Optional<VoteFinding> expired = Eligibility.expiry(known.template(), decision, now);
        if (expired.isPresent()) {
            return fails(expired.get());
        }
        if (known.facts().isEmpty()) {
            return partly(
                    VoteStep.CURRENT, "not expired; plan, inputs, settings and state as of now are not known here");
        }
        RoundFacts facts = known.facts().get();
        return Eligibility.staleness(known.template(), facts)
                .map(this::fails)
                .orElseGet(() -> holds(VoteStep.CURRENT, "round " + facts.round() + ", nothing moved"));
    }

    private StepResult fails(VoteStep step, String rule, String message, VoteFinding.NextActor nextActor) {
        return fails(new VoteFinding(step, rule, message, nextActor));
    }

    private StepResult fails(VoteFinding why) {
        finding = why;
        return new StepResult(why.step(), StepResult.Status.FAILS, why.rule() + ": " + why.message());
    }

    private static StepResult holds(VoteStep step, String note) {
        return new StepResult(step, StepResult.Status.HOLDS, note);
    }

    private static StepResult partly(VoteStep step, String note) {
        return new StepResult(step, StepResult.Status.HOLDS_AS_FAR_AS_KNOWN, note);
    }

    private static StepResult notEnforced(VoteStep step, String note) {
        return new StepResult(step, StepResult.Status.NOT_ENFORCED, note);
    }
}

package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Difference;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.DeclaredResource.Named;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.FindingDraft;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.attributes.KeptByProvider;
import dev.holdpoint.core.verdict.attributes.NameHeuristic;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.dataloss.LoweredProtection;
import dev.holdpoint.core.verdict.dataloss.WeakenedAttributes;
import dev.holdpoint.core.verdict.input.CheckInput;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import dev.holdpoint.core.verdict.input.UnknownNames;
import dev.holdpoint.core.verdict.template.StackExpansion;
import dev.holdpoint.core.verdict.template.TemplateRole;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Flags imports, and new resources that overwrite an existing object of the same name. */
final class Adopts implements Check {
    static final Rule RULE = new Rule(
            "adopts",
            Rule.Group.ATTENTION,
            "an existing resource is imported; or a new one overwrites an object of the same name, the members of"
                    + " a role, a list of permissions, a bucket's setting, or a DNS record",
            "ask, normal, for an import that changes nothing; ask, high, for an import with an update or into a"
                    + " disposable stack, and for overwritten role members, permissions, settings or DNS records; refuse if the same plan replaces"
                    + " the imported resource, weakens a protection or clears an attribute other than tags, if another"
                    + " stack's state has it, or if a disposable stack imports data, keys, secrets or an unknown type; note"
                    + " if an object only may be overwritten, but ask if a disposable stack writes into another stack's"
                    + " resource",
            "This stack then manages an object that already exists, and later plans can change or destroy it.");

    /** Attributes that let a new thing write over the one that has its name. */
    private static final Pattern OVER = Pattern.compile("(allow_)?overwrite(_on_create|_existing)?");

    private static final Pattern LABELS = Pattern.compile("(tags|tags_all|(effective_|terraform_)?labels)([.].*)?");

    private static final String CERTIFICATE = "_certificate";

    /** By what a record may name the proof of a new certificate; where it stands in between, no plan shows. */
    private static final Pattern OF_CERTIFICATE =
            Pattern.compile("(each|count|local|var|module)\\..+|[a-z0-9_]+" + CERTIFICATE + "\\..+");

    private static final Value NO = new Value.Flag(false);
    private static final Value YES = new Value.Flag(true);

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(CheckInput seen) {
        List<Finding> found = new ArrayList<>(SecondSettings.in(seen));
        seen.classified().stream()
                .filter(one -> one.action().importing())
                .forEach(one -> found.add(imported(seen, one)));
        List<ClassifiedChange> writing = seen.classified().stream()
                .filter(one -> one.action().effect() == Effect.CREATE
                        && (one.facts().traits().overwrites() || isToldTo(seen, one))
                        && !(one.role() instanceof TemplateRole.Upload)
                        && !ReferenceTarget.isOfNew(seen, one))
                .toList();
        writing.stream().filter(Adopts::isOfRights).forEach(one -> found.add(taken(one)));
        writing.stream().filter(one -> leadsElsewhere(seen, one)).forEach(one -> found.add(led(one)));
        List<String> over = writing.stream()
                .filter(one -> !isOfRights(one) && !leadsElsewhere(seen, one))
                .map(one -> one.action().address())
                .toList();
        Optional<LocalDate> disposable = seen.terms().disposable();
        List<ClassifiedChange> foreign = disposable.isEmpty()
                ? List.of()
                : writing.stream().filter(one -> isInForeign(seen, one)).toList();
        foreign.forEach(one -> found.add(takenIn(one, disposable.orElseThrow())));
        if (!over.isEmpty()) {
            found.add(RULE.note(Tier.NONE)
                    .saw("existing objects with the same names will be overwritten: " + FindingPhrases.list(over) + ".")
                    .approvers("Check whether such objects exist, and whether old versions are kept."));
        }
        return found;
    }

    /** What holds data, in something that this stack's own configuration does not have. */
    private static boolean isInForeign(CheckInput seen, ClassifiedChange one) {
        return one.facts().holds().stateful()
                && one.facts().identity().stream()
                        .findFirst()
                        .filter(place -> ReferenceTarget.of(seen, one, place).isEmpty())
                        .isPresent();
    }

    private static Finding takenIn(ClassifiedChange one, LocalDate until) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw(
                        "writes into a resource that another stack may manage, overwriting any object of the same name. This stack is disposable until "
                                + until + ", so one approval could then delete that object.")
                .approvers("Check whether an object with this name exists there.");
    }

    private static boolean isOfRights(ClassifiedChange one) {
        return one.facts().holds() == Holds.IDENTITY;
    }

    private static boolean isToldTo(CheckInput seen, ClassifiedChange one) {
        return seen.chosen(one) instanceof Value.Fields(var fields)
                && fields.entrySet().stream()
                        .anyMatch(word -> OVER.matcher(word.getKey()).matches()
                                && (word.getValue().equals(YES) || word.getValue() instanceof Value.Unknown));
    }

    /** Whether people are led elsewhere by it: nobody visits the names by which a domain is proven to be somebody's. */
    private static boolean leadsElsewhere(CheckInput seen, ClassifiedChange one) {
        if (one.facts().holds() != Holds.ROUTING) {
            return false;
        }
        Value after = one.action().after().bare();
        Value name = after.at("name").getFirst();
        Value type = after.at("type").getFirst();
        boolean alias = type instanceof Value.Unknown || type.equals(new Value.Text("CNAME"));
        boolean proof = name instanceof Value.Unknown
                ? isOfCertificate(seen, one)
                : name.plain().filter(text -> text.startsWith("_")).isPresent();
        return !(alias && proof);
    }

    /** Only the proof of a certificate that the same plan makes has such a name before it is applied. */
    private static boolean isOfCertificate(CheckInput seen, ClassifiedChange one) {
        if (seen.source().isPresent()) {
            return UnknownNames.only(seen, one, "name", name -> name.attribute().equals(Named.PROOF));
        }
        Set<String> named = seen.plan()
                .configured()
                .getOrDefault(Address.configured(one.action().address()), Map.of())
                .getOrDefault("name", Set.of());
        return seen.arriving().stream()
                        .map(ClassifiedChange::action)
                        .anyMatch(made ->
                                made.effect() != Effect.UPDATE && made.type().endsWith(CERTIFICATE))
                && named.stream().allMatch(word -> OF_CERTIFICATE.matcher(word).matches());
    }

    private static Finding led(ClassifiedChange one) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw("overwrites any existing record of the same name, and the plan does not show that record.")
                .approvers(
                        "Look up what the name resolves to today.",
                        "If the record exists, ask for an import, so that the plan shows the old and the new value.");
    }

    /** No plan shows who had it: the provider only knows who is to have it. */
    private static Finding taken(ClassifiedChange one) {
        if (one.facts().traits().holders().isEmpty()) {
            return RULE.ask(Tier.HIGH)
                    .at(one.action())
                    .saw(
                            "overwrites the existing permissions of its target: everyone whom it does not list loses theirs.")
                    .because("The plan does not show who has access today, so people and services can be locked out.")
                    .approvers(
                            "List the current permissions and compare, or ask for an import, so that the plan shows them.",
                            "To add one permission, ask for the resource type that adds a single one.");
        }
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw("sets all members of a role, and removes the role from everyone else.")
                .approvers(
                        "List the role's current members and compare.",
                        "To add one member, ask for the resource type that adds a single member.");
    }

    private static Finding imported(CheckInput seen, ClassifiedChange one) {
        Effect effect = one.action().effect();
        if (effect != Effect.IMPORT && (effect != Effect.UPDATE || weakens(seen, one))) {
            return RULE.refuse(Tier.HIGH)
                    .at(one.action())
                    .saw(
                            effect == Effect.UPDATE
                                    ? "will be imported, and the same plan weakens a protection or clears an attribute."
                                    : "will be imported, and the same plan replaces or removes it.")
                    .requester(
                            "Make the configuration match the existing resource. Use `ignore_changes` for attributes that"
                                    + " the provider cannot read back, such as a password.",
                            "Change the resource in a later change.");
        }
        List<String> kept = KeptByProvider.alone(
                one.action().before().bare(), one.action().after().bare());
        boolean unchanged = changesNothing(one)
                && (one.stack().isEmpty()
                        || effect == Effect.IMPORT
                        || !kept.isEmpty()
                        || seen.terms().maintenance());
        String saw = !unchanged
                ? "will be imported and updated in the same plan."
                : "will be imported unchanged."
                        + (kept.isEmpty()
                                ? ""
                                : " Only provider-side settings differ: " + FindingPhrases.quotedList(kept) + ".");
        return seen.terms()
                .disposable()
                .map(until -> intoDisposable(one, saw, until))
                .orElseGet(() -> ask(one, unchanged ? Tier.NORMAL : Tier.HIGH, saw, unchanged));
    }

    /** Whether an import leaves the resource as it is in the cloud. */
    static boolean changesNothing(ClassifiedChange one) {
        PlannedAction action = one.action();
        if (one.role() instanceof TemplateRole.Stack stack && stack.expanded()) {
            return action.effect() == Effect.UPDATE && stack.changes() == 0 && StackExpansion.isCosmetic(action);
        }
        return action.effect() == Effect.IMPORT
                || (action.effect() == Effect.UPDATE
                        && !KeptByProvider.alone(
                                        action.before().bare(), action.after().bare())
                                .isEmpty());
    }

    /** An update during an import overwrites settings that no configuration records, so they could not be put back. */
    private static boolean weakens(CheckInput seen, ClassifiedChange one) {
        return !LoweredProtection.in(seen, one).isEmpty()
                || !WeakenedAttributes.in(seen, one).isEmpty()
                || Difference.between(
                                one.action().before().bare(),
                                one.action().after().bare())
                        .stream()
                        .anyMatch(change -> !LABELS.matcher(change.path()).matches()
                                && (change.after().isEmpty()
                                        || (change.after().equals(NO)
                                                && NameHeuristic.of(change.path()) == NameHeuristic.GUARDS)));
    }

    private static Finding ask(ClassifiedChange one, Tier tier, String saw, boolean unchanged) {
        FindingDraft draft = RULE.ask(tier).at(one.action()).saw(saw);
        String owners = "Check that no other stack manages it, and that its owners know.";
        return unchanged
                ? draft.approvers(owners)
                : draft.because("The update overwrites settings that were made outside this configuration.")
                        .approvers("Check each changed attribute in the diff.", owners);
    }

    /** Otherwise importing a database into a disposable stack would be a way to destroy it with one approval. */
    private static Finding intoDisposable(ClassifiedChange one, String saw, LocalDate until) {
        String soon = " This stack is disposable until " + until + ", so one approval could then destroy it.";
        return one.facts().known() && !one.facts().holds().stateful()
                ? ask(one, Tier.HIGH, saw + soon, one.action().effect() == Effect.IMPORT)
                : RULE.refuse(Tier.CRITICAL)
                        .at(one.action())
                        .saw("will be imported (" + one.what() + ")." + soon)
                        .requester(
                                "Leave the import out: read the resource with a data source, or create a new one from a"
                                        + " copy of its data.");
    }
}

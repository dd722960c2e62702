package dev.holdpoint.core.verdict.check;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.scan.WrittenThing.Named;
import dev.holdpoint.core.verdict.Finding;
import dev.holdpoint.core.verdict.Rule;
import dev.holdpoint.core.verdict.Sentences;
import dev.holdpoint.core.verdict.Tier;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.difference.KeptByProvider;
import dev.holdpoint.core.verdict.evidence.Case;
import dev.holdpoint.core.verdict.evidence.Names;
import dev.holdpoint.core.verdict.evidence.Target;
import dev.holdpoint.core.verdict.evidence.Weighed;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** From then on the configuration rules a thing that lived without it. */
final class Adopts implements Check {
    static final Rule RULE = new Rule(
            "adopts",
            "an existing thing is imported; or one is made that writes over whatever has its name, over who has a role, or over where"
                    + " a name leads",
            "ask, high; refuse when the import changes more of the thing in the same plan than what its provider alone keeps, when another stack's state has it (seen where"
                    + " Holdpoint keeps the states), and in a disposable stack when it holds data, keys or secrets or no catalog"
                    + " knows it; note when it only may write over something, but ask where a disposable stack does so in the"
                    + " place of others",
            "An import that also changes the thing overwrites what its makers set, before anybody compared; and what belongs to a"
                    + " disposable stack goes with it.");

    /** Attributes that let a new thing write over the one that has its name. */
    private static final Pattern OVER = Pattern.compile("(allow_)?overwrite(_on_create|_existing)?");

    private static final String CERTIFICATE = "_certificate";

    /** By what a record may name the proof of a new certificate; where it stands in between, no plan shows. */
    private static final Pattern OF_CERTIFICATE =
            Pattern.compile("(each|count|local|var|module)\\..+|[a-z0-9_]+" + CERTIFICATE + "\\..+");

    private static final Value YES = new Value.Flag(true);

    @Override
    public Rule rule() {
        return RULE;
    }

    @Override
    public List<Finding> judge(Case seen) {
        List<Finding> found = new ArrayList<>();
        for (Weighed one : seen.weighed()) {
            List<String> kept = one.action().effect() == Effect.UPDATE
                    ? KeptByProvider.alone(
                            one.action().before().bare(), one.action().after().bare())
                    : List.of();
            if (one.action().importing() && (one.action().effect() == Effect.IMPORT || !kept.isEmpty())) {
                String besides = kept.isEmpty()
                        ? ""
                        : " What the plan shows besides, the provider keeps for itself: " + Sentences.list(kept) + ".";
                found.add(seen.terms()
                        .disposable()
                        .map(until -> intoDisposable(one, until))
                        .orElseGet(() -> ask(one, besides)));
            } else if (one.action().importing()) {
                found.add(RULE.refuse(Tier.HIGH)
                        .at(one.action())
                        .saw("it is imported, and changed in the same plan.")
                        .requester(
                                "Write the configuration so that the import alone changes nothing: the plan must show no"
                                        + " attribute for it. `ignore_changes` leaves alone what the provider cannot read"
                                        + " back, as a password.",
                                "Change the thing in a later change."));
            }
        }
        List<Weighed> writing = seen.weighed().stream()
                .filter(one -> one.action().effect() == Effect.CREATE
                        && (one.facts().traits().overwrites() || isToldTo(seen, one))
                        && !Target.isOfNew(seen, one))
                .toList();
        writing.stream().filter(Adopts::isOfRights).forEach(one -> found.add(taken(one)));
        writing.stream().filter(one -> leadsElsewhere(seen, one)).forEach(one -> found.add(led(one)));
        List<String> over = writing.stream()
                .filter(one -> !isOfRights(one) && !leadsElsewhere(seen, one))
                .map(one -> one.action().address())
                .toList();
        Optional<LocalDate> disposable = seen.terms().disposable();
        List<Weighed> foreign = disposable.isEmpty()
                ? List.of()
                : writing.stream().filter(one -> isInForeign(seen, one)).toList();
        foreign.forEach(one -> found.add(takenIn(one, disposable.orElseThrow())));
        if (!over.isEmpty()) {
            found.add(RULE.note(Tier.NONE)
                    .saw("whatever has their names already is written over: " + Sentences.list(over) + ".")
                    .approvers("Look whether something stands there, and whether its versions are kept."));
        }
        return found;
    }

    /** What holds data, in something that this stack's own configuration does not have. */
    private static boolean isInForeign(Case seen, Weighed one) {
        return one.facts().holds().stateful()
                && one.facts().identity().stream()
                        .findFirst()
                        .filter(place -> Target.of(seen, one, place).isEmpty())
                        .isPresent();
    }

    private static Finding takenIn(Weighed one, LocalDate until) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw(
                        "it is written into something that another stack may have, over whatever has its name there. This stack is"
                                + " disposable until " + until
                                + ": one approval is then enough to delete it, with what was there before.")
                .approvers("Look whether something has this name there already.");
    }

    private static boolean isOfRights(Weighed one) {
        return one.facts().holds() == Holds.IDENTITY;
    }

    private static boolean isToldTo(Case seen, Weighed one) {
        return seen.chosen(one) instanceof Value.Fields(var fields)
                && fields.entrySet().stream()
                        .anyMatch(word -> OVER.matcher(word.getKey()).matches()
                                && (word.getValue().equals(YES) || word.getValue() instanceof Value.Unknown));
    }

    /** Whether people are led elsewhere by it: nobody visits the names by which a domain is proven to be somebody's. */
    private static boolean leadsElsewhere(Case seen, Weighed one) {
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
    private static boolean isOfCertificate(Case seen, Weighed one) {
        if (seen.source().isPresent()) {
            return Names.only(seen, one, "name", name -> name.attribute().equals(Named.PROOF));
        }
        Set<String> named = seen.plan()
                .configured()
                .getOrDefault(Address.configured(one.action().address()), Map.of())
                .getOrDefault("name", Set.of());
        return seen.arriving().stream()
                        .map(Weighed::action)
                        .anyMatch(made ->
                                made.effect() != Effect.UPDATE && made.type().endsWith(CERTIFICATE))
                && named.stream().allMatch(word -> OF_CERTIFICATE.matcher(word).matches());
    }

    private static Finding led(Weighed one) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw("it writes over the record that has its name, if there is one, and no plan shows that one.")
                .approvers(
                        "Look up where the name leads today.",
                        "If it is there on purpose, have it imported, so that the plan shows both.");
    }

    /** No plan shows who had it: the provider only knows who is to have it. */
    private static Finding taken(Weighed one) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw("it says who has a role, and takes the role from everybody else who has it.")
                .approvers(
                        "Have those listed who have this role now, and compare.",
                        "To give it to one more, ask for the resource that adds a single member.");
    }

    private static Finding ask(Weighed one, String more) {
        return RULE.ask(Tier.HIGH)
                .at(one.action())
                .saw("it is imported as it is." + more)
                .approvers("Check that no other stack holds it, and that its owners know.");
    }

    /** Else whoever wants to destroy a database imports it first, and then needs one approval. */
    private static Finding intoDisposable(Weighed one, LocalDate until) {
        String soon =
                " This stack is disposable until " + until + ": one approval is then enough to destroy the thing.";
        return one.facts().known() && !one.facts().holds().stateful()
                ? ask(one, soon)
                : RULE.refuse(Tier.CRITICAL)
                        .at(one.action())
                        .saw("it is imported (" + one.what() + ")." + soon)
                        .requester(
                                "Leave the import out: read the thing with a data source, or make a new one from a copy of its"
                                        + " contents.",
                                "If it was made for this stack and may go with it, ask the platform team to take the mark"
                                        + " (`spec.disposable`) off until the import is applied.");
    }
}

package dev.holdpoint.core.verdict.planfile;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Effect;
import dev.holdpoint.core.plan.LeafDigests;
import dev.holdpoint.core.plan.Plan;
import dev.holdpoint.core.plan.PlannedAction;
import dev.holdpoint.core.plan.ResourceIdentity;
import dev.holdpoint.core.plan.StateResource;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state inside a plan file beside the registered one. They may differ by what the refresh found changed outside, by
 * moves, by imports and by what a newer provider stores in another form; each of these stands in the rendering, where people
 * and other rules see it, or is told here.
 */
public final class StateDifference {
    private static final String DEPOSED = " (deposed ";

    private final Catalog catalog;
    private final Map<String, StateResource> registered;
    private final Map<String, StateResource> inside;
    private final Map<String, String> looked;
    private final boolean unreported;
    private final Map<String, PlannedAction> drift = new HashMap<>();
    private final Map<String, PlannedAction> actions = new HashMap<>();
    private final SortedMap<String, String> contradictions = new TreeMap<>();
    private final List<String> rewritten = new ArrayList<>();

    /**
     * @param looked through which configuration of its provider each thing was looked for, by the plan file's own record
     * @param foreign whether somebody else made the plan file: a destroy run, which Holdpoint never starts, reports no refresh
     */
    public StateDifference(
            Plan plan,
            Catalog catalog,
            Map<String, StateResource> registered,
            Map<String, StateResource> inside,
            Map<String, String> looked,
            boolean foreign) {
        this.unreported = foreign && plan.drift().isEmpty();
        this.catalog = catalog;
        this.inside = new TreeMap<>(inside);
        this.looked = looked;
        plan.drift().stream().filter(PlannedAction::managed).forEach(action -> drift.put(action.address(), action));
        plan.actions().stream()
                .filter(action -> action.managed() && action.effect() != Effect.DEPOSED_DELETE)
                // Of a forget and a create at one address, the forget is about the resource in the state.
                .forEach(action -> actions.merge(
                        action.address(), action, (first, second) -> first.effect() == Effect.FORGET ? first : second));
        this.registered = moved(new TreeMap<>(registered));
        this.inside.forEach(this::compare);
        this.registered.keySet().stream()
                .filter(address ->
                        !inside.containsKey(address) && !isDeposed(address) && !isGone(address) && !unreported)
                .forEach(address -> contradictions.put(
                        address, "the plan file's state has lost it, and no refresh says that it is gone."));
    }

    /** The registered things under the addresses that the plan's moves give them. */
    private Map<String, StateResource> moved(SortedMap<String, StateResource> registered) {
        Map<String, String> moves = new HashMap<>();
        actions.values().forEach(action -> action.previousAddress().ifPresent(old -> moves.put(old, action.address())));
        Map<String, StateResource> now = new HashMap<>();
        registered.forEach((address, held) -> {
            int deposed = isDeposed(address) ? address.lastIndexOf(DEPOSED) : address.length();
            String old = address.substring(0, deposed);
            String there = moves.getOrDefault(old, old);
            if (now.put(there + address.substring(deposed), held) != null) {
                contradictions.put(there, "the plan file moves another resource onto its address.");
            }
        });
        return now;
    }

    /** Address → what contradicts the registered state. */
    public SortedMap<String, String> contradictions() {
        return contradictions;
    }

    /** Things that a newer provider stores in another form, or without something that it had. */
    public List<String> rewritten() {
        return rewritten;
    }

    /** Address → where a change is about something else than what the file's own state holds there. */
    public SortedMap<String, String> others() {
        SortedMap<String, String> found = new TreeMap<>();
        actions.forEach((address, action) -> {
            StateResource held = inside.get(address);
            boolean compared = held != null
                    && !action.importing()
                    && (action.effect() == Effect.DELETE || !action.before().isEmpty());
            if (compared && !startsFrom(address, digests(action.before()), held)) {
                found.put(address, "the change starts from other values than the state inside the plan file has.");
            }
        });
        return found;
    }

    /** What has no block any more is deleted by what stood registered, and not by what the refresh found. */
    private boolean startsFrom(String address, Map<String, LeafDigests> before, StateResource now) {
        if (before.equals(now.attributes())) {
            return true;
        }
        StateResource was = registered.get(address);
        return actions.get(address).effect() == Effect.DELETE
                && (was == null ? registered.isEmpty() : before.equals(was.attributes()));
    }

    private static Map<String, LeafDigests> digests(Value attributes) {
        return Canonical.digests(attributes);
    }

    private void compare(String address, StateResource now) {
        StateResource was = registered.get(address);
        if (was == null) {
            if (!isImported(address)) {
                contradictions.put(address, "it is in the plan file's state, but not in the registered one.");
            }
            return;
        }
        if (!now.provider().equals(looked.get(address))) {
            contradictions.put(
                    address,
                    "apply would reach it through another configuration of its provider than the one that looked for it.");
            return;
        }
        boolean newer = now.schema() > was.schema() || isRetyped(address);
        TypeFacts facts = catalog.facts(Address.type(address), address);
        Optional<String> name = facts.identity().stream()
                .filter(one ->
                        was.attributes().containsKey(one) && now.attributes().containsKey(one))
                .filter(one ->
                        !was.attributes().get(one).equals(now.attributes().get(one)))
                .findFirst();
        if (!isSameResource(was.resource(), now.resource(), newer || facts.newVersion()) && !isCompleted(was, now)) {
            contradictions.put(address, "the plan file's state calls it by another id than the registered one.");
        } else if (isDeposed(address) || was.attributes().equals(now.attributes())) {
            return;
        } else if (name.isPresent()) {
            contradictions.put(
                    address,
                    "the plan file's state has another " + FindingPhrases.quoted(name.get())
                            + " than the registered one, and a provider may look the resource up by it.");
        } else if (isExplained(address, was, now) || unreported) {
            return;
        } else if (newer || LeafDigests.isLess(now.attributes(), was.attributes())) {
            rewritten.add(address);
        } else {
            contradictions.put(
                    address, "the plan file's state has other values than the registered one, and no refresh says so.");
        }
    }

    /**
     * @param newer in another form: some providers then write an id in another case, or a thing under another type; or a type
     *     whose next version, made outside, is the same thing with a longer name
     */
    private static boolean isSameResource(
            Optional<ResourceIdentity> was, Optional<ResourceIdentity> now, boolean newer) {
        return was.isEmpty()
                || (now.isPresent()
                        && (was.get().is(now.get())
                                || (newer
                                        && was.get()
                                                .id()
                                                .equalsIgnoreCase(now.get().id()))));
    }

    /** An interrupted create stores only the id, which may look like a global name. The next refresh adds the ARN. */
    private static boolean isCompleted(StateResource was, StateResource now) {
        return !was.attributes().containsKey("arn")
                && !was.attributes().containsKey("self_link")
                && was.resource()
                        .map(ResourceIdentity::id)
                        .equals(now.resource().map(ResourceIdentity::id));
    }

    /** The refresh found just that, and started from what is registered. */
    private boolean isExplained(String address, StateResource was, StateResource now) {
        PlannedAction found = drift.get(address);
        return found != null
                && digests(found.after()).equals(now.attributes())
                && LeafDigests.isLess(digests(found.before()), was.attributes());
    }

    private boolean isGone(String address) {
        PlannedAction found = drift.get(address);
        return found != null && found.effect() == Effect.DELETE;
    }

    /** No refresh is reported of these, so only their ids are compared. */
    private static boolean isDeposed(String address) {
        return address.endsWith(")") && address.contains(DEPOSED);
    }

    /** A move from another type: its provider made the new form of the old one. */
    private boolean isRetyped(String address) {
        return Optional.ofNullable(actions.get(address))
                .flatMap(PlannedAction::previousAddress)
                .filter(old -> !Address.type(old).equals(Address.type(address)))
                .isPresent();
    }

    private boolean isImported(String address) {
        PlannedAction action = actions.get(address);
        return action != null && action.importing();
    }
}

package dev.holdpoint.core.scan;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which parts of a value depend on a secret. Parts that do not are left out.
 *
 * @param own applies to the value as a whole, including its keys and its length
 * @param members by key; list items and members with computed keys are under {@link #ANY}
 * @param size the number of nodes
 */
public record Sensitivity(Set<Trace> own, Map<String, Sensitivity> members, int size) {

    /** What has happened to the secret on its way. */
    public enum Trace {
        SECRET,
        /** The engine may have dropped its sensitivity mark. */
        UNMARKED,
        /** A search for the secret's text may no longer find it. */
        ALTERED
    }

    public static final Sensitivity NONE = whole(Set.of());
    public static final Sensitivity MARKED = whole(Set.of(Trace.SECRET));
    public static final Sensitivity ESCAPED = whole(Set.of(Trace.values()));
    static final String ANY = "*";

    /** A few locals that each repeat the last can double the size at every step. */
    private static final int MAX_SIZE = 500;

    private static Sensitivity whole(Set<Trace> traces) {
        return new Sensitivity(traces, Map.of(), 1);
    }

    private static Sensitivity of(Set<Trace> own, Map<String, Sensitivity> members) {
        Map<String, Sensitivity> secret = new HashMap<>(members);
        secret.values().removeIf(NONE::equals);
        Sensitivity all = new Sensitivity(
                own,
                secret,
                1 + secret.values().stream().mapToInt(Sensitivity::size).sum());
        return all.size > MAX_SIZE ? all.flat() : all;
    }

    public static Sensitivity object(Map<String, Sensitivity> members) {
        return of(Set.of(), members);
    }

    public static Sensitivity list(Sensitivity item) {
        return object(Map.of(ANY, item));
    }

    public static Sensitivity anyOf(Stream<Sensitivity> options) {
        return options.reduce(NONE, Sensitivity::or);
    }

    /** For a value that may be either. */
    public Sensitivity or(Sensitivity other) {
        if (equals(NONE) || other.equals(NONE)) {
            return equals(NONE) ? other : this;
        }
        Set<Trace> traces = new HashSet<>(own);
        traces.addAll(other.own);
        Map<String, Sensitivity> both = new HashMap<>(members);
        other.members.forEach((key, member) -> both.merge(key, member, Sensitivity::or));
        return of(traces, both);
    }

    /** Whether neither the engine's marks nor a search for known secrets would mask the value. */
    public boolean escapes() {
        return own.equals(ESCAPED.own);
    }

    public Sensitivity member(String key) {
        return outline().or(members.getOrDefault(key, NONE)).or(members.getOrDefault(ANY, NONE));
    }

    /** An item of a list. A single object counts as a list of one, as in a splat. */
    public Sensitivity item() {
        Map<String, Sensitivity> named = new HashMap<>(members);
        named.remove(ANY);
        return of(own, named).or(members.getOrDefault(ANY, NONE));
    }

    /** For a value that contains all parts of this one. */
    public Sensitivity flat() {
        return outline().or(anyOf(members.values().stream().map(Sensitivity::flat)));
    }

    Sensitivity without(String key) {
        Map<String, Sensitivity> others = new HashMap<>(members);
        others.remove(key);
        return of(own, others);
    }

    Sensitivity anyMember() {
        return outline().or(anyOf(members.values().stream()));
    }

    /** The keys of a set are its items. */
    Sensitivity keys() {
        return member(ANY).own.contains(Trace.UNMARKED) ? member(ANY).outline() : outline();
    }

    Sensitivity outline() {
        return whole(own);
    }

    /** The same after a step that leaves this trace on every secret part. */
    Sensitivity with(Trace trace) {
        Map<String, Sensitivity> traced = new HashMap<>(members);
        traced.replaceAll((key, member) -> member.with(trace));
        return of(own, traced).or(own.isEmpty() ? NONE : whole(Set.of(trace)));
    }

    Sensitivity escaped() {
        return with(Trace.UNMARKED).with(Trace.ALTERED);
    }
}

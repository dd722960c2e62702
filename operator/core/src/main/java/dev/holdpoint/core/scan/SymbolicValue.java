package dev.holdpoint.core.scan;

import dev.holdpoint.core.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * How a value is computed, and whether a secret flows into it. Equal digests mean equal code and equal inputs. Objects and lists keep
 * their members apart, so that a size can change beside a password.
 */
final class SymbolicValue {
    enum Shape {
        /** Computed; its parts are not known. */
        OPAQUE,
        OBJECT,
        LIST,
        /** One of the members, such as {@code each.value}. */
        ANY_OF
    }

    private final Shape shape;
    private final SortedMap<String, SymbolicValue> members;

    /** Digest of what applies to every member, such as the type of a variable that the value passed through. */
    private final String context;

    private final boolean secret;
    private final String digest;

    /** Known parts of a string, and of the items of an opaque collection. Neither is part of the digest. */
    private final PathPattern pattern;

    private final PathPattern items;

    private SymbolicValue(Shape shape, SortedMap<String, SymbolicValue> members, String context, boolean secret) {
        this.pattern = PathPattern.ANY;
        this.items = PathPattern.ANY;
        this.shape = shape;
        this.members = members;
        this.context = context;
        this.secret = secret || members.values().stream().anyMatch(SymbolicValue::isSecret);
        List<String> parts = new ArrayList<>(List.of(shape.name(), context));
        members.forEach((key, member) -> parts.addAll(List.of(key, member.digest)));
        this.digest = hash(parts);
    }

    private SymbolicValue(SymbolicValue same, PathPattern pattern, PathPattern items) {
        this.pattern = pattern;
        this.items = items;
        this.shape = same.shape;
        this.members = same.members;
        this.context = same.context;
        this.secret = same.secret;
        this.digest = same.digest;
    }

    /** The result of an operation on other values; secret if one of them is. */
    static SymbolicValue opaque(String operation, List<SymbolicValue> operands) {
        List<String> parts = new ArrayList<>(List.of(operation));
        operands.forEach(operand -> parts.add(operand.digest));
        return new SymbolicValue(
                Shape.OPAQUE, new TreeMap<>(), hash(parts), operands.stream().anyMatch(SymbolicValue::isSecret));
    }

    static SymbolicValue opaque(String operation, SymbolicValue... operands) {
        return opaque(operation, List.of(operands));
    }

    static SymbolicValue secret(String name) {
        return new SymbolicValue(Shape.OPAQUE, new TreeMap<>(), hash(List.of("secret", name)), true);
    }

    static SymbolicValue object(Map<String, SymbolicValue> members) {
        return new SymbolicValue(Shape.OBJECT, new TreeMap<>(members), "", false);
    }

    static SymbolicValue list(List<SymbolicValue> items) {
        SortedMap<String, SymbolicValue> members = new TreeMap<>();
        items.forEach(item -> members.put(Integer.toString(members.size()), item));
        return new SymbolicValue(Shape.LIST, members, "", false);
    }

    Shape shape() {
        return shape;
    }

    Map<String, SymbolicValue> members() {
        return members;
    }

    String context() {
        return context;
    }

    boolean isSecret() {
        return secret;
    }

    String digest() {
        return digest;
    }

    /** The same value after a step that keeps its members, such as a type conversion. */
    SymbolicValue through(String step) {
        return new SymbolicValue(
                new SymbolicValue(shape, members, hash(List.of(step, context)), secret), pattern, items);
    }

    /** The same value, known to be a string with this pattern. */
    SymbolicValue matching(PathPattern known) {
        return new SymbolicValue(this, known, items);
    }

    /** The same value, known to be a collection of strings with this pattern. */
    SymbolicValue withItems(PathPattern known) {
        return new SymbolicValue(this, pattern, known);
    }

    PathPattern pattern() {
        return shape == Shape.ANY_OF
                ? PathPattern.anyOf(
                        members.values().stream().map(SymbolicValue::pattern).toList())
                : pattern;
    }

    /** The pattern of {@code each.key}, if this is the map or set of a {@code for_each}. */
    PathPattern keyPattern() {
        return shape == Shape.OBJECT
                ? PathPattern.anyOf(
                        members.keySet().stream().map(PathPattern::literal).toList())
                : element().pattern();
    }

    /** The attribute or item with a literal key. */
    SymbolicValue member(String key) {
        if (shape == Shape.ANY_OF) {
            return anyOf(option -> option.member(key));
        }
        if (members.containsKey(key)) {
            return members.get(key).through(context);
        }
        // An optional attribute. The engines normalize other keys, which may then match a member.
        boolean absent = shape == Shape.OBJECT && key.matches("[A-Za-z_][A-Za-z0-9_-]*");
        return absent ? opaque("absent " + key).through(context) : opaque("." + key, this);
    }

    /** Any of its members. */
    SymbolicValue element() {
        return shape == Shape.OBJECT || shape == Shape.LIST
                ? anyOf(member -> member)
                : opaque("element", this).matching(items);
    }

    /** Any of its keys. Those of a set are its members. */
    SymbolicValue key() {
        return shape == Shape.OBJECT ? opaque("key " + hash(List.copyOf(members.keySet()))) : opaque("key", this);
    }

    /** Options are not nested, so that selecting a member takes one step per option. */
    private SymbolicValue anyOf(UnaryOperator<SymbolicValue> select) {
        SortedMap<String, SymbolicValue> options = new TreeMap<>();
        members.forEach((key, member) -> {
            SymbolicValue option = select.apply(member);
            options.put(key, option.shape == Shape.ANY_OF ? opaque("any", option) : option);
        });
        return new SymbolicValue(Shape.ANY_OF, options, context, false);
    }

    private static String hash(List<String> parts) {
        StringBuilder all = new StringBuilder();
        parts.forEach(part -> all.append(part.length()).append(':').append(part));
        return Sha256.of(all.toString().getBytes(StandardCharsets.UTF_8)).hex();
    }
}

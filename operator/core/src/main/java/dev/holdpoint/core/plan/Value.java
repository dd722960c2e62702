package dev.holdpoint.core.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One attribute value of a plan: a small immutable tree. What the engine marks as unknown or sensitive stands in the tree
 * itself ({@link Unknown}, {@link Secret}), so that no reader can forget the marks.
 *
 * <p>Whoever writes a plan can give thousands of values one hash. They have an order, by which hash tables find them all the same.
 */
public sealed interface Value {
    /** Nothing. */
    static Value nothing() {
        return new Null();
    }

    /** Known after apply. */
    static Value unknown() {
        return new Unknown();
    }

    /** JSON null, or not there at all: the engines do not tell the two apart. */
    record Null() implements Value {}

    /** Known only after apply. */
    record Unknown() implements Value {}

    /** True or false. */
    record Flag(boolean set) implements Value {}

    /** A number, in the digits that the engine wrote. */
    record Digits(String text) implements Value, Comparable<Digits> {
        @Override
        public int compareTo(Digits other) {
            return text.compareTo(other.text);
        }
    }

    /** A string. */
    record Text(String text) implements Value, Comparable<Text> {
        @Override
        public int compareTo(Text other) {
            return text.compareTo(other.text);
        }
    }

    /** A list or set. */
    record Many(List<Value> items) implements Value, Comparable<Many> {
        public Many {
            items = Items.of(items);
        }

        @Override
        public int compareTo(Many other) {
            return toString().compareTo(other.toString());
        }
    }

    /** An object or map; its entries stand in the order of their keys. */
    record Fields(Map<String, Value> entries) implements Value, Comparable<Fields> {
        public Fields {
            entries = Entries.of(entries);
        }

        @Override
        public int compareTo(Fields other) {
            return toString().compareTo(other.toString());
        }

        /** From any map. */
        public static Fields of(Map<String, Value> entries) {
            return new Fields(entries);
        }
    }

    /** Marked sensitive by the engine, whatever is inside. */
    record Secret(Value inside) implements Value, Comparable<Secret> {
        @Override
        public int compareTo(Secret other) {
            return toString().compareTo(other.toString());
        }
    }

    /** The text of a scalar that may be compared: empty for null, unknown, secrets, lists and objects. */
    default Optional<String> plain() {
        return switch (this) {
            case Flag(var set) -> Optional.of(Boolean.toString(set));
            case Digits(var text) -> Optional.of(text);
            case Text(var text) -> Optional.of(text);
            case Null n -> Optional.empty();
            case Unknown u -> Optional.empty();
            case Many m -> Optional.empty();
            case Fields f -> Optional.empty();
            case Secret s -> Optional.empty();
        };
    }

    /**
     * The values at a path of names joined by dots; lists on the way are entered, each item in turn. Where nothing
     * stands there is one {@link Null}; below something unknown or secret stands that very thing.
     */
    default List<Value> at(String path) {
        return ValuePath.find(this, path.indexOf('.') < 0 ? List.of(path) : List.of(path.split("\\.", -1)));
    }

    /** Without the marks of what is sensitive: to compare, never to show. Asked for a second time it costs nothing. */
    @SuppressWarnings("ReferenceEquality") // what has no marks is shared, not copied
    default Value bare() {
        return switch (this) {
            case Secret(var inside) -> inside.bare();
            case Many(var items) -> {
                Items plain = Items.of(items).bare();
                yield plain == items ? this : new Many(plain);
            }
            case Fields(var entries) -> {
                Entries plain = Entries.of(entries).bare();
                yield plain == entries ? this : new Fields(plain);
            }
            case Null n -> n;
            case Unknown u -> u;
            case Flag f -> f;
            case Digits d -> d;
            case Text t -> t;
        };
    }

    /** True for null and for a list or object that holds nothing. */
    default boolean isEmpty() {
        return switch (this) {
            case Null n -> true;
            case Many(var items) -> items.isEmpty();
            case Fields(var entries) -> entries.isEmpty();
            case Text t -> t.text().isEmpty();
            case Unknown u -> false;
            case Flag f -> false;
            case Digits d -> false;
            case Secret s -> false;
        };
    }
}

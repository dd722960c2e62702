package dev.holdpoint.core.plan;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;

/** The items of a {@link Value.Many}: immutable, and as {@link Entries} they remember what they are without their marks. */
final class Items extends AbstractList<Value> implements RandomAccess {
    private final Value[] values;
    private Items bare;

    private Items(Value[] values) {
        this.values = values;
    }

    static Items of(List<Value> list) {
        return list instanceof Items same ? same : new Items(list.toArray(Value[]::new));
    }

    /** These very items where nothing in them is marked. */
    Items bare() {
        Items known = bare;
        if (known == null) {
            known = bare(values).map(Items::new).orElse(this);
            bare = known;
        }
        return known;
    }

    /** Empty where they have no marks. */
    @SuppressWarnings("ReferenceEquality") // a value without marks gives itself
    static Optional<Value[]> bare(Value[] values) {
        Value[] plain = values;
        for (int i = 0; i < values.length; i++) {
            Value one = values[i].bare();
            if (one != values[i]) {
                plain = plain == values ? values.clone() : plain;
                plain[i] = one;
            }
        }
        return plain == values ? Optional.empty() : Optional.of(plain);
    }

    @Override
    public Value get(int place) {
        return values[place];
    }

    @Override
    public int size() {
        return values.length;
    }
}

package dev.holdpoint.core.scan;

import dev.holdpoint.core.scan.hcl.Attribute;
import dev.holdpoint.core.scan.hcl.Block;
import dev.holdpoint.core.scan.hcl.Expr;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A place in a module, with the iterators of the loops and repeated blocks around it. */
record IteratorScope(ModuleCall module, Map<String, Binding> iterators) {

    enum Role {
        KEY,
        VALUE,
        /** The iterator of a dynamic block, with {@code key} and {@code value}. */
        PAIR,
        /** The same for a {@code for_each}, which takes no list. */
        EACH
    }

    /** @param scope in which the collection is evaluated */
    record Binding(Role role, Expr collection, IteratorScope scope) {}

    static IteratorScope of(Definitions.Definition definition) {
        return definition
                .call()
                .map(call -> inside(call, definition.module()))
                .orElseGet(() -> new IteratorScope(definition.module(), Map.of()));
    }

    static IteratorScope inside(Block block, ModuleCall module) {
        IteratorScope outside = new IteratorScope(module, Map.of());
        return block.body()
                .attribute("for_each")
                .map(it -> outside.with("each", new Binding(Role.EACH, it.value(), outside)))
                .orElse(outside);
    }

    IteratorScope inside(Expr.For loop) {
        Expr collection = loop.inside().getFirst();
        return with(loop.names().getFirst(), new Binding(Role.KEY, collection, this))
                .with(loop.names().getLast(), new Binding(Role.VALUE, collection, this));
    }

    /** Empty unless the block's iterator is plainly written. */
    Optional<IteratorScope> insideDynamic(Block dynamic) {
        Expr iterator = dynamic.body()
                .attribute("iterator")
                .map(Attribute::value)
                .orElse(new Expr.Reference(dynamic.line(), dynamic.labels()));
        return iterator instanceof Expr.Reference name && name.names().size() == 1
                ? dynamic.body()
                        .attribute("for_each")
                        .map(it -> with(name.names().getFirst(), new Binding(Role.PAIR, it.value(), this)))
                : Optional.empty();
    }

    private IteratorScope with(String name, Binding binding) {
        Map<String, Binding> more = new HashMap<>(iterators);
        more.put(name, binding);
        return new IteratorScope(module, more);
    }
}

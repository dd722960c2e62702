package dev.holdpoint.core.scan.hcl;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** What stands between two braces, or in a whole file: arguments and blocks, each in the order of the text. */
public record Body(List<Attribute> attributes, List<Block> blocks) {
    public Body {
        attributes = List.copyOf(attributes);
        blocks = List.copyOf(blocks);
    }

    /** The argument of this name; a body has at most one. */
    public Optional<Attribute> attribute(String name) {
        return attributes.stream().filter(a -> a.name().equals(name)).findFirst();
    }

    /** The blocks of this type, directly inside. */
    public List<Block> blocks(String type) {
        return blocks.stream().filter(b -> b.type().equals(type)).toList();
    }

    /** This body with the contents of its blocks of one type replaced. */
    public Body mapBlocks(String type, UnaryOperator<Body> change) {
        return new Body(
                attributes,
                blocks.stream()
                        .map(b -> b.type().equals(type)
                                ? new Block(type, b.labels(), change.apply(b.body()), b.line())
                                : b)
                        .toList());
    }

    /** This body without the arguments of these names. */
    public Body without(Set<String> names) {
        return new Body(
                attributes.stream().filter(a -> !names.contains(a.name())).toList(), blocks);
    }
}

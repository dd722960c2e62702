package dev.holdpoint.core.verdict.catalog;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a policy adds to the catalog: for a type, for addresses, or for both together.
 *
 * @param type resource type; empty for any
 * @param address exact address, or a pattern in which {@code *} stands for anything within one name; empty for any
 * @param holds the kind of content that such a resource has
 * @param mustStayTrue attribute paths
 * @param routine attribute paths whose update a guard does not ask about
 */
public record CatalogAddend(String type, String address, Holds holds, List<String> mustStayTrue, List<String> routine) {
    public CatalogAddend {
        mustStayTrue = List.copyOf(mustStayTrue);
        routine = List.copyOf(routine);
    }

    /** Without routine attributes. */
    public CatalogAddend(String type, String address, Holds holds, List<String> mustStayTrue) {
        this(type, address, holds, mustStayTrue, List.of());
    }

    /** The address as a pattern over whole addresses. */
    Pattern pattern() {
        String[] parts = address.split("\\*", -1);
        return Pattern.compile(List.of(parts).stream().map(Pattern::quote).collect(Collectors.joining("[^.\\[\\]]*")));
    }
}

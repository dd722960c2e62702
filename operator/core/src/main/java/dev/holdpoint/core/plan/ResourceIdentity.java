package dev.holdpoint.core.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Identifies a real resource, independently of its address in a configuration.
 *
 * @param type resource type
 * @param id the provider's id; empty if only the global name is known
 * @param widely its global name, valid across accounts and regions ({@code arn}, {@code self_link}, an id that is a
 *     path); empty if it has none
 */
public record ResourceIdentity(String type, String id, String widely) {
    private static final List<String> WIDELY = List.of("arn", "self_link");

    /** What the random provider calls each of its passwords: a guard on one holds no other. */
    private static final String NO_ID = "none";

    /** A path with so many slashes names account, region and all: Azure's ids, and Google's. */
    private static final int SLASHES = 3;

    /** The thing that these values belong to; empty when they name none yet. */
    public static Optional<ResourceIdentity> of(String type, Value values) {
        String given = text(values, "id");
        String id = given.equals(NO_ID) ? "" : given;
        String widely = WIDELY.stream()
                .map(name -> text(values, name))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(id.chars().filter(c -> c == '/').count() >= SLASHES ? id : "");
        return id.isEmpty() && widely.isEmpty()
                ? Optional.empty()
                : Optional.of(new ResourceIdentity(type, id, widely));
    }

    /** A name that was marked as sensitive names its thing as well. */
    private static String text(Value values, String name) {
        Value value = values.at(name).getFirst();
        return (value instanceof Value.Secret(var inside) ? inside : value)
                .plain()
                .orElse("");
    }

    /**
     * Whether both may be one thing. The provider's address is not asked: a copy of a provider under another name manages the
     * same things. Nor does the id count where wide names are known: after an import it may be spelt otherwise.
     */
    public boolean is(ResourceIdentity other) {
        return type.equals(other.type)
                && (isSure(other) ? widely.equals(other.widely) : !id.isEmpty() && id.equals(other.id));
    }

    /** Whether {@link #is} rests on more than an id, which two accounts may give out each. */
    public boolean isSure(ResourceIdentity other) {
        return !widely.isEmpty() && !other.widely.isEmpty();
    }

    /** Two things that are one share one of these. */
    public Stream<String> keys() {
        return Stream.of(id, widely).filter(name -> !name.isEmpty()).map(name -> type + " " + name);
    }

    /** Both names, since an update can change one and keep the other. */
    public String label() {
        return id.isEmpty() || widely.isEmpty() ? id + widely : id.equals(widely) ? id : widely + " (" + id + ")";
    }

    /** Whether the engine marks one of the names in these values as sensitive. */
    public static boolean isMarked(Value values) {
        return values instanceof Value.Secret
                || Stream.concat(Stream.of("id"), WIDELY.stream())
                        .anyMatch(name -> values.at(name).getFirst() instanceof Value.Secret);
    }
}

package dev.holdpoint.core.scan;

import dev.holdpoint.core.text.Frozen;
import java.util.Map;
import java.util.Set;

/**
 * A resource as the configuration files declare it. The plan is not enough: it lists an expression's references but not
 * what is done with them, and omits {@code dynamic} blocks.
 *
 * @param set its attributes and blocks
 * @param names attribute → the references that its value can be; an attribute whose value may be anything else is
 *     omitted
 * @param unset those of {@code set} that are proved to have no value, so that the provider chooses one
 */
public record DeclaredResource(Set<String> set, Map<String, Set<Named>> names, Set<String> unset) {
    /** For a resource that the configuration does not declare. */
    public static final DeclaredResource NOWHERE = new DeclaredResource(Set.of(), Map.of(), Set.of());

    public DeclaredResource {
        set = Frozen.set(set);
        names = Frozen.map(names);
        unset = Frozen.set(unset);
    }

    /**
     * An attribute of a resource, as it is.
     *
     * @param resource address in the configuration, without instance keys
     * @param picked whether it is that of one instance, and which one is known before the apply
     */
    public record Named(String resource, String attribute, boolean picked) {
        /** Of a certificate: the name of a record that proves its domain. */
        public static final String PROOF = "resource_record_name";

        /** As one of several that a value may be. */
        Named amongOthers() {
            return new Named(resource, attribute, false);
        }
    }
}

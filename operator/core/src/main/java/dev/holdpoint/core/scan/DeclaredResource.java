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
 * @param nested path of a nested block → the arguments and blocks that any such block may set; a path that cannot be followed is omitted
 * @param policies attribute → how its policy is put together
 */
public record DeclaredResource(
        Set<String> set,
        Map<String, Set<Named>> names,
        Set<String> unset,
        Map<String, Set<String>> nested,
        Map<String, ValueOutline> policies) {
    /** For a resource that the configuration does not declare. */
    public static final DeclaredResource NOWHERE =
            new DeclaredResource(Set.of(), Map.of(), Set.of(), Map.of(), Map.of());

    public DeclaredResource {
        set = Frozen.set(set);
        names = Frozen.map(names);
        unset = Frozen.set(unset);
        nested = Frozen.map(nested);
        policies = Frozen.map(policies);
    }

    /** Whether it is proved that no nested block sets the attribute at this dotted path. */
    public boolean omits(String path) {
        int dot = path.lastIndexOf('.');
        Set<String> written = dot < 0 ? null : nested.get(path.substring(0, dot));
        return written != null && !written.contains(path.substring(dot + 1));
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

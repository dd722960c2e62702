package dev.holdpoint.core.scan;

/**
 * Something that a configuration can do before anybody has reviewed its plan.
 *
 * @param rule the id of the finding if it is new or altered
 * @param key the same in another version of the configuration; several capabilities may share one
 * @param digest changes with its code and with everything that flows into it
 * @param what the subject of a sentence, such as {@code the network read "data.http.office"}
 * @param mayRepeat whether it may run under a new key if a reviewed capability has its digest
 */
record Capability(String rule, String key, String digest, Place place, String what, boolean mayRepeat) {

    Capability(String rule, String key, String digest, Place place, String what) {
        this(rule, key, digest, place, what, false);
    }

    Capability repeatable() {
        return new Capability(rule, key, digest, place, what, true);
    }
}

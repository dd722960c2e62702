package dev.holdpoint.ports.copies;

import dev.holdpoint.api.StateVersion;
import dev.holdpoint.core.digest.Sha256;

/**
 * Names one version of one stack's state.
 *
 * @param digest of the state as the engine wrote it
 */
public record StateIdentity(String stack, String lineage, long serial, Sha256 digest) {
    private static final int DIGEST_IN_KEY = 16;

    public static StateIdentity of(String stack, StateVersion version) {
        return new StateIdentity(stack, version.lineage, version.serial, Sha256.parse(version.digest));
    }

    /** The start of the keys of all its copies. The serial is padded, so that keys sort by it. */
    String keyPrefix() {
        String number = Long.toString(serial);
        return stack + "/" + "0".repeat(Math.max(0, 12 - number.length())) + number + "-"
                + digest.hex().substring(0, DIGEST_IN_KEY) + "-";
    }
}

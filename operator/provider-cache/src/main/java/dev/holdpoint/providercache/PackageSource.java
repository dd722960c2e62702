package dev.holdpoint.providercache;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A server that knows the packages of providers for this platform. Addresses are host, namespace and type. */
interface PackageSource {
    /** Empty if the provider is unknown. */
    List<String> versions(String address);

    /** The signature of a package whose caller has a trusted hash. */
    String PINNED = "unchecked (pinned by its hash)";

    /**
     * Empty if that version has no package for this platform.
     *
     * @param pinned skips the signature
     */
    Optional<Location> locate(String address, String version, boolean pinned);

    /**
     * @param hashes as lock files write them; the package must have one of them
     * @param signature for the log: the fingerprint of the key that signed the hashes, or why there is none
     */
    record Location(URI zip, List<String> hashes, String signature) {}
}

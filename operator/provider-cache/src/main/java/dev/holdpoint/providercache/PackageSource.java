package dev.holdpoint.providercache;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A server that knows the packages of providers for this platform. Addresses are host, namespace and type. */
interface PackageSource {
    /** Empty if the provider is unknown. */
    List<String> versions(String address);

    /** Empty if that version has no package for this platform. */
    Optional<Location> locate(String address, String version);

    /** @param hashes as lock files write them; the package must have one of them */
    record Location(URI zip, List<String> hashes) {}
}

package dev.holdpoint.ports;

import dev.holdpoint.api.ProviderDownloads;
import java.util.List;
import java.util.Optional;

/**
 * Downloads provider packages for one role and keeps them for that role's run pods. Methods throw {@link Stalled} if the
 * settings forbid a download, and {@link Unavailable} if it failed.
 */
public interface ProviderCache {
    /** The platform whose packages run here, as registries name it. */
    String PLATFORM = "linux_" + (System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64");

    /**
     * The versions that are published for this platform, in no order.
     *
     * @param from part of a stack's signed settings
     * @param address host, namespace and type
     */
    List<String> versions(ProviderDownloads from, String address);

    /**
     * Downloads a package unless it is cached, and verifies its checksum and the publisher's signature on that.
     *
     * @param address of a provider, or the file name of an engine or of Terragrunt, whose package is its binary alone
     * @return empty if that version is not published for this platform
     * @throws NotYet after a few seconds, while the download continues
     */
    Optional<Hashes> fetch(ProviderDownloads from, String address, String version);

    /** The same without the signature, for a caller that compares the result with a hash that it trusts. */
    Optional<Hashes> fetchPinned(ProviderDownloads from, String address, String version);

    /** Names the packages that a stack used last, so that its next pods can copy them while they wait. */
    void used(String stack, List<String> h1s);

    /**
     * The hashes of a package, as lock files write them.
     *
     * @param h1 of the unpacked files
     * @param zh of the zip
     */
    record Hashes(String h1, String zh) {}
}

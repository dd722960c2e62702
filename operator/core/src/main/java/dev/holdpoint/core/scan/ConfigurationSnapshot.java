package dev.holdpoint.core.scan;

import dev.holdpoint.core.digest.Sha256;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration that an engine plans: each module call, with the files loaded for it.
 *
 * @param modules modules by call path, such as {@code network.subnets}; the root's path is empty
 */
public record ConfigurationSnapshot(SortedMap<String, Module> modules) {
    public ConfigurationSnapshot {
        modules = Collections.unmodifiableSortedMap(new TreeMap<>(modules));
    }

    /**
     * One module.
     *
     * @param folder in the repository; empty for its root
     * @param files by name
     */
    public record Module(String folder, SortedMap<String, Sha256> files) {
        public Module {
            files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
        }
    }
}

package dev.holdpoint.reconcile;

/** Checks whether a raw commit has a valid SSH signature by a given key. Unreadable input counts as invalid. */
@FunctionalInterface
public interface CommitSignatures {
    /** @param key one OpenSSH line, as the repository's settings name it */
    boolean good(byte[] rawCommit, String key);
}

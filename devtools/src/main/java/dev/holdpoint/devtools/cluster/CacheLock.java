package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Lets one thread of one process on this machine fill a place of the cache: a demo and a test that start side by side
 * would link into the same file. The system frees the lock of a process that was killed.
 */
public final class CacheLock {
    private CacheLock() {}

    /** @param waiting called once when somebody else is at it */
    public static void alone(Path file, Runnable waiting, Runnable work) {
        // A lock belongs to the whole process, so its threads take turns before they ask for it.
        synchronized (CacheLock.class) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                FileLock held = channel.tryLock();
                if (held == null) {
                    waiting.run();
                    held = channel.lock();
                }
                try {
                    work.run();
                } finally {
                    held.release();
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot lock " + file, e);
            }
        }
    }
}

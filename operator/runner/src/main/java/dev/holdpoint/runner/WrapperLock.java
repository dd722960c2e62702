package dev.holdpoint.runner;

import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file lock that tells an apply's sidecar whether a process of the engine can be left. The wrapper takes it as the first
 * process of its container and never releases it. The kernel releases it when that process ends, and then kills every other
 * process of the container. The admission policies deny a pod whose containers share their processes.
 */
final class WrapperLock {
    private final Path file;

    /** Referenced, because the garbage collector would close it and so release the lock. */
    private FileChannel held;

    enum State {
        HELD,
        FREE,
        /** The file is missing or cannot be locked. */
        UNKNOWN
    }

    WrapperLock(RunPaths paths) {
        this.file = paths.run().resolve("wrapper.lock");
    }

    /** Does nothing in any but a container's first process, since the engine would outlive that wrapper. */
    void holdIfFirstProcess() throws IOException {
        if (ProcessHandle.current().pid() == 1) {
            hold();
        }
    }

    void hold() throws IOException {
        held = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        held.lock();
    }

    /** Opens the file for writing too, so that a named pipe in its place cannot block the call. */
    State state() {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            return channel.tryLock() == null ? State.HELD : State.FREE;
        } catch (IOException e) {
            return State.UNKNOWN;
        }
    }
}

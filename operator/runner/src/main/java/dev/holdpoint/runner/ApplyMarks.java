package dev.holdpoint.runner;

import dev.holdpoint.ports.run.RunPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Records in the sidecar's own volume what an apply pod has done, so that a restarted sidecar does not repeat it. */
record ApplyMarks(RunPaths paths) {

    enum Mark {
        /** The gate was asked. The file contains the state's serial at that time. */
        ASKED,
        SAID_GO,
        /** The sidecar saw the {@link WrapperLock} held. Without this, a free lock may only be one that the sandbox does not share. */
        SAW_WRAPPER,
        /** The engine began a change before it had read the state under the lock. */
        BEGAN_EARLY
    }

    boolean has(Mark mark) {
        return Files.exists(file(mark));
    }

    /** Returns false if the mark was there before. */
    boolean leave(Mark mark, String text) {
        try {
            Path unfinished = file(mark).resolveSibling(file(mark).getFileName() + ".new");
            Files.writeString(unfinished, text);
            Files.createLink(file(mark), unfinished);
            Files.delete(unfinished);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the sidecar's own volume", e);
        }
    }

    long firstSerial() {
        try {
            return Long.parseLong(Files.readString(file(Mark.ASKED)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the sidecar's own volume", e);
        }
    }

    private Path file(Mark mark) {
        return paths.sidecar().resolve(mark.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}

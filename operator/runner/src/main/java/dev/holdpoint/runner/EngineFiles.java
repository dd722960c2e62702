package dev.holdpoint.runner;

import dev.holdpoint.core.apply.ApplyProgress;
import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.EngineReport;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunPaths;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;

/** Reads the engine's output files on behalf of the sidecar. The engine's text is passed on only after redaction. */
final class EngineFiles {
    private static final int MAX_PRINTED = 1 << 20;

    private final RunPaths paths;
    private final Engine engine;
    private final UntrustedFiles handed;

    private final Engine.Context context;

    EngineFiles(RunPaths paths, Engine engine) {
        this(paths, engine, Engine.Context.NONE);
    }

    /** For a run whose errors are published. */
    EngineFiles(RunPaths paths, Engine engine, Assignment assignment) {
        this(paths, engine, new Engine.Context(assignment.stackPath(), masked(engine, assignment), assignment.files()));
    }

    /** The operator masks the secrets of a stored state, but never has the state of a stack that observes. */
    private static Set<String> masked(Engine engine, Assignment assignment) {
        Set<String> all =
                WorkDir.secrets(assignment).and(WorkDir.upstreams(assignment).secrets(assignment.state()));
        assignment
                .state()
                .filter(any -> ObservedStates.includeOwnState(assignment))
                .map(engine::secrets)
                .ifPresent(all::addAll);
        return all;
    }

    private EngineFiles(RunPaths paths, Engine engine, Engine.Context context) {
        this.context = context;
        this.paths = paths;
        this.engine = engine;
        this.handed = new UntrustedFiles(paths.work());
    }

    /** Standard output of a phase; {@link EngineCommands} writes it there. */
    static Path output(RunPaths paths, String phase) {
        return paths.run().resolve(phase + ".out");
    }

    /** What the events of a phase say; empty when there are none that can be read. */
    Optional<EngineReport> report(String phase) {
        try (InputStream events = handed.open(output(paths, phase))) {
            return Optional.of(engine.read(events, context));
        } catch (NoSuchFileException | UntrustedFiles.NotRegular e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("cannot read the events of " + phase, e);
        }
    }

    /** The apply's progress so far; empty while the engine has written no events. */
    Optional<ApplyProgress> progress(boolean ended) {
        try (InputStream events = handed.open(output(paths, "apply"))) {
            return Optional.of(engine.progress(events, context, ended));
        } catch (NoSuchFileException | UntrustedFiles.NotRegular e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("cannot read the apply's progress: " + e.getMessage(), e);
        }
    }

    /** The errors that a phase printed as plain text. */
    List<Diagnostic> printedErrors(String phase) {
        return read(EngineProcess.errors(output(paths, phase)), MAX_PRINTED)
                        instanceof UntrustedFiles.Observation.Found(var text)
                ? engine.errors(new String(text, StandardCharsets.UTF_8), context)
                : List.of();
    }

    /** Addresses of the managed resources in a state; none when there is no state. */
    Set<String> managed(Optional<byte[]> state) {
        return state.map(engine::managed).orElse(Set.of());
    }

    UntrustedFiles.Observation read(Path file, int maxBytes) {
        try {
            return handed.read(file, maxBytes);
        } catch (IOException e) {
            return unreadable(file, e);
        }
    }

    private static UntrustedFiles.Observation unreadable(Path file, IOException e) {
        return new UntrustedFiles.Observation.Refused(
                file.getFileName() + " cannot be read: " + e.getClass().getSimpleName());
    }

    /** A file in the folder that the engine worked in, compressed: its own size does not matter. */
    UntrustedFiles.Observation compressed(String stackPath, String name, int maxBytes) {
        Path file = WorkDir.stack(paths, stackPath).resolve(name);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = handed.open(file);
                GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            for (int n = in.read(buffer); n >= 0 && compressed.size() <= maxBytes; n = in.read(buffer)) {
                out.write(buffer, 0, n);
            }
        } catch (NoSuchFileException e) {
            return new UntrustedFiles.Observation.Missing();
        } catch (IOException e) {
            return unreadable(file, e);
        }
        return compressed.size() > maxBytes
                ? new UntrustedFiles.Observation.TooLarge(
                        name + " has more than " + maxBytes + " bytes, even compressed")
                : new UntrustedFiles.Observation.Found(compressed.toByteArray());
    }

    /** A file in the folder that the engine worked in. */
    UntrustedFiles.Observation inStack(String stackPath, String name, int maxBytes) {
        return read(WorkDir.stack(paths, stackPath).resolve(name), maxBytes);
    }
}

package dev.holdpoint.runner;

import dev.holdpoint.ports.run.Engine;
import dev.holdpoint.ports.run.RunPaths;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Follows the output files of the engine and of Terragrunt's hooks, in the order in which a run writes them. */
final class EngineOutput {
    /** Those with two words are the hooks of that moment. The rendered plan is not output. */
    private static final List<String> STEPS = List.of(
            "terragrunt",
            "before init",
            "init",
            "after init",
            "before plan",
            "plan",
            "after plan",
            "before apply",
            "apply",
            "after apply");

    private static final int MAX_LINE = 1 << 20;
    private static final int MAX_HOOKS = 100;

    private final RunPaths paths;
    private final Engine engine;
    private final UntrustedFiles files;
    private final Map<String, Long> offsets = new HashMap<>();

    EngineOutput(RunPaths paths, Engine engine) {
        this.paths = paths;
        this.engine = engine;
        this.files = new UntrustedFiles(paths.work());
    }

    /** @param number among the hooks of that moment, from 1 */
    static Path hook(RunPaths paths, String when, int number) {
        return EngineFiles.output(paths, "hook-" + when.replace(' ', '-') + "-" + number);
    }

    /** The bytes read so far, by file name. A restarted sidecar puts its earlier values here. */
    Map<String, Long> offsets() {
        return offsets;
    }

    /**
     * Passes on the text that is new since the last call.
     *
     * @param ended whether to take a last line that has no line break
     */
    void read(boolean ended, Consumer<String> lines) throws IOException {
        for (String step : STEPS) {
            if (step.contains(" ")) {
                int number = 1;
                while (number <= MAX_HOOKS && read("hook " + step, hook(paths, step, number), ended, lines)) {
                    number++;
                }
            } else {
                read(step, EngineFiles.output(paths, step), ended, lines);
            }
        }
    }

    /** Returns whether the step has begun. */
    private boolean read(String title, Path output, boolean ended, Consumer<String> lines) throws IOException {
        Path errors = EngineProcess.errors(output);
        boolean begun = false;
        for (Path file : List.of(output, errors)) {
            try (InputStream in = files.open(file)) {
                begun = true;
                follow(in, name(file), ended, line -> {
                    if (!offsets.containsKey(name(output)) && !offsets.containsKey(name(errors))) {
                        lines.accept("--- " + title + " ---");
                    }
                    lines.accept(engine.logText(line));
                });
            } catch (NoSuchFileException | UntrustedFiles.NotRegular e) {
                // The step has not begun, or the change's code has removed its output.
            }
        }
        return begun;
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    /** Reads only as far as the file reached at first, because a program may write faster than this reads. */
    private void follow(InputStream in, String file, boolean ended, Consumer<String> lines) throws IOException {
        long at = in.skip(offsets.getOrDefault(file, 0L));
        long end = at + in.available();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[1 << 14];
        while (at < end) {
            int count = in.read(buffer, 0, (int) Math.min(buffer.length, end - at));
            if (count < 0) {
                return;
            }
            for (int i = 0; i < count; i++) {
                at++;
                if (buffer[i] != '\n') {
                    line.write(buffer[i]);
                }
                if (buffer[i] == '\n' || line.size() == MAX_LINE || (ended && at == end)) {
                    lines.accept(line.toString(StandardCharsets.UTF_8));
                    offsets.put(file, at);
                    line.reset();
                }
            }
        }
    }
}

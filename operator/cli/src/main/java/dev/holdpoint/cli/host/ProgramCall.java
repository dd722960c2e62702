package dev.holdpoint.cli.host;

import dev.holdpoint.ports.Unavailable;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One run of another program. By default its input is empty, and its output and errors are collected apart. */
public final class ProgramCall {
    private final ProcessBuilder builder;
    private String input = "";
    private long limitMillis = Long.MAX_VALUE;

    public record Result(int exit, byte[] bytes, String errors) {
        public String output() {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    public ProgramCall(List<String> words) {
        builder = new ProcessBuilder(words);
    }

    public ProgramCall in(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    /** The program's variables, to edit. They start as a copy of this process's. */
    public Map<String, String> environment() {
        return builder.environment();
    }

    public ProgramCall withOnly(Map<String, String> variables) {
        environment().clear();
        environment().putAll(variables);
        return this;
    }

    public ProgramCall input(String text) {
        input = text;
        return this;
    }

    /** Lets the program read the user's input, or show its errors to the user. */
    public ProgramCall sharing(boolean stdin, boolean stderr) {
        builder.redirectInput(stdin ? Redirect.INHERIT : Redirect.PIPE);
        builder.redirectError(stderr ? Redirect.INHERIT : Redirect.PIPE);
        return this;
    }

    public ProgramCall within(Duration limit) {
        limitMillis = limit.toMillis();
        return this;
    }

    /** Hands all three streams to the program, such as an editor, and returns its exit code. */
    public int runAttached() throws IOException {
        builder.inheritIO();
        return run().exit();
    }

    /** @throws IOException if the program cannot be started */
    public Result run() throws IOException {
        Process process = start();
        // Both are read at once, because a program waits when either pipe is full.
        Future<byte[]> errors = background(process.getErrorStream()::readAllBytes);
        Future<Result> result = background(() -> {
            byte[] output = process.getInputStream().readAllBytes();
            return new Result(process.waitFor(), output, new String(errors.get(), StandardCharsets.UTF_8));
        });
        try {
            return result.get(limitMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new Unavailable(builder.command().getFirst() + " did not finish", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("interrupted while " + builder.command().getFirst() + " ran", e);
        } finally {
            process.destroy();
        }
    }

    /** For output that is read piece by piece. Errors are discarded, and the caller destroys the process. */
    public Process stream() throws IOException {
        builder.redirectError(Redirect.DISCARD);
        return start();
    }

    private Process start() throws IOException {
        Process process = builder.start();
        // A program may end without reading its input. Its exit code reports that, so a failed write is ignored.
        Future<?> unused = background(() -> {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            return null;
        });
        return process;
    }

    private static <T> Future<T> background(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }
}

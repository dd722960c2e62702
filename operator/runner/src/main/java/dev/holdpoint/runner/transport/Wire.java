package dev.holdpoint.runner.transport;

import dev.holdpoint.core.change.Tree;
import dev.holdpoint.core.ledger.KeptRound;
import dev.holdpoint.ports.git.GitLogin;
import dev.holdpoint.ports.run.RunApi;
import dev.holdpoint.ports.run.RunApi.Assignment;
import dev.holdpoint.ports.run.RunApi.Delivery;
import dev.holdpoint.ports.run.RunApi.Diagnostic;
import dev.holdpoint.ports.run.RunInputs;
import dev.holdpoint.ports.run.RunLogs;
import dev.holdpoint.ports.run.SecretValues;
import dev.holdpoint.ports.run.StackCheck;
import dev.holdpoint.ports.state.UpstreamStates;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Encodes and decodes the run API's assignments and deliveries, with a size limit for each part. */
final class Wire {
    static final String ASSIGNMENT_PATH = "/v1/assignment";
    static final String DELIVERY_PATH = "/v1/delivery";

    /** Bytes of one product; a state is the largest. */
    static final int MAX_BLOB = RunApi.MAX_PRODUCT;

    /** Bytes of a dependency lock, or of all that is said in words. */
    static final int MAX_TEXT = 1 << 20;

    /** Bytes of a whole delivery: its blob, its text, and the frame around them. */
    static final long MAX_DELIVERY = MAX_BLOB + MAX_TEXT + 1024L;

    private static final int MAX_WORD = 4096;
    private static final int MAX_VARIABLES = 64;
    private static final int MAX_INPUTS = 128;
    private static final int MAX_DIAGNOSTICS = 200;
    private static final int MAX_SECONDS = 7 * 86_400;

    private static final int ASSIGNMENT = 1;
    private static final int PLAN = 2;
    private static final int RENDERED = 3;
    private static final int REJECTED = 4;
    private static final int FAILED = 5;
    private static final int STALLED = 7;
    private static final int UNPLANNED = 8;

    /** An assignment followed by the state that it replaces. All other assignments keep their format across an upgrade. */
    private static final int RESTORE = 9;
    /** The same, followed by the plans of earlier rounds. */
    private static final int KEPT = 10;

    private static final int TIMED_OUT = 11;
    private static final int LOG_PART = 12;
    private static final int CHECKED = 13;

    private Wire() {}

    static void write(Assignment assignment, OutputStream out) throws IOException {
        int kind = !assignment.earlierPlans().isEmpty()
                ? KEPT
                : assignment.replaced().isPresent() ? RESTORE : ASSIGNMENT;
        FrameWriter frame = new FrameWriter(out, kind);
        frame.text(assignment.engine());
        frame.text(assignment.engineVersion());
        frame.text(assignment.engineSha256());
        frame.text(assignment.stackPath());
        frame.number(assignment.files().size());
        for (Map.Entry<String, byte[]> file : new TreeMap<>(assignment.files()).entrySet()) {
            frame.text(file.getKey());
            frame.bytes(file.getValue());
        }
        frame.text(assignment.manifest());
        frame.text(assignment.lockFile());
        frame.maybe(assignment.state());
        frame.maybe(assignment.plan());
        frame.number(assignment.limitSeconds());
        write(assignment.environment(), frame);
        write(assignment.inputs(), frame);
        frame.number(assignment.reader().isPresent() ? 1 : 0);
        if (assignment.reader().isPresent()) {
            GitLogin reader = assignment.reader().get();
            frame.text(reader.url());
            frame.text(reader.user());
            frame.text(reader.secret());
        }
        if (kind != ASSIGNMENT) {
            frame.maybe(assignment.replaced());
        }
        if (kind == KEPT) {
            frame.number(assignment.earlierPlans().size());
            for (byte[] plan : assignment.earlierPlans()) {
                frame.bytes(plan);
            }
        }
        frame.end();
    }

    private static void write(RunInputs inputs, FrameWriter frame) throws IOException {
        writeWords(inputs.varFiles(), frame);
        write(inputs.variables(), frame);
        write(inputs.secrets().variables(), frame);
        write(inputs.secrets().environment(), frame);
        writeWords(inputs.planFlags(), frame);
        write(inputs.upstreams().outputs(), frame);
    }

    private static void writeWords(List<String> words, FrameWriter frame) throws IOException {
        frame.number(words.size());
        for (String word : words) {
            frame.text(word);
        }
    }

    private static void write(Map<String, String> variables, FrameWriter frame) throws IOException {
        frame.number(variables.size());
        for (Map.Entry<String, String> variable : new TreeMap<>(variables).entrySet()) {
            frame.text(variable.getKey());
            frame.text(variable.getValue());
        }
    }

    static Assignment readAssignment(InputStream in) throws IOException {
        FrameReader frame = new FrameReader(in);
        int kind = frame.kind();
        if (kind != ASSIGNMENT && kind != RESTORE && kind != KEPT) {
            throw new MalformedMessage("the message is not an assignment");
        }
        String engine = frame.text(MAX_WORD);
        String version = frame.text(MAX_WORD);
        String sha256 = frame.text(MAX_WORD);
        String stackPath = frame.text(MAX_WORD);
        Map<String, byte[]> files = files(frame);
        String manifest = frame.text(MAX_WORD);
        String lockFile = frame.text(MAX_TEXT);
        Optional<byte[]> state = frame.maybe(MAX_BLOB);
        Optional<byte[]> plan = frame.maybe(MAX_BLOB);
        int seconds = frame.upTo(MAX_SECONDS);
        Map<String, String> environment = variables(frame, MAX_VARIABLES, MAX_WORD);
        RunInputs inputs = inputs(frame);
        Optional<GitLogin> reader = frame.upTo(1) == 1
                // A token may be longer than any word.
                ? Optional.of(new GitLogin(frame.text(MAX_WORD), frame.text(MAX_WORD), frame.text(MAX_TEXT)))
                : Optional.empty();
        Optional<byte[]> replaced = kind == ASSIGNMENT ? Optional.empty() : frame.maybe(MAX_BLOB);
        List<byte[]> earlier = new ArrayList<>();
        for (int left = kind == KEPT ? frame.upTo(KeptRound.MAX) : 0; left > 0; left--) {
            earlier.add(frame.bytes(MAX_BLOB));
        }
        frame.end();
        return new Assignment(
                engine,
                version,
                sha256,
                stackPath,
                files,
                manifest,
                lockFile,
                state,
                plan,
                seconds,
                environment,
                reader,
                inputs,
                replaced,
                earlier);
    }

    private static List<String> words(FrameReader frame) throws IOException {
        List<String> words = new ArrayList<>();
        for (int left = frame.upTo(MAX_INPUTS); left > 0; left--) {
            words.add(frame.text(MAX_WORD));
        }
        return words;
    }

    private static RunInputs inputs(FrameReader frame) throws IOException {
        return new RunInputs(
                words(frame),
                variables(frame, MAX_INPUTS, SecretValues.MAX_BYTES),
                new SecretValues(
                        variables(frame, MAX_INPUTS, SecretValues.MAX_BYTES),
                        variables(frame, MAX_INPUTS, SecretValues.MAX_BYTES)),
                words(frame),
                new UpstreamStates(variables(frame, MAX_INPUTS, UpstreamStates.MAX_BYTES)));
    }

    private static Map<String, String> variables(FrameReader frame, int most, int longest) throws IOException {
        int count = frame.upTo(most);
        Map<String, String> environment = new HashMap<>();
        for (int i = 0; i < count; i++) {
            if (environment.put(frame.text(MAX_WORD), frame.text(longest)) != null) {
                throw new MalformedMessage("a variable is there twice");
            }
        }
        return environment;
    }

    private static Map<String, byte[]> files(FrameReader frame) throws IOException {
        int count = frame.upTo(Tree.MAX_FILES);
        Map<String, byte[]> files = new HashMap<>();
        for (int i = 0; i < count; i++) {
            if (files.put(frame.text(MAX_WORD), frame.bytes(Tree.MAX_FILE)) != null) {
                throw new MalformedMessage("a file is there twice");
            }
        }
        return files;
    }

    static void write(Delivery delivery, OutputStream out) throws IOException {
        switch (delivery) {
            case Delivery.Plan(var plan, var lockFile) -> {
                FrameWriter frame = new FrameWriter(out, PLAN);
                frame.bytes(plan);
                frame.text(lockFile);
                frame.end();
            }
            case Delivery.Rendered(var json) -> blob(out, RENDERED, json);
            case Delivery.Checked(var report) -> blob(out, CHECKED, report);
            case Delivery.Rejected(var diagnostics) -> write(diagnostics, new FrameWriter(out, REJECTED));
            case Delivery.Unplanned(var diagnostics) -> write(diagnostics, new FrameWriter(out, UNPLANNED));
            case Delivery.Failed(var why) -> words(out, FAILED, why);
            case Delivery.Stalled(var why) -> words(out, STALLED, why);
            case Delivery.LogPart(var part, var text) -> {
                FrameWriter frame = new FrameWriter(out, LOG_PART);
                frame.number(part);
                frame.bytes(text);
                frame.end();
            }
            case Delivery.TimedOut(var seconds) -> {
                FrameWriter frame = new FrameWriter(out, TIMED_OUT);
                frame.number(seconds);
                frame.end();
            }
        }
    }

    private static void words(OutputStream out, int kind, String why) throws IOException {
        FrameWriter frame = new FrameWriter(out, kind);
        frame.text(why);
        frame.end();
    }

    /** Bytes of the product in it. */
    static int size(Delivery delivery) {
        return switch (delivery) {
            case Delivery.Plan(var plan, var lockFile) -> plan.length;
            case Delivery.Rendered(var json) -> json.length;
            case Delivery.Rejected(var diagnostics) -> 0;
            case Delivery.Unplanned(var diagnostics) -> 0;
            case Delivery.Failed(var why) -> 0;
            case Delivery.Stalled(var why) -> 0;
            case Delivery.TimedOut(var seconds) -> 0;
            case Delivery.Checked(var report) -> report.length;
            case Delivery.LogPart(var part, var text) -> text.length;
        };
    }

    private static void blob(OutputStream out, int kind, byte[] bytes) throws IOException {
        FrameWriter frame = new FrameWriter(out, kind);
        frame.bytes(bytes);
        frame.end();
    }

    private static void write(List<Diagnostic> diagnostics, FrameWriter frame) throws IOException {
        frame.number(diagnostics.size());
        for (Diagnostic diagnostic : diagnostics) {
            frame.text(diagnostic.severity());
            frame.text(diagnostic.summary());
            frame.text(diagnostic.file());
            frame.number(diagnostic.line());
            frame.text(diagnostic.detail());
        }
        frame.end();
    }

    static Delivery readDelivery(InputStream in) throws IOException {
        FrameReader frame = new FrameReader(in);
        Delivery delivery = switch (frame.kind()) {
            case PLAN -> new Delivery.Plan(frame.bytes(MAX_BLOB), frame.text(MAX_TEXT));
            case RENDERED -> new Delivery.Rendered(frame.bytes(MAX_BLOB));
            case REJECTED -> new Delivery.Rejected(diagnostics(frame));
            case UNPLANNED -> new Delivery.Unplanned(diagnostics(frame));
            case FAILED -> new Delivery.Failed(frame.text(MAX_WORD));
            case STALLED -> new Delivery.Stalled(frame.text(MAX_WORD));
            case LOG_PART ->
                new Delivery.LogPart(frame.upTo(RunLogs.MAX_PARTS - 1), frame.bytes(RunLogs.MAX_PART_BYTES));
            case CHECKED -> new Delivery.Checked(frame.bytes(StackCheck.MAX_REPORT));
            case TIMED_OUT -> new Delivery.TimedOut(frame.upTo(MAX_SECONDS));
            default -> throw new MalformedMessage("the message is not a run result");
        };
        frame.end();
        return delivery;
    }

    private static List<Diagnostic> diagnostics(FrameReader frame) throws IOException {
        int count = frame.upTo(MAX_DIAGNOSTICS);
        List<Diagnostic> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.add(new Diagnostic(
                    frame.text(MAX_WORD),
                    frame.text(MAX_WORD),
                    frame.text(MAX_WORD),
                    frame.upTo(Integer.MAX_VALUE),
                    frame.text(MAX_WORD)));
        }
        return all;
    }
}

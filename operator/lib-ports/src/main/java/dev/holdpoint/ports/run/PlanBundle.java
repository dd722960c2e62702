package dev.holdpoint.ports.run;

import dev.holdpoint.core.change.RepoPath;
import dev.holdpoint.ports.state.UpstreamStates;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A plan as it is stored and approved. The plan's digest covers all its parts.
 *
 * <p>A plan without files and secrets is stored as the engine's plan file. Any other is {@code HPB1}, 32 random bytes, the
 * plan file, then files, secret variables and secret environment, each as a count and that many names and values. Counts and
 * lengths are 32-bit big-endian. The random bytes keep the published digest from confirming a guessed password. A plan
 * with outputs of other stacks starts with {@code HPB2} and has them as a fourth such list.
 *
 * @param planFile as the engine wrote it
 * @param files that the plan wrote, by path from the repository's root
 * @param secrets that the plan was made with; every role masks these, whatever the Kubernetes Secrets contain by then
 * @param upstreams the outputs of other stacks that the plan was made with
 */
public record PlanBundle(
        byte[] planFile, SortedMap<String, byte[]> files, SecretValues secrets, UpstreamStates upstreams) {
    /** Most files that a plan may write. */
    public static final int MAX_FILES = 1000;

    /** Most bytes of those files together. */
    public static final int MAX_FILE_BYTES = 32 << 20;

    private static final byte[] MAGIC = "HPB1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] WITH_UPSTREAMS = "HPB2".getBytes(StandardCharsets.US_ASCII);
    private static final int SALT_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private static final Pattern READ_BY_ENGINE =
            Pattern.compile("(?i).*\\.(tf|tofu|tfvars)(\\.json)?|.*\\.(tf|tofu)test\\.(hcl|json)"
                    + "|(.*/)?(\\.terraform\\.lock\\.hcl|errored\\.tfstate|terraform\\.d/.*)");
    private static final Pattern ARCHIVE = Pattern.compile("(?i).*\\.(zip|jar|tgz|tar\\.gz)");

    public PlanBundle {
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** A plan of a stack without upstreams. */
    public PlanBundle(byte[] planFile, SortedMap<String, byte[]> files, SecretValues secrets) {
        this(planFile, files, secrets, UpstreamStates.NONE);
    }

    /**
     * The values of Secrets and of sensitive upstream outputs, which nothing published may contain.
     *
     * @param state that the plan was made on
     */
    public Set<String> masked(Optional<byte[]> state) {
        return secrets.and(upstreams.secrets(state));
    }

    /**
     * Why a file that the plan wrote may not reach the apply; empty if it may. The apply has write credentials, so it must run
     * on the configuration and scripts that people reviewed.
     *
     * @param committed whether Git has a file at this path
     */
    public static Optional<String> problem(String path, boolean committed) {
        if (!RepoPath.problem(path).isEmpty()) {
            return Optional.of("its name is not allowed (" + RepoPath.problem(path) + ")");
        }
        if (READ_BY_ENGINE.matcher(path).matches()) {
            return Optional.of("the engine would read it as configuration or state");
        }
        return committed && !ARCHIVE.matcher(path).matches()
                ? Optional.of("it overwrites a file that is in Git and is not an archive")
                : Optional.empty();
    }

    /** The bytes to store; they differ at each call unless there is only the plan file. */
    public byte[] pack() {
        if (files.isEmpty() && secrets.isEmpty() && upstreams.isEmpty()) {
            return planFile;
        }
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(upstreams.isEmpty() ? MAGIC : WITH_UPSTREAMS);
        out.writeBytes(salt);
        write(planFile, out);
        write(files, out);
        write(encoded(secrets.variables()), out);
        write(encoded(secrets.environment()), out);
        if (!upstreams.isEmpty()) {
            write(encoded(upstreams.outputs()), out);
        }
        return out.toByteArray();
    }

    /** Reads a stored plan of any form; empty if it starts as a bundle and is malformed. */
    public static Optional<PlanBundle> read(byte[] stored) {
        byte[] start = Arrays.copyOf(stored, MAGIC.length);
        boolean hasUpstreams = Arrays.equals(start, WITH_UPSTREAMS);
        if (!hasUpstreams && !Arrays.equals(start, MAGIC)) {
            return Optional.of(new PlanBundle(stored, new TreeMap<>(), SecretValues.NONE));
        }
        ByteBuffer in = ByteBuffer.wrap(stored);
        try {
            in.position(MAGIC.length + SALT_BYTES);
            PlanBundle bundle = new PlanBundle(
                    bytes(in),
                    entries(in),
                    new SecretValues(decoded(entries(in)), decoded(entries(in))),
                    hasUpstreams ? new UpstreamStates(decoded(entries(in))) : UpstreamStates.NONE);
            return in.hasRemaining() ? Optional.empty() : Optional.of(bundle);
        } catch (BufferUnderflowException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static void write(SortedMap<String, byte[]> entries, ByteArrayOutputStream out) {
        write(entries.size(), out);
        entries.forEach((name, value) -> {
            write(name.getBytes(StandardCharsets.UTF_8), out);
            write(value, out);
        });
    }

    private static void write(byte[] bytes, ByteArrayOutputStream out) {
        write(bytes.length, out);
        out.writeBytes(bytes);
    }

    private static void write(int number, ByteArrayOutputStream out) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private static SortedMap<String, byte[]> entries(ByteBuffer in) {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        for (int left = upTo(MAX_FILES, in); left > 0; left--) {
            if (entries.put(new String(bytes(in), StandardCharsets.UTF_8), bytes(in)) != null) {
                throw new IllegalArgumentException("a name occurs twice");
            }
        }
        return entries;
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[upTo(in.remaining(), in)];
        in.get(bytes);
        return bytes;
    }

    private static int upTo(int most, ByteBuffer in) {
        int number = in.getInt();
        if (number < 0 || number > most) {
            throw new IllegalArgumentException("a count or length is out of range");
        }
        return number;
    }

    private static SortedMap<String, byte[]> encoded(Map<String, String> values) {
        SortedMap<String, byte[]> all = new TreeMap<>();
        values.forEach((name, value) -> all.put(name, value.getBytes(StandardCharsets.UTF_8)));
        return all;
    }

    private static Map<String, String> decoded(Map<String, byte[]> values) {
        Map<String, String> all = new HashMap<>();
        values.forEach((name, value) -> all.put(name, new String(value, StandardCharsets.UTF_8)));
        return all;
    }
}

package dev.holdpoint.reconcile.round;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Keeps rendered plans in memory while their changes wait. Losing one costs only a render run, because the same plan
 * renders to the same JSON except for its timestamp. Entries are compressed to about a twentieth: the attestor
 * reconciles every waiting change repeatedly, and a plan that did not fit would be rendered each time. The oldest entry
 * is evicted first, so a new rendering is always kept.
 */
public final class RenderCache {
    /** How many compressed bytes are kept in all, a fifth of a role's heap; the oldest go first. */
    private static final long MAX_BYTES = 64L * 1024 * 1024;

    private final Map<String, Kept> rendered = new LinkedHashMap<>();
    private long size;

    /** @param length of what was compressed */
    private record Kept(byte[] json, int length) {}

    /** Keeps the JSON of a plan; the first one wins. */
    public void keep(String changeUid, int round, String planDigest, byte[] json) {
        keep(key(changeUid, round, planDigest), new Kept(compressed(json), json.length));
    }

    private synchronized void keep(String key, Kept kept) {
        if (rendered.putIfAbsent(key, kept) == null) {
            size += kept.json().length;
        }
        var oldest = rendered.entrySet().iterator();
        while (size > MAX_BYTES && rendered.size() > 1 && oldest.hasNext()) {
            size -= oldest.next().getValue().json().length;
            oldest.remove();
        }
    }

    /** The JSON of a plan, if it is still here. */
    public Optional<byte[]> find(String changeUid, int round, String planDigest) {
        return find(key(changeUid, round, planDigest)).map(Kept::json).map(RenderCache::plain);
    }

    /** How many bytes {@link #find} would answer with. */
    public Optional<Integer> length(String changeUid, int round, String planDigest) {
        return find(key(changeUid, round, planDigest)).map(Kept::length);
    }

    private synchronized Optional<Kept> find(String key) {
        return Optional.ofNullable(rendered.get(key));
    }

    private static byte[] compressed(byte[] json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail", e);
        }
        return bytes.toByteArray();
    }

    private static byte[] plain(byte[] compressed) {
        try (InflaterInputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail", e);
        }
    }

    private static String key(String changeUid, int round, String planDigest) {
        return changeUid + "/" + round + "/" + planDigest;
    }
}

package dev.holdpoint.app.process;

import dev.holdpoint.core.approval.Ed25519Shortcut;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * Accepts Ed25519 signatures with Bouncy Castle. Its equation ignores a point's small-order component, while the JDK and OpenSSH
 * do not. With the key and the signature's R both in the prime-order subgroup, the two equations agree.
 */
public final class BouncyCastleEd25519 implements Ed25519Shortcut.Check {

    /** A roster has far fewer keys, but anybody who can push a tag can name another one. */
    private static final int MAX_KEYS = 1000;

    private final Map<String, Optional<Ed25519.PublicPoint>> keys = new ConcurrentHashMap<>();

    @Override
    public boolean accepts(byte[] key, byte[] message, byte[] signature) {
        if (keys.size() >= MAX_KEYS) {
            keys.clear();
        }
        return keys.computeIfAbsent(
                        HexFormat.of().formatHex(key),
                        any -> Optional.ofNullable(Ed25519.validatePublicKeyFullExport(key, 0)))
                .filter(point -> Ed25519.verify(signature, 0, point, message, 0, message.length)
                        && Ed25519.validatePublicKeyFull(signature, 0))
                .isPresent();
    }
}

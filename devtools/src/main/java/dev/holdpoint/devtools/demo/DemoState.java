package dev.holdpoint.devtools.demo;

import dev.holdpoint.kubernetes.storage.StoredState;
import dev.holdpoint.ports.state.Cipher;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Reads the demo stack's current state from its Secrets. The caller needs access to them and the decryption key. */
final class DemoState {
    private DemoState() {}

    static String current(Kube admin, Cipher cipher) {
        String names = admin.run(
                "get", "sstate", "-n", "holdpoint-state", "shop", "-o", "jsonpath={.status.current.secrets[*]}");
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (String name : names.strip().split(" ")) {
            all.writeBytes(Base64.getDecoder()
                    .decode(admin.run("get", "secret", "-n", "holdpoint-state", name, "-o", "jsonpath={.data.bytes}")
                            .strip()));
        }
        try {
            return new String(StoredState.open(all.toByteArray(), cipher, Integer.MAX_VALUE), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("the state's Secrets do not contain a stored state", e);
        }
    }
}

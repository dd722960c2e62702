package dev.holdpoint.encryption;

/** A key as {@code openssl genpkey -algorithm X25519} printed it, and its public half as docs/security/keys.md has it printed. */
public final class CipherKeys {
    public static final String OPENSSL = """
            -----BEGIN PRIVATE KEY-----
            MC4CAQAwBQYDK2VuBCIEIHiPCJxeyuNRKHfYjTelZSB63lpQkESclldcVaG9HGBc
            -----END PRIVATE KEY-----
            """;

    public static final String PUBLIC = "C0a7dnEglBF7RGbpNE8WG8y/N25mpVWKFV9CoNXaW3s=";

    private CipherKeys() {}
}

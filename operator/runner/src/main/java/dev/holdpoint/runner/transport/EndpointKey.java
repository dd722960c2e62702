package dev.holdpoint.runner.transport;

import dev.holdpoint.core.digest.Sha256;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The TLS key of a {@link RunApiServer}, with a self-signed certificate. The key lives as long as the process and is
 * never written to disk. Clients check the key and nothing else in the certificate.
 *
 * <p>Bouncy Castle only encodes the certificate; the JDK does the cryptography. The jar contains just the packages that
 * this takes (see the shade filters in {@code app/pom.xml}), and run pods never load them.
 */
public record EndpointKey(PrivateKey privateKey, X509Certificate certificate) {
    private static final char[] IN_MEMORY_ONLY = "in memory only".toCharArray();

    /** Longer than any process lives. */
    private static final Duration VALID = Duration.ofDays(3650);

    private static final Duration CLOCK_SKEW = Duration.ofDays(1);

    static EndpointKey make(Instant now) {
        return make(now, "holdpoint");
    }

    public static EndpointKey make(Instant now, String host) {
        X500Principal name = new X500Principal("CN=" + host);
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            X509CertificateHolder signed = new JcaX509v1CertificateBuilder(
                            name,
                            BigInteger.valueOf(now.toEpochMilli()),
                            Date.from(now.minus(CLOCK_SKEW)),
                            Date.from(now.plus(VALID)),
                            name,
                            pair.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()));
            return new EndpointKey(pair.getPrivate(), new JcaX509CertificateConverter().getCertificate(signed));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("this Java cannot make an EC key and its certificate", e);
        }
    }

    /** The digest that clients are told to expect. */
    Sha256 pin() {
        return PinnedKey.pin(certificate.getPublicKey());
    }

    public SSLContext serverContext() {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("desk", privateKey, IN_MEMORY_ONLY, new Certificate[] {certificate});
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, IN_MEMORY_ONLY);
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(keys.getKeyManagers(), null, new SecureRandom());
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java cannot serve TLS 1.3", e);
        }
    }
}

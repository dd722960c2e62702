package dev.holdpoint.devtools.registry;

import dev.holdpoint.core.digest.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import org.bouncycastle.bcpg.ArmoredOutputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.sig.KeyFlags;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureGenerator;
import org.bouncycastle.openpgp.PGPSignatureSubpacketGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentSignerBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPKeyPair;

/** The OpenPGP key of a local site. It is derived from its name, so all processes agree on it and it protects nothing. */
public record SiteKey(String name) {
    /** Signs all that a {@link RegistrySite} publishes. */
    public static final SiteKey PUBLISHER = new SiteKey("Local publisher");

    /** The public key, as {@code gpg --armor --export} writes it. */
    public String armored() throws IOException {
        PGPPublicKey key = pair().getPublicKey();
        PGPSignatureSubpacketGenerator usage = new PGPSignatureSubpacketGenerator();
        usage.setKeyFlags(false, KeyFlags.CERTIFY_OTHER | KeyFlags.SIGN_DATA);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (ArmoredOutputStream out = new ArmoredOutputStream(text)) {
            PGPSignatureGenerator signer = signer(PGPSignature.POSITIVE_CERTIFICATION);
            signer.setHashedSubpackets(usage.generate());
            PGPPublicKey.addCertification(key, name, signer.generateCertification(name, key))
                    .encode(out);
        } catch (PGPException e) {
            throw new IOException("cannot certify the key " + name, e);
        }
        return text.toString(StandardCharsets.US_ASCII);
    }

    public String fingerprint() throws IOException {
        return HexFormat.of().withUpperCase().formatHex(pair().getPublicKey().getFingerprint());
    }

    /** As {@code gpg --detach-sign} writes it. */
    public byte[] sign(byte[] document) throws IOException {
        try {
            PGPSignatureGenerator signer = signer(PGPSignature.BINARY_DOCUMENT);
            signer.update(document);
            return signer.generate().getEncoded();
        } catch (PGPException e) {
            throw new IOException("cannot sign with the key " + name, e);
        }
    }

    private PGPSignatureGenerator signer(int type) throws IOException, PGPException {
        PGPKeyPair pair = pair();
        PGPSignatureGenerator signer = new PGPSignatureGenerator(
                new BcPGPContentSignerBuilder(PublicKeyAlgorithmTags.EDDSA_LEGACY, HashAlgorithmTags.SHA256),
                pair.getPublicKey());
        signer.init(type, pair.getPrivateKey());
        return signer;
    }

    private PGPKeyPair pair() throws IOException {
        var secret = new Ed25519PrivateKeyParameters(
                Sha256.of(name.getBytes(StandardCharsets.UTF_8)).bytes());
        try {
            return new BcPGPKeyPair(
                    PublicKeyPacket.VERSION_4,
                    PublicKeyAlgorithmTags.EDDSA_LEGACY,
                    new AsymmetricCipherKeyPair(secret.generatePublicKey(), secret),
                    Date.from(Instant.parse("2020-01-01T00:00:00Z")));
        } catch (PGPException e) {
            throw new IOException("cannot make the key " + name, e);
        }
    }
}

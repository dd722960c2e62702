package dev.holdpoint.providercache;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.sig.KeyFlags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPPublicKeyRing;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureList;
import org.bouncycastle.openpgp.PGPUtil;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.bc.BcPGPPublicKeyRingCollection;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/**
 * OpenPGP public keys that may have signed a list of checksums. The rules are the engines': an expired key and SHA-1 are
 * accepted, because publishers do not sign old releases again, and a revoked key is not.
 */
final class SigningKeys {
    private static final Pattern BLOCK =
            Pattern.compile("(?s)-----BEGIN PGP PUBLIC KEY BLOCK-----.*?(-----END PGP PUBLIC KEY BLOCK-----|$)");
    private static final Set<Integer> DIGESTS = Set.of(
            HashAlgorithmTags.SHA1,
            HashAlgorithmTags.SHA224,
            HashAlgorithmTags.SHA256,
            HashAlgorithmTags.SHA384,
            HashAlgorithmTags.SHA512,
            HashAlgorithmTags.SHA3_256,
            HashAlgorithmTags.SHA3_512);

    private final List<PGPPublicKeyRing> rings;

    /** The message continues a sentence about the signature. */
    static final class BadSignature extends Exception {
        @Serial
        private static final long serialVersionUID = 1L;

        BadSignature(String problem) {
            super(problem);
        }
    }

    private SigningKeys(List<PGPPublicKeyRing> rings) {
        this.rings = rings;
    }

    /** The keys of all ASCII-armored blocks in a text. A block that cannot be read gives no key. */
    static SigningKeys in(String text) {
        return new SigningKeys(BLOCK.matcher(text)
                .results()
                .flatMap(block -> read(block.group()).stream())
                .toList());
    }

    private static List<PGPPublicKeyRing> read(String block) {
        byte[] armored = (block + "\n").getBytes(StandardCharsets.UTF_8);
        try (InputStream in =
                ArmoredInputStream.builder().setIgnoreCRC(true).build(new ByteArrayInputStream(armored))) {
            List<PGPPublicKeyRing> rings = new ArrayList<>();
            new BcPGPPublicKeyRingCollection(in).forEach(rings::add);
            return rings;
        } catch (IOException | PGPException | RuntimeException e) {
            // Bouncy Castle reports some malformed packets with unchecked exceptions.
            return List.of();
        }
    }

    /** Only the primary key with this fingerprint, and its subkeys. */
    SigningKeys only(String fingerprint) {
        return new SigningKeys(rings.stream()
                .filter(ring -> fingerprint(ring).equals(fingerprint))
                .toList());
    }

    boolean isEmpty() {
        return rings.isEmpty();
    }

    /**
     * @param detached one or more signatures, of which the first by one of these keys decides
     * @return the fingerprint of the signer's primary key
     */
    String verify(byte[] document, byte[] detached) throws BadSignature {
        List<PGPSignature> signatures = signatures(detached);
        for (PGPSignature signature : signatures) {
            List<PGPPublicKeyRing> copies = rings.stream()
                    .filter(ring -> signer(ring, signature).isPresent())
                    .toList();
            if (!copies.isEmpty()) {
                return verify(document, signature, copies);
            }
        }
        throw new BadSignature("was made by the unknown key %016X"
                .formatted(signatures.getFirst().getKeyID()));
    }

    /** @param copies of the signer's key, of which only some may have its revocation */
    private static String verify(byte[] document, PGPSignature signature, List<PGPPublicKeyRing> copies)
            throws BadSignature {
        PGPPublicKeyRing ring = copies.getFirst();
        if (copies.stream()
                .anyMatch(it -> it.getPublicKey().hasRevocation()
                        || signer(it, signature).orElseThrow().hasRevocation())) {
            throw new BadSignature("was made by the revoked key " + fingerprint(ring));
        }
        if (!DIGESTS.contains(signature.getHashAlgorithm())) {
            throw new BadSignature("uses a digest that is not accepted, such as MD5");
        }
        boolean matches;
        try {
            signature.init(
                    new BcPGPContentVerifierBuilderProvider(),
                    signer(ring, signature).orElseThrow());
            signature.update(document);
            matches = signature.verify();
        } catch (PGPException | RuntimeException e) {
            throw new BadSignature("is malformed, or uses an algorithm that is not supported");
        }
        if (!matches) {
            throw new BadSignature("does not match the file");
        }
        return fingerprint(ring);
    }

    /** At least one signature over a document. */
    private static List<PGPSignature> signatures(byte[] detached) throws BadSignature {
        List<PGPSignature> all = new ArrayList<>();
        try (InputStream in = PGPUtil.getDecoderStream(new ByteArrayInputStream(detached))) {
            if (new BcPGPObjectFactory(in).nextObject() instanceof PGPSignatureList list) {
                list.forEach(all::add);
            }
        } catch (IOException | RuntimeException e) {
            all.clear();
        }
        all.removeIf(it -> it.getSignatureType() != PGPSignature.BINARY_DOCUMENT
                && it.getSignatureType() != PGPSignature.CANONICAL_TEXT_DOCUMENT);
        if (all.isEmpty()) {
            throw new BadSignature("is not a detached OpenPGP signature");
        }
        return all;
    }

    private static Optional<PGPPublicKey> signer(PGPPublicKeyRing ring, PGPSignature signature) {
        PGPPublicKey primary = ring.getPublicKey();
        return Optional.ofNullable(ring.getPublicKey(signature.getKeyID()))
                .filter(key -> Arrays.equals(key.getFingerprint(), primary.getFingerprint()) || maySign(primary, key));
    }

    /** Anyone can append a subkey to a key file, and a fingerprint covers only the primary key. */
    private static boolean maySign(PGPPublicKey primary, PGPPublicKey subkey) {
        for (var bindings = subkey.getSignaturesOfType(PGPSignature.SUBKEY_BINDING); bindings.hasNext(); ) {
            if (allowsSigning(bindings.next(), primary, subkey)) {
                return true;
            }
        }
        return false;
    }

    private static boolean allowsSigning(PGPSignature binding, PGPPublicKey primary, PGPPublicKey subkey) {
        try {
            binding.init(new BcPGPContentVerifierBuilderProvider(), primary);
            return DIGESTS.contains(binding.getHashAlgorithm())
                    && (binding.getHashedSubPackets().getKeyFlags() & KeyFlags.SIGN_DATA) != 0
                    && binding.verifyCertification(primary, subkey);
        } catch (PGPException | RuntimeException e) {
            return false;
        }
    }

    private static String fingerprint(PGPPublicKeyRing ring) {
        return HexFormat.of().withUpperCase().formatHex(ring.getPublicKey().getFingerprint());
    }
}

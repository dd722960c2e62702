package dev.holdpoint.settings.edit;

import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SettingsDocument;
import dev.holdpoint.core.approval.SignatureCheck;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.approval.SshSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Checks and adds the signatures inside settings documents. */
public final class DocumentSignatures {
    private DocumentSignatures() {}

    /** @param isNew false if the key had signed the document before */
    public record Signed(SettingsDocument document, SshPublicKey key, boolean isNew) {
        public String text() {
            return isNew
                    ? "signed " + document.id() + ", fingerprint " + document.fingerprint() + ", with "
                            + key.fingerprint()
                    : document.id() + " was signed by " + key.fingerprint() + " before";
        }
    }

    /**
     * Returns the documents in their order, each with a verified signature by this signer.
     *
     * @param accept throws if the key must not sign
     */
    public static Parsed<List<Signed>> add(
            List<SettingsDocument> documents, DocumentSigner signer, Consumer<SshPublicKey> accept) {
        Optional<SshPublicKey> known = signer.publicKey();
        known.ifPresent(accept);
        // A hardware key needs a touch for each signature, so documents that it signed before are left out.
        List<SettingsDocument> open = documents.stream()
                .filter(it -> known.filter(key -> signedBy(it, key)).isEmpty())
                .toList();
        List<String> made = open.isEmpty()
                ? List.of()
                : signer.sign(open.stream().map(SettingsDocument::canonical).toList());
        List<Signed> all = new ArrayList<>();
        for (SettingsDocument document : documents) {
            if (!open.contains(document)) {
                all.add(new Signed(document, known.orElseThrow(), false));
                continue;
            }
            String armored = made.get(open.indexOf(document));
            switch (check(document, armored)) {
                case SignatureCheck.Bad(var reason) -> {
                    return new Parsed.Bad<>("the new signature of " + document.id() + " would not count: " + reason);
                }
                case SignatureCheck.Good good -> {
                    accept.accept(good.key());
                    boolean isNew = !signedBy(document, good.key());
                    all.add(new Signed(isNew ? with(document, armored) : document, good.key(), isNew));
                }
            }
        }
        return new Parsed.Ok<>(all);
    }

    private static SettingsDocument with(SettingsDocument document, String armored) {
        return new SettingsDocument(
                document.id(),
                document.canonical(),
                Stream.concat(document.signatures().stream(), Stream.of(armored))
                        .toList());
    }

    /** The signatures that were made for this text, by any key. */
    public static List<String> valid(SettingsDocument document) {
        return document.signatures().stream()
                .filter(it -> check(document, it) instanceof SignatureCheck.Good)
                .toList();
    }

    public static boolean signedBy(SettingsDocument document, SshPublicKey key) {
        return document.signatures().stream()
                .anyMatch(it -> check(document, it) instanceof SignatureCheck.Good good
                        && good.key().equals(key));
    }

    private static SignatureCheck check(SettingsDocument document, String armored) {
        return SshSignature.check(
                armored.endsWith("\n") ? armored : armored + "\n", document.canonical(), SettingsDocument.NAMESPACE);
    }
}

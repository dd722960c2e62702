package dev.holdpoint.settings.proposal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdpoint.core.approval.Parsed;
import dev.holdpoint.core.approval.SshPublicKey;
import dev.holdpoint.core.digest.Sha256;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shortens certificates and public keys to fingerprints. Any text beside them is shown in quotes, so it cannot imitate one. */
final class KeyMaterial {
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\\s]+)-----END CERTIFICATE-----");

    private KeyMaterial() {}

    static String shown(String path, JsonNode value) {
        String text = value.asText();
        if (path.endsWith(".publicKey") && SshPublicKey.parseLine(text) instanceof Parsed.Ok<SshPublicKey>(var key)) {
            return key.fingerprint() + quoted(text.replace(key.line(), "").strip());
        }
        StringBuilder shown = new StringBuilder();
        int end = 0;
        for (Matcher pem = PEM.matcher(text); pem.find(); ) {
            Optional<String> certificate = certificate(pem.group(1));
            if (certificate.isPresent()) {
                shown.append(quoted(text.substring(end, pem.start()))).append(certificate.get());
                end = pem.end();
            }
        }
        return end == 0 ? value.toString() : shown.substring(1) + quoted(text.substring(end));
    }

    private static String quoted(String text) {
        return text.isBlank() ? "" : " " + TextNode.valueOf(text);
    }

    /** Empty unless the bytes are one certificate and nothing more. */
    private static Optional<String> certificate(String base64) {
        try {
            byte[] der = Base64.getDecoder().decode(base64.replaceAll("\\s", ""));
            X509Certificate read = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
            return Arrays.equals(der, read.getEncoded())
                    ? Optional.of(" certificate"
                            + quoted(read.getSubjectX500Principal().getName()) + " (SHA-256 "
                            + Sha256.of(der).hex() + ")")
                    : Optional.empty();
        } catch (CertificateException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}

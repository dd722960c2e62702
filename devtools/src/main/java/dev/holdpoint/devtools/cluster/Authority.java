package dev.holdpoint.devtools.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
import java.util.Base64;
import java.util.Date;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/**
 * The cluster's own certificate authority: one self-signed P-256 key in the state folder, made once. It signs the
 * servers (API server, kubelet, etcd, Git server) and the clients (admin, installer, people).
 */
public final class Authority {
    private static final Duration AUTHORITY_LIFE = Duration.ofDays(365);
    private static final Duration SERVER_LIFE = Duration.ofDays(364);
    private static final Duration CLIENT_LIFE = Duration.ofDays(1);
    /** Clocks of pods and host are one, but a restored machine may lag. */
    private static final Duration BACKDATE = Duration.ofMinutes(5);

    private final Path folder;
    private final SecureRandom random = new SecureRandom();

    public Authority(Path folder) {
        this.folder = folder;
        if (!Files.exists(certificateFile()) || !Files.exists(keyFile())) {
            make();
        }
    }

    /** PEM of the authority's certificate. */
    public Path certificateFile() {
        return folder.resolve("ca.crt");
    }

    private Path keyFile() {
        return folder.resolve("ca.key");
    }

    /** A server's certificate for these names; an IP address is recognised as such. Kept under {@code name}. */
    public KeyAndCertificate server(String name, List<String> hosts) {
        return issue(name, keyPair(), name(name, List.of()), SERVER_LIFE, hosts);
    }

    /**
     * A client's certificate, valid for a day and made anew after half of it; RSA, since fabric8 takes every unlabelled
     * client key for one, and such a key takes a second to make.
     */
    public KeyAndCertificate client(String file, ClientIdentity who) {
        KeyAndCertificate kept = files(file);
        X500Name name = name(who.user(), who.groups());
        return isFresh(kept, name) ? kept : issue(file, rsaKeyPair(), name, CLIENT_LIFE, List.of());
    }

    private boolean isFresh(KeyAndCertificate kept, X500Name subject) {
        if (!Files.exists(kept.certificate()) || !Files.exists(kept.key())) {
            return false;
        }
        X509Certificate certificate = Pem.certificate(kept.certificate());
        try {
            certificate.verify(Pem.certificate(certificateFile()).getPublicKey());
        } catch (GeneralSecurityException e) {
            // Of an authority that was made anew since.
            return false;
        }
        Instant spent = certificate.getNotAfter().toInstant().minus(CLIENT_LIFE.dividedBy(2));
        return Instant.now().isBefore(spent)
                && X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded())
                        .equals(subject);
    }

    private KeyAndCertificate files(String name) {
        return new KeyAndCertificate(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    /** For parts of the cluster that live as long as it does; a kubelet must not lose its identity at midnight. */
    KeyAndCertificate component(String file, ClientIdentity who, List<String> hosts) {
        return issue(file, keyPair(), name(who.user(), who.groups()), SERVER_LIFE, hosts);
    }

    /** The same with an RSA key, for a node that signs in with fabric8. */
    KeyAndCertificate node(String file, ClientIdentity who) {
        return issue(file, rsaKeyPair(), name(who.user(), who.groups()), SERVER_LIFE, List.of());
    }

    /** A P-256 key pair for service account tokens, as two PEM files {@code name.key} and {@code name.pub}. */
    KeyFiles signingKey(String name) {
        KeyFiles files = new KeyFiles(folder.resolve(name + ".key"), folder.resolve(name + ".pub"));
        if (!Files.exists(files.privateKey())) {
            KeyPair pair = keyPair();
            Pem.write(files.publicKey(), pair.getPublic());
            Pem.writeSecret(files.privateKey(), pair.getPrivate());
        }
        return files;
    }

    /** What somebody sends who wants to be this client: a signing request (PKCS#10, PEM) in base64, with a key of its own. */
    public String request(ClientIdentity who) {
        KeyPair pair = keyPair();
        try {
            byte[] der = new JcaPKCS10CertificationRequestBuilder(name(who.user(), who.groups()), pair.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()))
                    .getEncoded();
            String pem = "-----BEGIN CERTIFICATE REQUEST-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der)
                    + "\n-----END CERTIFICATE REQUEST-----\n";
            return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII));
        } catch (OperatorCreationException | IOException e) {
            throw new ClusterTrouble("this JDK cannot sign with ECDSA P-256", "Use a complete JDK, 21 or newer.", e);
        }
    }

    /** Paths of a key pair's PEM files. */
    record KeyFiles(Path privateKey, Path publicKey) {}

    /** Paths of a certificate and its private key, both PEM. */
    public record KeyAndCertificate(Path certificate, Path key) {
        /** For a server with this certificate. */
        public SSLContext tls() {
            char[] none = new char[0];
            try {
                KeyStore store = KeyStore.getInstance("PKCS12");
                store.load(null, null);
                store.setKeyEntry("own", Pem.privateKey(key), none, new Certificate[] {Pem.certificate(certificate)});
                KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
                keys.init(store, none);
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(keys.getKeyManagers(), null, null);
                return context;
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("this Java platform cannot serve TLS", e);
            }
        }
    }

    private static X500Name name(String user, List<String> groups) {
        X500NameBuilder builder = new X500NameBuilder(BCStyle.INSTANCE);
        groups.forEach(group -> builder.addRDN(BCStyle.O, group));
        return builder.addRDN(BCStyle.CN, user).build();
    }

    private void make() {
        KeyPair pair = keyPair();
        X500Name self = name("holdpoint-local-ca", List.of());
        try {
            Files.createDirectories(folder);
            JcaX509v3CertificateBuilder builder = builder(self, self, AUTHORITY_LIFE, pair);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            Pem.writeSecret(keyFile(), pair.getPrivate());
            Pem.write(certificateFile(), sign(builder, pair.getPrivate()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the cluster's authority to " + folder, e);
        }
    }

    private KeyAndCertificate issue(String file, KeyPair pair, X500Name subject, Duration life, List<String> hosts) {
        KeyAndCertificate files = files(file);
        X509Certificate authority = Pem.certificate(certificateFile());
        try {
            JcaX509v3CertificateBuilder builder = builder(
                    X500Name.getInstance(authority.getSubjectX500Principal().getEncoded()), subject, life, pair);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            purposes(builder, hosts);
            Pem.writeSecret(files.key(), pair.getPrivate());
            Pem.write(files.certificate(), sign(builder, Pem.privateKey(keyFile())));
        } catch (CertIOException e) {
            throw new ClusterTrouble("no certificate for " + subject, "Report this as a bug.", e);
        }
        return files;
    }

    private static void purposes(JcaX509v3CertificateBuilder builder, List<String> hosts) throws CertIOException {
        if (hosts.isEmpty()) {
            builder.addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
            return;
        }
        // etcd and the kubelet also speak as clients of themselves with their server certificate.
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
            KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
        }));
        GeneralName[] names = hosts.stream()
                .map(host -> new GeneralName(isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new);
        builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    }

    private static boolean isAddress(String host) {
        return host.matches("[0-9.]+") || host.contains(":");
    }

    private JcaX509v3CertificateBuilder builder(X500Name issuer, X500Name subject, Duration life, KeyPair pair) {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(127, random),
                Date.from(now.minus(BACKDATE)),
                Date.from(now.plus(life)),
                subject,
                pair.getPublic());
    }

    private static X509Certificate sign(JcaX509v3CertificateBuilder builder, PrivateKey key) {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw new ClusterTrouble("this JDK cannot sign with ECDSA P-256", "Use a complete JDK, 21 or newer.", e);
        }
    }

    private KeyPair keyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new ClusterTrouble("this JDK cannot make P-256 keys", "Use a complete JDK, 21 or newer.", e);
        }
    }

    private KeyPair rsaKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048, random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new ClusterTrouble("this JDK cannot make RSA keys", "Use a complete JDK, 21 or newer.", e);
        }
    }
}

package dev.holdpoint.providercache;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.sshd.common.kex.BuiltinKEM;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.openpgp.PGPSignature;
import org.slf4j.Logger;

/** Loads our classes and the SSH client with only that part of Bouncy Castle which the shade filter puts into the jar. */
final class ShippedClasses extends URLClassLoader {
    private final String pom = Files.readString(Path.of(System.getProperty("holdpoint.root"), "operator/app/pom.xml"));
    private final List<PathMatcher> included = patterns("include");
    private final List<PathMatcher> excluded = patterns("exclude");

    ShippedClasses() throws IOException {
        super(
                Stream.of(
                                SigningKeys.class,
                                BuiltinKEM.class,
                                Logger.class,
                                PGPSignature.class,
                                Digest.class,
                                EdECObjectIdentifiers.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader());
    }

    private List<PathMatcher> patterns(String element) {
        return Pattern.compile("<" + element + ">(org/bouncycastle/[^<]+)")
                .matcher(pom)
                .results()
                .map(it -> FileSystems.getDefault().getPathMatcher("glob:" + it.group(1)))
                .toList();
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        Path file = Path.of(name.replace('.', '/') + ".class");
        if (name.startsWith("org.bouncycastle.")
                && (included.stream().noneMatch(it -> it.matches(file))
                        || excluded.stream().anyMatch(it -> it.matches(file)))) {
            throw new ClassNotFoundException(name);
        }
        return super.findClass(name);
    }

    /** Calls {@link SigningKeys#verify}. */
    Object verify(String keys, byte[] document, byte[] signature) throws ReflectiveOperationException {
        Class<?> type = loadClass(SigningKeys.class.getName());
        Method in = type.getDeclaredMethod("in", String.class);
        Method verify = type.getDeclaredMethod("verify", byte[].class, byte[].class);
        in.setAccessible(true);
        verify.setAccessible(true);
        return verify.invoke(in.invoke(null, keys), document, signature);
    }

    /** The post-quantum key exchanges that the SSH client would offer. */
    List<Object> sshKeyEncapsulations() throws ReflectiveOperationException {
        Class<?> type = loadClass(BuiltinKEM.class.getName());
        List<Object> offered = new ArrayList<>();
        for (Object method : type.getEnumConstants()) {
            if ((Boolean) type.getMethod("isSupported").invoke(method)) {
                offered.add(method);
            }
        }
        return offered;
    }
}

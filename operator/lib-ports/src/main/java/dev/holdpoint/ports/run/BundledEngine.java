package dev.holdpoint.ports.run;

import java.util.Optional;

/**
 * The OpenTofu in Holdpoint's image. The image's entry point describes it in a system property, so that the roles and
 * the run pods agree on it without reading the binary.
 *
 * @param sha256 of the binary, in hexadecimal digits
 */
public record BundledEngine(String version, String sha256) {
    /** The system property, whose value is {@code VERSION:SHA256}. */
    public static final String PROPERTY = "holdpoint.engine";

    /** Empty outside the image. */
    public static Optional<BundledEngine> ofThisImage() {
        String[] parts = System.getProperty(PROPERTY, "").split(":", -1);
        return parts.length == 2 ? Optional.of(new BundledEngine(parts[0], parts[1])) : Optional.empty();
    }

    /** The JVM option that sets the property. */
    public String jvmOption() {
        return "-D" + PROPERTY + "=" + version + ":" + sha256;
    }
}

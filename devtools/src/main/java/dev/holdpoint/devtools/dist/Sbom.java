package dev.holdpoint.devtools.dist;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.Digest;
import dev.holdpoint.devtools.cluster.TextFile;
import dev.holdpoint.devtools.image.Jdk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The release's CycloneDX bill of materials: the jar's libraries as Maven resolves them, and the bundled programs. */
final class Sbom {
    private static final String PLUGIN = "org.cyclonedx:cyclonedx-maven-plugin:2.9.1";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ObjectNode bom;

    private Sbom(ObjectNode bom) {
        this.bom = bom;
    }

    /** @param scratch receives the plugin's output */
    static Sbom ofJar(Path projectRoot, Path scratch) {
        // The plugin writes one file for each module, and the last module, which builds the jar, overwrites the others.
        Command.of(
                        "mvn",
                        "-q",
                        "-B",
                        "-ntp",
                        "-pl",
                        "operator/app",
                        "-am",
                        PLUGIN + ":makeBom",
                        "-DprojectType=application",
                        "-DincludeProvidedScope=false",
                        "-Dcyclonedx.skipAttach=true",
                        "-DoutputFormat=json",
                        "-DoutputDirectory=" + scratch)
                .in(projectRoot)
                .with("JAVA_HOME", System.getProperty("java.home"))
                .within(Duration.ofMinutes(15))
                .run();
        try {
            return new Sbom(
                    (ObjectNode) JSON.readTree(scratch.resolve("bom.json").toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the SBOM that Maven wrote into " + scratch, e);
        }
    }

    /** The file names of the libraries, without {@code .jar}. */
    List<String> libraries() {
        return bom.path("components")
                .valueStream()
                .filter(it -> it.path("purl").asText().startsWith("pkg:maven/"))
                .map(it -> it.path("name").asText() + "-" + it.path("version").asText())
                .toList();
    }

    /** The runtime is linked from the JDK that runs this build. */
    void addRuntime(Jdk jdk) {
        String version = jdk.release("JAVA_VERSION");
        ObjectNode runtime = add("platform", "openjdk", version, "pkg:generic/openjdk@" + version);
        runtime.put("publisher", jdk.release("IMPLEMENTOR"));
        runtime.putArray("licenses").addObject().put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
    }

    /** Adds a program from conda-forge. */
    void addProgram(Path program) {
        JsonNode conda = Licenses.condaRecord(program);
        String name = conda.path("name").asText();
        String version = conda.path("version").asText();
        String purl = "pkg:conda/%s@%s?build=%s&channel=conda-forge&subdir=%s"
                .formatted(
                        name,
                        version,
                        conda.path("build").asText(),
                        conda.path("subdir").asText());
        ObjectNode component = add("application", name, version, purl);
        component.putArray("hashes").addObject().put("alg", "SHA-256").put("content", Digest.of(program));
        component
                .putArray("licenses")
                .addObject()
                .put("expression", conda.path("license").asText());
    }

    private ObjectNode add(String type, String name, String version, String purl) {
        String root = bom.at("/metadata/component/bom-ref").asText();
        ArrayNode dependencies = bom.withArrayProperty("dependencies");
        for (JsonNode entry : dependencies) {
            if (entry.path("ref").asText().equals(root)) {
                ((ObjectNode) entry).withArrayProperty("dependsOn").add(purl);
            }
        }
        return bom.withArrayProperty("components")
                .addObject()
                .put("type", type)
                .put("bom-ref", purl)
                .put("name", name)
                .put("version", version)
                .put("purl", purl);
    }

    Path write(Path file) {
        return TextFile.write(file, bom.toPrettyString() + "\n");
    }
}

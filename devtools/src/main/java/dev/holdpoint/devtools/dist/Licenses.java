package dev.holdpoint.devtools.dist;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.holdpoint.devtools.cluster.ClusterTrouble;
import dev.holdpoint.devtools.cluster.Conda;
import dev.holdpoint.devtools.image.JavaRuntime;
import dev.holdpoint.devtools.image.Jdk;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Collects the licence texts of the programs that a release redistributes. */
final class Licenses {
    private static final Pattern NOTICE =
            Pattern.compile("(?i)(?:META-INF/)?([\\w-]*(?:LICENSE|NOTICE)[\\w-]*(?:\\.txt|\\.md)?|about\\.html)");

    private Licenses() {}

    /** The JDK's notices for the modules that the linked runtime contains. */
    static void copyOfRuntime(JavaRuntime runtime, Path target) {
        Path legal = runtime.jdk().home().resolve("legal");
        for (String module : new Jdk(runtime.folder()).release("MODULES").split(" ", -1)) {
            if (Files.isDirectory(legal.resolve(module))) {
                FileCopies.copy(legal.resolve(module), target.resolve(module));
            }
        }
        if (!Files.exists(target.resolve("java.base/LICENSE"))) {
            throw new ClusterTrouble(
                    "the JDK has no licence text in " + legal + ", so its runtime cannot be redistributed",
                    "Name a Temurin JDK in HOLDPOINT_JAVA_HOME.");
        }
    }

    /** The licences of a program from conda-forge, and of the Go modules in it. */
    static void copyOfProgram(Path program, Path target) {
        Path texts = Path.of(condaRecord(program).path("extracted_package_dir").asText(), "info", "licenses");
        if (!Files.isDirectory(texts)) {
            throw new ClusterTrouble(
                    "the licence texts of " + program.getFileName() + " are no longer in " + texts,
                    "Remove " + program.getParent().getParent() + " and run the command again.");
        }
        FileCopies.copy(texts, target);
    }

    /**
     * The licence and notice files inside the libraries' jars. They have the same names, so the merged jar keeps only one.
     *
     * @param libraries names of jars on this build's class path, without {@code .jar}
     */
    static void copyOfLibraries(List<String> libraries, Path target) {
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            String name = Path.of(entry).getFileName().toString().replaceFirst("\\.jar$", "");
            if (libraries.contains(name)) {
                copyNotices(Path.of(entry), target.resolve(name));
            }
        }
    }

    private static void copyNotices(Path jar, Path target) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                Matcher notice = NOTICE.matcher(entry.getName());
                if (notice.matches()) {
                    Files.write(
                            Files.createDirectories(target).resolve(notice.group(1)),
                            zip.getInputStream(entry).readAllBytes());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + jar, e);
        }
    }

    /** Programs that are compiled from Go modules come without licence texts. */
    static void requireConda() {
        if (Conda.find().isEmpty()) {
            throw new ClusterTrouble(
                    "a release takes Helm and OpenTofu, with their licence texts, from conda-forge",
                    "Install micromamba (https://mamba.readthedocs.io), unset HOLDPOINT_TOOLS and run the command again.");
        }
    }

    /** The conda client's record of the only package in the program's environment. */
    static JsonNode condaRecord(Path program) {
        Path records = program.getParent().resolveSibling("conda-meta");

        try (Stream<Path> files = Files.list(records)) {
            Path found = files.filter(file -> file.toString().endsWith(".json"))
                    .findFirst()
                    .orElseThrow();
            return new ObjectMapper().readTree(found.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + records, e);
        }
    }
}

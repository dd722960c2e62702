package dev.holdpoint.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tests run on Linux, so they would not notice code that works only there. This one reads the sources for it. */
class PortableSourcesTest {
    private static final Path OPERATOR = Path.of(System.getProperty("holdpoint.root"), "operator");

    /** The modules whose code runs on people's machines. */
    private static final List<String> MODULES = List.of("cli", "mcp", "lib-settings", "lib-git", "lib-forge");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            use FileAccess      ; PosixFile|"(unix|posix):                          ; Files.getPosixFilePermissions(file)
            use Programs.find   ; pathSeparator|(getenv|get|getOrDefault)\\("PATH"   ; environment.get("PATH")
            use LocalPaths      ; \\.relativize\\(\\w+\\)\\s*(\\.toString|\\+) ; root.relativize(file).toString()
            use the JDK         ; (of|File)\\(\\s*"/(proc|sys|dev|bin|usr|etc|tmp|var)\\b ; Path.of("/proc/self")
            start no Unix tool  ; (ProcessBuilder|run)\\(\\s*"(/bin/)?(sh|bash|env|sed|stat|find|tar|cp|chmod|stty|id|uname)" ; new ProcessBuilder("sh", "-c")
            """)
    void only_the_package_host_depends_on_the_system(String advice, String regex, String example) throws IOException {
        Pattern forbidden = Pattern.compile(regex);
        assertThat(example).containsPattern(forbidden);

        List<String> found = new ArrayList<>();
        for (Path source : sources()) {
            forbidden
                    .matcher(Files.readString(source))
                    .results()
                    .forEach(match -> found.add(
                            source.getFileName() + ": " + match.group().strip()));
        }

        assertThat(found).as(advice).isEmpty();
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(OPERATOR.resolve(module).resolve("src/main/java"))) {
                files.filter(file ->
                                Files.isRegularFile(file) && !file.getParent().endsWith("cli/host"))
                        .forEach(sources::add);
            }
        }
        return sources;
    }
}

package dev.holdpoint.cli.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and starts programs as the user's shell would. */
public record Programs(Map<String, String> environment, boolean windows) {
    private static final Path POSIX_SHELL = Path.of("/bin/sh");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|[^\\s\"])+");

    public static Programs ofProcess() {
        return of(System.getenv());
    }

    public static Programs of(Map<String, String> environment) {
        return new Programs(environment, System.getProperty("os.name").startsWith("Windows"));
    }

    /** The first program of this name on the PATH. On Windows its file has an extension, such as {@code .cmd}. */
    public Optional<Path> find(String name) {
        return Stream.of(variable("PATH").orElse("").split(windows ? ";" : ":"))
                .flatMap(folder -> LocalPaths.parse(windows ? folder.replace("\"", "") : folder).stream())
                .flatMap(folder -> fileNames(name)
                        .flatMap(file -> LocalPaths.parse(file).stream())
                        .map(folder::resolve))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private Stream<String> fileNames(String name) {
        if (!windows) {
            return Stream.of(name);
        }
        List<String> extensions = List.of(variable("PATHEXT")
                .orElse(".com;.exe;.bat;.cmd")
                .toLowerCase(Locale.ROOT)
                .split(";"));
        return extensions.stream().anyMatch(name.toLowerCase(Locale.ROOT)::endsWith)
                ? Stream.of(name)
                : extensions.stream().map(extension -> name + extension);
    }

    /** Windows ignores the case of a variable's name, and writes {@code Path}. */
    private Optional<String> variable(String name) {
        return environment.entrySet().stream()
                .filter(entry -> windows
                        ? entry.getKey().equalsIgnoreCase(name)
                        : entry.getKey().equals(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** The word with which {@link ProgramCall} starts a program. On Windows it looks for {@code .exe} files only. */
    public String startable(String name) {
        return windows ? find(name).map(Path::toString).orElse(name) : name;
    }

    /** Runs a command line from a variable such as {@code EDITOR}, with one more argument that stays one word. */
    public List<String> commandLine(String line, String argument) {
        if (!windows) {
            return List.of("sh", "-c", line + " \"$1\"", "sh", argument);
        }
        List<String> words = new ArrayList<>();
        WORD.matcher(line).results().forEach(word -> words.add(word.group().replace("\"", "")));
        words.add(argument);
        words.set(0, startable(words.getFirst()));
        return words;
    }

    /** The editor that every installation of the system has. */
    public String defaultEditor() {
        return windows ? "notepad" : "vi";
    }

    /** {@link System#console} also depends on stdout and on the Java version, so a shell is asked if there is one. */
    @SuppressWarnings("SystemConsoleNull")
    public boolean inputIsTerminal() throws IOException {
        if (windows || !Files.isExecutable(POSIX_SHELL)) {
            return System.console() != null;
        }
        return new ProgramCall(List.of(POSIX_SHELL.toString(), "-c", "test -t 0")).runAttached() == 0;
    }
}

package dev.holdpoint.devtools.install;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * {@code kubectl} as one user.
 *
 * @param program the binary
 * @param kubeconfig whose credentials
 */
public record Kubectl(Path program, Path kubeconfig) {
    /** Runs it and returns what it printed; throws with its own words when it fails. */
    public String run(String... words) {
        return command(words).run();
    }

    /** Runs it; a failure is a value. */
    public Command.Result attempt(String... words) {
        return command(words).attempt();
    }

    /** Server-side apply of files or folders of YAML, as one field manager that takes back what others set. */
    public void apply(Path... filesOrFolders) {
        List<String> words = new ArrayList<>();
        for (Path one : filesOrFolders) {
            words.add("-f");
            words.add(one.toString());
        }
        apply(words);
    }

    private void apply(List<String> what) {
        List<String> words = new ArrayList<>(
                List.of("apply", "--server-side", "--force-conflicts", "--field-manager=holdpoint-installer"));
        words.addAll(what);
        run(words.toArray(String[]::new));
    }

    /** Server-side apply of YAML documents. */
    public void applyText(String yaml) {
        asFile(yaml, this::apply);
    }

    /** Replaces objects that are there: fields that somebody else added go. */
    public void replaceText(String yaml) {
        asFile(yaml, file -> run("replace", "-f", file.toString()));
    }

    private static void asFile(String yaml, Consumer<Path> work) {
        Path file = null;
        try {
            file = Files.createTempFile("holdpoint-apply", ".yaml");
            TextFile.secret(file, yaml);
            work.accept(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a file for kubectl", e);
        } finally {
            delete(file);
        }
    }

    /** The same of what a kustomization renders to. */
    public void applyKustomization(Path folder) {
        apply(List.of("-k", folder.toString()));
    }

    private Command command(String... words) {
        List<String> all = new ArrayList<>(List.of(program.toString()));
        all.addAll(List.of(words));
        return Command.of(all).with("KUBECONFIG", kubeconfig.toString());
    }

    private static void delete(Path file) {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file, e);
        }
    }
}

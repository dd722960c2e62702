package dev.holdpoint.review.text;

import dev.holdpoint.api.EngineName;
import dev.holdpoint.api.StackSpec;
import dev.holdpoint.core.text.ShellQuoting;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the command that imports a stack's existing state. It runs in the repository's root. */
public final class ImportCommandLine {
    /** A backend's address begins with its type and a space, and {@code local} is followed by a path. */
    private static final Pattern FILE = Pattern.compile("local (.+)|([^\\s:]+\\.tfstate)");

    private ImportCommandLine() {}

    public static String of(String name, StackSpec stack) {
        return of(name, stack, program -> true);
    }

    /** @param installed whether the user has a program; either engine can pull a state */
    public static String of(String name, StackSpec stack, Predicate<String> installed) {
        Optional<String> file = file(stack);
        if (file.isPresent()) {
            return ofFile(name, file.get());
        }
        String folder = ShellQuoting.word(stack.path == null || stack.path.isEmpty() ? "." : stack.path);
        String workspace = stack.workspace == null ? "" : "TF_WORKSPACE=" + ShellQuoting.word(stack.workspace) + " ";
        String pull = stack.terragrunt == null
                ? workspace + engine(stack, installed) + " -chdir=" + folder + " state pull"
                : "(cd " + folder + " && " + workspace + "terragrunt state pull)";
        return pull + " | " + ofFile(name, "-");
    }

    /** The path of the stack's existing state from the repository's root; empty if it is in a backend. */
    public static Optional<String> file(StackSpec stack) {
        Matcher file = FILE.matcher(Objects.requireNonNullElse(stack.existingState, ""));
        return file.matches() ? Optional.of(file.group(1) == null ? file.group(2) : file.group(1)) : Optional.empty();
    }

    /** The stack's own engine, unless only the other one is installed. */
    public static String engine(StackSpec stack, Predicate<String> installed) {
        List<String> engines =
                stack.engine.name == EngineName.Terraform ? List.of("terraform", "tofu") : List.of("tofu", "terraform");
        return engines.stream().filter(installed).findFirst().orElse(engines.getFirst());
    }

    public static String ofFile(String name, String file) {
        return "holdpoint state import " + name + " " + ShellQuoting.word(file);
    }
}

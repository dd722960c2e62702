package dev.holdpoint.cli.hook;

import static dev.holdpoint.cli.hook.GuardedTools.deny;

import dev.holdpoint.cli.hook.HookDenial.Kind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises commands that delete or overwrite a local state. */
final class StateFiles {
    private static final Pattern STATE =
            Pattern.compile("[.*]tfstate(\\.backup|\\.[0-9]+\\.backup|\\.d(/.*)?|\\.?\\*.*|\\.?\\{.*)?$");
    /** The one that an engine reads. Copies of other names, such as the output of {@code state pull}, may be written. */
    private static final Pattern LIVE = Pattern.compile("(^|/)terraform\\.tfstate$");

    /** Patterns that the shell expands to the live state. */
    private static final Pattern LIVE_GLOB = Pattern.compile("(^|/)(terraform\\.|\\*\\.?)tfstate(\\*|\\{,[^}]*})?$");

    private StateFiles() {}

    static Optional<HookDenial> deleted(String program, ProgramArguments arguments) {
        return arguments.words().stream().anyMatch(word -> is(STATE, word)) ? denial(program) : Optional.empty();
    }

    /** {@code mv} loses the state on either side, {@code cp} only as its target or when it copies one into this folder. */
    static Optional<HookDenial> replaced(String program, ProgramArguments arguments) {
        List<String> files = arguments.operands(option -> false);
        if (program.equals("cp") && !files.isEmpty() && !files.getLast().matches("\\./?")) {
            return written(program, List.of(files.getLast()));
        }
        return files.stream().anyMatch(file -> is(LIVE_GLOB, file)) ? denial(program) : Optional.empty();
    }

    static Optional<HookDenial> written(String program, List<String> files) {
        return files.stream().anyMatch(file -> is(LIVE, file)) ? denial(program) : Optional.empty();
    }

    static Optional<HookDenial> find(ProgramArguments arguments) {
        return selects(arguments.words()) && arguments.has("-delete", "rm", "shred", "unlink")
                ? denial("find")
                : Optional.empty();
    }

    /** For {@code find -name '*.tfstate' | xargs rm}. */
    static Optional<HookDenial> piped(SimpleCommand command) {
        if (!command.words.contains("xargs") || !command.words.contains("rm") || command.words.contains("--cached")) {
            return Optional.empty();
        }
        SimpleCommand first = command;
        while (first.pipedFrom != null) {
            first = first.pipedFrom;
        }
        return first.words.contains("find") && selects(first.words) ? denial("xargs rm") : Optional.empty();
    }

    private static boolean selects(List<String> find) {
        return IntStream.range(1, find.size())
                .anyMatch(i -> find.get(i - 1).matches("-i?name")
                        && is(STATE, find.get(i))
                        && !(i > 1 && find.get(i - 2).matches("!|-not")));
    }

    /** The file in {@code .terraform} has only the backend's settings, and {@code init} writes it again. */
    private static boolean is(Pattern pattern, String path) {
        return path.contains("tfstate") && pattern.matcher(path).find() && !path.contains(".terraform/");
    }

    private static Optional<HookDenial> denial(String program) {
        return deny(Kind.STATE_FILE, program, "... .tfstate");
    }
}

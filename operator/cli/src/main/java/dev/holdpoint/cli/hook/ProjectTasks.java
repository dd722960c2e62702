package dev.holdpoint.cli.hook;

import static dev.holdpoint.cli.hook.GuardedTools.deny;
import static dev.holdpoint.cli.hook.ProgramArguments.at;

import dev.holdpoint.cli.hook.HookDenial.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Judges a repository's own scripts and tasks by their names and arguments, since the hook does not read them. */
final class ProjectTasks {
    private static final Set<String> ENGINES =
            Set.of("tf", "terraform", "tofu", "opentofu", "terragrunt", "tg", "infra");
    private static final Set<String> HARMLESS = Set.of("plan", "preview", "help", "dry", "check", "lint", "docs");
    private static final Pattern STAGE =
            Pattern.compile("all|auto|prod|production|prd|staging|stage|stg|dev|qa|uat|test");
    private static final Pattern SCRIPT = Pattern.compile("\\.(sh|bash|zsh|ps1|py)$");
    private static final Set<String> VALUES =
            Set.of("-C --directory -f --file --justfile --taskfile -t -d --dir --prefix --filter -w --workspace --cwd"
                    .split(" "));

    private ProjectTasks() {}

    /** For {@code make}, {@code just} and their like, whose operands are all tasks or their arguments. */
    static Optional<HookDenial> runner(String program, ProgramArguments arguments) {
        if (arguments.has("-n", "--dry-run", "--dry", "--just-print", "--show", "--summary")) {
            return Optional.empty();
        }
        for (String operand : arguments.operands(VALUES::contains)) {
            if (List.of(operand.split("[=\\s]", -1)).contains("-auto-approve")) {
                return deny(Kind.TASK, program, "... -auto-approve");
            }
            String task = operand.replaceFirst("(?is)^(?:TF_)?(?:ACTION|CMD|COMMAND|OP)=(\\S*).*", "$1");
            Optional<String> verb = verbOf(task);
            if (verb.isPresent()) {
                return deny(Kind.TASK, program, "...", verb.get());
            }
        }
        return Optional.empty();
    }

    /** For {@code npm run} and its like, where only the first operand is a task. */
    static Optional<HookDenial> packageScript(String program, ProgramArguments arguments) {
        List<String> operands = arguments.operands(VALUES::contains);
        return verbOf(at(operands, at(operands, 0).matches("run|run-script") ? 1 : 0))
                .flatMap(verb -> deny(Kind.TASK, program, "...", verb));
    }

    /** For a program that the hook does not know. */
    static Optional<HookDenial> script(String program, ProgramArguments arguments) {
        boolean isScript = SCRIPT.matcher(program).find();
        String name = SCRIPT.matcher(program).replaceFirst("");
        List<String> parts = parts(name);
        if (parts.stream().anyMatch(ENGINES::contains) && (isScript || parts.size() == 1)) {
            Optional<HookDenial> denial =
                    GuardedTools.terraform(program, arguments).filter(found -> found.kind() != Kind.UNKNOWN_SUBCOMMAND);
            if (denial.isPresent()) {
                return denial;
            }
        }
        if (!isScript
                || arguments.has("--dry-run")
                || parts.contains("test")
                || arguments.words().stream().anyMatch(HARMLESS::contains)) {
            return Optional.empty();
        }
        return verbOf(name)
                .or(() -> Optional.of("destroy").filter(arguments::has))
                .flatMap(verb -> deny(Kind.TASK, program, "...", verb));
    }

    /** Many tasks apply something else, as {@code apply-patches} does, so that verb needs an engine or a stage beside it. */
    private static Optional<String> verbOf(String task) {
        List<String> parts = parts(task);
        if (task.contains("=")
                || task.contains(" ")
                || parts.getFirst().equals("test")
                || parts.stream().anyMatch(HARMLESS::contains)) {
            return Optional.empty();
        }
        boolean applies = parts.contains("apply")
                && (parts.stream().anyMatch(ENGINES::contains)
                        || parts.stream()
                                .allMatch(part -> part.equals("apply")
                                        || STAGE.matcher(part).matches()));
        return parts.contains("destroy")
                ? Optional.of("destroy")
                : Optional.of("apply").filter(any -> applies);
    }

    private static List<String> parts(String name) {
        return List.of(name.toLowerCase(Locale.ROOT).split("[-_:./]", -1));
    }
}

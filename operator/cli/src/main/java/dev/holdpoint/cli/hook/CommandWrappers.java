package dev.holdpoint.cli.hook;

import static dev.holdpoint.cli.hook.ProgramArguments.at;
import static dev.holdpoint.cli.hook.ProgramArguments.startingAt;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the commands that a program such as {@code sudo}, {@code xargs} or {@code bash -c} starts. */
final class CommandWrappers {
    /** A command that another one starts. */
    sealed interface Started {}

    /** A program and its arguments. */
    record Words(List<String> words) implements Started {}

    /** Text that a shell parses. */
    record Script(String text) implements Started {}

    /** Words of which a later part is the command; the options before it are too many to list. */
    record Somewhere(List<String> words) implements Started {}

    private static final Set<String> SHELLS = Set.of("sh", "bash", "zsh", "dash", "ksh", "ash");
    private static final Set<String> RUN_VERBS = Set.of("run", "run-script", "exec", "x", "dlx", "develop", "shell");
    private static final Set<String> FIND_ACTIONS = Set.of("-exec", "-execdir", "-ok", "-okdir");

    private CommandWrappers() {}

    static boolean isShell(String program) {
        return SHELLS.contains(program);
    }

    /**
     * Empty for a program that is not known, which may be a wrapper too.
     *
     * @param input the program's standard input, as far as the command line shows it
     */
    static Optional<List<Started>> startedBy(String program, List<String> args, List<String> input) {
        if (isShell(program)) {
            return Optional.of(shell(args, input));
        }
        return Optional.ofNullable(
                switch (program) {
                    case "nohup", "setsid", "builtin", "noglob", "unbuffer", "chronic", "busybox" ->
                        words(after(args, ""));
                    case "command" -> at(args, 0).matches("-p?[vV]") ? List.of() : words(after(args, ""));
                    case "exec" -> words(after(args, "-a"));
                    case "time" -> words(after(args, "-f -o --format --output"));
                    case "nice", "ionice" -> words(after(args, "-n -c --adjustment --class"));
                    case "stdbuf" -> words(after(args, "-i -o -e"));
                    case "caffeinate" -> words(after(args, "-t -w"));
                    case "sudo", "doas" ->
                        words(after(args, "-u -g -h -p -C -D -R -T -U --user --group --chdir --prompt"));
                    case "timeout", "gtimeout" -> words(startingAt(after(args, "-s -k --signal --kill-after"), 1));
                    case "env" ->
                        wordsOrScript(
                                args, after(args, "-u -C -S --unset --chdir --split-string"), "-S", "--split-string");
                    case "flock" ->
                        wordsOrScript(args, after(startingAt(after(args, "-w -E --timeout"), 1), "-c"), "-c");
                    case "npx", "bunx", "pnpx" ->
                        wordsOrScript(args, after(args, "-p -c --package --call"), "-c", "--call");
                    case "su", "fish" -> valueOf(args, "-c", "-lc", "--command");
                    // On macOS, the command follows the name of the log.
                    case "script" ->
                        both(valueOf(args, "-c", "-qc", "-qec", "--command"), List.of(new Somewhere(args)));
                    case "nix-shell" -> valueOf(args, "--run", "--command");
                    case "eval" -> script(args);
                    case "trap" -> List.of(new Script(at(afterOptions(args, ""), 0)));
                    case "watch" -> script(afterOptions(args, "-n --interval"));
                    case "ssh" -> ssh(args, input);
                    case "xargs" -> xargs(args);
                    case "find" -> find(args);
                    case "source", "." -> words(args);
                    case "git" -> git(args);
                    case "gcloud" -> args.contains("ssh") ? List.of(new Somewhere(args)) : List.of();
                    case "docker",
                            "docker-compose",
                            "podman",
                            "kubectl",
                            "npm",
                            "uv",
                            "poetry",
                            "pipenv",
                            "bundle",
                            "aws-vault",
                            "op",
                            "doppler",
                            "chamber",
                            "infisical",
                            "direnv",
                            "mise",
                            "asdf",
                            "devbox",
                            "nix",
                            "terramate" -> afterVerb(args);
                    case "terragrunt" ->
                        args.contains("exec") ? words(startingAt(args, args.indexOf("--") + 1)) : List.of();
                    default -> TextArguments.startNothing(program) ? List.<Started>of() : null;
                });
    }

    private static List<Started> git(List<String> args) {
        for (int i = 1; i < args.size(); i++) {
            String pair = args.get(i - 1) + " " + args.get(i);
            if (pair.equals("submodule foreach") || pair.equals("bisect run")) {
                return List.of(new Somewhere(startingAt(args, i + 1)));
            }
        }
        return args.contains("rebase") ? valueOf(args, "-x", "--exec") : List.of();
    }

    /** The words after the leading options and assignments. */
    private static List<String> after(List<String> args, String optionsWithValue) {
        List<String> rest = afterOptions(args, optionsWithValue);
        int next = 0;
        while (ShellVariables.isAssignment(at(rest, next))) {
            next++;
        }
        return afterOptions(startingAt(rest, next), optionsWithValue);
    }

    /** For a program that takes a script, which may itself start with an assignment. */
    private static List<String> afterOptions(List<String> args, String optionsWithValue) {
        List<String> valued = List.of(optionsWithValue.split(" "));
        int next = 0;
        while (at(args, next).startsWith("-")) {
            String option = args.get(next);
            // In a cluster such as -Eu, only the last letter can take the next word.
            boolean clustered = option.length() == 3
                    && !valued.contains(option.substring(0, 2))
                    && valued.contains("-" + option.charAt(2));
            next += valued.contains(option) || clustered ? 2 : 1;
        }
        return startingAt(args, next);
    }

    private static List<Started> shell(List<String> args, List<String> input) {
        boolean inline = false;
        boolean readsInput = false;
        int next = 0;
        for (String option = at(args, 0); option.startsWith("-") || option.startsWith("+"); option = at(args, next)) {
            boolean letters = !option.startsWith("--");
            if (letters && option.startsWith("-") && option.contains("n")) {
                return List.of(); // Only checks the syntax.
            }
            inline |= letters && option.contains("c");
            readsInput |= letters && option.contains("s");
            next += (letters && (option.endsWith("o") || option.endsWith("O"))) || option.equals("--rcfile") ? 2 : 1;
        }
        if (inline) {
            return List.of(new Script(at(args, next)));
        }
        return readsInput || next >= args.size() ? scripts(input) : words(startingAt(args, next));
    }

    private static List<Started> ssh(List<String> args, List<String> input) {
        String valued = "-b -c -D -E -e -F -I -i -J -L -l -m -O -o -p -R -S -W -w";
        List<String> remote = afterOptions(startingAt(afterOptions(args, valued), 1), valued);
        if (remote.isEmpty()) {
            return scripts(input);
        }
        List<Started> started = isShell(remote.getFirst()) ? both(script(remote), words(remote)) : script(remote);
        // A shell anywhere in the remote command may read the input, as in `cd infra && sudo bash -s`.
        List<String> split = List.of(String.join(" ", remote).split("\\s+", -1));
        return input.isEmpty() ? started : both(started, List.of(new Somewhere(split)));
    }

    private static List<Started> xargs(List<String> args) {
        List<String> command =
                new ArrayList<>(after(args, "-a -d -E -I -L -n -P -s --arg-file --delimiter --max-args --max-procs"));
        command.add(ShellVariables.unknown(""));
        return words(command);
    }

    private static List<Started> find(List<String> args) {
        List<Started> started = new ArrayList<>();
        int start = -1;
        for (int i = 0; i <= args.size(); i++) {
            String word = at(args, i);
            if (start < 0 && FIND_ACTIONS.contains(word)) {
                start = i + 1;
            } else if (start >= 0 && (i == args.size() || word.equals(";") || word.equals("+"))) {
                started.add(new Words(args.subList(start, i)));
                start = -1;
            }
        }
        return started;
    }

    private static List<Started> afterVerb(List<String> args) {
        for (int i = 0; i < args.size(); i++) {
            if (RUN_VERBS.contains(args.get(i))) {
                List<String> rest = startingAt(args, i + 1);
                return both(List.of(new Somewhere(rest)), entrypointScript(rest));
            }
        }
        return List.of();
    }

    /** In {@code --entrypoint sh IMAGE -c SCRIPT}, the image stands between the shell and its option. */
    private static List<Started> entrypointScript(List<String> args) {
        for (int i = 0; i < args.size(); i++) {
            String word = args.get(i);
            if (word.equals("--entrypoint") || word.startsWith("--entrypoint=")) {
                String program = word.contains("=") ? word.substring(word.indexOf('=') + 1) : at(args, i + 1);
                return isShell(program.substring(program.lastIndexOf('/') + 1))
                        ? valueOf(startingAt(args, i), "-c", "-ec", "-lc", "-euc", "-exc")
                        : List.of();
            }
        }
        return List.of();
    }

    /** Only an option before the command is the wrapper's own: in {@code env grep -c}, it is not. */
    private static List<Started> wordsOrScript(List<String> args, List<String> command, String... scriptOptions) {
        return both(words(command), valueOf(args.subList(0, args.size() - command.size()), scriptOptions));
    }

    private static List<Started> valueOf(List<String> args, String... options) {
        for (String option : options) {
            if (args.contains(option)) {
                return List.of(new Script(at(args, args.indexOf(option) + 1)));
            }
        }
        return List.of();
    }

    private static List<Started> words(List<String> words) {
        return List.of(new Words(words));
    }

    private static List<Started> script(List<String> words) {
        return List.of(new Script(String.join(" ", words)));
    }

    private static List<Started> scripts(List<String> texts) {
        return texts.stream().<Started>map(Script::new).toList();
    }

    private static List<Started> both(List<Started> first, List<Started> second) {
        List<Started> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}

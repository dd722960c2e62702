package dev.holdpoint.cli.hook;

import dev.holdpoint.cli.hook.CommandWrappers.Script;
import dev.holdpoint.cli.hook.CommandWrappers.Somewhere;
import dev.holdpoint.cli.hook.CommandWrappers.Started;
import dev.holdpoint.cli.hook.CommandWrappers.Words;
import dev.holdpoint.cli.hook.HookDenial.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Follows a command line through shells, functions and wrappers, and returns the first reason to deny it. */
final class CommandInspector {
    private static final int DEEPEST = 16;
    private static final int MOST_COMMANDS = 200_000;
    /** How many words of a launcher such as {@code docker run} are tried as the program. */
    private static final int FURTHEST = 200;

    private final Exemptions exemptions;
    /** The commands that start the current one. */
    private final Deque<List<String>> wrappers = new ArrayDeque<>();

    private ShellVariables variables;
    private int commands;
    /** Whether the current text is a quoted argument, which may be prose. */
    private boolean guessing;

    private CommandInspector(Exemptions exemptions) {
        this.exemptions = exemptions;
    }

    static Optional<HookDenial> inspect(String commandLine, Exemptions exemptions) {
        CommandInspector inspector = new CommandInspector(exemptions);
        int combinations = 1;
        for (int combination = 0; combination < combinations; combination++) {
            inspector.variables = new ShellVariables(combination);
            Optional<HookDenial> denial = inspector.script(commandLine, 0);
            if (denial.isPresent()) {
                return denial;
            }
            combinations = Math.max(combinations, inspector.variables.combinations());
        }
        return Optional.empty();
    }

    private Optional<HookDenial> script(String text, int depth) {
        for (SimpleCommand command : ShellParser.parse(text, variables)) {
            Optional<HookDenial> denial = StateFiles.written(">", command.overwritten)
                    .or(() -> unlessExempt(StateFiles.piped(command), command.words))
                    .or(() -> command(
                            CloudDeletes.withEndpoint(command.words, command.environment),
                            command.visibleInput(),
                            depth))
                    // Each call of the function is inspected with its arguments.
                    .filter(found -> !(command.inFunction || guessing) || found.kind() != Kind.UNKNOWN_SUBCOMMAND);
            if (denial.isPresent()) {
                return denial;
            }
        }
        return Optional.empty();
    }

    private Optional<HookDenial> command(List<String> words, List<String> input, int depth) {
        if (words.isEmpty()) {
            return Optional.empty();
        }
        if (depth > DEEPEST) {
            throw new UnreadableCall("the command nests more than " + DEEPEST + " shells or wrappers");
        }
        if (++commands > MOST_COMMANDS) {
            throw new UnreadableCall("the command has more than " + MOST_COMMANDS + " parts");
        }
        String program = programName(words.getFirst());
        List<String> args = ProgramArguments.startingAt(words, 1);
        Optional<HookDenial> denial = GuardedTools.check(program, args, input);
        if (denial.isPresent() && exemptions.grant(denial.get(), words, wrappers)) {
            return Optional.empty();
        }
        denial = denial.or(() -> variables.call(words.getFirst(), args, body -> script(body, depth + 1)));
        Optional<List<Started>> known = CommandWrappers.startedBy(program, args, input);
        for (Started started : known.orElse(
                guessing && !ShellVariables.startsUnknown(program) ? List.of() : List.of(new Somewhere(words)))) {
            denial = denial.or(() -> started(started, words, input, depth + 1));
        }
        return denial;
    }

    private Optional<HookDenial> started(Started started, List<String> outer, List<String> input, int depth) {
        wrappers.push(outer);
        try {
            return switch (started) {
                case Words inner -> command(inner.words(), input, depth);
                case Script inner -> script(inner.text(), depth);
                case Somewhere inner -> somewhere(inner.words(), input, depth);
            };
        } finally {
            wrappers.pop();
        }
    }

    /** A word that looks like a tool may be a folder or a container's name, so only a denied subcommand counts. */
    private Optional<HookDenial> somewhere(List<String> words, List<String> input, int depth) {
        boolean isText = false;
        boolean afterRunner = false;
        for (int i = 0; i < Math.min(words.size(), FURTHEST); i++) {
            String word = words.get(i);
            String before = i > 0 ? words.get(i - 1) : "";
            String program = programName(word);
            List<String> rest = ProgramArguments.startingAt(words, i);
            Optional<HookDenial> denial = Optional.empty();
            if (word.strip().contains(" ") && !isText && !TextArguments.follow(before)) {
                denial = quoted(TextArguments.withoutCommandOption(word), depth);
            }
            if (denial.isEmpty() && CommandWrappers.isShell(program)) {
                denial = command(rest, input, depth);
            } else if (denial.isEmpty() && TextArguments.mayBeCall(before, program, ProgramArguments.at(rest, 1))) {
                // Editors and linters also take a script's name.
                boolean byName =
                        i == 0 || before.matches("--|-File") || !program.contains(".") || followsInterpreter(words, i);
                denial = GuardedTools.check(
                                program,
                                TextArguments.withoutTestSelectors(
                                        program,
                                        afterRunner && TextArguments.isFolder(word),
                                        ProgramArguments.startingAt(rest, 1)),
                                input)
                        .filter(found ->
                                found.kind() != Kind.UNKNOWN_SUBCOMMAND && (byName || found.kind() != Kind.TASK));
                if (denial.isPresent() && exemptions.grant(denial.get(), rest, wrappers)) {
                    return Optional.empty();
                }
            }
            if (denial.isPresent()) {
                return denial;
            }
            afterRunner |= TextArguments.runsTests(program) && !TextArguments.follow(before);
            // In `tmux new -s test`, the word is a name.
            isText = !word.equals("--")
                    && (isText || (TextArguments.areQuotedText(program) && !TextArguments.follow(before)));
        }
        // No other program has this flag, so the words start an engine under another name.
        return words.contains("-auto-approve") && !isText
                ? unlessExempt(GuardedTools.deny(Kind.CHANGE, "... -auto-approve"), words)
                : Optional.empty();
    }

    private static boolean followsInterpreter(List<String> words, int index) {
        int previous = index - 1;
        while (previous > 0 && words.get(previous).startsWith("-")) {
            previous--;
        }
        return programName(words.get(previous)).matches("python[0-9.]*|pwsh|powershell");
    }

    /** An argument with blanks may be a command, as for {@code sops exec-env}. Text that no shell could read is none. */
    private Optional<HookDenial> quoted(String text, int depth) {
        boolean before = guessing;
        guessing = true;
        try {
            return script(text, depth);
        } catch (UnreadableCall e) {
            if (commands > MOST_COMMANDS) {
                throw e;
            }
            return Optional.empty();
        } finally {
            guessing = before;
        }
    }

    private Optional<HookDenial> unlessExempt(Optional<HookDenial> denial, List<String> words) {
        return denial.filter(found -> !exemptions.grant(found, words, wrappers));
    }

    /** Drops the folder, {@code .exe}, and a version such as {@code @2}, {@code :1.9} or {@code _1.5.7}. */
    private static String programName(String word) {
        String name = word.substring(Math.max(word.lastIndexOf('/'), word.lastIndexOf('\\')) + 1)
                .toLowerCase(Locale.ROOT);
        if (ShellVariables.startsUnknown(name)) {
            return name;
        }
        for (int i = 1; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean version = (c == '_' || c == '-') && i + 1 < name.length() && Character.isDigit(name.charAt(i + 1));
            if (version || c == '@' || c == ':' || name.startsWith(".exe", i) || name.startsWith(".cmd", i)) {
                name = name.substring(0, i);
            }
        }
        return name.equals("aws-cli") ? "aws" : name;
    }
}

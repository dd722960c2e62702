package dev.holdpoint.cli.hook;

import dev.holdpoint.cli.adopt.AdoptionException;
import dev.holdpoint.cli.adopt.YamlValue;
import dev.holdpoint.cli.clone.GitWork;
import dev.holdpoint.cli.hook.HookDenial.Kind;
import dev.holdpoint.core.verdict.input.Guard;
import dev.holdpoint.ports.Stalled;
import dev.holdpoint.settings.TextEncoding;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The commands that a repository exempts from the hook. The list is read from the remote's default branch and never from the
 * working tree, so an agent's edit counts only after it is merged.
 */
final class HookExceptions {
    static final String FILE = ".holdpoint-hook.yaml";
    static final HookExceptions NONE = new HookExceptions(List.of(), List.of());

    private static final String CONTEXTS = "kubernetesContexts";
    private static final String COMMANDS = "commands";
    private static final String DEFAULT_BRANCH = "refs/remotes/origin/HEAD";

    private final List<String> contexts;
    private final List<List<String>> commands;

    private HookExceptions(List<String> contexts, List<List<String>> commands) {
        this.contexts = contexts;
        this.commands = commands;
    }

    /** The list of the checkout that contains a folder. Without Git, a remote or the file there are no exceptions. */
    static HookExceptions of(Path folder) {
        GitWork git = new GitWork(folder);
        try {
            GitWork.Result blob = resolve(git, DEFAULT_BRANCH + ":" + FILE);
            if (blob.exit() == 0) {
                return parse(git.bytes(
                        "--no-replace-objects",
                        "cat-file",
                        "blob",
                        blob.output().strip()));
            }
            // A branch named main need not be the default, and then an agent may be able to push to it.
            if (resolve(git, "HEAD:" + FILE).exit() == 0
                    && resolve(git, DEFAULT_BRANCH).exit() != 0) {
                throw new UnknownDefaultBranch();
            }
        } catch (Stalled e) {
            // Git is not installed.
        }
        return NONE;
    }

    private static GitWork.Result resolve(GitWork git, String name) {
        return git.attempt("--no-replace-objects", "rev-parse", "--verify", "--quiet", name);
    }

    /** @throws Invalid with the line and the remedy */
    static HookExceptions parse(byte[] file) {
        try {
            YamlValue all =
                    YamlValue.parse(FILE, TextEncoding.decode(file).orThrow(why -> new Invalid(FILE + ": " + why)));
            for (String key : all.entries().keySet()) {
                if (!key.equals(CONTEXTS) && !key.equals(COMMANDS)) {
                    throw new Invalid(FILE + ":" + all.lineOf(key) + ": unknown key " + key + "; write " + CONTEXTS
                            + " or " + COMMANDS);
                }
            }
            return new HookExceptions(
                    all.get(CONTEXTS).items().stream()
                            .map(HookExceptions::context)
                            .toList(),
                    all.get(COMMANDS).items().stream()
                            .map(HookExceptions::command)
                            .toList());
        } catch (AdoptionException e) {
            throw new Invalid(e.getMessage());
        }
    }

    private static String context(YamlValue item) {
        String name = item.text().orElseThrow().strip();
        if (name.replace("*", "").isEmpty()) {
            throw item.wrong("this entry would match every context; name one, such as kind-*");
        }
        return name;
    }

    private static List<String> command(YamlValue item) {
        List<SimpleCommand> parsed;
        try {
            parsed = ShellParser.parse(item.text().orElseThrow(), new ShellVariables(0));
        } catch (UnreadableCall e) {
            throw item.wrong(e.getMessage());
        }
        if (parsed.size() != 1
                || !parsed.getFirst().environment.isEmpty()
                || !parsed.getFirst().overwritten.isEmpty()
                || parsed.getFirst().words.size() < 2
                || parsed.getFirst().words.getFirst().contains("*")
                || parsed.getFirst().words.stream().anyMatch(ShellVariables::hasUnknown)) {
            throw item.wrong("write one program with its arguments, without variables, &&, | or >");
        }
        return parsed.getFirst().words;
    }

    /** Whether the list exempts a command, given as its program and arguments. */
    boolean cover(HookDenial denial, List<String> words) {
        boolean inContext = denial.kind() == Kind.CLUSTER
                && ClusterDeletes.context(new ProgramArguments(words))
                        .filter(context -> contexts.stream().anyMatch(pattern -> fits(pattern, context)))
                        .isPresent();
        return inContext || lists(words);
    }

    /** Whether the command is under {@code commands}. */
    boolean lists(List<String> words) {
        return commands.stream().anyMatch(pattern -> fits(pattern, words));
    }

    /** A last {@code *} of its own stands for any further arguments. */
    private static boolean fits(List<String> pattern, List<String> words) {
        boolean open = pattern.getLast().equals("*");
        int fixed = pattern.size() - (open ? 1 : 0);
        return (open ? words.size() >= fixed : words.size() == fixed)
                && IntStream.range(0, fixed).allMatch(i -> fits(pattern.get(i), words.get(i)));
    }

    private static boolean fits(String pattern, String word) {
        String plain = word.replaceFirst("^\\./", "");
        return pattern.equals(word)
                || (!ShellVariables.hasUnknown(word)
                        && !word.contains("..")
                        // A word with blanks may be a script, in which a star would stand for further commands.
                        && word.chars().noneMatch(Character::isWhitespace)
                        && Guard.fits(pattern.replaceFirst("^\\./", ""), plain));
    }

    /** The checkout has the file, but no {@code origin/HEAD}, as after {@code git remote add}. */
    static final class UnknownDefaultBranch extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** The file is merged, but cannot be read. No exception applies then. */
    static final class Invalid extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Invalid(String message) {
            super(message);
        }
    }
}

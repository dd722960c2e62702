package dev.holdpoint.devtools.demo;

import dev.holdpoint.devtools.cluster.Command;
import dev.holdpoint.devtools.cluster.FileTree;
import dev.holdpoint.devtools.cluster.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The agent's fresh clone of the repository. The agent has no Git credential, so it cannot push. */
final class AgentCheckout {
    private static final Pattern CHANGE = Pattern.compile("(?m)^Change: holdpoint-agents/([a-z0-9-]+)");

    static final String ALL_LINES = "";

    private final DemoSite site;
    private final DemoAgent agent;
    private final Show show;
    private final Path folder;

    AgentCheckout(DemoSite site, DemoAgent agent, Show show) {
        this.site = site;
        this.agent = agent;
        this.show = show;
        this.folder = site.folder().resolve("clone-agent");
        FileTree.delete(folder);
        command(site.folder(), Stream.of("git", "clone", "-q", site.gitUrl(), folder.toString()))
                .run();
    }

    /** The change that {@code holdpoint propose} opened, and the command's exit code and output. */
    record Proposed(String change, int exit, String output) {}

    String read(String path) {
        return TextFile.readIfThere(folder.resolve(path)).orElseThrow();
    }

    /** Edits a file and shows the difference. */
    void edit(String path, UnaryOperator<String> edit) {
        TextFile.write(folder.resolve(path), edit.apply(read(path)));
        show.typed(
                "agent",
                "git diff",
                command(folder, Stream.of("git", "diff", "--no-color")).run(),
                "^[-+](?![-+])");
    }

    /** @param lines see {@link Show#typed(String, String, String, String)} */
    Proposed propose(String lines, String title, String reason, String... options) {
        Command.Result result = holdpoint(
                lines,
                Stream.concat(Stream.of("propose", "--title", title, "--reason", reason), Stream.of(options))
                        .toList());
        Matcher found = CHANGE.matcher(result.output());
        if (!found.find()) {
            throw new IllegalStateException("the agent could not open its change: " + result.output());
        }
        return new Proposed(found.group(1), result.exit(), result.output());
    }

    /** Runs the CLI with the agent's credential, and shows it. */
    Command.Result holdpoint(List<String> words) {
        return holdpoint(ALL_LINES, words);
    }

    private Command.Result holdpoint(String lines, List<String> words) {
        Command.Result result = command(
                        folder, Stream.concat(Stream.of(site.holdpoint().toString()), words.stream()))
                .with("KUBECONFIG", agent.kubeconfig().toString())
                .within(ChangeWatch.PATIENCE)
                .attempt();
        show.typed(
                "agent",
                words.stream()
                        .map(word -> word.contains(" ") ? "'" + word + "'" : word)
                        .collect(Collectors.joining(" ", "holdpoint ", "")),
                result.output(),
                lines);
        return result;
    }

    private Command command(Path where, Stream<String> words) {
        return Command.of(words.toList())
                .in(where)
                .with("GIT_TERMINAL_PROMPT", "0")
                .with(
                        "GIT_SSL_CAINFO",
                        site.cluster().authority().certificateFile().toString());
    }
}

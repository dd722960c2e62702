package dev.holdpoint.devtools.demo;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the demo for a person, and keeps what it printed as a transcript in Markdown. */
public final class Show {

    private static final String INTRODUCTION = """
            # Demo

            This is a recording of [`./holdpoint demo`](try-it.md#run-the-demo), on a local cluster with Gitea, PostgreSQL and MinIO.

            Ada, Ben and Cleo are the team. The prompt of each command names who runs it. A line with ✓ is a result that the demo checked. `--verbose` prints the lines that are left out here.
            """;

    private final PrintStream out;
    private final boolean verbose;
    private final boolean hidden;
    private final StringBuilder transcript;
    private final AtomicInteger failures;

    /** @param verbose whether to print the {@link #details} and whole outputs */
    public Show(PrintStream out, boolean verbose) {
        this(out, verbose, false, new StringBuilder(), new AtomicInteger());
    }

    private Show(PrintStream out, boolean verbose, boolean hidden, StringBuilder transcript, AtomicInteger failures) {
        this.out = out;
        this.verbose = verbose;
        this.hidden = hidden;
        this.transcript = transcript;
        this.failures = failures;
    }

    boolean isVerbose() {
        return verbose;
    }

    /** The same show for steps that only a verbose one prints. A failed check is always printed. */
    Show details() {
        return new Show(out, verbose, !verbose, transcript, failures);
    }

    /** A new act. */
    void act(String title) {
        print("\n── " + title + " " + "─".repeat(Math.max(2, 100 - title.length())) + "\n", "\n## " + title + "\n");
    }

    /** One paragraph of the narrator. */
    void say(String text) {
        print("\n" + text + "\n", "\n" + text + "\n");
    }

    /** What somebody typed and what they saw. */
    void typed(String who, String command, String output) {
        String text = (who + "$ " + command + "\n" + output).stripTrailing() + "\n";
        print("\n" + text.indent(2), "\n```\n" + text + "```\n");
    }

    /**
     * The same with only some lines of the output, unless the show is verbose.
     *
     * @param lines a regular expression that is found in the lines to print
     */
    void typed(String who, String command, String output, String lines) {
        typed(
                who,
                command,
                verbose ? output : excerpt(output, Pattern.compile(lines).asPredicate()));
    }

    /** The whole output if no line is wanted, because something unexpected has happened then. */
    private static String excerpt(String output, Predicate<String> wanted) {
        List<String> shown = output.lines().filter(wanted).toList();
        long all = output.lines().count();
        return shown.isEmpty() || shown.size() == all
                ? output
                : String.join("\n", shown) + "\n(" + shown.size() + " of " + all + " lines)";
    }

    /** A text that a person reads, as it is. */
    void page(String title, String text) {
        print("\n  " + title + "\n" + prefixed("  │ ", text), "\n**" + title + "**\n\n" + prefixed("> ", text));
    }

    private static String prefixed(String prefix, String text) {
        return text.lines().map(line -> prefix + line + "\n").collect(Collectors.joining());
    }

    /** What was to be seen; the demo ends with 0 only when every one of these held. */
    void check(String what, boolean held) {
        if (held) {
            print("  ✓ " + what + "\n", "\n- ✓ " + what + "\n");
        } else {
            failures.incrementAndGet();
            write("  ✗ " + what + "\n", "\n- ✗ " + what + "\n");
        }
    }

    private void print(String text, String markdown) {
        if (!hidden) {
            write(text, markdown);
        }
    }

    private void write(String text, String markdown) {
        out.print(text);
        out.flush();
        transcript.append(markdown);
    }

    int failures() {
        return failures.get();
    }

    /** The text of docs/start/demo.md. */
    public String recording() {
        return INTRODUCTION + transcript;
    }
}

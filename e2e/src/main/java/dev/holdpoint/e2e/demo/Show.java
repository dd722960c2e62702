package dev.holdpoint.e2e.demo;

import java.io.PrintStream;
import java.util.List;

/** Prints the demo for a person, and keeps what it printed as a transcript in Markdown. */
public final class Show {
    private static final int SHOWN_LINES = 40;
    private static final String INTRODUCTION = """
            # Demo

            This is a recording of [`./holdpoint demo`](getting-started.md#run-the-demo), on a local cluster with Gitea.
            A team imports its states, approves an agent's edit for staging and production, and sees a guard refuse to destroy its database.

            Ada, Ben and Cleo are the team. The prompt of each command names who runs it, and a line with ✓ is a result that the demo checked.
            """;

    private final PrintStream out;
    private final StringBuilder transcript = new StringBuilder();
    private int failures;

    public Show(PrintStream out) {
        this.out = out;
    }

    /** A new act. */
    void act(String title) {
        out.println();
        out.println("── " + title + " " + "─".repeat(Math.max(2, 100 - title.length())));
        transcript.append("\n## ").append(title).append("\n\n");
    }

    /** One sentence of the narrator. */
    void say(String text) {
        out.println();
        out.println(text);
        transcript.append('\n').append(text).append('\n');
    }

    /** What somebody typed and what they saw. */
    void typed(String who, String command, String output) {
        List<String> lines = output.stripTrailing().lines().toList();
        out.println();
        out.println("  " + who + "$ " + command);
        transcript.append("\n```\n").append(who).append("$ ").append(command).append('\n');
        for (String line : lines.subList(0, Math.min(lines.size(), SHOWN_LINES))) {
            out.println("  " + line);
            transcript.append(line).append('\n');
        }
        if (lines.size() > SHOWN_LINES) {
            String rest = "(" + SHOWN_LINES + " of " + lines.size() + " lines shown)";
            out.println("  " + rest);
            transcript.append(rest).append('\n');
        }
        transcript.append("```\n");
    }

    /** A text that a person reads, as it is. */
    void page(String title, String text) {
        out.println();
        out.println("  " + title);
        transcript.append("\n**").append(title).append("**\n\n");
        text.lines().forEach(line -> {
            out.println("  │ " + line);
            transcript.append("> ").append(line).append('\n');
        });
    }

    /** What was to be seen; the demo ends with 0 only when every one of these held. */
    void check(String what, boolean held) {
        failures += held ? 0 : 1;
        out.println("  " + (held ? "✓ " : "✗ ") + what);
        transcript.append("\n- ").append(held ? "✓ " : "✗ ").append(what).append('\n');
        out.flush();
    }

    int failures() {
        return failures;
    }

    /** The text of docs/start/demo.md. */
    public String recording() {
        return INTRODUCTION + transcript;
    }
}

package dev.holdpoint.cli.hook;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Finds where the definitions of functions begin and end while a script is parsed. Only bodies in braces are recognised. */
final class ShellFunctions {
    /** @param name null for braces that only group commands */
    private record Braces(String name, int start, int firstCommand) {}

    private final ShellCursor in;
    private final ShellVariables variables;
    private final List<SimpleCommand> found;
    private final Deque<Braces> open = new ArrayDeque<>();
    private String announced;

    ShellFunctions(ShellCursor in, ShellVariables variables, List<SimpleCommand> found) {
        this.in = in;
        this.variables = variables;
        this.found = found;
    }

    void named(String name) {
        announced = name;
    }

    /** Takes the first word of a command, just after it was read. */
    void keyword(String word) {
        if (word.equals("{")) {
            open.push(new Braces(announced, in.position(), found.size()));
        } else if (word.equals("}") && !open.isEmpty()) {
            Braces closed = open.pop();
            if (closed.name() != null) {
                String body = in.since(closed.start());
                variables.define(closed.name(), body.substring(0, body.length() - 1));
                found.subList(closed.firstCommand(), found.size()).forEach(command -> command.inFunction = true);
            }
        }
        announced = null;
    }
}

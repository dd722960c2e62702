package dev.holdpoint.cli.hook;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Lists the simple commands of a Bash script, including those in substitutions, functions and branches that might not
 * run. The parser accepts more than Bash does, and fails only where it cannot tell commands from text.
 */
final class ShellParser {
    private static final Set<String> KEYWORDS =
            Set.of("if", "then", "elif", "else", "fi", "while", "until", "do", "done", "{", "}", "!", "coproc");
    private static final Set<String> DECLARATIONS = Set.of("export", "local", "declare", "readonly", "typeset");
    private static final List<String> REDIRECTIONS = List.of("&>>", "&>", ">>", ">&", ">|", "<&", "<>", ">", "<");

    private record HereDocument(SimpleCommand command, String delimiter, boolean literal, boolean stripsTabs) {}

    private final ShellCursor in;
    private final ShellVariables variables;
    private final ShellWordReader words;
    private final List<SimpleCommand> found;
    private final List<HereDocument> pending = new ArrayList<>();
    private final List<String> assignments = new ArrayList<>();
    private SimpleCommand current = new SimpleCommand();
    private int openCases;
    private final ShellFunctions functions;

    private ShellParser(ShellCursor in, ShellVariables variables, List<SimpleCommand> found) {
        this.in = in;
        this.variables = variables;
        this.found = found;
        this.functions = new ShellFunctions(in, variables, found);
        this.words = new ShellWordReader(in, variables, this);
    }

    static List<SimpleCommand> parse(String script, ShellVariables variables) {
        List<SimpleCommand> found = new ArrayList<>();
        new ShellParser(new ShellCursor(script), variables, found).commands(false);
        return found;
    }

    /** Parses the text between backquotes. */
    void script(String text) {
        found.addAll(parse(text, variables));
    }

    /** Parses up to the parenthesis that closes a substitution. */
    void substitution(int start) {
        if (!new ShellParser(in, variables, found).commands(true)) {
            throw in.unclosed("parenthesis", start);
        }
    }

    /** Expands a text in which only substitutions are commands. */
    String expanded(String text) {
        return new ShellParser(new ShellCursor(text), variables, found).words.document();
    }

    /** Returns true at the end of the substitution, and false at the end of the text. */
    private boolean commands(boolean inSubstitution) {
        int subshells = 0;
        while (skipBlanks()) {
            String arithmetic = in.arithmetic();
            if (arithmetic != null) {
                expanded(arithmetic);
                endCommand();
            } else if (words.atWord()) {
                word();
            } else if (in.take("\n")) {
                // A pipeline continues after a line that ends with its bar.
                if (!current.words.isEmpty() || current.pipedFrom == null) {
                    endCommand();
                }
                hereDocuments(inSubstitution);
            } else if (current.words.size() == 1 && (in.take("()") || in.take("( )"))) {
                functions.named(current.words.removeFirst());
            } else if (in.take("(")) {
                endCommand();
                subshells++;
            } else if (in.take(")")) {
                endCommand();
                if (subshells-- == 0 && inSubstitution) {
                    return true;
                }
            } else if (!redirection()) {
                separator();
            }
        }
        endCommand();
        return false;
    }

    private void separator() {
        SimpleCommand before = current;
        endCommand();
        if (openCases > 0 && (in.take(";;&") || in.take(";;") || in.take(";&"))) {
            casePattern();
        } else if (!in.take("||") && (in.take("|&") || in.next() == '|')) {
            current.pipedFrom = before;
        }
    }

    /** Skips blanks and a comment; false at the end of the text. */
    private boolean skipBlanks() {
        boolean skipped = true;
        while (skipped) {
            skipped = in.take(" ") || in.take("\t") || in.take("\r") || in.take("\\\n") || in.take("\\\r\n");
        }
        if (in.peek() == '#') {
            in.restOfLine();
        }
        return !in.ended();
    }

    private void word() {
        int start = in.position();
        List<String> fields = words.fields();
        String source = in.since(start);
        if ((in.peek() == '<' || in.peek() == '>') && source.length() == 1 && Character.isDigit(source.charAt(0))) {
            return;
        }
        boolean first = current.words.isEmpty();
        if (ShellVariables.isAssignment(source) && (first || DECLARATIONS.contains(current.words.getFirst()))) {
            assignments.add(String.join(" ", fields) + (in.take("(") ? String.join(" ", wordsUntil(")")) : ""));
        } else if (source.equals("{") && current.words.equals(List.of("time"))) {
            endCommand();
            functions.keyword(source);
        } else if (!first || !keyword(source)) {
            current.words.addAll(fields);
        }
    }

    private boolean keyword(String source) {
        switch (source) {
            case "[[" -> wordsUntil("]]");
            case "function" -> functions.named(operand());
            case "for", "select" -> {
                current.words.add("for");
                current.words.add(operand());
            }
            case "case" -> {
                wordsUntil("in");
                openCases++;
                casePattern();
            }
            case "esac" -> openCases--;
            default -> {
                functions.keyword(source);
                return KEYWORDS.contains(source);
            }
        }
        return true;
    }

    private void casePattern() {
        while (skipBlanks() && in.take("\n")) {
            hereDocuments(false);
        }
        int start = in.position();
        if (operand().equals("esac") && in.since(start).equals("esac")) {
            openCases--;
        } else {
            wordsUntil(")");
        }
    }

    /** Reads words that are not commands, up to a closing word or parenthesis. */
    private List<String> wordsUntil(String closing) {
        int start = in.position();
        List<String> read = new ArrayList<>();
        // In a test's regular expression, as in ^(#|$), the sign starts no comment.
        while ((closing.equals("]]") && in.peek() == '#') || skipBlanks()) {
            boolean isWord = words.atWord();
            String word = isWord ? words.whole() : String.valueOf(in.next());
            if (word.equals(closing) && isWord != closing.equals(")")) {
                return read;
            }
            if (isWord) {
                read.add(word);
            }
        }
        throw in.unclosed("construct that ends with '" + closing + "'", start);
    }

    private boolean redirection() {
        if (in.take("<<<")) {
            current.input.add(operand());
            return true;
        }
        if (in.take("<<")) {
            boolean stripsTabs = in.take("-");
            skipBlanks();
            int start = in.position();
            String delimiter = words.whole();
            pending.add(new HereDocument(current, delimiter, !in.since(start).equals(delimiter), stripsTabs));
            return true;
        }
        for (String operator : REDIRECTIONS) {
            if (in.take(operator)) {
                String target = operand();
                if (operator.equals(">") || operator.equals(">|") || operator.equals("&>")) {
                    current.overwritten.add(target);
                }
                return true;
            }
        }
        return false;
    }

    private String operand() {
        skipBlanks();
        return words.whole();
    }

    private void hereDocuments(boolean inSubstitution) {
        for (HereDocument document : pending) {
            String body = body(document, inSubstitution);
            document.command().input.add(document.literal() ? body : expanded(body));
        }
        pending.clear();
    }

    private String body(HereDocument document, boolean inSubstitution) {
        StringBuilder body = new StringBuilder();
        while (!in.ended()) {
            while (document.stripsTabs() && in.peek() == '\t') {
                in.next();
            }
            if (inSubstitution && in.sees(document.delimiter() + ")")) {
                in.take(document.delimiter());
                break;
            }
            String line = in.restOfLine();
            in.take("\n");
            if (line.equals(document.delimiter()) || line.equals(document.delimiter() + "\r")) {
                break;
            }
            body.append(line).append('\n');
        }
        return body.toString();
    }

    private void endCommand() {
        String program = ProgramArguments.at(current.words, 0);
        switch (program) {
            case "local" -> assignments.forEach(variables::forget);
            case "shift" -> variables.shift();
            case "for" ->
                variables.loop(ProgramArguments.at(current.words, 1), ProgramArguments.startingAt(current.words, 3));
            default -> {}
        }
        // An assignment before a program sets only that program's environment.
        if (current.words.isEmpty() || DECLARATIONS.contains(program)) {
            assignments.forEach(variables::assign);
        } else {
            current.environment.addAll(assignments);
        }
        assignments.clear();
        if (!current.words.isEmpty() || !current.overwritten.isEmpty()) {
            found.add(current);
        }
        current = new SimpleCommand();
    }
}

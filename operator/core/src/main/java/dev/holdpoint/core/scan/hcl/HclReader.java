package dev.holdpoint.core.scan.hcl;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** The HCL parser's entry point: returns a text's body, or its first syntax error. */
public final class HclReader {
    private final Cursor cursor;
    private final ExprReader expressions;

    private final BiConsumer<Attribute, String> sources;

    private final List<Extent> outline = new ArrayList<>();

    /**
     * A top-level block.
     *
     * @param lastLine from 1; a comment that starts after the closing brace is included
     */
    public record Extent(Block block, int lastLine) {}

    private HclReader(Cursor cursor, BiConsumer<Attribute, String> sources) {
        this.cursor = cursor;
        this.sources = sources;
        this.expressions = new ExprReader(cursor);
    }

    /** Reads a file in native syntax. Never throws on any text. */
    public static HclReading read(String text) {
        return read(text, (attribute, source) -> {});
    }

    /** The same, and tells {@code sources} each argument with the text of its expression. */
    public static HclReading read(String text, BiConsumer<Attribute, String> sources) {
        return read(text, sources, UnaryOperator.identity());
    }

    private static HclReading read(String text, BiConsumer<Attribute, String> sources, UnaryOperator<Cursor> mode) {
        try {
            return new HclReading.Read(new HclReader(mode.apply(Cursor.over(lines(text))), sources).body(true));
        } catch (Unreadable e) {
            return new HclReading.Bad(e.at(), e.getMessage());
        }
    }

    /** The top-level blocks of a file; empty if it cannot be read, or has a top-level argument. */
    public static Optional<List<Extent>> outline(String text) {
        try {
            HclReader reader = new HclReader(Cursor.over(lines(text)), (attribute, source) -> {});
            return reader.body(true).attributes().isEmpty() ? Optional.of(reader.outline) : Optional.empty();
        } catch (Unreadable e) {
            return Optional.empty();
        }
    }

    /** Reads a file whose names may have only ASCII letters. */
    public static HclReading readAscii(String text) {
        return read(text, (attribute, source) -> {}, Cursor::withAsciiNames);
    }

    /** Whether an argument may have this name. */
    public static boolean isName(String text) {
        try {
            return Cursor.over(text).name("a name").equals(text);
        } catch (Unreadable e) {
            return false;
        }
    }

    /** Reads a file that is one template, as {@code templatefile} does. */
    public static Expr.Text template(String text) throws Unreadable {
        Cursor cursor = Cursor.over(lines(text));
        return new HclTemplateReader(cursor, new ExprReader(cursor)).whole();
    }

    /** Reads a string of the JSON form, which is a template, too. */
    public static Expr.Text template(String text, int line) throws Unreadable {
        Cursor cursor = Cursor.within(text, line);
        return new HclTemplateReader(cursor, new ExprReader(cursor)).whole();
    }

    /**
     * Line ends are one character from here on, as the engines make them. They keep a carriage return that stands
     * alone, and one behind a '$' or a '%', in the text, and take it in some places only; nobody means either.
     */
    private static String lines(String text) throws Unreadable {
        for (int at = text.indexOf('\r'); at >= 0; at = text.indexOf('\r', at + 1)) {
            boolean ends = at + 1 < text.length() && text.charAt(at + 1) == '\n';
            boolean kept = at > 0 && (text.charAt(at - 1) == '$' || text.charAt(at - 1) == '%');
            if (!ends || kept) {
                int line = 1
                        + (int) text.substring(0, at)
                                .chars()
                                .filter(c -> c == '\n')
                                .count();
                throw new Unreadable(line, "a carriage return that ends no line, or stands behind '$' or '%'");
            }
        }
        return text.replace("\r\n", "\n");
    }

    private Body body(boolean file) throws Unreadable {
        List<Attribute> attributes = new ArrayList<>();
        List<Block> blocks = new ArrayList<>();
        Set<String> names = new HashSet<>();
        Set<String> types = new HashSet<>();
        while (true) {
            cursor.skipLines();
            if (file ? cursor.atEnd() : cursor.take("}")) {
                if (names.stream().anyMatch(types::contains)) {
                    throw cursor.bad("an argument and a block of one name in one body");
                }
                return new Body(attributes, blocks);
            }
            if (cursor.atEnd()) {
                throw cursor.bad("the file ends inside a block, so a } is missing");
            }
            int line = cursor.line();
            String name = cursor.name("the name of an argument or of a block");
            cursor.skip();
            if (cursor.at(0) == '=') {
                attributes.add(attribute(name, line, names));
            } else {
                blocks.add(block(name, line));
                types.add(name);
                if (file) {
                    cursor.skip();
                    outline.add(new Extent(blocks.getLast(), cursor.line()));
                }
            }
            cursor.skip();
            if (!cursor.atEnd() && cursor.at(0) != '\n') {
                throw cursor.bad("expected a line break after an argument or a block");
            }
        }
    }

    private Attribute attribute(String name, int line, Set<String> names) throws Unreadable {
        cursor.move(1);
        if (cursor.at(0) == '=' || cursor.at(0) == '>') {
            throw cursor.bad("expected '=' after the name of an argument");
        }
        if (!names.add(name)) {
            throw new Unreadable(line, "an argument that is set twice");
        }
        int start = cursor.position();
        Attribute attribute = new Attribute(name, expressions.read(), line);
        sources.accept(attribute, cursor.since(start));
        return attribute;
    }

    private Block block(String type, int line) throws Unreadable {
        cursor.enter();
        List<String> labels = new ArrayList<>();
        while (!cursor.take("{")) {
            labels.add(label());
            cursor.skip();
        }
        cursor.skip();
        Body body = cursor.at(0) == '\n' ? body(false) : single();
        cursor.leave();
        return new Block(type, labels, body, line);
    }

    private String label() throws Unreadable {
        if (cursor.at(0) != '"') {
            return cursor.name("'{' or the label of a block");
        }
        HclTemplateReader reader = new HclTemplateReader(cursor, expressions);
        Expr.Text text = reader.quoted();
        // The engines keep a label as it is written, so two labels that normalize alike are two blocks.
        if (text.parts().stream()
                .anyMatch(part -> part instanceof Expr.Part.Chars(String chars)
                        && !Normalizer.isNormalized(chars, Normalizer.Form.NFC))) {
            throw cursor.bad("a label that is not in Unicode form NFC");
        }
        return text.literal().orElseThrow(() -> cursor.bad("a label with an interpolation"));
    }

    /** <code>{ name = value }</code> or <code>{}</code> on one line. */
    private Body single() throws Unreadable {
        if (cursor.take("}")) {
            return new Body(List.of(), List.of());
        }
        int line = cursor.line();
        String name = cursor.name("the name of an argument");
        cursor.skip();
        if (cursor.at(0) != '=') {
            throw cursor.bad("expected '=' in a block on one line");
        }
        Attribute only = attribute(name, line, new HashSet<>());
        cursor.skip();
        cursor.expect("}", "after the only argument of a block on one line");
        return new Body(List.of(only), List.of());
    }
}

package dev.holdpoint.app.docs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** The link targets and heading anchors of a Markdown page. Code blocks have neither. */
record MarkdownPage(List<String> links, Set<String> anchors) {

    private static final Pattern HTML_TARGET = Pattern.compile("\\b(?:src|href)=\"([^\"]+)\"");

    static MarkdownPage parse(String markdown) {
        List<String> links = new ArrayList<>();
        Set<String> anchors = new HashSet<>();
        Parser.builder().build().parse(markdown).accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                links.add(link.getDestination());
                visitChildren(link);
            }

            @Override
            public void visit(Image image) {
                links.add(image.getDestination());
            }

            @Override
            public void visit(HtmlBlock html) {
                links.addAll(targets(html.getLiteral()));
            }

            @Override
            public void visit(HtmlInline html) {
                links.addAll(targets(html.getLiteral()));
            }

            @Override
            public void visit(Heading heading) {
                String slug = slug(heading);
                String anchor = slug;
                for (int repeat = 1; !anchors.add(anchor); repeat++) {
                    anchor = slug + "-" + repeat;
                }
                visitChildren(heading);
            }
        });
        return new MarkdownPage(links, anchors);
    }

    private static List<String> targets(String html) {
        return HTML_TARGET.matcher(html).results().map(found -> found.group(1)).toList();
    }

    /** GitHub's rule: lower case, no punctuation except hyphens and underscores, and a hyphen for each space. */
    private static String slug(Heading heading) {
        StringBuilder words = new StringBuilder();
        heading.accept(new AbstractVisitor() {
            @Override
            public void visit(Text text) {
                words.append(text.getLiteral());
            }

            @Override
            public void visit(Code code) {
                words.append(code.getLiteral());
            }
        });
        return words.toString()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }
}

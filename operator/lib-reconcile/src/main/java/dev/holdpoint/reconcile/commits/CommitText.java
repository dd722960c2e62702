package dev.holdpoint.reconcile.commits;

import dev.holdpoint.core.text.Excerpt;
import dev.holdpoint.ports.git.CommitDraft;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The header of a raw commit object. */
public final class CommitText {
    private static final String PARENT = "parent ";
    private static final String SIGNATURE = "gpgsig ";
    private static final Pattern AUTHOR = Pattern.compile("\nauthor ([^<\n]*+)<([^<>\n]*+)>");
    private static final int LONGEST = 320;

    private CommitText() {}

    /** The object without the header {@code gpgsig} and its continuation lines: what the signature is over. */
    public static byte[] withoutSignature(byte[] raw) {
        String text = new String(raw, StandardCharsets.ISO_8859_1);
        int start = text.indexOf("\n" + SIGNATURE);
        int end = text.indexOf("\n\n");
        if (start < 0 || end < start) {
            return raw;
        }
        int next = start + 1 + text.substring(start + 1).indexOf('\n');
        while (text.startsWith("\n ", next)) {
            next = next + 1 + text.substring(next + 1).indexOf('\n');
        }
        return (text.substring(0, start) + text.substring(next)).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** In lower case; empty if the header has none. */
    public static String authorEmail(byte[] raw) {
        return author(raw).email().toLowerCase(Locale.ROOT);
    }

    /** Name and address are empty if the header has none. */
    public static CommitDraft.Ident author(byte[] raw) {
        Matcher author = AUTHOR.matcher(new String(raw, StandardCharsets.UTF_8).split("\n\n", 2)[0]);
        return author.find()
                ? new CommitDraft.Ident(
                        cut(author.group(1).strip()), cut(author.group(2).strip()))
                : new CommitDraft.Ident("", "");
    }

    public static String message(byte[] raw) {
        String[] parts = new String(raw, StandardCharsets.UTF_8).split("\n\n", 2);
        return parts.length < 2 ? "" : parts[1];
    }

    /** The values of all lines {@code KEY: VALUE} in the message. Holdpoint quotes other people's text, so none of it matches. */
    public static List<String> trailers(byte[] raw, String key) {
        return Stream.of(message(raw).split("\n"))
                .skip(1)
                .filter(line -> line.startsWith(key + ": "))
                .map(line -> line.substring(key.length() + 2).strip())
                .toList();
    }

    /** The start of the message's first line. */
    public static String subject(byte[] raw) {
        return cut(message(raw).strip().lines().findFirst().orElse(""));
    }

    private static String cut(String text) {
        return Excerpt.of(text, LONGEST);
    }

    /** Ids of the parents, in order; the header ends at the first empty line. */
    public static List<String> parents(byte[] raw) {
        List<String> parents = new ArrayList<>();
        for (String line : new String(raw, StandardCharsets.UTF_8).split("\n", -1)) {
            if (line.isEmpty()) {
                break;
            }
            if (line.startsWith(PARENT)) {
                parents.add(line.substring(PARENT.length()));
            }
        }
        return List.copyOf(parents);
    }

    /** Whether two commits make the same edits on the same base. */
    public static boolean haveSameTreeAndParents(byte[] one, byte[] other) {
        return tree(one).equals(tree(other)) && parents(one).equals(parents(other));
    }

    private static String tree(byte[] raw) {
        return new String(raw, StandardCharsets.UTF_8).split("\n", 2)[0];
    }
}

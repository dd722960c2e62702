package dev.holdpoint.git;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts the email addresses of a raw commit's author, committer and co-authors. Everything in angle brackets on such
 * a line counts, so no unusual spelling can keep an author off the list of those who may not approve. A person without
 * an address counts as the empty address, which belongs to nobody on the roster.
 */
final class CommitAddresses {
    private static final Pattern LINE =
            Pattern.compile("(?im)^(?:author|committer|[ \\t>]*co-authored-by[ \\t]*:)[^\\n]*$");
    private static final Pattern ADDRESS = Pattern.compile("<([^<>\\n]*)>");
    private static final int READ = 1 << 20;
    private static final int LONGEST = 320;

    private CommitAddresses() {}

    static void gather(byte[] commit, Set<String> into) {
        String text = new String(commit, 0, Math.min(commit.length, READ), StandardCharsets.UTF_8);
        int message = text.indexOf("\n\n");
        Matcher lines = LINE.matcher(text);
        while (lines.find()) {
            boolean any = false;
            Matcher addresses = ADDRESS.matcher(lines.group());
            while (addresses.find()) {
                String address = addresses.group(1).strip();
                into.add(address.length() > LONGEST ? "" : address.toLowerCase(Locale.ROOT));
                any = true;
            }
            // In the message, a line may begin with the word "author" and name nobody.
            boolean names = message < 0 || lines.start() < message || isCoAuthor(lines.group());
            if (!any && names) {
                into.add("");
            }
        }
    }

    private static boolean isCoAuthor(String line) {
        return line.toLowerCase(Locale.ROOT).contains("co-authored-by");
    }
}

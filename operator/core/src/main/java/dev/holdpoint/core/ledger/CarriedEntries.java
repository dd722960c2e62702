package dev.holdpoint.core.ledger;

import dev.holdpoint.core.approval.Parsed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of the entries that a checkpoint carries. Each is a series of parts, and a part is a line {@code NAME LENGTH}, that
 * many bytes and a line feed. The attachments and omitted uses of an entry come before its text.
 */
final class CarriedEntries {

    private static final String ENTRY = "entry";
    private static final String FILE = "file/";
    private static final String USES = "uses";
    private static final Pattern HEADER = Pattern.compile("(\\S+) ([0-9]{1,9})");
    private static final Pattern USE = Pattern.compile("([1-9][0-9]{0,8})\t([^\t]*)\t(.*)", Pattern.DOTALL);

    private CarriedEntries() {}

    static byte[] render(List<Proven> entries) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Proven proven : entries) {
            proven.omittedUses().entrySet().stream()
                    .map(use -> use.getValue() + "\t" + use.getKey().policy() + "\t"
                            + use.getKey().name())
                    .sorted()
                    .forEach(use -> write(out, USES, use.getBytes(StandardCharsets.UTF_8)));
            new TreeMap<>(proven.fact().attachments()).forEach((name, bytes) -> write(out, FILE + name, bytes));
            write(out, ENTRY, proven.entry().bytes());
        }
        return out.toByteArray();
    }

    private static void write(ByteArrayOutputStream out, String name, byte[] bytes) {
        out.writeBytes((name + " " + bytes.length + "\n").getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(bytes);
        out.write('\n');
    }

    /** @throws IllegalArgumentException if the text or one of its entries is malformed */
    static List<Proven> parse(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        List<Proven> entries = new ArrayList<>();
        Map<String, byte[]> files = new HashMap<>();
        Map<Proven.Rule, Integer> uses = new HashMap<>();
        int at = 0;
        while (at < bytes.length) {
            int start = text.indexOf('\n', at) + 1;
            Matcher header = HEADER.matcher(text).region(at, Math.max(at, start - 1));
            demand(header.matches() && Integer.parseInt(header.group(2)) < bytes.length - start);
            at = start + Integer.parseInt(header.group(2)) + 1;
            demand(bytes[at - 1] == '\n');
            byte[] part = Arrays.copyOfRange(bytes, start, at - 1);
            String name = header.group(1);
            if (name.equals(ENTRY)) {
                Proven next = entry(part, files, uses);
                demand(entries.isEmpty()
                        || entries.getLast().entry().number() < next.entry().number());
                entries.add(next);
                files.clear();
                uses.clear();
            } else if (name.startsWith(FILE)) {
                files.put(name.substring(FILE.length()), part);
            } else {
                Matcher use = USE.matcher(new String(part, StandardCharsets.UTF_8));
                demand(name.equals(USES) && use.matches());
                uses.put(new Proven.Rule(use.group(2), use.group(3)), Integer.valueOf(use.group(1)));
            }
        }
        demand(files.isEmpty() && uses.isEmpty());
        return List.copyOf(entries);
    }

    private static Proven entry(byte[] text, Map<String, byte[]> files, Map<Proven.Rule, Integer> uses) {
        Entry entry = Entry.parse(text)
                .orElseThrow(() -> new IllegalArgumentException("it carries a text that is no ledger entry"));
        // A checkpoint inside a checkpoint has no contents, which also bounds this recursion.
        demand(entry.kind() != EntryKind.CHECKPOINT || files.isEmpty());
        return switch (Fact.of(entry, files)) {
            case Parsed.Ok<Fact>(var fact) -> new Proven(entry, fact.remembered(), uses);
            case Parsed.Bad<Fact>(var reason) ->
                throw new IllegalArgumentException(
                        "the entry " + entry.number() + " that it carries is invalid: " + reason);
        };
    }

    private static void demand(boolean holds) {
        FactReader.demand(holds, "the list of the entries that it carries is malformed");
    }
}

package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.attributes.AttributePath;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds statements and shell commands that plainly delete data. It catches what an agent writes in good faith, not
 * deliberate hiding: any program can do the same under another name.
 */
public final class DestructiveCommands {
    /** Attributes whose text is run; not the one that is for taking it back. */
    private static final Pattern RUN =
            Pattern.compile("(?i)(^|\\.)((create_)?sql|execute|query(_list)?|queries|statements?|ddl|commands?"
                    + "|args|arguments|(sql_)?script(_content)?|input)(\\.\\d+)*+$");

    /** Where a container has its program, and what it gives to that: one line together. */
    private static final List<String> LINE = List.of("command", "args");

    private static final List<String> ENDS = List.of(
            "*drop table *",
            "*drop schema *",
            "*drop database *",
            "*drop keyspace *",
            "*truncate table *",
            "* dropdb *",
            "* dropdatabase *",
            "* flushall *",
            "* flushdb *",
            "* mkfs *",
            "* wipefs *",
            "* shred *",
            "* s3 rm *",
            "* s3 rb *",
            "* gsutil* rm *",
            "* storage rm *",
            "* delete pvc *",
            "* delete pv *",
            "* delete persistentvolume*",
            "* delete ns *",
            "* delete namespace*",
            "* delete crd*",
            "* helm uninstall *",
            "* terraform destroy *",
            "* tofu destroy *");

    private static final Pattern COMMANDS = Pattern.compile("[;&|\n]");
    private static final Pattern BLANKS = Pattern.compile("[\\s\"'()`]+");
    private static final Pattern RECURSIVE = Pattern.compile("--recursive|-(?=.*[rR])[a-zA-Z]{1,8}");

    /** What nobody misses, and builds tidy up all the time. */
    private static final Pattern SCRATCH =
            Pattern.compile("(?!.*\\.\\.)/(tmp|var/tmp|var/cache|var/lib/apt/lists)/[^$]*");

    /** In the folder that an image starts in, as {@code node_modules}. */
    private static final Pattern OWN = Pattern.compile("\\w[\\w-]*/?");

    /** As {@code dd} is told to write over one. */
    private static final Pattern DISK = Pattern.compile("\\bof=/dev/(?!null|std)");

    private final Catalog catalog;
    private final Map<String, String> texts = new TreeMap<>();

    private DestructiveCommands(Catalog catalog, Value resource) {
        this.catalog = catalog;
        enter("", resource, false);
    }

    /**
     * The place of the first such text that was not there before.
     *
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static Optional<String> first(Catalog catalog, Value before, Value after) {
        Set<String> old = Frozen.set(new DestructiveCommands(catalog, before).texts.values());
        return new DestructiveCommands(catalog, after)
                .texts.entrySet().stream()
                        .filter(text -> !old.contains(text.getValue()) && ends(text.getValue()))
                        .map(Map.Entry::getKey)
                        .findFirst();
    }

    private void enter(String path, Value value, boolean runs) {
        switch (value) {
            case Value.Fields(var entries) -> {
                entries.forEach((name, item) -> enter(
                        AttributePath.below(path, name),
                        item,
                        RUN.matcher(name).find() || (runs && name.chars().allMatch(Character::isDigit))));
                String line = LINE.stream()
                        .flatMap(name ->
                                entries.get(name) instanceof Value.Many(var words) ? words.stream() : Stream.empty())
                        .flatMap(word -> word.plain().stream())
                        .collect(Collectors.joining(" "));
                if (!line.isEmpty()) {
                    texts.merge(
                            AttributePath.below(path, LINE.getFirst()),
                            line,
                            (program, words) -> program + " " + words);
                }
            }
            case Value.Many(var items) -> {
                for (int i = 0; i < items.size(); i++) {
                    enter(AttributePath.below(path, Integer.toString(i)), items.get(i), runs);
                }
            }
            case Value.Text(var text) -> {
                Optional<Value> document = catalog.document(text);
                if (document.isPresent()) {
                    enter(path, document.get(), runs);
                } else if (runs) {
                    texts.put(path, text);
                }
            }
            case Value.Null n -> {}
            case Value.Unknown u -> {}
            case Value.Flag f -> {}
            case Value.Digits d -> {}
            case Value.Secret s -> {}
        }
    }

    private static boolean ends(String text) {
        Phrase words = Phrase.of(" " + text + " ");
        boolean moves = words.matches("* cd *");
        return ENDS.stream().anyMatch(words::matches)
                || (words.matches("*delete from *") && !words.matches("* where *"))
                || DISK.matcher(text).find()
                || COMMANDS.splitAsStream(text.replace("\\\n", " ")).anyMatch(command -> removes(command, moves));
    }

    /**
     * Whole folders, or all that is in one.
     *
     * @param moves whether the script changes its folder, so that a plain name may be anywhere
     */
    private static boolean removes(String command, boolean moves) {
        String program = "";
        boolean many = false;
        List<String> places = new ArrayList<>();
        for (String word : BLANKS.split(command, -1)) {
            if (program.isEmpty()) {
                String name = word.substring(word.lastIndexOf('/') + 1);
                program = name.equals("rm") || name.equals("find") ? name : "";
            } else if (program.equals("find")) {
                many |= word.equals("-delete") || word.equals("rm");
                if (word.startsWith("/") || word.startsWith(".") || word.startsWith("$")) places.add(word);
            } else if (word.startsWith("-")) {
                many |= RECURSIVE.matcher(word).matches();
            } else if (!word.isEmpty() && word.indexOf('>') < 0 && !word.equals("/dev/null")) {
                many |= word.endsWith("*");
                places.add(word);
            }
        }
        return many
                && (places.isEmpty()
                        || !places.stream()
                                .allMatch(SCRATCH.asMatchPredicate()
                                        .or(place ->
                                                !moves && OWN.matcher(place).matches())));
    }
}

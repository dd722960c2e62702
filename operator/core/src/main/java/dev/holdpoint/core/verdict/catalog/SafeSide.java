package dev.holdpoint.core.verdict.catalog;

import dev.holdpoint.core.plan.Canonical;
import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values of an attribute that protect the resource. A value known only after apply never counts as safe. */
public sealed interface SafeSide {
    /** One value protects; for {@code false} so does a missing one, since that is what the attribute then means. */
    record Only(String safe) implements SafeSide {}

    /**
     * More is safer, and below the floor there is no protection at all.
     *
     * @param floor 0 where each one counts and somebody else chooses how many while none is written, as of replicas
     * @param endless whether no value, or zero, means for ever
     */
    record Rising(long floor, boolean endless) implements SafeSide {
        private static final BigDecimal FOREVER = BigDecimal.TEN.pow(50);
        private static final BigDecimal NOTHING = BigDecimal.ONE.negate();

        /** Whether one of several numbers fell, whatever their order; one more beside them takes nothing away. */
        private boolean fell(List<Value> before, List<Value> after) {
            if (floor == 0 && before.stream().allMatch(Value::isEmpty)) {
                return !after.stream().allMatch(Value::isEmpty);
            }
            List<BigDecimal> old = before.stream()
                    .map(this::number)
                    .filter(number -> number.compareTo(BigDecimal.valueOf(floor)) >= 0)
                    .sorted(Comparator.reverseOrder())
                    .toList();
            List<BigDecimal> now = after.stream()
                    .map(this::number)
                    .sorted(Comparator.reverseOrder())
                    .toList();
            return IntStream.range(0, Math.min(old.size(), now.size()))
                    .anyMatch(i -> now.get(i).compareTo(old.get(i)) < 0);
        }

        private BigDecimal number(Value value) {
            Value known = open(value);
            Optional<BigDecimal> number = known.plain().flatMap(Quantity::of);
            boolean unset =
                    known.isEmpty() || number.filter(n -> n.signum() == 0).isPresent();
            return endless && unset ? FOREVER : number.orElse(NOTHING);
        }
    }

    /** Less is safer, as of the time between two backups; no value is zero. */
    record Falling() implements SafeSide {
        private static BigDecimal most(List<Value> values) {
            return values.stream()
                    .map(SafeSide::open)
                    .map(value -> value.isEmpty()
                            ? BigDecimal.ZERO
                            : value.plain().flatMap(Quantity::of).orElse(Rising.FOREVER))
                    .reduce(BigDecimal.ZERO, BigDecimal::max);
        }
    }

    /**
     * A side that only some things of a type have, or only some blocks of a list.
     *
     * @param when attribute of the thing → pattern, before or afterwards; {@link TypeFacts} drops the side of all other things
     * @param of attribute of a block → pattern; the other blocks are not compared
     */
    record Partly(SafeSide side, Map<String, String> when, Map<String, String> of) implements SafeSide {
        public Partly {
            when = Frozen.map(when);
            of = Frozen.map(of);
        }

        boolean isFor(Value before, Value after) {
            // What it was is worth keeping only where it protected then.
            boolean keeps = side instanceof Same || side instanceof Exact;
            return meets(when, before.bare()) || (!keeps && meets(when, after.bare()));
        }

        private List<Value> among(List<Value> values) {
            return of.isEmpty()
                    ? values
                    : List.of(new Value.Many(items(values).stream()
                            .filter(block -> meets(of, block))
                            .toList()));
        }

        private static boolean meets(Map<String, String> conditions, Value value) {
            return conditions.entrySet().stream()
                    .allMatch(one -> Exposed.words(value.at(one.getKey())).stream()
                            .anyMatch(word -> Exposed.warns(Set.of(one.getValue()), word)));
        }
    }

    /**
     * Words of which each protects at least as well as those before it. One that is not among them protects nothing.
     *
     * @param words the weakest first
     */
    record Ranked(List<String> words) implements SafeSide {
        public Ranked {
            words = List.copyOf(words);
        }

        private int least(List<Value> values) {
            return values.stream()
                    .mapToInt(value -> open(value).plain().map(words::indexOf).orElse(-1))
                    .min()
                    .orElse(-1);
        }
    }

    /** What it was, and no more: a selector that is empty is for all, and for fewer with each word. */
    record Exact() implements SafeSide {}

    /** A list that orders deletions: each item that was not there before deletes something. */
    record NothingNew() implements SafeSide {
        /** The new items; an unknown one is always new. */
        public static List<Value> added(List<Value> before, List<Value> after) {
            Set<Value> old = new HashSet<>(written(items(before)));
            return written(items(after)).stream()
                    .filter(item -> !old.contains(item))
                    .toList();
        }
    }

    /** Anything but nothing. */
    record Present() implements SafeSide {}

    /** Anything but some values, and so does nothing; {@code *} stands for any characters. */
    record Not(String unsafe) implements SafeSide {}

    /**
     * What it was: of two schedules nobody can tell which protects less. Another time of the same day is the same, and a list
     * or map may grow.
     *
     * @param renames whether the provider renames the items of a list whose length stays the same
     */
    record Same(boolean renames) implements SafeSide {
        /** The first two words of a cron expression, where they are one minute and one hour. */
        private static final Pattern TIME = Pattern.compile("^(cron\\()?\\d+ +\\d+ +");

        private static final Value OFF = new Value.Flag(false);

        public Same() {
            this(false);
        }

        /** The items of a list, the entries of a map, or the value itself. */
        private static Stream<Value> parts(Value value) {
            return switch (Canonical.of(value)) {
                case Value.Many(var items) -> items.stream();
                // What is switched off has nothing to lose.
                case Value.Fields(var entries) ->
                    entries.entrySet().stream()
                            .filter(entry -> !entry.getValue().equals(OFF))
                            .map(entry -> Value.Fields.of(Map.of(entry.getKey(), entry.getValue())));
                case Value.Text(var text) ->
                    Stream.of(new Value.Text(TIME.matcher(text).replaceFirst("")));
                case Value.Null n -> Stream.empty();
                case Value.Unknown u -> Stream.of(u);
                case Value.Flag f -> Stream.of(f);
                case Value.Digits d -> Stream.of(d);
                case Value.Secret s -> Stream.of(s);
            };
        }

        private boolean gone(List<Value> before, List<Value> after) {
            if (renames && before.size() == after.size() && after.stream().allMatch(SafeSide::there)) {
                return false;
            }
            Set<Value> now = after.stream().flatMap(Same::parts).collect(Collectors.toSet());
            return before.stream().flatMap(Same::parts).anyMatch(part -> there(part) && !now.contains(part));
        }
    }

    /**
     * Some of many settings that stand in blocks with a {@code name} and a {@code value}, as a database's parameters do; one that
     * is missing has the value that its service chose.
     *
     * @param settings {@code NAME=VALUE}
     */
    record With(List<String> settings) implements SafeSide {
        public With {
            settings = List.copyOf(settings);
        }

        /** Those of the settings that are set, as {@code NAME=VALUE}. */
        public List<String> in(List<Value> values) {
            return values.stream()
                    .map(SafeSide::open)
                    .flatMap(value -> value instanceof Value.Many(var items) ? items.stream() : Stream.of(value))
                    .map(item -> word(item, "name") + "=" + word(item, "value"))
                    .filter(set -> settings.stream().anyMatch(one -> set.startsWith(name(one))))
                    .sorted()
                    .toList();
        }

        private static String word(Value item, String name) {
            return open(item.at(name).getFirst()).plain().orElse("");
        }

        private static String name(String setting) {
            return setting.substring(0, setting.indexOf('=') + 1);
        }

        private boolean gone(List<Value> before, List<Value> after) {
            List<String> old = in(before);
            Set<String> now = new LinkedHashSet<>(in(after));
            return settings.stream().anyMatch(one -> {
                boolean safe = now.stream().anyMatch(one::equalsIgnoreCase);
                boolean there = now.stream().anyMatch(set -> set.startsWith(name(one)));
                boolean same =
                        old.stream().filter(set -> set.startsWith(name(one))).anyMatch(now::contains);
                boolean wasSafe = old.stream().anyMatch(one::equalsIgnoreCase);
                boolean wasSet = old.stream().anyMatch(set -> set.startsWith(name(one)));
                // From one value that does not protect to another nothing is lost.
                return !safe && !same && (wasSafe || (there && !wasSet));
            });
        }
    }

    /** Whether going from one to the other gives protection up. */
    default boolean lowers(List<Value> before, List<Value> after) {
        return switch (this) {
            case Only only -> left(before, after, value -> protects(only.safe(), value));
            case Not not -> left(before, after, value -> spares(not.unsafe(), value));
            case Same same -> same.gone(before, after);
            case With with -> with.gone(before, after);
            case Present p -> count(before, SafeSide::there) > count(after, SafeSide::there);
            case Ranked ranked -> ranked.least(after) < ranked.least(before);
            case Rising rising -> rising.fell(before, after);
            case NothingNew n -> !NothingNew.added(before, after).isEmpty();
            case Exact e -> !written(before).equals(written(after));
            case Falling f -> Falling.most(after).compareTo(Falling.most(before)) > 0;
            case Partly partly -> partly.side().lowers(partly.among(before), partly.among(after));
        };
    }

    /** Whether something that is made anew is without this protection; what is left out is as the thing has it. */
    default boolean isOff(List<Value> made) {
        return made.stream().filter(value -> !open(value).isEmpty()).anyMatch(value -> switch (this) {
            case Only only -> !protects(only.safe(), value);
            case Not not -> !spares(not.unsafe(), value);
            case Present p -> false;
            case Same s -> false;
            case With w -> false;
            case Exact e -> false;
            case NothingNew n -> false;
            case Falling f -> false;
            case Partly partly -> partly.side().isOff(partly.among(List.of(value)));
            case Ranked ranked -> ranked.least(List.of(value)) <= 0;
            case Rising rising -> rising.number(value).compareTo(BigDecimal.valueOf(rising.floor())) < 0;
        });
    }

    private static boolean left(List<Value> before, List<Value> after, Predicate<Value> safe) {
        List<Value> old = items(before);
        return old.stream().anyMatch(safe) && count(items(after), safe.negate()) > count(old, safe.negate());
    }

    /** Providers write a value that is not set as null or as empty. */
    private static List<Value> written(List<Value> values) {
        return values.stream()
                .map(Canonical::of)
                .filter(value -> !value.isEmpty())
                .toList();
    }

    /** An attribute may be a list of words. */
    private static List<Value> items(List<Value> values) {
        return values.stream()
                .flatMap(value -> open(value) instanceof Value.Many(var items) && !items.isEmpty()
                        ? items.stream()
                        : Stream.of(value))
                .toList();
    }

    private static long count(List<Value> values, Predicate<Value> which) {
        return values.stream().filter(which).count();
    }

    /** What the engine hides from people is still compared; only the outcome is told. */
    private static Value open(Value value) {
        return value instanceof Value.Secret(var inside) ? open(inside) : value;
    }

    private static boolean protects(String safe, Value value) {
        Value known = open(value);
        return known instanceof Value.Null
                ? safe.equals("false")
                : known.plain().filter(safe::equals).isPresent();
    }

    private static boolean spares(String unsafe, Value value) {
        Value known = open(value);
        return !(known instanceof Value.Unknown)
                && known.plain().filter(text -> Glob.matches(unsafe, text)).isEmpty();
    }

    private static boolean there(Value value) {
        Value known = open(value);
        return !(known instanceof Value.Unknown) && !known.isEmpty();
    }
}

package dev.holdpoint.core.verdict.network;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much of the Internet some sources are together: {@code 0.0.0.0/1} and {@code 128.0.0.0/1} are the world, too. Reads
 * prefixes of both families (RFC 4632, RFC 4291), single addresses and ranges {@code FIRST-LAST}.
 */
public final class Cidrs {
    /**
     * As many public addresses as nobody has for himself: a /8 of IPv4, where anybody can rent one, and a /28 of IPv6 (registries
     * give a provider a /32 to a /29).
     */
    private static final BigInteger MANY_V4 = BigInteger.ONE.shiftLeft(24);

    private static final BigInteger MANY_V6 = BigInteger.ONE.shiftLeft(100);

    /** A quarter of what there is: whoever writes the world in parts writes two halves. */
    private static final BigInteger MOST_V4 = BigInteger.ONE.shiftLeft(30);

    private static final BigInteger MOST_V6 = BigInteger.ONE.shiftLeft(123);

    /** The last two are Azure's words for whatever runs in Azure, of every customer. */
    private static final Set<String> WORLD = Set.of("*", "any", "internet", "all", "0.0.0.0-0.0.0.0", "azurecloud");

    /** The same for one region. */
    private static final String REGION_OF_AZURE = "azurecloud.";

    /** A cloud's own name for a group of addresses: no prefix, and not the world. */
    private static final Pattern TAG = Pattern.compile("[a-z][a-z0-9._-]*");

    private static final Pattern V4 = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})");
    private static final int V4_BITS = 32;
    private static final int V6_BITS = 128;

    /** Nobody on the Internet has these (RFC 6890). */
    private static final List<Range> PRIVATE_V4 = ranges(
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.168.0.0/16",
            "224.0.0.0/3");

    private static final List<Range> PUBLIC_V6 = ranges("2000::/3");

    private Cidrs() {}

    private record Range(int bits, BigInteger first, BigInteger last) {
        BigInteger common(Range other) {
            BigInteger from = first.max(other.first);
            BigInteger to = last.min(other.last);
            return from.compareTo(to) > 0 ? BigInteger.ZERO : to.subtract(from).add(BigInteger.ONE);
        }
    }

    /** How much of the Internet may come in, the least first. */
    enum Reach {
        LITTLE,
        /** More than one organisation. */
        MUCH,
        MOST
    }

    /**
     * How much some sources are together. What cannot be read counts as the world; private networks count for nothing, however
     * wide they are.
     */
    static Reach reach(Collection<String> sources) {
        List<Range> ranges = new ArrayList<>();
        for (String source : sources) {
            String text = source.strip().toLowerCase(Locale.ROOT);
            if (WORLD.contains(text) || text.startsWith(REGION_OF_AZURE)) {
                return Reach.MOST;
            }
            if (!TAG.matcher(text).matches()) {
                Optional<Range> range = read(text);
                if (range.isEmpty()) {
                    return Reach.MOST;
                }
                ranges.add(range.get());
            }
        }
        List<Range> v4 = merged(ranges, V4_BITS);
        BigInteger all = v4.stream().map(range -> range.common(range)).reduce(BigInteger.ZERO, BigInteger::add);
        BigInteger publicV4 = all.subtract(common(v4, PRIVATE_V4));
        BigInteger publicV6 = common(merged(ranges, V6_BITS), PUBLIC_V6);
        if (publicV4.compareTo(MOST_V4) >= 0 || publicV6.compareTo(MOST_V6) >= 0) {
            return Reach.MOST;
        }
        return publicV4.compareTo(MANY_V4) >= 0 || publicV6.compareTo(MANY_V6) >= 0 ? Reach.MUCH : Reach.LITTLE;
    }

    /** Whether every address of the one is among the others; of what cannot be read, none is. */
    public static boolean within(Collection<String> narrow, Collection<String> wide) {
        List<Range> others = wide.stream().flatMap(text -> read(text).stream()).toList();
        List<Range> all = new ArrayList<>(others);
        for (String text : narrow) {
            Optional<Range> one = read(text);
            if (one.isEmpty()) {
                return false;
            }
            all.add(one.get());
        }
        // Whoever is among the others adds nothing to them.
        return merged(all, V4_BITS).equals(merged(others, V4_BITS))
                && merged(all, V6_BITS).equals(merged(others, V6_BITS));
    }

    private static Optional<Range> read(String text) {
        return range(text.strip().toLowerCase(Locale.ROOT));
    }

    private static BigInteger common(List<Range> some, List<Range> others) {
        BigInteger sum = BigInteger.ZERO;
        for (Range one : some) {
            for (Range other : others) {
                sum = sum.add(one.common(other));
            }
        }
        return sum;
    }

    /** Those of one family; each set of addresses has one such list. */
    private static List<Range> merged(List<Range> ranges, int bits) {
        List<Range> merged = new ArrayList<>();
        ranges.stream()
                .filter(range -> range.bits() == bits)
                .sorted(Comparator.comparing(Range::first))
                .forEach(range -> {
                    if (!merged.isEmpty()
                            && merged.getLast().last().add(BigInteger.ONE).compareTo(range.first()) >= 0) {
                        Range last = merged.removeLast();
                        merged.add(new Range(bits, last.first(), last.last().max(range.last())));
                    } else {
                        merged.add(range);
                    }
                });
        return merged;
    }

    private static List<Range> ranges(String... prefixes) {
        return List.of(prefixes).stream()
                .map(prefix -> range(prefix).orElseThrow())
                .toList();
    }

    private static Optional<Range> range(String text) {
        int dash = text.indexOf('-');
        if (dash >= 0) {
            Optional<Range> first = prefix(text.substring(0, dash));
            Optional<Range> last = prefix(text.substring(dash + 1));
            return first.isPresent()
                            && last.isPresent()
                            && first.get().bits() == last.get().bits()
                            && first.get().first().compareTo(last.get().last()) <= 0
                    ? Optional.of(new Range(
                            first.get().bits(), first.get().first(), last.get().last()))
                    : Optional.empty();
        }
        return prefix(text);
    }

    private static Optional<Range> prefix(String text) {
        int slash = text.indexOf('/');
        String address = slash < 0 ? text : text.substring(0, slash);
        int bits = address.indexOf(':') < 0 ? V4_BITS : V6_BITS;
        Optional<BigInteger> number = bits == V4_BITS ? v4(address) : v6(address);
        String length = slash < 0 ? Integer.toString(bits) : text.substring(slash + 1);
        if (number.isEmpty() || !length.matches("\\d{1,3}") || Integer.parseInt(length) > bits) {
            return Optional.empty();
        }
        BigInteger host =
                BigInteger.ONE.shiftLeft(bits - Integer.parseInt(length)).subtract(BigInteger.ONE);
        return Optional.of(
                new Range(bits, number.get().andNot(host), number.get().or(host)));
    }

    private static Optional<BigInteger> v4(String text) {
        Matcher parts = V4.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        BigInteger number = BigInteger.ZERO;
        for (int i = 1; i <= parts.groupCount(); i++) {
            int part = Integer.parseInt(parts.group(i));
            if (part > 255) {
                return Optional.empty();
            }
            number = number.shiftLeft(8).add(BigInteger.valueOf(part));
        }
        return Optional.of(number);
    }

    /** Eight groups, of which {@code ::} stands for those that are zero. */
    private static Optional<BigInteger> v6(String text) {
        String[] halves = text.split("::", -1);
        List<String> head = groups(halves[0]);
        List<String> tail = halves.length == 2 ? groups(halves[1]) : List.of();
        int zeros = 8 - head.size() - tail.size();
        if (halves.length > 2 || (halves.length == 2 ? zeros < 1 : zeros != 0)) {
            return Optional.empty();
        }
        List<String> all = new ArrayList<>(head);
        for (int i = 0; i < zeros; i++) {
            all.add("0");
        }
        all.addAll(tail);
        BigInteger number = BigInteger.ZERO;
        for (String group : all) {
            if (!group.matches("[0-9a-f]{1,4}")) {
                return Optional.empty();
            }
            number = number.shiftLeft(16).add(new BigInteger(group, 16));
        }
        return Optional.of(number);
    }

    private static List<String> groups(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(":", -1));
    }
}

package dev.holdpoint.core.verdict.network;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.attributes.ComparisonBudget;
import dev.holdpoint.core.verdict.catalog.Traits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sources and ports that a resource allows before or after a change, read as its {@link Traits.Ingress} entries
 * describe.
 */
public final class IngressRules {
    private static final Pattern RANGE = Pattern.compile("(-?\\d{1,6})(?:-(-?\\d{1,6}))?");
    private static final int LAST_PORT = 65_535;
    private static final String ANY = "*";

    /** Protocols that people are told. Whatever else stands there may be anything, and small letters hide a secret from redaction. */
    private static final Pattern KNOWN = Pattern.compile("tcp|udp|icmp(v6)?|sctp|esp|ah|gre|\\d{1,3}");

    /** AWS and Google for any protocol. */
    private static final Set<String> EVERY_PROTOCOL = Set.of("", "-1", ANY, "all", IngressBlock.UNKNOWN);

    /** Azure's word for all that a firewall of a network can be for. */
    private static final String WHOLE_NETWORK = "VirtualNetwork";

    /** For each source: its addresses are read. */
    private static final int STEPS = 500;

    /** Words that cost nothing to speak of, and the steps for each where there are more. */
    private static final int FEW = 32;

    private final ComparisonBudget effort;
    private final List<Opening> all = new ArrayList<>();

    /** Ports of which it was asked: thousands of rules are about the same few. */
    private final Map<Opening, Cidrs.Reach> asked = new HashMap<>();

    /** The same for sources, since one rule may be about many ports. */
    private final Map<List<String>, Cidrs.Reach> read = new HashMap<>();

    /** Whether some of it was not even listed. */
    private boolean cut;

    private IngressRules(ComparisonBudget effort) {
        this.effort = effort;
    }

    /**
     * One range of ports.
     *
     * @param protocol lower case; empty for all
     */
    public record Opening(String protocol, int from, int to, List<String> sources) implements Comparable<Opening> {
        /** For hash tables, as that of {@link Value}. */
        @Override
        public int compareTo(Opening other) {
            return toString().compareTo(other.toString());
        }

        private Opening ports() {
            return new Opening(protocol, from, to, List.of());
        }

        private boolean covers(Opening other) {
            return (protocol.isEmpty() || protocol.equals(other.protocol)) && from <= other.from && to >= other.to;
        }

        /** Whether it is known who comes in; who is not may be the world. */
        public boolean isKnown() {
            return !sources.contains(IngressBlock.UNKNOWN);
        }

        /** For people. */
        public String what() {
            String ports = from <= 0 && to >= LAST_PORT
                    ? "every port"
                    : from == to ? "port " + from : "ports " + from + " to " + to;
            return KNOWN.matcher(protocol).matches() ? protocol + " " + ports : ports;
        }
    }

    /** @param resource without marks of what is sensitive */
    public static IngressRules of(ComparisonBudget effort, List<Traits.Ingress> ingresses, Value resource) {
        IngressRules found = new IngressRules(effort);
        if (!resource.isEmpty()) {
            ingresses.forEach(ingress -> blocks(ingress, resource).forEach(block -> found.read(ingress, block)));
        }
        return found;
    }

    /** What was open before, of doors that are for no more things now: what is open to the world is news to those others. */
    public static IngressRules before(
            ComparisonBudget effort, List<Traits.Ingress> ingresses, Value before, Value after) {
        return of(
                effort,
                ingresses.stream()
                        .filter(ingress -> !reachesMore(ingress.to(), before, after))
                        .toList(),
                before);
    }

    private static boolean reachesMore(List<String> to, Value before, Value after) {
        List<String> old = resources(to, before);
        List<String> now = resources(to, after);
        return !old.isEmpty() && (now.isEmpty() || !(Frozen.set(old).containsAll(now) || Cidrs.within(now, old)));
    }

    /** None where a door is for all. */
    private static List<String> resources(List<String> to, Value resource) {
        List<String> resources = new IngressBlock(resource, resource).set(to);
        return resources.contains(ANY) || resources.contains(WHOLE_NETWORK) ? List.of() : resources;
    }

    /** Several things that are one door. */
    public static IngressRules together(ComparisonBudget effort, List<IngressRules> parts) {
        IngressRules whole = new IngressRules(effort);
        for (IngressRules part : parts) {
            whole.all.addAll(part.all);
            whole.cut |= part.cut;
        }
        return whole;
    }

    /** Those that let in more of the Internet than before; empty where there are more than can be compared. */
    public Optional<List<Opening>> wider(IngressRules before) {
        Set<Opening> there = new HashSet<>(before.all);
        List<Opening> come = all.stream()
                .filter(one -> !there.contains(one))
                .map(Opening::ports)
                .distinct()
                .toList();
        if (come.isEmpty() && !cut) {
            return Optional.of(List.of());
        }
        Map<Opening, Boolean> wider = new HashMap<>();
        List<Opening> found = all.stream()
                .filter(one -> wider.computeIfAbsent(
                        one.ports(),
                        ports -> effort.allows(come.size())
                                // Where nothing new lets anybody in, nobody new comes in.
                                && come.stream().anyMatch(other -> other.covers(ports))
                                && reach(ports).compareTo(before.reach(ports)) > 0))
                .toList();
        return effort.isSpent() ? Optional.empty() : Optional.of(found);
    }

    /** Whether nearly everybody may come in there, and not only as many as a wide range has. */
    public boolean toEverybody(Opening opening) {
        return reach(opening) == Cidrs.Reach.MOST;
    }

    /** By one block or by several together. */
    private Cidrs.Reach reach(Opening opening) {
        return asked.computeIfAbsent(opening.ports(), ports -> {
            if (!effort.allows(all.size())) {
                return Cidrs.Reach.LITTLE;
            }
            List<String> sources = all.stream()
                    .filter(other -> other.covers(ports))
                    .flatMap(other -> other.sources().stream())
                    .distinct()
                    .toList();
            return read.computeIfAbsent(
                    sources,
                    some -> effort.allows((double) STEPS * some.size()) ? Cidrs.reach(some) : Cidrs.Reach.LITTLE);
        });
    }

    private static List<IngressBlock> blocks(Traits.Ingress ingress, Value resource) {
        if (ingress.in().isEmpty()) {
            return List.of(new IngressBlock(resource, resource));
        }
        List<IngressBlock> blocks = new ArrayList<>();
        for (Value value : resource.at(ingress.in())) {
            switch (value) {
                case Value.Many(var items) -> items.forEach(item -> blocks.add(new IngressBlock(item, resource)));
                case Value.Fields f -> blocks.add(new IngressBlock(f, resource));
                case Value.Unknown u -> blocks.add(new IngressBlock(u, resource));
                case Value.Null n -> {}
                case Value.Flag f -> {}
                case Value.Digits d -> {}
                case Value.Text t -> {}
                case Value.Secret s -> {}
            }
        }
        return blocks;
    }

    /** Whether a block of a thing lets anybody in at all: others deny, or are about the way out. */
    static boolean lets(Traits.Ingress ingress, Value block, Value resource) {
        return ingress.when().entrySet().stream()
                .allMatch(
                        condition -> new IngressBlock(block, resource).meets(condition.getKey(), condition.getValue()));
    }

    /** Whether a thing has such doors at all: of all manifests only a few kinds do. */
    static boolean isOf(Traits.Ingress ingress, Value resource) {
        return ingress.when().entrySet().stream()
                .filter(condition -> condition.getKey().startsWith(IngressBlock.OUTSIDE))
                .allMatch(condition ->
                        new IngressBlock(resource, resource).meets(condition.getKey(), condition.getValue()));
    }

    private void read(Traits.Ingress ingress, IngressBlock block) {
        if (cut || !affords(ingress, block)) {
            cut = true;
            return;
        }
        boolean lets = lets(ingress, block.inside(), block.resource());
        List<String> set = block.set(ingress.sources());
        boolean open = set.isEmpty()
                && !ingress.unless().isEmpty()
                && ingress.unless().stream().noneMatch(block::has);
        List<String> sources = open ? List.of(ANY) : set;
        if (!lets || sources.isEmpty()) {
            return;
        }
        List<String> protocols = ingress.protocol().isEmpty() ? List.of("") : block.words(ingress.protocol());
        List<String> ports = block.set(ingress.ports());
        if (protocols.size() > 1 && !effort.allows((double) STEPS * protocols.size() * ports.size())) {
            cut = true;
            return;
        }
        for (String protocol : protocols) {
            String name = protocol.equals(Traits.ABSENT) ? "" : protocol.toLowerCase(Locale.ROOT);
            boolean every = EVERY_PROTOCOL.contains(name);
            for (String range : ports.isEmpty() || every ? List.of(ANY) : ports) {
                all.add(opening(every ? "" : name, range, sources));
            }
        }
    }

    /** What stands beside the blocks is read once for each of them. */
    private boolean affords(Traits.Ingress ingress, IngressBlock block) {
        int words = Stream.of(ingress.sources(), ingress.ports(), ingress.when().keySet())
                .flatMap(Collection::stream)
                .filter(name -> name.startsWith(IngressBlock.OUTSIDE))
                .mapToInt(name -> block.words(name).size())
                .sum();
        return words <= FEW || effort.allows((double) FEW * words);
    }

    private static Opening opening(String protocol, String ports, List<String> sources) {
        Matcher range = RANGE.matcher(ports);
        if (!range.matches() || Integer.parseInt(range.group(1)) < 0) {
            return new Opening(protocol, 0, LAST_PORT, sources);
        }
        int from = Integer.parseInt(range.group(1));
        return new Opening(protocol, from, range.group(2) == null ? from : Integer.parseInt(range.group(2)), sources);
    }
}

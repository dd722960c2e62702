package dev.holdpoint.core.approval;

import dev.holdpoint.core.digest.Sha256;
import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Excerpt;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The resources that a plan acts on. Addresses have no instance keys, which may be sensitive.
 *
 * @param shown by address, a short digest of the redacted change
 */
public record PlannedResources(Map<String, String> shown) {
    public static final PlannedResources NONE = new PlannedResources(Map.of());

    /** Stands for a plan that is too large to list, or that can no longer be read. */
    public static final PlannedResources ANY = new PlannedResources(Map.of("*", "0"));

    private static final int MAX_ADDRESSES = 2000;
    private static final int MAX_LENGTH = 200;
    private static final int DIGEST_LENGTH = 12;

    public PlannedResources {
        shown = Map.copyOf(shown);
    }

    /** @param changes by address, the redacted text of the change */
    public static PlannedResources of(Map<String, String> changes) {
        Map<String, String> byBlock = new TreeMap<>();
        new TreeMap<>(changes)
                .forEach((address, text) -> byBlock.merge(
                        Excerpt.of(Address.configured(address).replaceAll("\\p{Cntrl}", "?"), MAX_LENGTH),
                        digest(text),
                        (first, second) -> digest(first + second)));
        return byBlock.size() > MAX_ADDRESSES ? ANY : new PlannedResources(byBlock);
    }

    private static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).shortName(DIGEST_LENGTH);
    }

    public boolean overlaps(PlannedResources other) {
        if (equals(NONE) || other.equals(NONE)) {
            return false;
        }
        return equals(ANY) || other.equals(ANY) || !Collections.disjoint(shown.keySet(), other.shown.keySet());
    }

    /** The addresses by which two plans differ, sorted. */
    public record Difference(List<String> added, List<String> changed, List<String> dropped) {}

    /** Empty if the resources of either plan are not known. */
    public Optional<Difference> since(PlannedResources before) {
        if (equals(ANY) || before.equals(ANY)) {
            return Optional.empty();
        }
        return Optional.of(new Difference(
                addresses(it -> !before.shown.containsKey(it)),
                addresses(it ->
                        before.shown.containsKey(it) && !before.shown.get(it).equals(shown.get(it))),
                before.addresses(it -> !shown.containsKey(it))));
    }

    private List<String> addresses(Predicate<String> wanted) {
        return shown.keySet().stream().filter(wanted).sorted().toList();
    }

    /** One line for each address, after its digest. */
    public byte[] render() {
        return addresses(any -> true).stream()
                .map(address -> shown.get(address) + " " + address + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8);
    }

    /** @throws IllegalArgumentException if {@link #render} would not write these bytes */
    public static PlannedResources parse(byte[] bytes) {
        Map<String, String> shown = new HashMap<>();
        new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> shown.put(words[words.length - 1], words[0]));
        PlannedResources read = new PlannedResources(shown);
        if (!Arrays.equals(read.render(), bytes)) {
            throw new IllegalArgumentException("its list of resources is malformed");
        }
        return read;
    }
}

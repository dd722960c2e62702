package dev.holdpoint.core.verdict.input;

import dev.holdpoint.core.plan.Address;
import dev.holdpoint.core.text.Frozen;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A signed deletion guard. It covers a resource that matches any of its addresses, types or content kinds. A lifted
 * resource is still covered, but a plan that touches it requires approval instead of being refused.
 *
 * @param name of the guard
 * @param addresses exact, or with {@code *} for any characters; one without instance keys means all of its instances
 * @param types of resources, exact or with {@code *}
 * @param holds whatever holds one of these, as the catalog has it; a type that no catalog knows may hold data
 * @param lifted exact addresses for which people lifted it before the change was opened
 */
public record Guard(
        String name,
        List<String> addresses,
        List<String> types,
        Set<Holds> holds,
        Map<String, List<GuardExemption>> lifted) {
    public Guard {
        addresses = List.copyOf(addresses);
        types = List.copyOf(types);
        holds = Frozen.set(holds);
        lifted = Frozen.map(lifted);
    }

    /** With nothing lifted. */
    public Guard(String name, List<String> addresses, List<String> types, Set<Holds> holds) {
        this(name, addresses, types, holds, Map.of());
    }

    /** The same one, lifted for these. */
    public Guard lifting(Map<String, List<GuardExemption>> addresses) {
        return new Guard(name, this.addresses, types, holds, addresses);
    }

    /** Whether the resource is covered. A guard on a CloudFormation stack covers those of its resources that may store data. */
    public boolean covers(String address, TypeFacts facts) {
        return names(address, facts)
                || ((!facts.known() || facts.holds().stateful())
                        && Address.stack(address).filter(this::namesStack).isPresent());
    }

    private boolean namesStack(String address) {
        return holds.contains(Holds.DATA)
                || addresses.stream().anyMatch(pattern -> fitsAddress(pattern, address))
                || types.stream().anyMatch(pattern -> fits(pattern, Address.TEMPLATE_STACK));
    }

    /** Whether an entry of {@link #addresses} or {@link #types} may match a resource in the template of one of these resources. */
    public static boolean mayBeInTemplate(String entry, Collection<String> addresses) {
        boolean type = entry.startsWith("aws_") && !entry.contains(".");
        return addresses.stream()
                .filter(address -> Address.type(address).equals(Address.TEMPLATE_STACK))
                .anyMatch(stack ->
                        type || entry.startsWith(stack + ".") || entry.startsWith(Address.configured(stack) + "."));
    }

    /** Whether it may cover a resource of an unreadable template that is deployed at this address. */
    public boolean mayCoverBelow(String address) {
        return !holds.isEmpty()
                || types.stream().anyMatch(pattern -> mayStartWith(pattern, "aws_"))
                || addresses.stream()
                        .anyMatch(pattern -> mayStartWith(pattern, address + ".")
                                || mayStartWith(pattern, Address.configured(address) + "."));
    }

    private static boolean mayStartWith(String pattern, String prefix) {
        int star = pattern.indexOf('*');
        return pattern.startsWith(prefix) || (star >= 0 && prefix.startsWith(pattern.substring(0, star)));
    }

    private boolean names(String address, TypeFacts facts) {
        return addresses.stream().anyMatch(pattern -> fitsAddress(pattern, address))
                || types.stream().anyMatch(pattern -> fits(pattern, facts.type()))
                || (!facts.known() && holds.stream().anyMatch(Holds::stateful))
                || facts.all().stream()
                        .anyMatch(kind -> holds.contains(kind)
                                && (facts.known() || (facts.listedLater() && kind != Holds.NOTHING)));
    }

    /** Whether one of {@link #addresses} names the thing at an address. */
    public static boolean fitsAddress(String pattern, String address) {
        return fits(pattern, address)
                || fits(pattern, Address.block(address))
                || fits(pattern, Address.configured(address));
    }

    /** Whether a text is what a pattern says; {@code *} stands for any characters. Linear but for the last star. */
    public static boolean fits(String pattern, String text) {
        int p = 0;
        int star = -1;
        int from = 0;
        for (int t = 0; t < text.length(); ) {
            // A star comes first: an address may hold one itself, and then both readings fit.
            if (p < pattern.length() && pattern.charAt(p) == '*') {
                star = p++;
                from = t;
            } else if (p < pattern.length() && pattern.charAt(p) == text.charAt(t)) {
                p++;
                t++;
            } else if (star >= 0) {
                p = star + 1;
                t = ++from;
            } else {
                return false;
            }
        }
        while (p < pattern.length() && pattern.charAt(p) == '*') {
            p++;
        }
        return p == pattern.length();
    }
}

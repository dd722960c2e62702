package dev.holdpoint.core.verdict.network;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.attributes.AttributePath;
import dev.holdpoint.core.verdict.catalog.Holds;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Infers public access from attribute names and values, where the catalog describes no ingress rules for a resource.
 * Examples are a prefix for the whole Internet under {@code source_ranges}, and Google's {@code allUsers}.
 */
public final class InferredIngress {
    private static final Set<String> EVERYBODY = Set.of("allusers", "allauthenticatedusers");

    private static final int LONGER_THAN_EVERYBODY = 32;
    private static final Pattern SOURCE = Pattern.compile(
            "source|(^|[._])src|allow|authori[sz]ed|ingress|inbound|white_?list|access_list|cidr|ip_range|ip_rule|ip_filter|remote_ip");

    /** The way out, where something stands, and what a browser or a role may ask for. */
    private static final Pattern ELSEWHERE = Pattern.compile(
            "egress|outbound|dest|route|next_hop|port|protocol|method|header|origin|action|verb|resource|domain|path|host|subnet|deny|block(ed|list)");

    private static final Pattern PREFIX =
            Pattern.compile("(?=.*[.:])[0-9a-fA-F.:]+(/\\d{1,3})?(-[0-9a-fA-F.:]+)?|\\*|Internet|Any");

    /** Attributes that say what a rule does, and in which direction. */
    private static final List<String> SAYS =
            List.of("action", "access", "effect", "direction", "type", "rule_action", "policy", "decision");

    private static final Set<String> KEEPS_OUT =
            Set.of("deny", "drop", "block", "reject", "egress", "outbound", "out", "disabled");

    /** A switch, or an object that says it by being there; among those who are left out it lets nobody in. */
    private static final Pattern ALL = Pattern.compile("(?!.*exclu)(.*\\.)?everyone");

    private static final String EVERYONE = "everyone";

    private final Map<String, Set<String>> found = new TreeMap<>();

    private InferredIngress() {}

    /** Places where everybody may come in from now on. */
    public static List<String> opened(TypeFacts facts, Value before, Value after) {
        Map<String, Set<String>> old = of(before);
        List<String> opened = new ArrayList<>();
        // Of a firewall that the catalog knows it says what lets in.
        boolean told = facts.traits().ingresses().stream().anyMatch(ingress -> IngressRules.isOf(ingress, after))
                || (facts.known() && facts.holds() == Holds.NETWORK);
        of(after).forEach((path, words) -> {
            Set<String> was = old.getOrDefault(path, Set.of());
            boolean named = facts.traits().exposures().containsKey(path)
                    || facts.traits().privileges().containsKey(path);
            boolean everybody = words.stream().anyMatch(word -> isEverybody(word) && !was.contains(word));
            if (!named
                    && (everybody
                            || (!told
                                    && !was.containsAll(words)
                                    && reach(path, words).compareTo(reach(path, was)) > 0))) {
                opened.add(path);
            }
        });
        return opened;
    }

    private static boolean isEverybody(String word) {
        // Only the end counts, and the text may have megabytes.
        String end = word.substring(Math.max(0, word.length() - LONGER_THAN_EVERYBODY));
        return EVERYBODY.contains(end.substring(end.lastIndexOf(':') + 1).toLowerCase(Locale.ROOT));
    }

    private static Cidrs.Reach reach(String path, Set<String> words) {
        // The path first: there is one, and there may be a hundred thousand words.
        if (words.isEmpty()
                || !SOURCE.matcher(path).find()
                || ELSEWHERE.matcher(path).find()) {
            return Cidrs.Reach.LITTLE;
        }
        List<String> prefixes =
                words.stream().filter(word -> PREFIX.matcher(word).matches()).toList();
        return prefixes.isEmpty() ? Cidrs.Reach.LITTLE : Cidrs.reach(prefixes);
    }

    private static Map<String, Set<String>> of(Value resource) {
        InferredIngress sources = new InferredIngress();
        sources.enter("", resource);
        return sources.found;
    }

    private void enter(String path, Value value) {
        if (path.endsWith(EVERYONE)
                && (value instanceof Value.Fields || value.equals(new Value.Flag(true)))
                && ALL.matcher(path).matches()) {
            found.computeIfAbsent(path, any -> new HashSet<>()).addAll(EVERYBODY);
        }
        switch (value) {
            case Value.Fields(var entries) -> {
                boolean keepsOut = SAYS.stream()
                        .flatMap(name -> value.at(name).getFirst().plain().stream())
                        .anyMatch(word -> KEEPS_OUT.contains(word.toLowerCase(Locale.ROOT)));
                if (!keepsOut) {
                    entries.forEach((name, item) -> enter(AttributePath.below(path, name), item));
                }
            }
            case Value.Many(var items) -> items.forEach(item -> enter(path, item));
            case Value.Text(var text) ->
                found.computeIfAbsent(path, any -> new HashSet<>()).add(text);
            case Value.Null n -> {}
            case Value.Unknown u -> {}
            case Value.Flag f -> {}
            case Value.Digits d -> {}
            case Value.Secret s -> {}
        }
    }
}

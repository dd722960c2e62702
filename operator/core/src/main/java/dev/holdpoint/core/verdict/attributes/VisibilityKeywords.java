package dev.holdpoint.core.verdict.attributes;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.FindingPhrases;
import dev.holdpoint.core.verdict.catalog.Catalog;
import dev.holdpoint.core.verdict.catalog.Traits;
import dev.holdpoint.core.verdict.catalog.TypeFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Detects keywords that make a resource private ({@code internal}, {@code private}) or public ({@code internet-facing},
 * {@code LoadBalancer}). Kubernetes controllers read them from annotations and Helm values, which no catalog can list.
 */
public final class VisibilityKeywords {
    private static final Pattern ANNOTATION =
            Pattern.compile("[-/]scheme$|/load-balancer-type$|/ingress$|-address-type$");

    /** On Google an annotation keeps a load balancer inside; without it the load balancer is for everybody. */
    private static final Pattern KEEPS_INSIDE = Pattern.compile("/load-balancer-type$");

    private static final Predicate<String> INSIDE = oneOf("internal|intranet|private");
    private static final Predicate<String> OUTSIDE = oneOf("external|public|internet|regional|edge|all");

    /** Nobody writes these but to let somebody in, whatever stood there before. */
    private static final Set<String> FACING = Set.of("internet-facing", "LoadBalancer", "NodePort");

    private static final List<String> TELLING = List.of(
            "internet-facing",
            "LoadBalancer",
            "NodePort",
            "nternal",
            "NTERNAL",
            "ntranet",
            "NTRANET",
            "rivate",
            "RIVATE");

    /** What somebody is called, and what a browser may keep. */
    private static final Pattern ELSEWHERE = Pattern.compile("(^|[._])(name|description|cache_control)$");

    private VisibilityKeywords() {}

    /** By itself or between dashes, as in {@code ALLOW_INTERNAL_ONLY}; names of hosts have dots. */
    private static Predicate<String> oneOf(String words) {
        Predicate<String> has = Pattern.compile("(^|[_-])(" + words + ")([_-]|$)", Pattern.CASE_INSENSITIVE)
                .asPredicate();
        return Pattern.compile("[A-Za-z0-9_-]{1,80}").asMatchPredicate().and(has);
    }

    /** Whether an annotation is one of those: the others are words for people. */
    static boolean isAnnotation(String name) {
        return ANNOTATION.matcher(name).find();
    }

    /**
     * Path → the new word, where a thing turns outward; {@link Traits#ABSENT} where the old one goes.
     *
     * @param facts whatever they say of an attribute is judged by that
     * @param before without marks of what is sensitive
     * @param after likewise
     */
    public static Map<String, String> of(Catalog catalog, TypeFacts facts, Value before, Value after) {
        Map<String, String> found = new TreeMap<>();
        for (ChangedValues brought : ChangedValues.in(catalog, TELLING, before, after)) {
            if (!facts.names(brought.path())
                    && !ELSEWHERE.matcher(brought.path()).find()) {
                turned(brought).ifPresent(word -> found.put(FindingPhrases.place(brought.path()), word));
            }
        }
        return found;
    }

    private static Optional<String> turned(ChangedValues brought) {
        Optional<String> facing = brought.more(FACING::contains);
        if (facing.isPresent() || brought.fewer(INSIDE).isEmpty()) {
            return facing;
        }
        return brought.more(OUTSIDE)
                .or(() -> brought.after().isEmpty()
                                && KEEPS_INSIDE.matcher(brought.path()).find()
                        ? Optional.of(Traits.ABSENT)
                        : Optional.empty());
    }
}

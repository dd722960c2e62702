package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.verdict.input.Edition;
import dev.holdpoint.core.verdict.input.LiftScope;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Converts harms into the scope of a lift, and compares the two. */
public final class LiftScopes {
    private static final int MAX_ATTRIBUTES = 32;
    private static final int MAX_LENGTH = 256;

    private LiftScopes() {}

    /** The narrowest scope that allows the harms and may be published. */
    public static LiftScope of(List<Harm> harms, String resource, Predicate<String> mayShow) {
        boolean few = harms.stream().distinct().count() <= MAX_ATTRIBUTES;
        return new LiftScope(
                harms.stream().map(Harm::kind).collect(Collectors.toSet()),
                resource,
                harms.stream()
                        .filter(it -> !it.attribute().isEmpty())
                        .map(it -> few
                                        && it.entry().length() <= MAX_LENGTH
                                        && it.detail().matches("[ -_a-~]*")
                                        && mayShow.test(it.detail())
                                ? it.entry()
                                : it.attribute())
                        .collect(Collectors.toSet()));
    }

    /** In the first edition, a lift without attributes allows any, as it did before lifts had them. */
    static boolean allows(LiftScope scope, List<Harm> harms, Edition edition) {
        boolean any = scope.attributes().isEmpty() && !edition.includes(Edition.SECOND);
        return harms.stream()
                .allMatch(it -> scope.effects().contains(it.kind())
                        && (any
                                || it.attribute().isEmpty()
                                || scope.attributes().contains(it.attribute())
                                || scope.attributes().contains(it.entry())));
    }
}

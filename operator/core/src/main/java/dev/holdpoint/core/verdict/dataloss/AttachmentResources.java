package dev.holdpoint.core.verdict.dataloss;

import dev.holdpoint.core.plan.Value;
import dev.holdpoint.core.verdict.input.ClassifiedChange;
import dev.holdpoint.core.verdict.input.ReferenceTarget;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes resources that only link two others, such as a policy attachment. Replacing either end also replaces the
 * link. That is no separate loss, and it cannot be deferred to another change.
 */
public final class AttachmentResources {
    private static final Pattern JOINS =
            Pattern.compile(".+_(attachment|association|assignment|membership|member|binding)(_v\\d+)?");

    /** By these clouds call accounts and machines, besides what every thing is called by. */
    private static final List<String> GIVEN = List.of("email", "member", "principal_id", "unique_id");

    /** What things are called that are made anew → their types. */
    private final Map<String, Set<String>> anew = new HashMap<>();

    /** @param lost what a plan takes away */
    public AttachmentResources(List<ClassifiedChange> lost) {
        for (ClassifiedChange one : lost) {
            if (one.action().effect().isReplace() && !joins(one)) {
                Value before = one.action().before().bare();
                Stream.concat(ReferenceTarget.names(one.facts()), GIVEN.stream())
                        .distinct()
                        .flatMap(name -> before.at(name).getFirst().plain().stream())
                        .forEach(name -> anew.computeIfAbsent(name, any -> new HashSet<>())
                                .add(one.action().type()));
            }
        }
    }

    /** Whether it is made anew because a thing that it joins is. */
    public boolean follows(ClassifiedChange one) {
        return one.action().effect().isReplace()
                && joins(one)
                && one.action().replacePaths().stream().anyMatch(path -> isAnew(one, path));
    }

    /** A plain name may be that of many things; then the attribute has to be called after the one that is meant. */
    private boolean isAnew(ClassifiedChange link, String path) {
        Optional<String> name =
                link.action().before().bare().at(path).getFirst().plain();
        Set<String> types = name.map(anew::get).orElse(Set.of());
        return !types.isEmpty()
                && (RemovedResources.UNIQUE.matcher(name.get()).find()
                        || types.stream().anyMatch(type -> ReferenceTarget.isKin(link, path, type)));
    }

    private static boolean joins(ClassifiedChange one) {
        return one.facts().known()
                && one.facts().protects().isEmpty()
                && !one.facts().holds().stateful()
                && JOINS.matcher(one.action().type()).matches();
    }
}
